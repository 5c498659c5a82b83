/** A reader's own node in the page: a JavaScript class, or a WebAssembly module. */
import { readFileSync } from 'node:fs';

import { expect, type Locator, type Page } from '@playwright/test';

import { problems } from './axe.ts';
import { test } from './lab.ts';
import { examine } from './live.ts';

const STARTER = readFileSync(new URL('../../core/cli/starters/raft.mjs', import.meta.url), 'utf8');

/** The starter, with a statement at the beginning of `step`. */
const starterWith = (statement: string): string => STARTER.replace('const out = {};', `${statement}; const out = {};`);

/** Gives the page a program, and tests it. */
async function run(page: Page, source: string | Buffer, name = 'raft.mjs'): Promise<Locator> {
  await page.getByTestId('own-file').setInputFiles({ name, mimeType: 'application/octet-stream', buffer: Buffer.from(source) });
  await examine(page);
  return page.locator('kvraft-node-controls');
}

test('the starter passes Hello, elects nobody, and is outvoted among our servers @details', async ({ page, troubles }) => {
  await page.goto('./?lang=en#own-raft');
  const controls = await run(page, STARTER);
  await expect(controls.getByRole('status')).toContainText('1 passed, none failed');
  await expect(page.getByTestId('own-headline')).toBeVisible();

  await controls.getByRole('combobox').selectOption('3A');
  await controls.getByLabel('First seed').fill('7');
  await page.keyboard.press('Enter');
  await expect(controls.getByRole('status')).toContainText('show InitialElection3A with seed 7.');
  await expect(controls.locator('li[data-state=failed]')).toHaveCount(3);
  await expect(controls.getByTestId('complaint')).toContainText('Expected one leader');
  expect(await problems(page)).toEqual([]);

  await controls.getByRole('checkbox').check();
  await controls.getByRole('button', { name: 'Run' }).click();
  const [saved] = await Promise.all([page.waitForEvent('download'), controls.getByRole('button', { name: 'Save trace' }).click()]);
  expect(readFileSync(await saved.path(), 'utf8')).toMatch(/"s":[12],"role":"leader"/);
  expect(troubles).toEqual([]);
});

test('a node that throws is named in Chinese, with its console and its place, as text @details', async ({ page }) => {
  await page.goto('./?lang=zh-CN#own-raft');
  const controls = await run(page, starterWith("console.log({ me: this.me }); if (this.me === 1) throw new Error('<b>oh</b>')"));
  await expect(controls.getByRole('alert')).toHaveText('S1 已终止：Error: <b>oh</b>');
  await expect(controls.locator('pre')).toContainText(/S1:\s\{"me":1\}\sS1:\s+at Raft.step \(raft.mjs:12:/);
});

test('a node that never returns is named with its input @details', async ({ page }) => {
  test.slow();
  await page.goto('./?lang=en#own-raft');
  const controls = await run(page, starterWith('while (line.start);'));
  await expect(controls.getByRole('alert')).toContainText('S0 printed no line within 5 s', { timeout: 90_000 });
  await expect(controls.locator('pre')).toContainText('"start":"c1"');
});

test('a long search can be stopped @details', async ({ page }) => {
  await page.goto('./?lang=en#own-raft');
  const controls = await run(page, STARTER);
  await expect(controls.getByRole('status')).toContainText('1 passed');
  await controls.getByLabel('Seeds').fill('1000000');
  await controls.getByRole('button', { name: 'Run' }).click();
  await controls.getByRole('button', { name: 'Stop' }).click();
  await expect(controls.getByRole('status')).toContainText('You stopped');
});

test('programs that are no nodes are explained @details', async ({ page }) => {
  // It exports a memory and an empty `step`.
  const module = Buffer.from('0061736d0100000001040160000003020100050301000107110204737465700000066d656d6f727902000a040102000b', 'hex');
  await page.goto('./?lang=en#own-raft');
  for (const [name, source, expected] of [
    ['a.js', 'class {', 'a.js cannot be loaded: SyntaxError'],
    ['b.js', 'class Raft {}', 'export default class Raft'],
    ['c.js', 'export default class { async step() {} }', 'not a promise'],
    ['d.js', 'export default class { step() { return { say: "x".repeat(5e6) } } }', 'S0 printed a line of more than'],
    ['e.wasm', module, 'S0 gave no output'],
  ] as const) {
    await expect((await run(page, source, name)).getByRole('alert')).toContainText(expected);
  }
});
