/** The page on a host: it requests nothing from other hosts, works in any folder, and has what search engines read. */
import { fileURLToPath } from 'node:url';

import type { Page } from '@playwright/test';

import type { KvraftApp } from '../../www/src/page/app.ts';
import { changedByJekyll } from '../../www/scripts/build/jekyll.mjs';
import { SITE } from '../../www/scripts/build/site-url.mjs';
import { expect, test } from './lab.ts';

/** Requested addresses on other hosts. */
function strangers(page: Page): string[] {
  const found: string[] = [];
  page.context().on('request', (request) => {
    const url = new URL(request.url());
    const ours = url.host === new URL(page.url()).host && url.pathname.startsWith('/some/course/');
    if (url.protocol.startsWith('http') && !ours) found.push(request.url());
  });
  return found;
}

test('no view requests anything from another host', async ({ lab, page }) => {
  await lab.open();
  const found = strangers(page);
  await lab.open();
  await lab.leader();
  await lab.type('put x 1');
  await lab.topic('elections');
  await expect(page.locator('[data-bug="vote-twice"]')).toBeVisible();
  await page.keyboard.press('Escape');
  await lab.dialog('settings');
  await page.keyboard.press('Escape');
  await lab.dialog('share');
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Help', exact: true }).click();
  // Opening the help fetches its code first.
  await expect(page.getByRole('heading', { name: 'Help' })).toBeVisible();
  await page.keyboard.press('Escape');
  await lab.show('space-time');
  await lab.show('history');
  await lab.dialog('explorer');
  await page.getByTestId('explore-toggle').click();
  await expect(page.getByTestId('explore-seeds')).not.toHaveText('0', { timeout: 20_000 });
  await page.keyboard.press('Escape');
  await lab.open('?scenario=figure-8&lang=zh-CN');
  await expect(page.getByTestId('told')).toBeVisible();
  expect(found).toEqual([]);
  // The head names no address on another host either.
  const hrefs = await page.locator('link[href], script[src]').evaluateAll((all) =>
    all.map((each) => each.getAttribute('href') ?? each.getAttribute('src') ?? ''),
  );
  const { origin } = new URL(page.url());
  expect(hrefs.filter((href) => /^(https?:)?\/\//.test(href) && !href.startsWith(`${origin}/`))).toEqual(
    SITE ? [SITE] : [], // the canonical address
  );
});

test('the head describes the page, and every file that it names exists', async ({ lab, page, request }) => {
  await lab.open();
  const content = (selector: string): Promise<string | null> => page.locator(selector).first().getAttribute('content');
  for (const [selector, most] of [
    ['meta[name=description]', 160],
    ['meta[property="og:title"]', 70],
    ['meta[property="og:description"]', 200],
  ] as const) {
    const text = (await content(selector)) ?? '';
    expect(text.length).toBeGreaterThan(20);
    expect(text.length).toBeLessThanOrEqual(most);
  }
  const served = async (path: string, type: string): Promise<void> => {
    const response = await request.get(`./${path}`);
    expect(`${path} ${response.status()} ${response.headers()['content-type']}`).toBe(`${path} 200 ${type}`);
  };
  await served('og.png', 'image/png');
  await served('manifest.webmanifest', 'application/manifest+json');
  await served('robots.txt', 'text/plain; charset=utf-8');
  const manifest = (await (await request.get('./manifest.webmanifest')).json()) as { icons: { src: string; type: string }[] };
  for (const { src, type } of manifest.icons) await served(src, type);
  if (SITE === '') {
    expect(await (await request.get('./')).text()).not.toMatch(/canonical|og:url|og\.png|%SITE%/);
    return;
  }
  await expect(page.locator('link[rel=canonical]')).toHaveAttribute('href', SITE);
  expect(await content('meta[property="og:url"]')).toBe(SITE);
  expect(await content('meta[property="og:image"]')).toBe(`${SITE}og.png`);
  const map = await (await request.get('./sitemap.xml')).text();
  const pages = [...map.matchAll(/<loc>(.*?)<\/loc>/g)].map(([, url]) => url ?? '');
  expect(pages).toContain(SITE);
  for (const url of pages) expect((await request.get(`./${url.slice(SITE.length)}`)).status()).toBe(200);
});

test('Jekyll would copy every file of the build as it is', () => {
  expect(changedByJekyll(fileURLToPath(new URL('../../www/dist', import.meta.url)))).toEqual([]);
});

test('scripts that cannot be loaded cause one sentence, in the language of the reader', async ({ page }) => {
  const expectSentence = async (address: string, words: string): Promise<void> => {
    await page.goto(address);
    await expect(page.getByRole('alert')).toContainText(words);
    await expect(page.locator('#first-picture')).toBeHidden();
  };
  const disk = new URL('../../www/dist/', import.meta.url).href;
  await expectSentence(`${disk}index.html`, 'after a double click');
  await expectSentence(`${disk}embed.html?lang=zh-CN`, '双击打开时');
  await page.route('**/*.js', async (route) => route.fulfill({ response: await route.fetch(), contentType: 'text/plain' }));
  await expectSentence('./?scenario=figure-8', 'text/javascript');
  await expectSentence('./embed.html?scenario=figure-8', 'text/javascript');
  await page.unrouteAll({ behavior: 'ignoreErrors' });
  await page.route('**/assets/english-*.js', (route) => route.fulfill({ status: 404 }));
  await expectSentence('./?lang=en', 'could not load its scripts');
  await expect(page.locator('kvraft-app')).toBeHidden();
  await page.route('**/assets/cluster-*.js', (route) => route.fulfill({ status: 404 }));
  await expectSentence('./?lang=zh-CN', '未能加载脚本');
});

test('the pages start under the policy that the manual of 0.1.5 gave to hosts', async ({ page }) => {
  const policy = "script-src 'self' 'wasm-unsafe-eval' blob: 'sha256-XCauvWe4689DEe5CJMNvbVaJboNZP1twtWfYDCQcS4M=' 'sha256-cDZ0Xxi4uCbc6Fz2VoMr48khSBhPU1dJgVjbEP1X8JU=' 'sha256-2w9Rz1/dPQL/MQ48BNplFNBVPUNR4cGw++3BNOPWZvE='; connect-src 'self'";
  await page.route(/\.html/, async (route) => route.fulfill({ response: await route.fetch(), headers: { 'content-type': 'text/html', 'content-security-policy': policy } }));
  for (const name of ['index', 'embed']) {
    await page.goto(`./${name}.html?lang=zh-CN`);
    await expect(page.locator('kvraft-ring [data-server]')).toHaveCount(5);
    await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
    await expect(page.locator('.no-scripts:visible')).toHaveCount(0);
  }
});

test('the 404 page leads back to the lab, in both languages', async ({ page }) => {
  await page.goto('./404.html');
  await expect(page.locator('h1')).toHaveCount(2);
  await expect(page.locator('[lang="zh-CN"] a').first()).toHaveAttribute('href', /lang=zh-CN$/);
});

/** No layout shift, not even in lists that grow or in panels that change to another server. */
for (const [name, size] of [
  ['phone', { width: 390, height: 844 }],
  ['low window', { width: 1100, height: 700 }],
  ['desktop', { width: 1440, height: 900 }],
] as const) {
  for (const lang of ['en', 'zh-CN'] as const) {
    test(`no layout shift between the first paint and the first leader: ${name} ${lang} @details`, async ({ page }) => {
      await page.setViewportSize(size);
      await page.addInitScript(() => {
        const seen = { sum: 0, said: [] as string[] };
        Object.assign(globalThis, { seen });
        new PerformanceObserver((list) => {
          for (const entry of list.getEntries() as (PerformanceEntry & { value: number; sources: Record<'previousRect' | 'currentRect', DOMRect>[] })[]) {
            seen.sum += entry.value;
            const moved = entry.sources.map(({ previousRect: from, currentRect: to }) => [from.x, from.y, to.x, to.y].map(Math.round).join());
            seen.said.push(`${Math.round(entry.startTime)} ms: ${entry.value.toFixed(4)} ${moved.join(' ')}`);
          }
        }).observe({ type: 'layout-shift', buffered: true });
      });
      await page.goto(`./?lang=${lang}&seed=18446744073709551615`);
      await page.locator('kvraft-app').evaluate((app) => (app as KvraftApp).ready);
      await page.locator('[data-role="leader"]').waitFor();
      // The new leader commits its first entry within this virtual time.
      const time = (): Promise<number> => page.locator('kvraft-app').evaluate((app) => (app as KvraftApp).time);
      await expect.poll(time, { intervals: [100] }).toBeGreaterThan((await time()) + 100);
      const { sum, said } = await page.evaluate(() => (globalThis as unknown as { seen: { sum: number; said: string[] } }).seen);
      expect(sum, said.join(', ')).toBeLessThan(0.0005);
    });
  }
}

test('the URL of a frame gives only a link to a web page', async ({ page }) => {
  const links = async (address: string): Promise<string> => {
    await page.goto(`./embed.html?lang=en&seed=1&page=${encodeURIComponent(address)}`);
    await expect(page.locator('kvraft-ring')).toBeVisible();
    return (await page.locator('a').evaluateAll((all) => all.map((it) => it.getAttribute('href')))).join(' ');
  };
  expect(await links('https://notes.example/lab/')).toContain('https://notes.example/lab/');
  for (const address of ['javascript:void(0)//', ' JAVA\tscript:void(0)//', 'data:text/html,void(0)'])
    expect(await links(address)).not.toContain('void(0)');
});
