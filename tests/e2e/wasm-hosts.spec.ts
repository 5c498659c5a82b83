/** The Go tests of the small lab as WebAssembly, in the command, in Node and in Chromium. KVRAFT_SEEDS compares more seeds. */
import { spawnSync } from 'node:child_process';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';

import { firefox } from '@playwright/test';

import { findFirefox } from '../../www/scripts/browser.mjs';
import { buildModule, builtCommand } from '../../www/scripts/test/go.mjs';
import { compile } from '../../www/src/engine/wasi.ts';
import { runTest } from '../../www/src/own-raft/sandbox/inside/test-run.ts';
import { LIMITS, MIB } from '../../www/src/own-raft/sandbox/limits.ts';
import { openSuite } from '../../www/src/own-raft/wasm/suite.ts';
import { expect, test, type Page } from './lab.ts';
import { LivePage } from './live.ts';
import { BAD, ENDLESS, give, hunting, PANICKING, PASSING, savedTrace } from './wasm-modules.ts';

const SEEDS = Number(process.env['KVRAFT_SEEDS'] ?? 2);
let program: string;

test.beforeAll(async () => {
  program = process.env['KVRAFT_LAB'] ?? (await builtCommand());
});

type Ended = { code: number | null; text: string; trace(name?: string): string };

/** `line` has the verb and, for `replay`, the run. */
function command(module: Buffer, line: string, ...options: string[]): Ended {
  const [cwd, path] = [test.info().outputPath(), (name: string) => test.info().outputPath(name)];
  writeFileSync(path('raft.test.wasm'), module);
  rmSync(path('kvraft-hunt'), { recursive: true, force: true });
  const ended = spawnSync(program, [...line.split(' '), 'raft.test.wasm', ...options], { cwd, encoding: 'utf8' });
  const usual = line.startsWith('replay') ? 'kvraft-hunt/replay.jsonl' : 'raft.jsonl';
  return { code: ended.status, text: ended.stdout + ended.stderr, trace: (name = usual) => readFileSync(path(name), 'utf8') };
}

/** The name of a trace's run, as a link has it. */
const nameOf = (trace: string) => (JSON.parse(trace.split('\n')[0]!) as { wasm: string }).wasm;

/** A saved trace has only excerpts of the source that a run writes. */
const withoutSource = (trace: string) => trace.split('\n').filter((line) => !line.includes('"e":"source"'));

async function inNode(module: Buffer, name: string, seed: number): Promise<string> {
  const suite = openSuite(new Uint8Array(module));
  if ('why' in suite) throw new Error(suite.why);
  let trace = '';
  expect(runTest(await compile(new Uint8Array(module), LIMITS.memory * MIB), { test: name, seed, module: suite.hash }, (piece) => (trace += piece))).toBeUndefined();
  return trace;
}

test('a seed gives the same trace in every host, and another seed another @platforms', async ({ page }) => {
  const [module, name] = [readFileSync(await buildModule()), 'TestFigure8Unreliable3C'];
  await page.goto('./?lang=en#own-raft');
  const controls = await give(page, module);
  await controls.getByRole('combobox').selectOption(name);
  const runs = new Set<string>();
  for (let seed = 1; seed <= SEEDS; seed++) {
    await controls.getByRole('button', { name: 'Next seed' }).click();
    const trace = await savedTrace(controls, seed);
    const native = command(module, 'test', '--test', name, '--seeds', `${seed}..${seed + 1}`);
    expect(native.code, native.text).toBe(0);
    expect(native.trace()).toBe(trace);
    expect(withoutSource(await inNode(module, name, seed))).toEqual(withoutSource(trace));
    runs.add(trace.slice(trace.indexOf('\n')));
  }
  expect(runs.size).toBe(SEEDS);
});

test('the same actions give the same live run in Chromium, in Firefox and in the command @platforms', async ({ page, baseURL, uncaught }) => {
  const module = readFileSync(await buildModule());
  const play = async (each: Page): Promise<LivePage> => {
    const live = new LivePage(each);
    await each.goto(`${baseURL}?lang=en#own-raft`);
    await live.drop(module, 'raft.test.wasm');
    await live.leader();
    await live.type('goto 2000', 'put x 1', 'goto 2500', 'crash leader', 'loss 10', 'goto 4500', 'append x 2', 'goto 5500');
    const leader = live.screen.locator('[data-role=leader][data-status=up]');
    const store = async () =>
      live.screen.locator(`[data-store="${await leader.getAttribute('data-server')}"]`).textContent();
    await expect.poll(store).toMatch(/^\D*12\D*$/);
    await expect(live.screen.getByTestId('live-step').locator('[aria-current=location]')).toContainText('rf.');
    return live;
  };
  const live = await play(page);
  const trace = await live.saved('trace');
  writeFileSync(test.info().outputPath('raft.live.json'), await live.saved('save'));
  const native = command(module, 'replay raft.live.json');
  expect(native.code, native.text).toBe(0);
  expect(native.trace()).toBe(trace);

  const executablePath = findFirefox();
  if (executablePath === undefined) return;
  const browser = await firefox.launch({ channel: 'moz-firefox', executablePath, args: [] });
  try {
    const context = uncaught.watch(await browser.newContext({ viewport: { width: 1440, height: 900 } }));
    expect(await (await play(await context.newPage())).trace()).toBe(await live.trace());
  } finally {
    await browser.close();
  }
});

/** The first failure from a seed on that has a needless decision. In a short run, the failure may need them all. */
function shrunkFailure(module: Buffer, from: number): { trace: string; replay: string } {
  const found = command(module, 'test', '--test', 'Figure8', '--seeds', `${from}..200`, '--shrink');
  expect(found.code, found.text).toBe(1);
  const [, before = 0, after = 0] = /Decisions: (\d+) at first, (\d+)/.exec(found.text)!.map(Number);
  const replay = nameOf(found.trace());
  return after < before ? { trace: found.trace(), replay } : shrunkFailure(module, Number(replay.split('.')[1]) + 1);
}

test('a failure is shrunk, and its link and its trace repeat it @platforms', async ({ page }) => {
  const module = readFileSync(await buildModule('stale-votes'));
  const { trace, replay } = shrunkFailure(module, 0);
  const again = command(module, 'replay raft.jsonl');
  expect([again.code, again.trace()]).toEqual([1, trace]);
  await page.goto(`./?lang=en#own-raft&wasm=${replay}`);
  expect(await savedTrace(await give(page, module), Number(replay.split('.')[1]))).toBe(trace);

  const live = new LivePage(await page.context().newPage());
  await live.open();
  await live.drop(trace, 'raft.jsonl');
  await live.page.getByTestId('own-story').getByRole('button').first().click();
  await live.page.getByTestId('own-play-on').click();
  await expect(live.page.getByTestId('own-door')).toContainText(`build ${replay.split('.')[2]}`);
  await live.drop(module, 'raft.test.wasm');
  await expect(live.subline).toContainText('From here on the faults are yours', { timeout: 120_000 });
  const secondLine = (text: string) => withoutSource(text)[1];
  expect(secondLine(await live.trace())).toBe(secondLine(trace));
});

test('a hunt shrinks its finding, which the page repeats and tells in the same steps @tap', async ({ page }) => {
  const module = readFileSync(await buildModule('exits'));
  const hunted = command(module, 'hunt', '--seeds', '0..8', '--tries', '8', '--json');
  expect(hunted.code, hunted.text).toBe(1);
  const found = JSON.parse(hunted.text.split('\n')[0]!) as { trace: string; steps: { text: string }[] };
  const trace = hunted.trace(found.trace);
  const replay = nameOf(trace);
  expect(replay.split('.'), 'the name has the faults that are left').toHaveLength(4);
  await page.goto(`./?lang=en#own-raft&wasm=${replay}`);
  const controls = await give(page, module);
  expect(trace.startsWith(await savedTrace(controls, Number(replay.split('.')[1])))).toBe(true);
  const steps = found.steps.map(({ text }) => text.replaceAll('`', ''));
  await expect(page.getByTestId('own-story').getByRole('button')).toContainText(steps);
});

test('a hunt without a finding says what it has reached, and an older module how to get one @tap', () => {
  const run = (last: string) => hunting(`{"e":"run","servers":3,"test":"Hunt"}\n{"e":"say","reached":["a restart"]}\n${last}\n`);
  const clean = command(run('{"e":"test","ok":true}'), 'hunt', '--seeds', '0..5');
  expect([clean.code, clean.text]).toEqual([0, expect.stringMatching(/5 runs in .* no finding.*\n +5 runs  a restart\n/)]);
  const givenUp = command(run('{"e":"test"}'), 'hunt', '--seeds', '0..5');
  expect([givenUp.code, givenUp.text]).toEqual([2, expect.stringContaining('No result in 5 runs')]);
  const older = command(PASSING, 'hunt');
  expect([older.code, older.text]).toEqual([2, expect.stringContaining('The `.wasm` build has no hunt.')]);
});

test('a panic ends the trace with its place @tap', async () => {
  const { code, trace } = command(PANICKING, 'test');
  expect(code).toBe(1);
  expect(trace()).toContain('"text":"\\"boom\\"","at":"raft.go:12"');
  expect(await inNode(PANICKING, 'TestOne', 0)).toBe(trace());
});

test('the command explains bad modules and wrong arguments @tap', () => {
  const says = (code: number, words: RegExp) => ({ code, text: expect.stringMatching(words) });
  // A module without a list of tests counts as a node.
  for (const [module, words] of BAD) {
    const expected = words.source === 'no list of tests' ? says(1, /exports no function `step`/) : says(2, words);
    expect(command(module, 'test', '--test', 'One')).toMatchObject(expected);
  }
  expect(command(ENDLESS, 'test', '--fuel', '1')).toMatchObject(says(2, /stopped after 1 million instructions/));
  expect(command(Buffer.from('package raft'), 'test')).toMatchObject(says(2, /not WebAssembly/));
  expect(command(PASSING, 'test', '--seeds', '0..3')).toMatchObject(says(0, /6 passed, 0 failed/));
  expect(command(PASSING, 'test', '--list')).toMatchObject(says(0, /^TestOne\nTestTwo\n$/));
  expect(command(PASSING, 'test', '--test', '3B')).toMatchObject(says(64, /has TestOne, TestTwo/));
  expect(command(PASSING, 'replay TestOne.1')).toMatchObject(says(64, /does not exist/));
  expect(command(PASSING, 'replay TestOne.1.00000000')).toMatchObject(says(0, /another build/));
});
