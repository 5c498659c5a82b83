/** The command, the bindings, the page and a block give one answer to each input. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

import { fates, initSync, judge_history } from '../../wasm/pkg/answers/kvraft_answers.js';
import { builtCommand } from '../../www/scripts/test/go.mjs';
import { drop } from '../e2e/drop.ts';
import { block, showMarkdown } from './markdown.ts';
import { expect, test } from './notes.ts';

/** Logs, and the servers that can be elected. */
const LOGS: [string, number[]][] = [
  ['S1: 1 1 2\nS2: 1 1\nS3: 1', [1, 2]],
  ['S1: 1 1 2\nS2: 1 1\nS3: 1 (crashed)', [1]],
  ['S1: 1 1 2 crashed\nS2: 1 1\nS3: 1', [2]],
  ['S1: 1\nS2: 1 down\nS3: 1 down', []],
  ['S1: <1,1,inc> <2,2,dec>\nS2: <1,1,inc>\nS3: <1,1,inc> <2,2,dec>', [1, 3]],
];

const HISTORIES: [string, keyof typeof SENTENCES][] = [
  ['C1: |-Wx1-| |-Wx2-|\nC2:   |---Rx2---|', 'linearizable'],
  ['C1: |-Wx1-| |-Wx2-|\nC2:                  |-Rx1-|', 'illegal'],
  ['C1: |-Rx0-| |-Wx1-|', 'linearizable'],
  ['C1: |-Rx7-| |-Wx1-|', 'unknown'],
  ['initially x = 1\nC1: |-Rx7-|', 'illegal'],
  ['C1: |-Rx7-|\nC2: |-Ry8-|', 'unknown'],
  ['C1: |-Wx1---', 'unknown'],
  ['P1: W(k)u\nP2:        R(k)u  W(k)v', 'linearizable'],
];

const SENTENCES = {
  linearizable: 'The history is linearizable.',
  illegal: 'The history is not linearizable.',
  unknown: 'Whether the history is linearizable is unknown.',
};

let program: string;

test.beforeAll(async () => {
  test.setTimeout(1_200_000);
  program = process.env['KVRAFT_LAB'] ?? (await builtCommand());
  initSync({ module: readFileSync(new URL('../../wasm/pkg/answers/kvraft_answers_bg.wasm', import.meta.url)) });
});

test('who can be elected', async ({ lab, page }) => {
  test.slow();
  const press = (name: string) => page.getByRole('button', { name, exact: true }).last().click();
  for (const [logs, electable] of LOGS) {
    const { stdout } = spawnSync(program, ['logs', logs, '--json'], { encoding: 'utf8' });
    expect(JSON.parse(stdout), logs).toMatchObject({ electable });
    expect(fates(logs), logs).toMatchObject({ electable });
    const names = electable.map((id) => `S${id}`).join('(, | and )');
    const sentence = new RegExp(
      names === '' ? '(Nobody|No server) can be elected' : `(?<!(, |and ))${names} can be elected`,
    );
    await lab.open('?lang=en');
    await press('More');
    await press('Make a figure');
    await page.getByLabel('Logs at the start').fill(logs);
    await press('Ask about the logs');
    await press('Who can be elected?');
    await expect(page.getByTestId('answer'), logs).toContainText(sentence);
    await showMarkdown(page, block('ask: election', logs));
    await page.locator('kvraft-lab summary').click();
    await expect(page.locator('kvraft-lab details'), logs).toContainText(sentence);
  }
});

test('whether a history is linearizable', async ({ lab, page }) => {
  test.slow();
  for (const [input, verdict] of HISTORIES) {
    const { status } = spawnSync(program, ['check', '-'], { input });
    expect(Object.keys(SENTENCES)[status ?? -1], input).toBe(verdict);
    expect(judge_history(input).verdict, input).toBe(verdict);
    await lab.open('?lang=en');
    await drop(page, 'bars.txt', input);
    await expect(page.getByTestId('slide'), input).toContainText(SENTENCES[verdict]);
    await showMarkdown(page, block('ask: linearizable', input));
    await page.locator('kvraft-lab summary').click();
    await expect(page.locator('kvraft-lab details'), input).toContainText(SENTENCES[verdict]);
  }
});
