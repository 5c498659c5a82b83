// @module-tag tools
import { readFileSync } from 'node:fs';

import type { ReactiveControllerHost } from 'lit';
import { afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';

import { SOURCE, clearedVote } from '../../tests/e2e/finding-trace.ts';
import { initSync } from '../../wasm/pkg/page/kvraft_wasm.js';
import { loadTools } from '../src/engine/engine.ts';
import { Intake } from '../src/own-raft/intake/intake.ts';
import { keptFiles, type KeptFile } from '../src/own-raft/intake/kept.ts';
import { SAMPLES } from '../src/own-raft/intake/samples.ts';
import type { SourceControls, SourceHost } from '../src/own-raft/controls/source.ts';
import { stubIndexedDb, type StoredRuns } from './stored-runs.ts';

const bytes = (name: string) => readFileSync(new URL(`../../${name}`, import.meta.url));
const TRACE = clearedVote([]);
const source = new File([SOURCE], 'raft.go');
const host = { requestUpdate: () => undefined } as ReactiveControllerHost;
const newIntake = (): Intake =>
  new Intake(
    host,
    async () => 'evidence',
    () => {},
  );
const keptNames = async (): Promise<readonly string[]> => (await keptFiles()).map(({ name }) => name);
let stored: StoredRuns;

/** The room's side of each program that was dropped. */
const rooms = vi.hoisted((): SourceHost[] => []);
vi.mock('../src/own-raft/node/controls.ts', () => ({
  ownNodes: {
    claims: () => true,
    open: (_: unknown, room: SourceHost) => {
      rooms.push(room);
      return {} as SourceControls;
    },
  },
}));
vi.setConfig({ testTimeout: 60_000 });

beforeAll(async () => {
  initSync({ module: bytes('wasm/pkg/page/kvraft_wasm_bg.wasm') });
  await loadTools(new WebAssembly.Module(bytes('wasm/pkg/tools/kvraft_tools_bg.wasm')));
}, 120_000);

beforeEach(() => {
  stored = stubIndexedDb();
  let now = 0;
  vi.spyOn(Date, 'now').mockImplementation(() => ++now);
});

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

/** A room in which traces with these names were opened, one after the other. */
async function opened(...names: readonly string[]): Promise<Intake> {
  const intake = newIntake();
  for (const name of names) await intake.open([new File([TRACE], name)]);
  await intake.keeper.look();
  return intake;
}

/** Keeps another run of the open file, as when it has changed on disk. */
async function keepNext({ keeper, shown }: Intake): Promise<void> {
  keeper.keep({ ...shown!, blob: new Blob([TRACE]) }, undefined);
  await keeper.look();
}

test('a reload writes nothing, and a full store loses a run only to a newer one', async () => {
  const [kept] = (await opened('a.jsonl')).keeper.files;
  [stored.isFull, stored.puts] = [true, 0];
  const intake = newIntake();
  await intake.restore(kept as KeptFile, { record: 3 });
  await intake.keeper.look();
  expect([stored.puts, intake.keeper.standing, intake.keeper.spot]).toEqual([0, 'kept', { record: 3 }]);
  await intake.open([source]);
  await intake.keeper.look();
  expect([stored.puts, intake.keeper.standing, await keptNames()]).toEqual([1, 'kept', ['a.jsonl']]);
  await keepNext(intake);
  expect([intake.keeper.standing, await keptNames()]).toEqual(['refused', []]);
});

test('the samples take no place from the reader’s files', async () => {
  await opened('a.jsonl', 'b.jsonl', 'c.jsonl', ...Object.values(SAMPLES));
  expect(await keptNames()).toEqual([SAMPLES.trace, 'c.jsonl', 'b.jsonl', 'a.jsonl']);
});

test('a file that is opened from the list is the last to go', async () => {
  const intake = await opened('a.jsonl', 'b.jsonl', 'c.jsonl');
  await intake.restore(intake.keeper.files.at(-1) as KeptFile);
  await intake.keeper.look();
  await opened('d.jsonl');
  expect(await keptNames()).toEqual(['d.jsonl', 'a.jsonl', 'c.jsonl']);
});

test('a file that was deleted elsewhere is not kept again when it changes', async () => {
  const intake = await opened('a.jsonl');
  await keepNext(intake);
  expect([stored.puts, intake.keeper.standing]).toEqual([2, 'kept']);
  stored.values.clear();
  await keepNext(intake);
  expect([intake.keeper.standing, await keptNames()]).toEqual(['deleted', []]);
});

test('a JavaScript node is the source of each run that names it', async () => {
  const intake = newIntake();
  await intake.open([new File([SOURCE], 'raft.mjs')]);
  const [room] = rooms;
  await room?.show(new Blob([TRACE]), 'tests');
  expect(intake.shown?.sources).toEqual([]);
  await room?.show(new Blob([TRACE.replaceAll('raft.go', 'raft.mjs')]), 'tests');
  expect(intake.shown?.evidence.file.sources(0)).toMatchObject([{ file: 'raft.mjs', has: 'whole' }]);
});

test.each([
  ['CMakeLists.txt', 'project(raft)', ['raft.go']],
  ['b.jsonl', '{"e":"commit"}\n\n{}', []],
])(
  'the source beside %s, which does not open, joins the open run unless it came with a trace',
  async (name, text, joined) => {
    const intake = await opened('a.jsonl');
    await intake.open([new File([text], name), source]);
    expect([intake.problem?.name, intake.shown?.name]).toEqual([name, 'a.jsonl']);
    expect(intake.shown?.sources.map((file) => file.name)).toEqual(joined);
  },
);
