/** Each button runs the newest code, and each result says which code it is about. `own-work.test.ts` has the records. */
import type { Page } from '@playwright/test';

import { solution } from '../stages/solution.ts';
import { problems } from './axe.ts';
import { codeOf, EDITOR, editorOf, expectPass, run, starterWith, write } from './editor.ts';
import { expect, test } from './lab.ts';
import { examine, LivePage, NODE } from './live.ts';
import { give, hunting } from './wasm-modules.ts';

test.slow();
const LONG = { timeout: 60_000 };

/** It prints a word at each start of a server. */
const saying = (word: string): string =>
  NODE.replace('this.log = saved.log;', `this.log = saved.log; console.log('${word}');`);
const FIGURE_8 = NODE.replace(' && this.entry(index).term === this.term', '');
const THROWING = starterWith("if (this.term === 3) throw new Error('oh')");

const expectOutput = (page: Page, word: string): Promise<void> =>
  expect(editorOf(page).getByRole('region', { name: 'Your output' })).toContainText(word, LONG);
const keysOf = (page: Page, kind: string): Promise<string[]> =>
  page.evaluate((start) => Object.keys(localStorage).filter((key) => key.startsWith(start)), `kvraft-lab.${kind}.`);

async function prepend(page: Page, text: string): Promise<void> {
  await codeOf(page).press('ControlOrMeta+Home');
  await page.keyboard.insertText(text);
}

const IN_LIVE_RUN: Record<string, (live: LivePage) => Promise<void>> = {
  'Run tests': (live) => live.page.getByTestId('live-tests').click(),
  'Run tests in the menu': (live) => live.menu('tests'),
  'Start again': (live) => live.menu('again'),
  'another seed in the console': (live) => live.type('seed 7'),
  'a restart of a server': (live) => live.type('crash 0', 'restart 0'),
  'a scenario': async ({ page }) => {
    await page.getByTestId('live-scenarios').click();
    await page.locator('[data-scenario=split-vote]').click();
  },
  'Run the new code': (live) => live.page.getByTestId('own-stale').getByRole('button').click(),
};

for (const [name, press] of Object.entries(IN_LIVE_RUN)) {
  const tag = name === 'Run the new code' ? '' : ' @details';
  test(`after an edit, ${name} runs the new text${tag}`, async ({ page, troubles }) => {
    const live = new LivePage(page);
    await page.goto(`./${EDITOR}`);
    await run(page, saying('first'), 'live');
    await live.type('goto 1500');
    await write(page, saying('second'));
    await press(live);
    await expectOutput(page, 'second');
    await expect(page.getByTestId('own-stale')).toBeHidden();
    expect(troubles).toEqual([]);
  });
}

test('after an edit, Run it live and Hunt for bugs run the new text, and a result is stale until an undo @details', async ({
  page,
}) => {
  await page.goto(`./${EDITOR}`);
  await run(page, saying('first'));
  await expectPass(page);
  await write(page, saying('second'));
  await page.getByTestId('own-live').click();
  await expectOutput(page, 'second');
  await prepend(page, '// more\n');
  await expect(page.getByTestId('own-stale')).toContainText('This run is of the earlier code');
  expect(await problems(page)).toEqual([]);
  await codeOf(page).press('ControlOrMeta+z');
  await expect(page.getByTestId('own-stale')).toBeHidden();
  await write(page, THROWING);
  await page.getByTestId('live-hunt').click();
  await expect(page.getByTestId('own-headline')).toContainText('Error: oh', LONG);
});

test('an action after an edit keeps the earlier actions, and code that cannot be loaded says so @details', async ({
  page,
}) => {
  const live = new LivePage(page);
  await page.goto(`./${EDITOR}`);
  await run(page, saying('first'), 'live');
  await live.type('goto 2000', 'put x 1', 'goto 2500');
  await write(page, 'class {');
  await live.type('put y 2');
  await expect(live.headline).toHaveText('Your code cannot run live.');
  await write(page, saying('second'));
  await codeOf(page).press('ControlOrMeta+Enter');
  await expect(live.subline).toContainText('1 action was played on this other build', LONG);
  await write(page, saying('third'));
  await live.type('put y 2');
  await expectOutput(page, 'third');
  expect(await live.saved('save')).toMatch(/put x 1[^]*put y 2/);
});

test('outside the editor, a button runs the text as the editor has left it @details', async ({ page }) => {
  await page.goto('./?lang=en#build');
  await run(page, NODE);
  await expectPass(page);
  await write(page, starterWith("throw new Error('newer')"));
  await page.getByRole('button', { name: 'Debug your lab' }).click();
  await expect(editorOf(page)).toHaveCount(0);
  await page.locator('kvraft-node-controls .run').click();
  await expect(page.locator('kvraft-node-controls').getByRole('alert')).toContainText('newer', LONG);
});

test('a success holds only for the text that was checked', async ({ page }) => {
  await page.goto('./?lang=en#build&stage=vote');
  await write(page, solution('vote'));
  const [verdict, stale] = [page.getByTestId('check-verdict'), page.getByTestId('check-stale')];
  await codeOf(page).press('ControlOrMeta+Enter');
  await prepend(page, 'broken');
  await expect(stale).toContainText('has changed since it was checked', LONG);
  await expect(verdict).toBeEmpty();
  await expect(page.getByTestId('check-list').locator('.passed')).toHaveCount(0);
  await codeOf(page).press('ControlOrMeta+z');
  await expect(verdict).toContainText('Stage 1 is done');
  await expect(stale).toBeHidden();
});

test('a failed check stays during the fix, and is played on with the new text @details', async ({ page }) => {
  await page.goto('./?lang=en#build&stage=repair');
  await write(page, solution('repair', ['if (this.log.termAt(index) === entry.term) continue;', '']));
  await page.getByTestId('editor-check').click();
  await expect(page.getByTestId('check-verdict')).toContainText('acknowledged', LONG);
  await prepend(page, "console.log('second');\n");
  await expect(page.getByTestId('check-stale')).toContainText('This check is of the earlier code');
  await page.getByTestId('check-play-on').click();
  await expectOutput(page, 'second');
});

test('our solution leaves the progress, the stage and the kept runs as they are @details', async ({ page }) => {
  await page.goto('./?lang=en#build');
  await write(page, '// mine');
  await page.goto('./?lang=en#build&stage=lead&solution');
  await page.getByTestId('editor-check').click();
  await expect(page.getByTestId('check-verdict')).toContainText('your progress stays', LONG);
  expect(await keysOf(page, 'stage')).toEqual([]);
  await page.getByTestId('editor-tests').click();
  await expect(page.locator('kvraft-own-result')).toBeVisible(LONG);
  await expect(editorOf(page)).not.toContainText('Writes take effect');
  await editorOf(page).getByRole('button', { name: 'Delete' }).click();
  await expect(codeOf(page)).toHaveText('// mine');
  await expect(page).toHaveURL(/stage=vote$/);
  await page.goto('./icon.svg');
  await page.goto('./?lang=en#own-raft');
  await expect(page.getByTestId('own-door')).toBeVisible();
  await expect(page.getByTestId('own-kept-files')).toHaveCount(0);
});

test('Delete leaves no copy of a text that has passed a stage', async ({ page }) => {
  const copies = (): Promise<number> =>
    page.evaluate(
      () => Object.keys(localStorage).filter((key) => localStorage.getItem(key)?.includes('only mine')).length,
    );
  await page.goto('./?lang=en#build&stage=vote');
  await write(page, `// only mine\n${solution('vote')}`);
  await page.getByTestId('editor-check').click();
  await expect.poll(() => keysOf(page, 'stage'), LONG).toHaveLength(1);
  await editorOf(page).getByRole('button', { name: 'Delete' }).click();
  await expect.poll(copies).toBe(0);
});

test('Delete removes the runs of its own text, not those of another with that name, and Undo puts them back', async ({
  page,
}) => {
  const runs = (): Promise<number> =>
    page.evaluate(
      () =>
        new Promise((resolve) => {
          const opening = indexedDB.open('kvraft-lab.own-raft');
          opening.onsuccess = () => {
            const counting = opening.result.transaction('runs').objectStore('runs').count();
            counting.onsuccess = () => resolve(counting.result);
            opening.result.close();
          };
        }),
    );
  await page.goto('./?lang=en#build');
  for (const [before, text] of ['// first', '// the second'].entries()) {
    await editorOf(page).getByRole('button', { name: 'New' }).click();
    await write(page, `${text}\n${THROWING}`);
    await page.getByTestId('editor-tests').click();
    await expect(page.locator('kvraft-own-result')).toBeVisible(LONG);
    await expect.poll(runs, LONG).toBe(before + 1);
  }
  await editorOf(page).getByRole('button', { name: 'Delete' }).click();
  await expect.poll(runs).toBe(1);
  await editorOf(page).getByRole('button', { name: 'Undo' }).click();
  await expect.poll(runs).toBe(2);
});

test('the link to our solution opens the edited copy again, and offers the original @details', async ({ page }) => {
  await page.goto('./?lang=en#build&solution');
  await prepend(page, '// my edit\n');
  await page.goto('./icon.svg');
  await page.goto('./?lang=en#build&solution');
  await expect(page.getByTestId('editor-ours')).toContainText('with your edits');
  await codeOf(page).press('ControlOrMeta+Home');
  await expect(codeOf(page)).toContainText('// my edit');
  await page.getByRole('button', { name: 'Open the original' }).click();
  await expect(editorOf(page).getByRole('option')).toHaveText(['solution.mjs', /^solution\.mjs \(edited\)/]);
  expect(await keysOf(page, 'draft')).toHaveLength(2);
});

test('a build that is dropped on the finding of a scenario plays it to its end, also after a reload @details', async ({
  page,
}) => {
  const live = new LivePage(page);
  await live.open('&scenario=figure-8');
  await live.drop(FIGURE_8);
  await live.type('goto 60000');
  await page.getByTestId('live-finding').click();
  await expect(page.getByTestId('own-kind')).toContainText('A live run');
  await live.drop(`${FIGURE_8}// still broken`);
  await page.getByTestId('live-finding').click(LONG);
  await expect(page.getByTestId('own-kept')).toContainText('kept only');
  await page.evaluate(() => history.replaceState(history.state, '', '#own-raft'));
  await page.reload();
  await expect(page.getByTestId('own-kind')).toContainText('A live run');
  await live.drop(NODE);
  await expect(live.headline).toContainText('Yours did what the paper says', LONG);
});

test('a build that is dropped on an exception of a live run is played up to there @details', async ({ page }) => {
  const live = new LivePage(page);
  await live.open();
  await live.drop(THROWING);
  await live.type('goto 9000');
  await page.getByTestId('live-finding').click();
  await expect(page.getByTestId('own-headline')).toContainText('Error: oh');
  await live.drop(`${THROWING}// still broken`);
  await expect(page.getByTestId('live-finding')).toBeVisible(LONG);
  await page.getByTestId('live-finding').click();
  await expect(page.getByTestId('own-headline')).toContainText('Error: oh');
  await live.drop(starterWith(''));
  await expect(live.subline).toContainText('No property is violated', LONG);
});

test('a build that is dropped on a failed test runs that test with that seed @details', async ({ page }) => {
  const live = new LivePage(page);
  await live.open();
  await live.drop(starterWith(''));
  await examine(page);
  await expectPass(page);
  const controls = page.locator('kvraft-node-controls');
  await controls.getByRole('combobox').selectOption('3A');
  await controls.getByLabel('First seed').fill('7');
  await page.keyboard.press('Enter');
  await expect(page.getByTestId('own-headline')).toContainText('nobody has led');
  await controls.getByRole('combobox').selectOption('Hello');
  await live.drop(starterWith('// still broken\n'), 'next.mjs');
  await expect(page.getByTestId('own-about')).toContainText('next.mjs');
  await expect(controls.getByRole('status')).toContainText('InitialElection3A failed with seed 7', LONG);
  await expect(controls.getByRole('combobox')).toHaveValue('InitialElection3A');
});

test('a .wasm build that is dropped on a failed run gets its test and its seed @details', async ({ page }) => {
  const failing = (text: string): Buffer =>
    hunting(
      `{"e":"run","servers":3,"first":0,"test":"Hunt","seed":0}
{"t":5,"e":"say","finding":"gap","damage":true,"text":"${text}"}\n{"e":"test","ok":false}\n`,
    );
  await page.goto('./?lang=en#own-raft');
  const controls = await give(page, failing('A gap.'));
  await controls.getByRole('combobox').selectOption('Hunt');
  await controls.getByRole('spinbutton').fill('41');
  await controls.getByRole('spinbutton').press('Enter');
  await expect(controls.getByRole('status')).toContainText('Seed 41 of');
  await give(page, failing('Still a gap.'));
  await expect(page.getByTestId('own-headline')).toHaveText('Still a gap.');
  await expect(controls.getByRole('status')).toContainText('Seed 41 of');
});

for (const [place, address] of [
  ['the page', '?lang=en#own-raft'],
  ['the editor', EDITOR],
] as const) {
  test(`a build that is dropped on a finding of a hunt in ${place} is hunted for it, under any name @details`, async ({
    page,
  }) => {
    const [live, hunt] = [new LivePage(page), page.locator('kvraft-hunt')];
    await page.goto(`./${address}`);
    if (address === EDITOR) await run(page, THROWING, 'hunt');
    else await live.drop(THROWING).then(() => examine(page, 'hunt'));
    await expect(page.getByTestId('own-kind')).toContainText('A run from the hunt', LONG);
    await live.drop(`${THROWING}// still broken`, 'next.mjs');
    await expect(page.getByTestId('own-about')).toContainText('next.mjs');
    await expect(hunt.getByRole('listitem')).toBeVisible(LONG);
    await hunt.getByRole('button', { name: 'Stop' }).click();
    await expect(hunt.getByRole('listitem')).toContainText('still there', LONG);
  });
}
