import { readFileSync } from 'node:fs';

import { expect, test } from 'vitest';

import type { CatchView, Shrinking } from '../src/engine/hunt-tools.ts';
import { GO_SITUATIONS } from '../src/i18n/hunt-words.ts';
import { Search, type Example } from '../src/own-raft/hunt/search.ts';
import type { RunName } from '../src/own-raft/sandbox/orders.ts';
import type { Played } from '../src/own-raft/sandbox/reports.ts';
import type { Unfinished } from '../src/own-raft/sandbox/trouble.ts';

const path = (name: string): URL => new URL(`../../${name}`, import.meta.url);
const phrase = (text: string) => ({ code: text, text, facts: {} });

function played(found?: Partial<CatchView>, more: Partial<Played> = {}): Played {
  const usual = { kind: 'gap', is_damage: true, rarity: 0, decisions: [] };
  const rest = { trace: '', reached: [], missed: [], remarks: [], printed: '', stop: undefined };
  return { kind: 'ended', found: found && ({ ...usual, ...found } as CatchView), ...rest, ...more };
}

/** Tries once to leave out each decision. */
function oneByOne({ found: { decisions } }: Example): Shrinking {
  let best: readonly number[] = decisions;
  const untried = [...decisions];
  return {
    next() {
      const without = untried.pop();
      return without === undefined ? undefined : best.filter((decision) => decision !== without);
    },
    tell: (used) => void (best = used ?? best),
    free: () => undefined,
  };
}

/** Searches the first seeds with two players. */
async function searched(seeds: number, play: (run: RunName) => Played | Unfinished): Promise<Search> {
  const search = new Search(oneByOne, () => undefined);
  const ask = (run: RunName) => {
    if (run.seed === seeds - 1) search.finish();
    return Promise.resolve(play(run));
  };
  await search.run([{ ask }, { ask }]);
  return search;
}

test('findings are grouped by kind and place, damage first, and each is shrunk to what it needs', async () => {
  const kinds = [{ kind: 'one-vote', is_damage: false }, { at: 'raft.go:1' }, { at: 'raft.go:2' }, undefined];
  const search = await searched(8, ({ seed, only = [1, 2, 3] }) => {
    const kind = kinds[seed % 4];
    // Without decision 3 the run has another finding, which must not take the place of the first.
    return played(
      only.includes(2) && kind ? { ...(only.includes(3) ? kind : { kind: 'panic' }), decisions: [...only] } : undefined,
    );
  });
  expect(search.runs).toBe(8);
  expect(
    search.groups.map(({ example: { found, only }, runs, state }) => [found.at ?? found.kind, only, runs, state]),
  ).toEqual([
    ['raft.go:1', [2, 3], 2, 'shrunk'],
    ['raft.go:2', [2, 3], 2, 'shrunk'],
    ['one-vote', [2, 3], 2, 'shrunk'],
  ]);
});

test('a run that the course’s network can produce replaces one that it cannot', async () => {
  const search = await searched(30, ({ seed }) => played({ rarity: seed === 20 ? 0 : 2 }));
  expect(search.groups.map(({ example }) => example.seed)).toEqual([20]);
});

test('a run without a result is neither clean nor a finding', async () => {
  const reach = { reached: [phrase('a restart')], missed: [phrase('a snapshot')] };
  const search = await searched(3, ({ seed }) =>
    played(undefined, seed === 1 ? { stop: { why: 'exited', detail: '2' } } : reach),
  );
  expect([search.runs, search.groups, search.unfinished]).toEqual([
    2,
    [],
    [{ seed: 1, why: { why: 'exited', detail: '2' } }],
  ]);
  expect([...search.situations].map(([text, { runs }]) => `${text} ${runs}`)).toEqual(['a restart 2', 'a snapshot 0']);
});

test('a widened search goes on with seeds that have all faults', async () => {
  const [search, seeds] = [new Search(oneByOne, () => undefined), [] as number[]];
  const ask = ({ seed }: RunName) => {
    search.widen();
    if (seeds.push(seed) === 3) search.finish();
    return Promise.resolve(played());
  };
  await search.run([{ ask }]);
  expect(seeds).toEqual([0, 200, 201]);
});

test('a program that cannot be loaded ends the search', async () => {
  const search = await searched(1000, () => ({ kind: 'trouble', why: 'class', detail: '' }));
  expect([search.runs, search.trouble?.why]).toEqual([0, 'class']);
});

test('each situation of the Go hunt has a Chinese text', () => {
  const source = readFileSync(path('core/cli/tap/probe/hunt/report.go'), 'utf8');
  expect(Object.keys(GO_SITUATIONS)).toEqual([...source.matchAll(/ situation = "(.*)"/g)].map(([, text]) => text));
});
