/** A challenge says when it can no longer be solved, and never before. */
import { readdirSync, readFileSync } from 'node:fs';

import { expect, test, vi } from 'vitest';

import { ChallengeSession } from '../src/lessons/challenge-session.ts';
import { directed, galleryFile } from './directed.ts';
import { play } from './lessons.ts';

vi.mock('../src/lessons/saved-progress.ts');

const SOLUTIONS = new URL('../../tests/challenges/', import.meta.url);

async function attempt(id: string, text = galleryFile(`challenges/${id}.json`)) {
  const { run, at } = await directed();
  const session = new ChallengeSession(run, run.open.core.challenge(text));
  session.begin(false);
  const endAt = (tick: number, ...lines: string[]) => {
    at(tick, ...lines);
    session.look();
    return session.deadEnd;
  };
  return { session, endAt };
}

test('a last action that misses a goal ends the attempt, until the reader goes back or begins again', async () => {
  const { session, endAt } = await attempt('first-write');
  expect(endAt(5000, 'put x hello')).toEqual({ kind: 'moves', goal: 2 });
  expect(endAt(4000)).toBeUndefined();
  expect(endAt(9000)).toEqual({ kind: 'moves', goal: 2 });
  session.again();
  expect(session.deadEnd).toBeUndefined();
  expect(endAt(5000, 'put x 1')).toBeUndefined();
});

test('a reply that a goal excludes ends the attempt', async () => {
  const ghost = await attempt('ghost-write');
  expect(ghost.endAt(5000, 'crash 1', 'crash 2', 'put x 2')).toBeUndefined();
  expect(ghost.endAt(9000)).toEqual({ kind: 'reply', goal: 1 });
  const lost = await attempt('lost-write');
  lost.endAt(5000, 'put x 1');
  expect(lost.endAt(9000, 'get x')).toBeUndefined();
  expect(lost.endAt(12_000)).toEqual({ kind: 'reply', goal: 2 });
});

test('goals that are reached after the end of the challenge do not count', async () => {
  const { endAt } = await attempt('two-leaders');
  expect(endAt(60_000)).toBeUndefined();
  expect(endAt(61_000, 'isolate leader')).toEqual({ kind: 'time', until: 60_000 });
  expect(endAt(70_000)).toEqual({ kind: 'time', until: 60_000 });
});

test.each(readdirSync(SOLUTIONS))('the solution %s never meets a dead end', async (file) => {
  const json = readFileSync(new URL(file, SOLUTIONS), 'utf8');
  const { until } = JSON.parse(json) as { until: number };
  const solution = play(json);
  solution.seek(until);
  const { session, endAt } = await attempt(file.replace('.json', ''));
  const scripted = (JSON.parse(session.view.scenario) as { steps: { do?: string | string[] }[] }).steps.flatMap(
    (step) => step.do ?? [],
  );
  for (const { tick, line } of solution.actions().slice(scripted.length))
    expect(endAt(tick, line), line).toBeUndefined();
  expect([endAt(until), session.attempt?.verdict]).toEqual([undefined, 'solved']);
  solution.free();
});

const WRONG: Record<string, Record<string, object[]>> = JSON.parse(
  readFileSync(new URL('../../tests/wrong-attempts.json', import.meta.url), 'utf8'),
);
const WRONG_CASES = Object.entries(WRONG).flatMap(([id, all]) =>
  Object.entries(all).map(([name, steps]) => ({ id, name, steps })),
);

test.each(WRONG_CASES)('$id is never solved if $name', async ({ id, steps }) => {
  const { start } = JSON.parse(galleryFile(`challenges/${id}.json`));
  const own = start.steps ?? [];
  const played = play(JSON.stringify({ ...start, steps: [...own, ...steps] }));
  played.seek(start.until);
  const { session, endAt } = await attempt(id);
  const actions = played.actions().slice(own.flatMap((step: { do: string | string[] }) => step.do).length);
  for (const { tick, line } of actions) {
    endAt(tick, line);
    expect(session.attempt?.verdict, line).not.toBe('solved');
  }
  endAt(start.until);
  expect(session.moves).toBe(actions.length);
  expect(session.attempt?.verdict).not.toBe('solved');
  played.free();
});

test('a caption or an expectation in the start changes no goal', async () => {
  const file = JSON.parse(galleryFile('challenges/elect-s5.json'));
  file.start.steps[0].say = 'S1 starts an election.';
  file.start.expect = [{ at: 100, that: { leader: 'S2' } }];
  file.goals[0].that = { leader: 'any', term: 2 };
  const { session, endAt } = await attempt('own', JSON.stringify(file));
  endAt(1000);
  expect([session.reached, session.spoiled, session.attempt]).toEqual([0, undefined, undefined]);
  endAt(2000, 'isolate 1');
  endAt(20_000);
  expect([session.reached, session.attempt?.verdict]).toEqual([1, 'solved']);
});
