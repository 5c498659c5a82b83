/** Notes that are opened by a double click. */
import { readFileSync } from 'node:fs';

import { marked } from '../e2e/markdown.ts';
import { READY, SCRIPT, htmlBlock, notesFolder, writePage } from './notes-folder.ts';
import { expect, test } from './notes.ts';

const README = readFileSync(new URL('../../README.md', import.meta.url), 'utf8');
const SAMPLES = [...README.matchAll(/^(`{3,})(markdown|html)\r?\n(<script .*?)^\1\r?$/gms)].map(
  ([, , kind, text = '']) => (kind === 'html' ? text : marked.parse(text, { async: false })),
);

const declaring = (name: string) => (html: string) => `<meta charset="${name}">${html}`;
const ENCODINGS: Readonly<Record<string, (html: string) => string | Uint8Array>> = {
  'as they stand': (html) => html,
  'in Latin-1': declaring('iso-8859-1'),
  'in GBK': declaring('gbk'),
  'in UTF-16': (html) => Buffer.from(`\ufeff${html}`, 'utf16le'),
};

for (const [name, encoded] of Object.entries(ENCODINGS)) {
  test(`the README’s samples work from disk, ${name}`, async ({ notes, page }) => {
    const folder = notesFolder();
    expect(SAMPLES.length).toBeGreaterThan(0);
    for (const [at, sample] of SAMPLES.entries()) {
      await page.goto(writePage(folder, `${at}.html`, encoded(sample)));
      await expect(page.locator(READY)).toBeVisible();
      // UTF-8 that is read as Latin-1 has one of these in each arrow, dash and quote.
      await expect(page.locator(READY)).not.toContainText(/[Ââ\ufffd]/);
      await page.locator('html').evaluate((html) => html.setAttribute('lang', 'zh-CN'));
      await expect(page.locator(READY)).toHaveAttribute('aria-label', /模拟/);
      expect(await notes.errors()).toEqual([]);
    }
  });
}

test('a lesson or a scenario in a file says that it needs a web server', async ({ page }) => {
  const folder = notesFolder();
  const blocks = ['lesson: my-lesson.txt', 'scenario: my-story.json'].map(htmlBlock);
  await page.goto(writePage(folder, 'notes.html', SCRIPT + blocks.join('')));
  await expect(page.getByRole('alert')).toHaveText([/“my-lesson.txt”.*web server/s, /“my-story.json”.*web server/s]);
});

test('a page that repeats the script line loads the single file once', async ({ page }) => {
  await page.goto(writePage(notesFolder(), 'notes.html', (SCRIPT + htmlBlock('servers: 3')).repeat(2)));
  await expect(page.locator(READY)).toHaveCount(2);
  await expect(page.locator('script[src*=standalone]')).toHaveCount(1);
});
