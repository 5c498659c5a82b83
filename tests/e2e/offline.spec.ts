/** The page without a network, and the update from one version to the next. Each test has its own host to change. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import type { Locator, Page } from '@playwright/test';

import type { KvraftApp } from '../../www/src/page/app.ts';
import { EDITOR, expectPass, run, STARTER } from './editor.ts';
import { frames } from './frames.ts';
import { kept, test, update } from './host.ts';
import { expect } from './lab.ts';

// Each test loads the page several times, with everything that it caches.
test.setTimeout(180_000);

async function open(page: Page, address: string, query = '?seed=42&lang=en'): Promise<void> {
  await page.goto(address + query);
  await page.locator('kvraft-app').evaluate(async (app) => {
    await (app as KvraftApp).ready;
    (app as KvraftApp).pause(); // running tabs slow each other down
  });
}

/** The caches with the files of a version, oldest first. */
const versions = async (page: Page): Promise<string[]> => (await page.evaluate(() => caches.keys())).filter((name) => /:[0-9a-f]{16}$/.test(name));

/** The text of a file as a tab gets it, without the browser's own cache. */
const fetched = (page: Page, path: string): Promise<string> =>
  page.evaluate((url) => fetch(url, { cache: 'no-store' }).then((response) => (response.ok ? response.text() : 'missing'), () => 'missing'), path);

/** The cached files among those that wait for their first use. */
const large = async (page: Page): Promise<string[]> =>
  page.evaluate(async (name) => {
    const requests = await (await caches.open(name!)).keys();
    return requests.flatMap(({ url }) => /tools_bg|editor|tap(?=\.go)/.exec(url)?.[0] ?? []).sort();
  }, (await versions(page)).at(-1));

test("the host's policy holds at every visit, and allows the page's own scripts", async ({ page, host, address }) => {
  const guide = readFileSync(new URL('../../www/docs/en/embed.md', import.meta.url), 'utf8');
  host.headers = { 'content-security-policy': /^script-src .*$/m.exec(guide)?.[0] ?? '', 'x-frame-options': 'DENY', vary: '*' };
  const refused: string[] = [];
  page.on('console', (message) => message.text().includes('Content Security Policy') && refused.push(message.text()));
  await open(page, address);
  await expect.poll(() => kept(page), { timeout: 30_000 }).toBe(true);
  host.down = true;
  await page.goto(`${address}embed.html`);
  await open(page, address);
  const response = await page.reload();
  expect([response?.fromServiceWorker(), response?.headers()['x-frame-options']]).toEqual([true, 'DENY']);
  await page.locator('kvraft-app').evaluate((app) => (app as KvraftApp).ready);
  expect(refused).toEqual([]);
  const hasRun = await page.evaluate(() => {
    document.head.append(Object.assign(document.createElement('script'), { textContent: 'window.ran = true' }));
    return 'ran' in window;
  });
  expect(hasRun).toBe(false);
});

test('large files are cached at their first use, and then by later versions too @details', async ({ page, host, address }) => {
  await page.goto(address + EDITOR);
  await expect.poll(() => kept(page), { timeout: 30_000 }).toBe(true);
  await expect.poll(() => large(page)).toContain('editor');
  expect(await large(page)).not.toContain('tap');
  await page.evaluate(async () => void (await fetch('kvraft-tap.go')));
  // Also in the tab of the first visit.
  host.down = true;
  expect(await page.evaluate(async () => (await fetch('kvraft-tap.go', { cache: 'no-store' })).ok)).toBe(true);
  host.down = false;
  const used = await large(page);
  expect(used).toContain('tap');
  host.change('kvraft-tap.go', (text) => `${text}\n`);
  host.publish();
  await update(page);
  await expect(page.getByTestId('update')).toBeVisible({ timeout: 30_000 });
  expect(await large(page)).toEqual(used);
  await page.getByTestId('more').click();
  await page.getByRole('button', { name: 'Save for use offline' }).click();
  await expect(page.getByTestId('note')).toContainText('accept an update');
});

test('after one visit the simulation works without a network, and all else once it is saved', async ({ page, host, address }) => {
  await open(page, address);
  await expect.poll(() => kept(page), { timeout: 30_000 }).toBe(true);
  host.down = true;
  await open(page, address);
  await expect(page.locator('[data-server]')).toHaveCount(5);
  // None of these was opened while there was a network: a scenario by its address, a diagram, the museum, Chinese.
  await open(page, address, '?scenario=figure-8&lang=zh-CN');
  await expect(page.getByTestId('told')).toBeVisible();
  await page.getByTestId('experiment').click();
  await page.getByTestId('view').click();
  await page.locator('[data-panel=space-time]').click();
  await page.getByTestId('view').click();
  await expect(page.locator('.dock .cursor')).toBeVisible();
  await page.locator('[popovertarget=learn]:visible').click();
  await expect(page.locator('[data-bug="commit-old-terms"]:visible')).toContainText('§');
  expect(await large(page)).toEqual([]);
  for (const [isDown, note] of [[true, '无法保存'], [false, '都可以离线使用']] as const) {
    host.down = isDown;
    await page.getByTestId('more').click();
    await page.getByRole('button', { name: '保存以供离线使用' }).click();
    await expect(page.getByTestId('note')).toContainText(note);
  }
  expect(await large(page)).toEqual(['editor', 'tap', 'tools_bg']);
  host.down = true;
  const downloaded = async (button: Locator): Promise<string> => {
    const [file] = await Promise.all([page.waitForEvent('download', { timeout: 15_000 }), button.click()]);
    return readFileSync(await file.path(), 'utf8');
  };
  await open(page, address, '?lang=en#own-raft');
  expect(await downloaded(page.getByRole('link', { name: 'Download the tap' }))).toContain('package main');
  // The editor, and the sandbox, which no service worker serves.
  await page.goto(address + EDITOR);
  await run(page, STARTER);
  await expectPass(page);
  await open(page, address);
  await page.locator('header [popovertarget=share]:visible').click();
  expect(await downloaded(page.getByTestId('download-html'))).toContain('<kvraft-lab');
});

test('without a network the search says what is missing, unless it has been used before @details', async ({ page, host, address }) => {
  await open(page, address);
  await expect.poll(() => kept(page), { timeout: 30_000 }).toBe(true);
  for (const [isDown, text] of [[true, 'could not be loaded'], [false, 'Multi-Paxos'], [true, 'Multi-Paxos']] as const) {
    host.down = isDown;
    await open(page, address);
    await page.keyboard.press('Control+k');
    await page.getByTestId('palette-input').fill('Is this Paxos?');
    await expect(page.getByTestId('palette')).toContainText(text);
  }
});

test('a new version is offered, waits, and reloads only the tab that accepts it', async ({ page, context, host, address }) => {
  await open(page, address);
  await expect.poll(() => kept(page), { timeout: 30_000 }).toBe(true);
  const [later, silent] = [await context.newPage(), await context.newPage()];
  for (const tab of [later, silent]) await open(tab, address);
  const before = await fetched(page, 'scenarios/index.json');
  const oldHelp = host.rename('help', 'Version2');
  host.change('index.html', (html) => html.replace('<title>KVRaft Lab', '<title>Newer Lab'));
  host.change('scenarios/index.json', (json) => `${json} `);
  host.publish();
  await update(page);
  await later.getByRole('button', { name: 'Later' }).click();
  // The update is offered, not forced: a reload still shows the old version, and the offer again.
  await page.reload();
  await expect(page).toHaveTitle('KVRaft Lab');
  await page.getByTestId('update').click();
  await expect(page).toHaveTitle('Newer Lab');
  await expect(page.getByTestId('update')).toHaveCount(0);
  await expect(silent.getByTestId('update')).toBeVisible();
  // A part that no tab has used yet comes from the host, and is then cached, too.
  expect(await fetched(later, 'kvraft-tap.go')).toContain('package main');

  // The old tabs also outlast a second update, and a worker that the browser has stopped.
  host.change('index.html', (html) => html.replace('<title>Newer Lab', '<title>Newest Lab'));
  host.publish();
  await update(page);
  await page.getByTestId('update').click();
  await expect(page).toHaveTitle('Newest Lab');
  await later.getByRole('button', { name: 'Later' }).click();
  await expect.poll(() => versions(page), { timeout: 30_000 }).toHaveLength(2);
  const browser = await context.newCDPSession(page);
  await browser.send('ServiceWorker.enable');
  await browser.send('ServiceWorker.stopAllWorkers');
  host.down = true;
  expect(await fetched(page, 'scenarios/index.json')).toBe(`${before} `);
  for (const tab of [later, silent]) {
    await expect(tab).toHaveTitle('KVRaft Lab');
    expect(await fetched(tab, 'scenarios/index.json')).toBe(before);
    expect(await fetched(tab, oldHelp)).not.toBe('missing');
    expect(await fetched(tab, 'kvraft-tap.go')).toContain('package main');
  }
  await expect(later.getByTestId('update')).toHaveCount(0);

  await silent.getByTestId('update').click();
  await expect(silent).toHaveTitle('Newest Lab');
  await later.reload();
  await expect(later).toHaveTitle('Newest Lab');
  await expect.poll(() => versions(page), { timeout: 30_000 }).toHaveLength(1);
});

test("a release folder below the site's worker does not reload, and caches the parts that it has used @details", async ({ page, address }) => {
  await open(page, address);
  await expect.poll(() => kept(page), { timeout: 30_000 }).toBe(true);
  await page.goto(`${address}v1.0.0/${EDITOR}`);
  let loads = 0;
  page.on('load', () => loads++);
  await expect.poll(() => page.evaluate(() => navigator.serviceWorker.controller?.scriptURL), { timeout: 30_000 }).toContain('v1.0.0');
  await expect.poll(() => large(page)).toContain('editor');
  expect(loads).toBe(0);
  await expect(page.getByTestId('update')).toHaveCount(0);
  expect(await versions(page)).toHaveLength(2);
});

test('a host in the middle of an update causes no mix of versions @details', async ({ page, host, address }) => {
  await open(page, address);
  await expect.poll(() => kept(page), { timeout: 30_000 }).toBe(true);
  // The new list is there, but one of its files is missing.
  const old = readFileSync(join(host.folder, 'scenarios/index.json'), 'utf8');
  host.change('index.html', (html) => html.replace('<title>KVRaft Lab', '<title>Newer Lab'));
  host.change('scenarios/index.json', (json) => `${json}\n`);
  host.publish();
  host.change('scenarios/index.json', () => old);
  await open(page, address);
  await update(page);
  const installing = (): Promise<boolean> =>
    page.evaluate(async () => (await navigator.serviceWorker.getRegistration())?.installing === null);
  await expect.poll(installing, { timeout: 30_000 }).toBe(true);
  await page.reload();
  await expect(page).toHaveTitle('KVRaft Lab');
  await expect(page.getByTestId('update')).toHaveCount(0);
  // The reload made the browser try again; the cache of that failed attempt is deleted, too.
  await expect.poll(() => versions(page), { timeout: 30_000 }).toHaveLength(1);
  // Once the new version is complete, it is offered.
  host.change('scenarios/index.json', (json) => `${json}\n`);
  await update(page);
  await expect(page.getByTestId('update')).toBeVisible({ timeout: 30_000 });
});

test('a page in a frame caches nothing', async ({ page, host, address }) => {
  writeFileSync(join(host.folder, 'host.html'), '<!doctype html><title>Notes</title><iframe src="./?seed=42" width=900 height=800></iframe>');
  await page.clock.install();
  await page.goto(`${address}host.html`);
  const frame = page.frameLocator('iframe');
  await expect(frame.locator('[data-server]')).toHaveCount(5);
  await frame.locator('kvraft-app').evaluate((app) => (app as KvraftApp).ready);
  // A page of its own registers the service worker some seconds later.
  await page.clock.fastForward('01:00');
  await frames(page);
  expect(await page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length)).toBe(0);
});

test('a visit fills a cache again that another site of the origin has deleted @details', async ({ page, host, address }) => {
  const count = () => page.evaluate(async (name) => (await (await caches.open(name)).keys()).length, cache!);
  await open(page, address);
  await expect.poll(() => kept(page), { timeout: 30_000 }).toBe(true);
  const [cache] = await versions(page);
  const files = await count();
  await page.evaluate(async () => Promise.all((await caches.keys()).map((name) => caches.delete(name))));
  await page.reload();
  await expect.poll(count, { timeout: 60_000 }).toBe(files);
  host.down = true;
  await open(page, address, '?scenario=figure-8');
  await expect(page.getByTestId('told')).toBeVisible();
});
