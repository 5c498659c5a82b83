// @module-tag tools
/** The page as the host of the core's search, which tests/tests/nodes/search.rs tests by itself. */
import { readFileSync } from 'node:fs';

import { afterEach, expect, test, vi } from 'vitest';

import { loadHuntTools } from '../src/engine/hunt-tools.ts';
import { Search, type Player } from '../src/own-raft/sandbox/hunt-search.ts';
import type { RunName } from '../src/own-raft/sandbox/orders.ts';
import type { Played } from '../src/own-raft/sandbox/reports.ts';
import type { Unfinished } from '../src/own-raft/sandbox/trouble.ts';

const tools = await loadHuntTools(
  new WebAssembly.Module(readFileSync(new URL('../../wasm/pkg/tools/kvraft_tools_bg.wasm', import.meta.url))),
);

afterEach(() => void vi.useRealTimers());

const CLEAN: Played = { kind: 'ended', trace: '', findings: [], reached: [], missed: [], remarks: [], printed: '' };

/** A run that has a gap as long as decision 2 is on. */
function guilty({ only = [1, 2, 3] }: RunName): Played {
  const lines = [
    { e: 'run', servers: 3, first: 0, test: 'Hunt' },
    ...only.map((n) => ({ e: 'decision', n, what: 'loss' })),
    { e: 'say', finding: 'gap', damage: true, text: 'A gap.' },
  ];
  const trace = lines.map((line) => JSON.stringify(line)).join('\n');
  return only.includes(2) ? { ...CLEAN, trace, findings: tools.outcomeOf(trace).findings } : CLEAN;
}

/** Searches with two players. A run takes a second, or never ends if `play` returns nothing. */
async function searched(play: (run: RunName) => Played | Unfinished | undefined, kept?: string): Promise<Search> {
  vi.useFakeTimers();
  const player = (): Player => {
    let end: (outcome: Played | Unfinished) => void;
    return {
      ask(run) {
        const outcome = play(run);
        if (outcome !== undefined) setTimeout(() => end(outcome), 1000);
        return new Promise((resolve) => (end = resolve));
      },
      abandon: () => end({ kind: 'stopped' }),
    };
  };
  const search = new Search(new tools.HuntSearch(0, kept), () => undefined);
  await Promise.all([search.run([player(), player()], new AbortController().signal), vi.runAllTimersAsync()]);
  return search;
}

test('a finding is shrunk and kept, and the next hunt says whether it is fixed', async () => {
  const { groups, summary } = await searched(guilty);
  expect(groups).toMatchObject([{ kind: 'gap', state: 'shrunk', example: { seed: 0, only: [2] } }]);
  expect((await searched(guilty, summary?.kept)).summary).toMatchObject({ are_kept: [true], gone: [] });
  expect((await searched(() => CLEAN, summary?.kept)).summary).toMatchObject({
    verdict: 'clean',
    gone: [{ evidence: { code: 'hunt-gone-strong' } }],
  });
});

test('runs without a result, or without an end, give no verdict', async () => {
  const stop = { why: 'exited', detail: '2' } as const;
  const some = await searched(({ seed }) => (seed % 2 === 1 ? { ...CLEAN, stop } : CLEAN));
  expect([some.runs, some.summary?.verdict, some.unfinished.get(1)]).toEqual([30, 'none', stop]);
  const endless = await searched(() => undefined);
  expect([endless.summary?.verdict, endless.now]).toEqual(['none', 32_000]);
});

test('a program that cannot be loaded, or has no elections, ends the search', async () => {
  const unloaded = await searched(() => ({ kind: 'trouble', why: 'class', detail: '' }));
  expect([unloaded.now, unloaded.trouble?.why]).toEqual([1000, 'class']);
  const empty = await searched((run) => ({ ...guilty(run), scope: { faults: 'all', unwritten: ['elections'] } }));
  expect([empty.now, empty.groups, empty.summary?.verdict]).toEqual([1000, [], 'none']);
});
