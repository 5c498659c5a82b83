/** A reader's tests as WebAssembly in the page: controls, links and limits. */
import { problems } from './axe.ts';
import { expect, test } from './lab.ts';
import { BAD, ENDLESS, give, PASSING, savedTrace } from './wasm-modules.ts';

const ROOM = './?lang=en#own-raft';

test('a link carries the test, the seed and the module @details', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto(ROOM);
  const controls = await give(page, PASSING);
  await controls.getByRole('combobox').selectOption('TestTwo');
  await controls.getByRole('spinbutton').fill('41');
  await controls.getByRole('spinbutton').press('Enter');
  await controls.getByRole('button', { name: 'Next seed' }).click();
  const trace = await savedTrace(controls, 42);
  expect(trace).toMatch(/^\{"wasm":"TestTwo\.42\.[\da-f]{8}","e":"run"/);
  await expect(page.locator('kvraft-own-result')).toBeVisible();
  expect(await problems(page)).toEqual([]);

  await controls.getByRole('button', { name: 'Copy link' }).click();
  await expect(controls.getByRole('status')).toContainText('Link copied');
  await page.goto(await page.evaluate(() => navigator.clipboard.readText()));
  await expect(page.getByTestId('own-door')).toContainText('This link is for TestTwo with seed 42');
  expect(await savedTrace(await give(page, PASSING), 42)).toBe(trace);
  await expect(controls.getByRole('alert')).toHaveCount(0);
  await give(page, ENDLESS);
  await expect(controls.getByRole('alert')).toContainText('another build');
});

test('a link that was cut off says so @details', async ({ page }) => {
  await page.goto('./?lang=zh-CN#own-raft&wasm=TestTwo.42.0c');
  await expect(page.getByTestId('own-door')).toContainText('请检查链接是否复制完整');
});

test('a module that never returns is stopped by hand, or at the time limit @details', async ({ page }) => {
  await page.clock.install();
  await page.goto(ROOM);
  const controls = await give(page, ENDLESS);
  await controls.getByRole('button', { name: 'Stop' }).click();
  await expect(controls.getByRole('alert')).toHaveText('You stopped the run.');
  await controls.getByRole('button', { name: 'Run' }).click();
  await expect(controls.getByRole('status')).toContainText('Running');
  // The time counts from the start of the sandbox.
  await expect(page.locator('iframe')).toHaveCount(1);
  await page.clock.fastForward(120_000);
  await expect(controls.getByRole('alert')).toContainText('stopped after 120 seconds');
});

test('each bad module gets its sentence, and the page goes on @details', async ({ page }) => {
  await page.goto(ROOM);
  for (const [module, words] of BAD) await expect((await give(page, module)).getByRole('alert')).toContainText(words);
  expect(await savedTrace(await give(page, PASSING), 0)).toContain('"ok":true');
});
