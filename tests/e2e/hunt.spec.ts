/** The hunt in the page: the story of a trace, and the search in a node and in a module. */
import { readFileSync } from 'node:fs';

import { expect, type Locator, type Page } from '@playwright/test';

import { problems } from './axe.ts';
import { test } from './lab.ts';
import { examine } from './live.ts';
import { give, hunting, PASSING, savedTrace } from './wasm-modules.ts';

const STARTER = readFileSync(new URL('../../core/cli/starters/raft.mjs', import.meta.url), 'utf8');

const traceOf = (...lines: readonly object[]): string =>
  [{ e: 'run', servers: 3, first: 0, test: 'Hunt', seed: 0 }, ...lines]
    .map((line) => `${JSON.stringify(line)}\n`)
    .join('');

/** A rule is broken first; only the hunt sees the damage. */
const BEHIND = traceOf(
  { t: 400, e: 'decision', n: 1, what: 'crash', s: 1 },
  { t: 400, e: 'crash', s: 1 },
  { t: 650, e: 'say', ends: 1 },
  { t: 650, e: 'start', s: 1 },
  { t: 700, e: 'leader', s: 0, term: 1 },
  { t: 700, e: 'leader', s: 1, term: 1 },
  { t: 800, e: 'decision', n: 2, what: 'late-request', s: 0, to: 2, rpc: 'append', ms: 90 },
  { t: 900, e: 'say', finding: 'left-behind', damage: true, layer: 'raft', text: 'S2 has applied nothing.' },
  { t: 900, e: 'test', ok: false, text: 'S2 has applied nothing.' },
);

async function open(page: Page, language: string, name: string, text: string): Promise<Locator> {
  await page.goto(`./?lang=${language}#own-raft`);
  await expect(page.getByTestId('own-steps')).toContainText('kvraft-lab hunt');
  await page.getByTestId('own-file').setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });
  return page.locator('kvraft-hunt');
}

/** Hunts a build whose runs all have this trace, until the hunt's time is over. The page's clock must be installed. */
async function huntToItsEnd(page: Page, trace: string): Promise<Locator> {
  await give(page, hunting(trace));
  const hunt = page.locator('kvraft-hunt');
  await hunt.getByRole('button', { name: 'Hunt' }).click();
  await expect(hunt).toContainText(/[1-9]\d* runs, /);
  await page.clock.fastForward(30_000);
  return hunt;
}

test('a trace shows its damage, its class and its steps, each of which goes to its moment @details', async ({
  page,
  troubles,
}) => {
  await open(page, 'en', '1-left-behind.jsonl', BEHIND);
  await expect(page.getByTestId('own-headline')).toHaveText('S2 has applied nothing.');
  await expect(page.getByTestId('own-kind')).toContainText('violated property · A server never catches up');
  await expect(page.getByTestId('own-class')).toContainText(/This run needs a late request.*Look at your Raft first/s);
  await expect(page.locator('kvraft-own-result').getByText(/\bfail/i)).toHaveCount(0);
  await expect(page.locator('kvraft-own-result').getByTestId('clock')).toHaveText('900 ms');
  const steps = page.getByTestId('own-story').getByRole('button');
  await expect(steps).toHaveText([/1\s+S1 crashes, and is down until 0.650\ss/, /2\s+The AppendEntries/, /3\s+S2 has/]);
  await steps.first().press('Enter');
  await expect(page.locator('kvraft-own-result').getByTestId('clock')).toHaveText('400 ms');
  await expect(steps.first()).toHaveAttribute('aria-current', 'step');
  // The third is the diagnosis, which every lack of progress has.
  await page.getByRole('button', { name: 'Findings: 3' }).click();
  expect(await problems(page)).toEqual([]);

  await page.getByTestId('own-findings').getByRole('button', { name: 'S1 became leader of term 1' }).click();
  await expect(page.getByTestId('own-class')).toContainText("The course's network can produce this run.");
  await expect(steps).toHaveText([/S1 crashes/, /S0 becomes leader/, /S1 became leader/]);
  expect(troubles).toEqual([]);
});

test('the door’s sample leads from its cause to its line, in few steps @details', async ({ page }) => {
  await page.goto('./?lang=en#own-raft');
  await page.getByTestId('own-hunt-sample').click();
  await expect(page.getByTestId('own-headline')).toContainText('S2 removed the entry at index 2');
  await expect(page.getByTestId('own-clue')).toContainText(/Then: S1 applied c at index 2.*follower\.go:\d+/s);
  await expect(page.locator('kvraft-source .marked')).toContainText(/rf\.log = append.*\[1@1 2@1\] → \[1@1\]/s);
  await expect(page.getByTestId('own-again')).toContainText('kvraft-lab hunt');
  const steps = page.getByTestId('own-story').getByRole('button');
  await expect(page.getByTestId('own-count')).toContainText(`of ${(await steps.count()) - 1}`);
  await steps.getByText('Show all 17 steps').click();
  await expect(page.getByTestId('own-count')).toContainText('of 17');
  await expect(steps.and(page.locator('[aria-current=step]'))).toContainText('S2 removed');
  await expect(steps).toHaveCount(17);
  await expect(steps.first()).toBeFocused();
  await page.getByRole('button', { name: 'Findings: 1' }).click();
  await expect(page.getByTestId('own-findings')).toContainText('The same cause probably also shows as');
});

test('the story is told in Chinese @details', async ({ page }) => {
  await open(page, 'zh-CN', '1-left-behind.jsonl', BEHIND);
  await expect(page.getByTestId('own-headline')).toHaveText('有服务器始终追不上');
  await expect(page.getByTestId('own-story')).toContainText('S1 崩溃，宕机到 0.650 s。');
  await page.getByTestId('own-another').click();
  await page.getByTestId('own-hunt-sample').click();
  await expect(page.getByTestId('own-clue')).toContainText('S1 在索引 2 应用了 c，而 S0 应用的是 b。');
  await expect(page.getByTestId('own-story')).not.toContainText(/\b(the|is|to)\b/);
});

test('a node is hunted, and its finding is shrunk @details', async ({ page, troubles }) => {
  const source = STARTER.replace('const out = {};', "if (this.term === 3) throw new Error('oh'); const out = {};");
  const hunt = await open(page, 'en', 'raft.mjs', source);
  await examine(page, 'hunt');
  await expect(page.getByTestId('own-headline')).toContainText('has ended: Error: oh');
  await hunt.getByRole('button', { name: 'Stop' }).click();
  await expect(hunt.getByRole('status')).toContainText('You stopped the hunt. 1 bug in');
  await expect(hunt.getByRole('listitem')).toHaveText(/The program ends\s+[\d\s]+runs?\s*$/);
  // It needs no fault.
  await expect(page.getByTestId('own-story').getByRole('button')).toHaveCount(1);
  expect(await problems(page)).toEqual([]);
  expect(troubles).toEqual([]);
});

test('after a reload, a hunt says whether a finding is still there @details', async ({ page }) => {
  const parts = { e: 'say', reached: [], unwritten: ['snapshots'] };
  const gap = { t: 5, e: 'say', finding: 'gap', damage: true, text: 'A gap.' };
  const found = traceOf(gap, parts, { e: 'test', ok: false });
  await page.clock.install();
  await page.goto('./?lang=en#own-raft');
  for (const [trace, words] of [
    [found, '1 bug in'],
    [found, 'still there'],
    [traceOf(parts, { e: 'test', ok: true }), 'Not seen again'],
  ] as const) {
    const hunt = await huntToItsEnd(page, trace);
    await expect(hunt).toContainText(words);
    await expect(hunt).toContainText('Not written yet, and left out: snapshots');
    await page.reload();
  }
});

test('a program that is given right after a reload is not replaced by the kept run', async ({ page }) => {
  await page.goto('./?lang=en#own-raft');
  await page.getByTestId('own-sample').click();
  await expect(page.locator('kvraft-own-result')).toBeVisible();
  await expect.poll(() => page.evaluate(async () => (await indexedDB.databases()).length)).toBe(1);
  // The browser's database answers only after the test has given its file.
  await page.addInitScript(() => {
    const open = indexedDB.open.bind(indexedDB);
    const given = new Promise((resolve) => addEventListener('given', resolve));
    indexedDB.open = (...names) => {
      const request = open(...names);
      const delay = (event: Event) => {
        event.stopImmediatePropagation();
        void given.then(() => request.dispatchEvent(new Event('success')));
      };
      request.addEventListener('success', delay, { once: true });
      return request;
    };
  });
  await page.reload();
  const controls = await give(page, hunting(traceOf({ e: 'test', ok: true })));
  await page.evaluate(() => dispatchEvent(new Event('given')));
  await page.locator('kvraft-hunt').getByRole('button', { name: 'Hunt' }).click();
  await expect(page.locator('kvraft-hunt')).toContainText(/[1-9]\d* runs, /);
  await expect(controls).toBeVisible();
});

test('a hunt says why a program cannot be hunted @details', async ({ page }) => {
  const hunt = await open(page, 'en', 'raft.mjs', 'class Raft {}');
  await examine(page, 'hunt');
  await expect(hunt.getByRole('alert')).toContainText('export default class Raft');
  await give(page, PASSING);
  await hunt.getByRole('button', { name: 'Hunt' }).click();
  await expect(hunt.getByRole('alert')).toContainText('This .wasm build has no hunt.');
});

test('a finding in a module has a link @details', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const module = hunting(
    traceOf({ t: 5, e: 'say', finding: 'gap', damage: true, text: 'A gap.' }, { e: 'test', ok: false }),
  );
  await page.goto('./?lang=en#own-raft');
  const [controls, hunt] = [await give(page, module), page.locator('kvraft-hunt')];
  await hunt.getByRole('button', { name: 'Hunt' }).click();
  await expect(controls.getByRole('combobox')).toHaveValue('Hunt');
  await hunt.getByRole('button', { name: 'Stop' }).click();
  const seed = Number(await controls.getByRole('spinbutton').inputValue());
  const trace = await savedTrace(controls, seed);
  await controls.getByRole('button', { name: 'Copy link' }).click();
  await expect(controls.getByRole('status')).toContainText('Link copied');
  await page.goto(await page.evaluate(() => navigator.clipboard.readText()));
  expect(await savedTrace(await give(page, module), seed)).toBe(trace);
  await expect(page.getByTestId('own-headline')).toHaveText('A gap.');
});

test('a hunt without a finding ends by itself, and says what its runs have reached @details', async ({ page }) => {
  await page.clock.install();
  await page.goto('./?lang=zh-CN#own-raft');
  await give(page, hunting(traceOf({ e: 'say', reached: ['a server restarted'] }, { e: 'test', ok: true })));
  const hunt = page.locator('kvraft-hunt');
  await hunt.getByRole('button', { name: '猎错' }).click();
  await expect(hunt).toContainText(/已运行 [1-9]/);
  await page.clock.fastForward(30_000);
  await expect(hunt.getByRole('status')).toContainText('没有发现');
  await expect(page.getByTestId('hunt-reach')).toContainText('服务器重启');
});

test('a hunt that sees only a deviation does not say that it found nothing @details', async ({ page }) => {
  const clearsVote = [
    { e: 'start', s: 0 },
    { e: 'start', s: 1 },
    { e: 'state', s: 0, term: 2, vote: 0, role: 'candidate' },
    { e: 'send', m: 1, s: 0, to: 1, rpc: 'vote', term: 2 },
    { e: 'receive', m: 1 },
    { e: 'state', s: 1, term: 2, vote: 0, role: 'follower' },
    { e: 'answer', m: 1, term: 2, ok: true },
    { e: 'state', s: 1, vote: -1 },
  ];
  await page.clock.install();
  await page.goto('./?lang=en#own-raft');
  const trace = traceOf(...clearsVote, { e: 'say', reached: [] }, { e: 'test', ok: true });
  const hunt = await huntToItsEnd(page, trace.replace('"run"', '"run","messages":"all"'));
  await expect(hunt.getByRole('status')).toContainText(
    'Your code deviates from the Raft paper. That caused no failure',
  );
});

test('no finding is called fixed while its cause shows as a deviation @details', async ({ page }) => {
  const sample = readFileSync(new URL('../../www/public/sample-hunt.jsonl', import.meta.url), 'utf8');
  // The module makes its decisions in each try, so shrinking them would use up all 1,200 tries.
  const failing = sample.replaceAll(/.*"e":"decision".*\n/g, '');
  // Without the commit and the crash, the removed entry is only a deviation.
  const harmless = failing
    .replace(/.*"e":"crash"[^]*/, '{"e":"say","reached":[]}\n{"e":"test","ok":true}\n')
    .replaceAll(/.*"e":"apply".*\n/g, '')
    .replaceAll(/"(commit|applied)":2/g, '"$1":1');
  await page.clock.install();
  await page.goto('./?lang=en#own-raft');
  for (const [trace, words] of [
    [failing, '1 bug in'],
    [harmless, 'But its cause still shows'],
  ] as const) {
    const hunt = await huntToItsEnd(page, trace);
    await expect(hunt).toContainText(words);
    await page.reload();
  }
});
