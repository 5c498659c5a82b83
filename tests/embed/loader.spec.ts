/** `kvraft-lab.auto.js` loads the element, or says in the page why it cannot. */
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';

import { READY, SCRIPT, htmlBlock, notesFolder, writePage } from './notes-folder.ts';
import { expect } from './notes.ts';
import { test } from './static-host.ts';

const BLOCK = htmlBlock('servers: 3');

test('it names the file that a tool has not copied, above each figure and in its language', async ({ page, serve }) => {
  const folder = notesFolder();
  for (const name of ['kvraft-lab.js', 'kvraft-lab.standalone.js']) rmSync(join(folder, 'kvraft', name));
  const file = writePage(folder, 'index.html', `${SCRIPT}${BLOCK}<div lang="zh"><kvraft-lab></kvraft-lab></div>`);
  await page.goto(file);
  const alerts = page.getByRole('alert');
  await expect(alerts).toHaveText([/kvraft\/kvraft-lab.standalone.js could not be loaded/, /未能加载/]);
  await page.goto(await serve(folder));
  await expect(alerts).toHaveText([/kvraft\/kvraft-lab.js could not be loaded/, /未能加载/]);
  await page.locator('body').evaluate((body, html) => void (body.innerHTML = html), BLOCK.repeat(3));
  await expect(alerts).toHaveCount(3);
});

for (const [way, tag] of Object.entries({
  text: (code: string) => `<script>${code}</script>`,
  'a data URL': (code: string) => `<script src="data:text/javascript,${encodeURIComponent(code)}"></script>`,
})) {
  test(`copied into the page as ${way}, it names the single file, which then works`, async ({ page }) => {
    const folder = notesFolder();
    const code = readFileSync(join(folder, 'kvraft', 'kvraft-lab.auto.js'), 'utf8');
    await page.goto(writePage(folder, 'index.html', `<meta charset="utf-8">${tag(code)}${BLOCK}`));
    await expect(page.getByRole('alert')).toContainText('load kvraft-lab.standalone.js instead');
    await page.addScriptTag({ url: 'kvraft/kvraft-lab.standalone.js' });
    await expect(page.locator(READY)).toBeVisible();
    await expect(page.getByRole('alert')).toHaveCount(0);
  });
}

test('it also works as a module', async ({ page, serve }) => {
  const folder = notesFolder();
  writePage(folder, 'index.html', SCRIPT.replace('defer', 'type="module"') + BLOCK);
  await page.goto(await serve(folder));
  await expect(page.locator(READY)).toBeVisible();
});

test('Share gives the README’s script line, which works on disk with a host without CORS', async ({
  lab,
  page,
  serve,
  troubles,
}) => {
  await lab.open('?scenario=leader-crash&lang=en');
  await page.getByRole('button', { name: 'Share' }).click();
  const [line = ''] = (await page.getByTestId('code').inputValue()).split('\n');
  const ours = new URL('embed/', page.url()).href;
  expect(readFileSync(new URL('../../README.md', import.meta.url), 'utf8')).toContain(line.replace(ours, 'kvraft/'));
  await page.getByTestId('form-block').check();
  await expect(page.locator('p', { hasText: line })).toBeVisible();
  const folder = notesFolder();
  await page.goto(writePage(folder, 'index.html', line.replace(ours, `${await serve(folder)}kvraft/`) + BLOCK));
  await expect(page.locator(READY)).toBeVisible();
  // The browser has refused the module.
  troubles.length = 0;
});
