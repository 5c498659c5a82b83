/** Building a Raft in stages. `www/test/stage-checks.test.ts` has what the checks find. */
import { readFileSync } from 'node:fs';

import type { Locator, Page } from '@playwright/test';

import { ADAPTER, onlyStore, solution } from '../stages/solution.ts';
import { problems } from './axe.ts';
import { codeOf, editorOf, STARTER, write } from './editor.ts';
import { expect, test } from './lab.ts';

test.slow();
const LONG = { timeout: 45_000 };

async function check(page: Page, text: string | undefined, expected: string | RegExp): Promise<Locator> {
  if (text !== undefined) await write(page, text);
  await codeOf(page).press('ControlOrMeta+Enter');
  const verdict = page.getByTestId('check-verdict');
  await expect(verdict).toContainText(expected, LONG);
  return verdict;
}

test('a stage leads from the starter to its success, and on to the next @tools @journey', async ({
  lab,
  page,
  troubles,
}) => {
  await lab.open('?lang=en');
  await page.getByRole('button', { name: 'Build a Raft', exact: true }).click();
  await expect(codeOf(page)).toContainText('class Raft extends Server');
  await expect(page.locator('iframe')).toHaveCount(0);
  await check(page, undefined, 'onStart is still empty');
  await check(page, solution('vote'), 'Stage 1 is done');
  expect(await problems(page)).toEqual([]);

  const [saved] = await Promise.all([page.waitForEvent('download'), codeOf(page).press('ControlOrMeta+s')]);
  expect(readFileSync(await saved.path(), 'utf8')).toBe(solution('vote') + ADAPTER);
  await page.getByTestId('check-next').click();
  await expect(page).toHaveURL(/#build&stage=lead$/);
  await expect(page.locator('kvraft-preview [data-role="candidate"]').first()).toBeVisible(LONG);
  await write(page, '// ruined');
  await page.reload();
  await expect(codeOf(page)).toHaveText('// ruined');
  await page.getByTestId('stage-vote').click();
  await page.getByRole('button', { name: 'Open the last text that passed' }).click();
  await check(page, undefined, 'Stage 1 is done');
  await editorOf(page).getByRole('combobox').selectOption({ index: 1 });
  await expect(codeOf(page)).toHaveText('// ruined');
  expect(troubles).toEqual([]);
});

test('the editor says if the browser refuses the text that has passed', async ({ page }) => {
  await page.addInitScript(`const { setItem } = Storage.prototype;
    Storage.prototype.setItem = function (key, text) {
      if (key.startsWith('kvraft-lab.stage.')) throw new DOMException('', 'QuotaExceededError');
      setItem.call(this, key, text);
    }`);
  await page.goto('./?lang=en#build&stage=vote');
  await check(page, solution('vote'), 'Stage 1 is done');
  await expect(editorOf(page).locator('.standing')).toContainText('The browser cannot keep');
});

test('the search of a stage finds what no script does, with its values, its hints and its run @details', async ({
  page,
}) => {
  const keepsRole = 'const { role } = this; this.seeTerm(request.term); this.role = role;';
  await page.goto('./?lang=en#build&stage=lead');
  await check(page, solution('lead', ['this.seeTerm(request.term); // of the candidate', keepsRole]), 'stayed leader');
  await expect(page.getByTestId('check-list').locator('.failed')).toContainText('under random faults');
  await expect(editorOf(page).locator('.ran-line', { hasText: 'this.role = role' })).toContainText("'leader'");
  await page.getByTestId('editor-hint').click();
  await expect(page.getByTestId('editor-hints')).toContainText('A later term makes a follower');
  await page.getByTestId('check-play-on').click();
  await expect(page.locator('kvraft-live [data-role="leader"]').first()).toBeVisible(LONG);
});

test('a failure has its steps, its lines with their values, and hints, and can be played on', async ({ page }) => {
  await page.goto('./?lang=en#build&stage=repair');
  await check(page, solution('repair', ['if (this.log.termAt(index) === entry.term) continue;', '']), 'acknowledged');
  const editor = editorOf(page);
  await expect(page.getByTestId('check-verdict')).toContainText('remove index');
  await expect(editor.locator('.steps [aria-current="step"]')).toContainText('fails at this step');
  await expect(editor.getByRole('region', { name: 'The rules of this stage' })).toBeVisible();
  await expect(editor.locator('.ran-line', { hasText: 'removeAfter' })).toContainText('log: [a b c] → [a]');
  for (const count of [1, 2, 3]) {
    await page.getByTestId('editor-hint').click();
    await expect(page.getByTestId('editor-hints').getByRole('listitem')).toHaveCount(count);
  }
  expect(await problems(page)).toEqual([]);
  await page.getByTestId('check-play-on').click();
  await expect(page.locator('kvraft-live [data-role="leader"]').first()).toBeVisible(LONG);
  await editor.getByRole('button', { name: 'Back to the checks' }).click();
  await expect(page.getByTestId('check-verdict')).toContainText('acknowledged', LONG);
});

test('a syntax error, an exception and an endless loop are shown at their line @details', async ({ page }) => {
  await page.goto('./?lang=en#build&stage=vote');
  for (const [statement, expected] of [
    ['let = = 1;', 'cannot be loaded'],
    ['this.sendRequestVote(7, {});', 'expected one of this.peers'],
    ['this.random（300，600）;', 'typographic sign （'],
    ['peers.sort();', 'lack this. before'],
    ['while (true) {}', 'This loop does not end'],
  ] as const) {
    await check(page, solution('vote', ['onElectionTimeout() {', `onElectionTimeout() {\n${statement}`]), expected);
    await expect(editorOf(page).locator('.fault-line')).toContainText(statement);
  }
});

test('a store on our Raft is built in a frame of course notes, and serves the form', async ({ page }) => {
  await page.goto('./?lang=en#build&stage=store&embed');
  await page.getByRole('button', { name: 'Begin a new file on our Raft' }).click();
  await expect(page.getByTestId('own-leave')).toBeHidden();
  await expect(codeOf(page)).not.toContainText('class Raft');
  await check(page, onlyStore(), 'Stage 8 is done');
  await expect(page.getByTestId('check-figures')).toContainText(/each write\s*\d/, LONG);
  await page.getByTestId('editor-live').click();
  const live = page.locator('kvraft-live');
  await expect(live.locator('[data-role="leader"]').first()).toBeVisible(LONG);
  await live.getByRole('textbox', { name: 'Key' }).fill('colour');
  await live.getByRole('textbox', { name: 'Value' }).fill('sky blue');
  await live.getByRole('button', { name: 'Put', exact: true }).click();
  await expect(live.getByText('sky blue', { exact: true }).first()).toBeVisible(LONG);
  await expect(live.getByText('what your own store holds')).toBeVisible();
});

test('the editor completes and explains the names of the starter @details', async ({ page }) => {
  await page.goto('./?lang=en#build&stage=vote');
  await write(page, 'class Raft extends Server {\n  onStart() {\n    \n}}');
  await codeOf(page).press('ArrowUp');
  await page.keyboard.press('End');
  await page.keyboard.type('this.sendR');
  await page.getByRole('option', { name: /sendRequestVote/ }).click();
  await editorOf(page)
    .locator('.cm-line', { hasText: 'sendRequestVote' })
    .hover({ position: { x: 130, y: 8 } });
  await expect(editorOf(page).locator('.api-tip')).toContainText('sendRequestVote(');
});

test('a draft as 6809d73f kept it opens whole, and is checked', async ({ page }) => {
  const draft = JSON.stringify({ version: 1, name: 'mine.mjs', text: STARTER, time: 1_798_300_000_000 });
  // The sandbox's frame has no storage.
  await page.addInitScript((value) => window === top && localStorage.setItem('kvraft-lab.draft.1-2', value), draft);
  await page.goto('./?lang=en#own-raft&editor');
  await check(page, undefined, 'refused its vote');
  const [saved] = await Promise.all([page.waitForEvent('download'), codeOf(page).press('ControlOrMeta+s')]);
  expect([saved.suggestedFilename(), readFileSync(await saved.path(), 'utf8')]).toEqual(['mine.mjs', STARTER]);
});

test('course notes of another origin check a stage in their frame', async ({ page, baseURL }) => {
  await page.goto(`${baseURL?.replace('127.0.0.1', 'localhost')}notes.html`);
  await page.setContent(`<iframe src="${baseURL}?lang=en#build&stage=vote&embed" width="1200" height="650"></iframe>`);
  const frame = page.frameLocator('iframe');
  await frame.getByTestId('editor-check').click();
  await expect(frame.getByTestId('check-verdict')).toContainText('onStart is still empty', LONG);
});

async function askAllHints(page: Page): Promise<void> {
  for (const count of [1, 2, 3]) {
    await page.getByTestId('editor-hint').click();
    await expect(page.getByTestId('editor-hints').getByRole('listitem')).toHaveCount(count);
  }
}

test('after the last hint our solution helps on, and the own text is kept @details', async ({ page }) => {
  await page.goto('./?lang=en#build&stage=lead');
  await write(page, '// mine');
  await askAllHints(page);
  await page.getByRole('button', { name: 'Show our methods' }).click();
  await expect(page.getByTestId('editor-side')).toContainText('seeTerm(term)');
  expect(await problems(page)).toEqual([]);
  await page.getByRole('button', { name: 'Go on from our solution' }).click();
  await expect(codeOf(page)).toContainText('class Raft');
  await editorOf(page).getByRole('combobox').selectOption({ index: 1 });
  await expect(codeOf(page)).toHaveText('// mine');
});

test('Back stays in Build, and a link without solutions stays so @details', async ({ page }) => {
  await page.goto('./?lang=en#build&stage=vote&solutions=off');
  await page.getByTestId('stage-lead').click();
  await page.getByTestId('stage-copy').click();
  await page.getByTestId('editor-live').click();
  await expect(page.locator('kvraft-live')).toBeVisible(LONG);
  await page.goBack();
  await expect(page.getByTestId('check-list')).toBeVisible();
  await expect(page).toHaveURL(/stage=copy&solutions=off$/);
  await page.goBack();
  await expect(page.getByTestId('stage-lead')).toHaveAttribute('aria-current');
  await page.reload();
  await askAllHints(page);
  await expect(page.getByRole('button', { name: /our (methods|solution)/ })).toHaveCount(0);
});

test('a link opens our solution beside the reader’s own text, unless solutions are off @details', async ({ page }) => {
  await page.goto('./?lang=en#build&solution&solutions=off');
  await write(page, '// mine');
  await expect(editorOf(page)).not.toContainText('solution.mjs');
  await page.goto('about:blank');
  await page.goto('./?lang=en#build&solution');
  await expect(editorOf(page).getByRole('option')).toHaveText(['solution.mjs', /^raft\.mjs/]);
  await expect(page).toHaveURL(/#build&stage=hunt$/);
});
