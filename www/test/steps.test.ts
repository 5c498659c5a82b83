// @module-tag tools
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate as turn } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';

import { MAIN } from '../scripts/cargo.mjs';
import { chosenGroups, GROUPS, leftOut, LEVELS } from '../scripts/test/levels.mjs';
import { ignoredRustTests, longGoTests, vitestFiles } from '../scripts/test/marks.mjs';
import { sumOfTimes, timed } from '../scripts/test/processor-time.mjs';
import { runQueue, withNeeded } from '../scripts/test/queue.mjs';
import { counted } from '../scripts/test/step-process.mjs';
import { type Step, STEPS } from '../scripts/test/steps.mjs';

const known = [...GROUPS].sort();
const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');
const found = (path: string, pattern: RegExp) => [...read(path).matchAll(pattern)].map(([, text = '']) => text);
const stepsOf = (groups: string[]) =>
  withNeeded(STEPS, ({ group = '' }) => groups.includes(group)).map(({ name }) => name);

test('every group has steps and one level, and the last level runs every step', () => {
  expect([...new Set(STEPS.flatMap(({ group }) => group ?? []))].sort()).toEqual(known);
  expect(stepsOf(chosenGroups({ all: true }))).toEqual(STEPS.map(({ name }) => name));
  expect([...chosenGroups({ ci: true }), ...chosenGroups({ extra: true })]).toEqual(GROUPS);
});

test('every project of Playwright is in one step', () => {
  const projects = found('www/playwright.config.ts', /\bname: '(\w+)'/g);
  expect(projects).toContain('journeys');
  expect(found('www/scripts/test/steps.mjs', /--project=(\w+)/g).sort()).toEqual(projects.sort());
});

test('each test that names a group is run by a step of that group', () => {
  const steps = 'www/scripts/test/steps.mjs';
  const files = [undefined, ...found(steps, /vitestFiles\('(\w+)'\)/g)].flatMap((tag) => vitestFiles(tag));
  const all = readdirSync(import.meta.dirname).filter((name) => name.endsWith('.test.ts'));
  expect(files.sort()).toEqual(all.map((name) => `test/${name}`).sort());

  const run = [steps, 'www/scripts/test/upgrades.mjs'].flatMap((path) => found(path, /ignoredTests\('(\w+)'/g));
  expect(new Set(ignoredRustTests().map(({ group }) => group))).toEqual(new Set(run));
  expect(ignoredRustTests()).toContainEqual({
    group: 'upgrades',
    name: 'servers_are_upgraded_one_at_a_time',
    program: 'servers',
  });
  expect(longGoTests()).toContain('TestEachKindHasARun');
});

test('a landing runs the groups that guard the two promises', () => {
  expect(chosenGroups({ ci: true })).toEqual(expect.arrayContaining(['upgrades', 'rust', 'tools', 'e2e']));
});

test('a group brings the builds that it needs, and CI needs no release build', () => {
  expect(stepsOf(['journeys'])).toEqual(['wasm build', 'vite build', 'journeys']);
  expect(stepsOf(chosenGroups({ ci: true }))).not.toContain('release command');
});

test('the packages of the first level do not compile the debugger', () => {
  const { stdout } = spawnSync('cargo', ['tree', '--locked', ...MAIN], { encoding: 'utf8' });
  expect(stdout).toContain('kvraft-sim');
  expect(stdout).not.toContain('kvraft-debugger');
});

test('a run names the groups that it leaves out, with their command', () => {
  expect(leftOut(GROUPS)).toEqual([]);
  expect(leftOut(GROUPS.filter((group) => !['page', 'notes', 'looks'].includes(group)))).toEqual([
    'Left out: page (npm --prefix www test)',
    'Left out: notes, looks (npm --prefix www test -- --all)',
  ]);
});

test.each([1, 2, 3, 5])('the queue keeps needs, locks and two slots, whichever steps are slow: %i', async (factor) => {
  const running = new Set<Step>();
  const done: string[] = [];
  let most = 0;
  await runQueue(STEPS, async (step) => {
    expect(done).toEqual(expect.arrayContaining(step.needs ?? []));
    const clashes = (other: Step) => step.isAlone || other.isAlone || (step.locks && step.locks === other.locks);
    expect([...running].filter(clashes)).toEqual([]);
    most = Math.max(most, running.add(step).size);
    for (let left = (STEPS.indexOf(step) * factor) % 7; left >= 0; left -= 1) await turn();
    running.delete(step);
    done.push(step.name);
  });
  expect(most).toBe(2);
  expect(done.sort()).toEqual(STEPS.map(({ name }) => name).sort());
});

test('a step fails if it crashes, runs no test, or leaves no report', () => {
  const outcome = (passed: number, failed: number) => ({ passed, failed, failures: [] });
  expect(counted(true, outcome(3, 0))).toEqual(outcome(3, 0));
  expect(counted(true, outcome(3, 2))).toEqual(outcome(3, 2));
  expect(counted(false, outcome(3, 0))).toEqual(outcome(3, 1));
  expect(counted(true, outcome(0, 0))).toEqual(outcome(0, 1));
  expect(counted(true)).toEqual(outcome(0, 1));
  expect(counted(true, { ...outcome(0, 0), skipped: ['no history'] }).failed).toBe(0);
});

test.skipIf(process.platform === 'win32')('processor time includes grandchildren, and the exit code stays', () => {
  const folder = mkdtempSync(join(tmpdir(), 'kvraft times '));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const spin = 'while (process.cpuUsage().user < 300_000);';
  const parent = `child_process.spawnSync(process.execPath, ['-e', '${spin}']); process.exit(7)`;
  expect(spawnSync('sh', timed([process.execPath, '-e', parent], join(folder, 'times'))).status).toBe(7);
  expect(sumOfTimes(readFileSync(join(folder, 'times'), 'utf8'))).toBeGreaterThanOrEqual(290);
  expect(sumOfTimes('0m0,5s 0m0,0s\n2m1,25s 0m3s\n')).toBe(124_750);
});

test('the jobs on GitHub run every group once', () => {
  const lists = found('.github/workflows/all-tests.yml', /^ +groups: \[(.*)\]$/gm);
  expect(lists.flatMap((list) => list.split(/\W+/).filter(Boolean)).sort()).toEqual(known);
});

test('the guide names every group with its level', () => {
  const rows = LEVELS.flatMap(({ groups }, at) => groups.map((group) => `${at + 1} | \`${group}\``));
  expect(found('tests/README.md', /^\| (\d \| `\w+`) \|/gm)).toEqual(rows);
});
