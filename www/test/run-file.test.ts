// @module-tag runs
/** The file that Share saves, and files that people write or edit. */
import { expect, test } from 'vitest';

import { placeToShare } from '../src/simulation/run-address.ts';
import { fileOf } from '../src/simulation/run-file.ts';
import { directed, openWanted } from './directed.ts';

async function opened(file: string) {
  const { run } = await directed();
  const { note } = await openWanted(run, { file, opensAtEnd: true });
  return { run, note, store: run.engine!.inspect(1).store };
}

async function withTwoBranches() {
  const { run, at } = await directed();
  at(1000, 'put city Oslo');
  at(2000);
  at(900, 'put city Lima');
  at(1500);
  return { run, file: fileOf(run, placeToShare(run)) };
}

test('a saved file opens at its moment with all branches, however an editor has formatted it', async () => {
  const { run, file } = await withTwoBranches();
  const sorted = JSON.stringify(Object.fromEntries(Object.entries(JSON.parse(file)).reverse()));
  for (const text of [file, file.replaceAll('\n', '\r\n'), sorted]) {
    const other = await opened(text);
    expect([other.note, other.run.now, other.run.branches.length]).toEqual([undefined, 1500, 2]);
    expect(other.store).toEqual(run.engine!.inspect(1).store);
  }
});

test('an edited file opens with its edit, and says that it has no other branches', async () => {
  const { file } = await withTwoBranches();
  const other = await opened(file.replace('Lima', 'Rome'));
  expect([other.note, other.run.branches.length]).toEqual(['note.file-edited', 1]);
  expect(JSON.stringify(other.store)).toContain('Rome');
});

test.each([{ until: 3000 }, {}])('a file of actions without a place opens at its end: %j', async (end) => {
  const other = await opened(JSON.stringify({ format: 1, steps: [{ at: 2000, do: 'put city Oslo' }], ...end }));
  expect(other.run.now).toBe(3000);
  expect(JSON.stringify(other.store)).toContain('Oslo');
});

test('a file has all of 1,500 requests at one moment', async () => {
  const { run, at } = await directed();
  at(1000, ...Array.from({ length: 1500 }, (_, i) => `c${1 + (i % 2)} put k${i} v`));
  expect((await opened(fileOf(run, placeToShare(run)))).run.engine!.actionCount()).toBe(1500);
});

test('a file of over 4 MiB opens, and one that would not open is not written', { timeout: 60_000 }, async () => {
  const { run, at } = await directed();
  const puts = (count: number) => Array.from({ length: count }, () => `put x ${'v'.repeat(60_000)}`);
  at(1000, ...puts(80));
  expect((await opened(fileOf(run, placeToShare(run)))).run.engine!.actionCount()).toBe(80);
  at(1000, ...puts(220));
  expect(() => fileOf(run, placeToShare(run))).toThrow(/16,?777,?216/);
});
