// @module-tag tools
import { runInThisContext } from 'node:vm';

import { expect, test } from 'vitest';

import { ownStores } from '../src/own-raft/feed/own-stores.ts';
import { wrongRead } from '../src/own-raft/live/wrong-read.ts';
import { record } from '../src/own-raft/sandbox/inside/lines/recorder.ts';
import { Values } from '../src/own-raft/sandbox/inside/lines/values.ts';
import { OwnData } from '../src/own-raft/sandbox/inside/own-data.ts';
import { commandIn } from '../src/own-raft/trace/commands.ts';

/** The members begin in line 2. */
function valuesOf(members: string): Record<number, string> {
  const [recorder, values] = [record('a', `class Raft {\n${members}\n}`), new Values(new Set([1]))];
  const node = runInThisContext(`{ ${recorder.code}; new Raft() }`) as { step(): object };
  recorder.observer = values;
  recorder.begin({ line: 1 }, () => [node]);
  try {
    recorder.end(node.step());
  } catch {
    recorder.end(undefined);
  }
  return Object.fromEntries(values.of([1]).filter(([, text]) => text !== ''));
}

test('local variables are shown with their types, up to the line that throws', () => {
  const members = `list = []; step() {
    const done = new Map([['0', 1], [0, 2]]), all = [9, 10]
    all.sort()
    for (const i of [1]) { const i = '1' }
    return this.list[0].term + late
    let late = 1 }`;
  expect(valuesOf(members)).toEqual({
    3: "done: Map {'0' => 1, 0 => 2}, all: [9, 10]",
    4: 'all: [10, 9]',
    5: "i: '1'",
    6: 'list: []',
  });
});

test('the calls of a method are kept apart', () => {
  const members = `sum = 0; step() { for (const n of [0, 2, 3]) this.add(n); return {} }
    add(n) {
      if (n === 0)
        return
      this.sum += n
    }`;
  expect(valuesOf(members)).toEqual({ 2: 'n: 3', 3: '(3/3) n: 3', 5: '(1/3)', 6: 'sum: 2 → 5' });
});

test('showing a value calls nothing of the reader', () => {
  const members = `step() { let calls = 0
    const it = [{ get a() { calls++ } }, new (class { toString() { calls++ } })()]
    const seen = calls; return {} }`;
  expect(valuesOf(members)).toMatchObject({ 3: 'it: [{}, {}]', 4: 'seen: 0' });
});

test('a store shows its own data at each time, or nothing if that cannot be read', () => {
  const data = new OwnData();
  const stores = [{ data: new Map() }, { data: new Map([['x', 'a']]) }, { data: { x: 1 } }, { data: [] }];
  for (const [now, store] of stores.entries()) data.look(0, { line: now + 1, now }, store);
  const changes = data.take();
  const seen = stores.map((_, time) => ownStores(changes, 1, time)?.[0]?.values);
  expect(seen).toEqual([[], [['x', 'a']], [['x', '1']], undefined]);
});

test('a wrong read has an expected value unless a write overlaps it', () => {
  const write = {
    client: 2,
    command: commandIn('append x hello')!,
    call: 1,
    returned: 2,
    answer: { kind: 'ok' as const },
  };
  const read = {
    client: 1,
    command: commandIn('get x')!,
    call: 3,
    returned: 5,
    answer: { kind: 'value' as const, value: 'undefinedhello' },
  };
  expect(wrongRead([write, read], 5)).toEqual({ client: 1, read: 'undefinedhello', expected: 'hello' });
  expect(wrongRead([{ ...write, returned: 4 }, read], 5)).toMatchObject({ expected: undefined });
});
