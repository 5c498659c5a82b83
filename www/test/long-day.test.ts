// @module-tag runs
import { readFileSync } from 'node:fs';

import { beforeAll, expect, test } from 'vitest';

import { initSync } from '../../wasm/pkg/page/kvraft_wasm.js';
import { CallStore, RULING } from '../src/diagrams/client-calls.ts';
import { KIND, RECORD, Store, type Source } from '../src/diagrams/event-store.ts';
import { historyOf, sourceOf } from '../src/diagrams/run-reader.ts';
import { loadCore, type Core } from '../src/engine/engine.ts';

const HOUR = 3_600_000;
let core: Core;
let memory: WebAssembly.Memory;

beforeAll(async () => {
  const wasm = new URL('../../wasm/pkg/page/kvraft_wasm_bg.wasm', import.meta.url);
  ({ memory } = initSync({ module: readFileSync(wasm) }));
  core = await loadCore();
});

test('hours of calls with the history open need no more memory, and the past stays', () => {
  const engine = core.start({ servers: 3, clients: 2, seed: '42' });
  const [source, calls] = [historyOf(engine), new CallStore()];
  engine.run('all work 20 50');
  const sizeAt = (tick: number): number => {
    while (engine.now() < tick) {
      engine.advance(10_000, Infinity);
      calls.follow(source);
    }
    return memory.buffer.byteLength / 2 ** 20;
  };
  const [early, hash] = [sizeAt(1.5 * HOUR), engine.hash()];
  expect(sizeAt(3 * HOUR) - early).toBeLessThan(4);
  expect(calls.count).toBeGreaterThan(4096);
  expect(calls.count).toBeLessThan(10_000);
  source.judge(Infinity, 0);
  expect(new Set(source.rulings())).toEqual(new Set([RULING.linearizable]));
  engine.seek(1.5 * HOUR);
  calls.follow(source);
  expect(engine.hash()).toBe(hash);
  expect(Math.abs(engine.now() - (calls.call[calls.count - 1] ?? 0))).toBeLessThan(500);
  expect(engine.recording()).toMatch(/^\d+ compact auto$/m);
  expect(engine.undo()).toBe('all work 20 50');
});

test('requests that wait at a leader without a majority count as memory of the past', () => {
  const engine = core.start({ servers: 2, clients: 9, seed: '42' });
  engine.seek(2000);
  const follower = engine.view().servers.find(({ role }) => role !== 'leader');
  for (const line of [`crash ${follower?.id}`, 'all patience 2000', 'all work 0 0']) engine.run(line);
  const before = memory.buffer.byteLength;
  engine.seek(HOUR);
  expect(engine.compacts()).toBe(true);
  expect((memory.buffer.byteLength - before) / 2 ** 20).toBeLessThan(36);
});

test('a run of fifty hours has a link', () => {
  const engine = core.start({ servers: 1, clients: 1, seed: '7' });
  engine.run('crash 1');
  engine.seek(50 * HOUR);
  engine.run('restart 1');
  const played = core.play(core.scriptOf(engine.link()));
  played.seek(50 * HOUR);
  expect(played.hash()).toBe(engine.hash());
});

test('the diagram joins the ends of a message after billions of events, and gives its memory back', () => {
  const [store, far] = [new Store(), 2 ** 33];
  store.clear(far);
  store.append(Float64Array.of(5, KIND.sent, 1, 2, far, 1, 0, 0, 9, KIND.delivered, 2, 1, far, 0, 0, 0));
  expect([store.sending(store.message[1] ?? 0), store.ending(far)]).toEqual([0, 1]);
  store.release();
  expect(store.tick.byteLength + store.sentAt.byteLength).toBe(0);
});

test('the diagram forgets quiet stretches together with their events, and can skip to the end', () => {
  const store = new Store(4096);
  let end = 0;
  const word = (at: number): number => [1000 * Math.floor(at / RECORD), KIND.healed][at % RECORD] ?? 0;
  const source: Source = {
    turn: () => Infinity,
    end: () => end,
    before: () => 0,
    read: (from, limit) => Float64Array.from({ length: limit * RECORD }, (_, at) => word(from * RECORD + at)),
  };
  for (end = 1000; end <= 20_000; end += 1000) store.follow(source, Infinity, Infinity);
  expect(store.end).toBe(20_000);
  expect(store.quiet.stretches(0, store.lastTick, [])).toHaveLength(store.count);
  // At high speed it skips events instead of staying behind.
  store.reachTail(source, 500);
  expect(store.first).toBe(end - 250);
});

test('the diagram reads all pieces of a run into the same memory', () => {
  const engine = core.start({ servers: 3, clients: 2, seed: '42' });
  engine.advance(5000, Infinity);
  const [source, [chronicle, session]] = [sourceOf(engine), engine.chronicle()];
  const { buffer } = source.read(0, 100);
  for (const [from, limit] of [[100, 100], [7, 3], [source.end() - 2, 100], [source.end(), 100]] as const) {
    const words = source.read(from, limit);
    expect(words).toEqual(chronicle.read(session, from, limit));
    expect(words.buffer).toBe(buffer);
  }
});
