/** A reader returns after the teacher has replaced the element's files. No test has a route: that turns the cache off. */
import { readFileSync, readdirSync, renameSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { READY, SCRIPT, htmlBlock, notesFolder, writePage } from './notes-folder.ts';
import { expect } from './notes.ts';
import { test } from './static-host.ts';

const MODULE = '<script type="module" src="kvraft/kvraft-lab.js"></script>';

/** Gives all assets and queries other hashes, and a scenario another title. The dates stay. */
function nextRelease(folder: string): void {
  const change = (path: string, edit: (text: string) => string): void => {
    const file = join(folder, 'kvraft', path);
    const { atime, mtime } = statSync(file);
    writeFileSync(file, edit(readFileSync(file, 'utf8')));
    utimesSync(file, atime, mtime);
  };
  const assets = join(folder, 'kvraft', 'assets');
  const names = readdirSync(assets);
  const renamed = (text: string): string => names.reduce((all, name) => all.replaceAll(name, `next-${name}`), text);
  for (const name of names.filter((each) => each.endsWith('.js'))) change(`assets/${name}`, renamed);
  for (const name of names) renameSync(join(assets, name), join(assets, `next-${name}`));
  change('kvraft-lab.js', (text) => renamed(text).replace('scenarios/?', 'scenarios/?next'));
  change('scenarios/leader-crash.json', (text) => text.replace(/"servers":5/, '"servers":7'));
}

for (const [name, script] of Object.entries({ 'the README’s script': SCRIPT, 'the module': MODULE })) {
  test(`after an update, a page with ${name} gets the parts that it has not used before`, async ({ page, serve }) => {
    const folder = notesFolder();
    writePage(folder, 'week1.html', script + htmlBlock('servers: 3'));
    writePage(folder, 'week2.html', script + htmlBlock('lesson: clients'));
    const host = await serve(folder);
    await page.goto(`${host}week1.html`);
    await expect(page.locator(READY)).toBeVisible();
    nextRelease(folder);
    await page.goto(`${host}week2.html`, { waitUntil: 'commit' });
    await expect(page.locator(READY)).toBeVisible();
  });
}

test('after an update, the same page runs the new scenario, and fetches unchanged files once', async ({
  notes,
  page,
  serve,
}) => {
  const folder = notesFolder();
  writePage(folder, 'index.html', SCRIPT + htmlBlock('scenario: leader-crash'));
  const host = await serve(folder);
  const servers = async (): Promise<number | undefined> => {
    await page.goto('about:blank');
    await page.goto(host);
    await expect(page.locator(READY)).toBeVisible();
    return notes.ask((figure) => figure.state?.servers.length, 'kvraft-lab');
  };
  expect([await servers(), await servers()]).toEqual([5, 5]);
  const transferred = await page.evaluate(() =>
    (performance.getEntriesByType('resource') as PerformanceResourceTiming[])
      .filter(({ name }) => /kvraft-lab\.js|\.wasm|element-|leader-crash/.test(name))
      .reduce((sum, { transferSize }) => sum + transferSize, 0),
  );
  expect(transferred).toBeLessThan(1000);
  nextRelease(folder);
  expect(await servers()).toBe(7);
});

test('an update does not reload a page that the reader is using', async ({ page, serve }) => {
  const folder = notesFolder();
  writePage(folder, 'index.html', `${MODULE}<input>${htmlBlock('servers: 3')}`);
  await page.goto(await serve(folder));
  await expect(page.locator(READY)).toBeVisible();
  await page.locator('body > input').pressSequentially('mine');
  nextRelease(folder);
  const renewed = page.waitForResponse(async (it) => it.url().endsWith('lab.js') && /next-/.test(await it.text()));
  await page.locator('kvraft-lab').evaluate((figure) => figure.setAttribute('lesson', 'clients'));
  await renewed;
  await page.getByRole('button', { name: 'Try again' }).click();
  await expect(page.locator('body > input')).toHaveValue('mine');
  await page.getByRole('button', { name: 'Reload the page' }).click();
  await expect(page.locator(READY)).toBeVisible();
});
