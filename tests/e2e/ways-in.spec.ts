/** Each way into the product shows a sign of life while it loads, and has a limit for what the reader waits for. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';

import { root } from '../../www/scripts/run.mjs';
import { hold } from './hold.ts';
import { kept, test } from './host.ts';
import { expect, type Page } from './lab.ts';

interface Way {
  /** A URL of the page, or the HTML of notes beside the folder `kvraft`. */
  readonly at: string;
  /** Its `.wasm` files. Their sizes need an optimised build, so `www/scripts/build/size.mjs` has their limits. */
  readonly modules: readonly string[];
  /** The limit for all its other files, in gzipped kB, with a tenth of room. The typeface makes nobody wait. */
  readonly limit: number;
  /** The parts for which it waits after its first scripts, in their order. By default, its modules. */
  readonly later?: readonly RegExp[];
  /** The files that it fetches after a while, without waiting for them. They never arrive, and do not count. */
  readonly unneeded?: RegExp;
  readonly works: (page: Page) => Promise<unknown>;
}

const isReady = (tag: string) => (page: Page) =>
  page.locator(`${tag}:defined`).evaluate((it) => (it as unknown as { ready: Promise<void> }).ready.then(() => true));

async function check(page: Page): Promise<void> {
  await page.getByTestId('editor-check').click();
  await expect(page.getByTestId('check-verdict').locator('h3')).toBeVisible({ timeout: 40_000 });
}

const MODULE = '<script type="module" src="embed/kvraft-lab.js"></script>';
const README = /```html\r?\n(.*?)```/s.exec(readFileSync(join(root, 'README.md'), 'utf8'))![1]!;
const [app, figure] = [isReady('kvraft-app'), isReady('kvraft-lab')];

const WAYS: Record<string, Way> = {
  'the bare page': {
    at: '',
    modules: ['core'],
    limit: 185,
    unneeded: /(zh-cn|breaches|english)-.{8}\.js$/,
    works: app,
  },
  'a lesson': { at: '?lesson=replication', modules: ['core'], limit: 340, works: app },
  'a scenario': { at: '?scenario=figure-8', modules: ['core'], limit: 280, works: app },
  'the first Check': {
    at: '#build&stage=vote',
    modules: ['core', 'tools'],
    limit: 775,
    later: [/\/room-/, /\/editor-/],
    works: check,
  },
  'a figure': {
    at: `${MODULE}<kvraft-lab view="ring stores form"></kvraft-lab>`,
    modules: ['core'],
    limit: 246,
    works: figure,
  },
  'a figure in a frame': { at: 'embed.html?scenario=figure-8', modules: ['core'], limit: 260, works: figure },
  'typed logs': {
    at: `${MODULE}<kvraft-lab logs="S1: 5 6 7; S2: 5 8"></kvraft-lab>`,
    modules: ['answers', 'core'],
    limit: 250,
    works: figure,
  },
};

async function open(page: Page, address: string, at: string): Promise<void> {
  const body = `<!doctype html><title>Notes</title>${at}<p>The next paragraph.</p>`;
  await page.route('**/notes.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto(address + (at.startsWith('<') ? 'notes.html' : at), { waitUntil: 'commit' });
}

const saysLoading = (page: Page) =>
  expect(
    page
      .getByText(/Loading|正在加载/)
      .filter({ visible: true })
      .first(),
  ).toBeVisible();

test.describe(() => {
  // Chinese needs more bytes than English.
  test.use({ serviceWorkers: 'block', locale: 'zh-CN', reducedMotion: 'reduce' });

  for (const [name, { at, modules, limit, later = [/\.wasm$/], unneeded, works }] of Object.entries(WAYS)) {
    test(`${name} is never an empty window, and stays within its limit`, async ({ page, baseURL }) => {
      const paths = new Set<string>();
      page.on('request', (request) => paths.add(request.url().split(/[?#]/)[0]!.replace(baseURL!, '')));
      const scripts = await hold(page, /\.js$/);
      const parts = [];
      for (const files of later) parts.push({ files, release: await hold(page, files) });
      if (unneeded) await hold(page, unneeded);
      await open(page, baseURL!, at);
      await (at.startsWith('<') ? expect(page.getByText('next paragraph')).toBeVisible() : saysLoading(page));
      scripts();
      await expect(page.locator('#loading')).toHaveCount(0);
      for (const { files, release } of parts) {
        await expect.poll(() => [...paths].some((path) => files.test(path))).toBe(true);
        await saysLoading(page);
        release();
      }
      await works(page);

      const fetched = [...paths].filter((path) => !/^notes|^\w+:|\.woff2$/.test(path) && !unneeded?.test(path));
      const moduleOf = (path: string): string => /tools|answers/.exec(path)?.[0] ?? 'core';
      expect(fetched.flatMap((path) => (path.endsWith('.wasm') ? moduleOf(path) : [])).sort()).toEqual(modules);
      const sizes = fetched
        .filter((path) => !path.endsWith('.wasm'))
        .map((path) => gzipSync(readFileSync(join(root, 'www', 'dist', path || 'index.html'))).length);
      expect(sizes.reduce((sum, size) => sum + size) / 1000, fetched.join(' ')).toBeLessThan(limit);
    });
  }

  test("the notes below the README's tag can be read while its script loads", async ({ page, baseURL }) => {
    await hold(page, /\.js$/);
    await open(page, baseURL!, README);
    await expect(page.getByText('next paragraph')).toBeVisible();
  });
});

test('Build fetches the tools before Check, and shows how much has arrived', async ({ page, host, address }) => {
  // The service worker stands between the page and the host from the first visit on.
  await page.goto(`${address}?lang=en`);
  await expect.poll(() => kept(page), { timeout: 30_000 }).toBe(true);
  const { asked, release } = host.sendHalf(/kvraft_tools_bg/);
  await page
    .getByRole('link', { name: 'Build a Raft' })
    .or(page.getByRole('button', { name: 'Build a Raft' }))
    .click();
  await asked;
  const notice = page.locator('kvraft-tools-notice');
  await page.locator('.cm-content').pressSequentially('// mine\n', { delay: 150 });
  await expect(notice).toHaveCount(0);

  await page.getByTestId('editor-check').click();
  await expect(notice.getByRole('status')).toHaveText('Loading the tools for this…');
  await expect.poll(() => notice.getByRole('progressbar').getAttribute('value').then(Number)).toBeCloseTo(0.5);
  release();
  await expect(page.getByTestId('check-verdict').locator('h3')).toBeVisible({ timeout: 40_000 });
  await expect(notice).toHaveCount(0);
  const isCached = async () =>
    (await (await caches.open((await caches.keys())[0]!)).keys()).some(({ url }) => /tools_bg/.test(url));
  await expect.poll(() => page.evaluate(isCached)).toBe(true);
});

test.describe(() => {
  test.use({ serviceWorkers: 'block' });

  test('tools that cannot be fetched are named, and the next attempt fetches them again', async ({ page, baseURL }) => {
    await page.route(/kvraft_tools_bg/, (route) => route.fulfill({ status: 404 }), { times: 1 });
    await page.goto(`${baseURL}?lang=en#own-raft`);
    await page.getByTestId('own-sample').click();
    await expect(page.getByText('The tools for this could not be loaded')).toBeVisible();
    await page.getByTestId('own-sample').click();
    await expect(page.locator('kvraft-own-result')).toBeVisible({ timeout: 40_000 });
  });
});
