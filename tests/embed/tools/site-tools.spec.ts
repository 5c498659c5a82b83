/** The recipes for tools whose sites are at the top of a host, and for exports as one file. */
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

import { screenshot } from '../../e2e/screenshot.ts';
import { expectExamples } from '../guide-examples.ts';
import { READY } from '../notes-folder.ts';
import { expect } from '../notes.ts';
import { test } from '../static-host.ts';

const built = (path: string): URL => new URL(`build/${path}`, import.meta.url);

function site(name: string): string {
  test.skip(['hugo', 'quarto'].includes(name) && !existsSync(built(name)), `it needs ${name} or micromamba`);
  return fileURLToPath(built(name));
}

/** Themes want fonts and scripts of other hosts, and do without: nothing leaves this machine. */
test.beforeEach(async ({ context }) => {
  const isForeign = ({ protocol, hostname }: URL): boolean => protocol.startsWith('http') && hostname !== '127.0.0.1';
  await context.route(isForeign, (route) => route.abort());
});

const EXAMPLES = {
  astro: 'examples-en/',
  docsify: '#/examples-en',
  hexo: 'examples-en.html',
  hugo: 'examples-en/',
  quarto: 'examples-en.html',
  vitepress: 'examples-en.html',
};

for (const [tool, path] of Object.entries(EXAMPLES)) {
  test(`${tool} shows the examples of the guide`, async ({ page, serve, uncaught }) => {
    // Hexo's default theme takes jQuery from another host.
    if (tool === 'hexo') uncaught.allow(/jQuery is not defined/);
    await page.goto((await serve(site(tool))) + path);
    await expectExamples(page);
    await screenshot(page, `examples-${tool}`, { fullPage: true });
  });
}

for (const tool of ['docsify', 'vitepress']) {
  test(`${tool}: blocks become figures after its own navigation, and go with their page`, async ({ page, serve }) => {
    await page.goto(await serve(site(tool)));
    await page.getByRole('link', { name: 'To the examples' }).click();
    await expectExamples(page);
    await page.goBack();
    await expect(page.locator('kvraft-lab')).toHaveCount(0);
  });
}

test('vitepress: the figures stay if the page is hydrated after the element has loaded', async ({ page, serve }) => {
  const errors: string[] = [];
  page.on('console', (message) => /hydration/i.test(message.text()) && errors.push(message.text()));
  await page.route('**/assets/examples-en*', async (route) => {
    await page.waitForFunction(() => customElements.get('kvraft-lab'));
    await route.continue();
  });
  await page.goto(`${await serve(site('vitepress'))}examples-en.html`);
  await page.waitForFunction(() => '__vue_app__' in document.querySelector('#app')!);
  await expectExamples(page);
  await expect(page.getByText('What stands below the figures is there, too.')).toBeVisible();
  expect(errors).toEqual([]);
});

test('quarto: a figure on a slide ends above the edge', async ({ page, serve }) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  await page.goto(`${await serve(site('quarto'))}slides.html`);
  await expect(page.locator(READY)).toBeInViewport({ ratio: 1 });
  await expect(page.getByTestId('next-caption')).toBeInViewport({ ratio: 1 });
  await screenshot(page, 'notes-quarto-slides');
});

test('quarto: an export as one file needs no other file', async ({ notes, page }) => {
  site('quarto');
  await page.goto(built('quarto/handout.html').href);
  await expect(page.locator(READY)).toBeVisible();
  expect(notes.fetched.filter((url) => url.includes('/kvraft/'))).toEqual([]);
});

test('pandoc: an export as one file works, or names the script that it needs', async ({ page }) => {
  await page.goto(built('pandoc/one-file-standalone/notes.html').href);
  await expectExamples(page);
  await page.goto(built('pandoc/one-file-auto/notes.html').href);
  await expect(page.getByRole('alert').first()).toContainText('load kvraft-lab.standalone.js instead');
});
