// @vitest-environment jsdom
import { afterEach, expect, test, vi } from 'vitest';

import { draftOf, drafts, KEPT_MAX, lastDraft, OpenDraft } from '../src/own-raft/editor/drafts.ts';
import { textOf } from '../src/own-raft/sandbox/file-text.ts';

const texts = (): string[] =>
  drafts()
    .map(({ text }) => text)
    .sort();
const mayLeave = (): boolean => dispatchEvent(new Event('beforeunload', { cancelable: true }));

function written(text: string): OpenDraft {
  const open = new OpenDraft(draftOf('raft.mjs', ''));
  open.write(text);
  return open;
}

afterEach(() => {
  vi.restoreAllMocks();
  for (const draft of drafts()) new OpenDraft(draft).delete();
  localStorage.clear();
});

test('a file of the same name takes the place of no text, and is kept from its first change', () => {
  written('mine');
  const dropped = new OpenDraft(draftOf('raft.mjs', 'dropped'));
  expect([dropped.standing, texts()]).toEqual(['new', ['mine']]);
  dropped.write('changed');
  expect([dropped.standing, texts(), lastDraft()?.text]).toEqual(['kept', ['changed', 'mine'], 'changed']);
});

test('a tab follows another one, and keeps both versions if it has missed a change', () => {
  const one = written('a');
  const other = new OpenDraft(one.draft);
  one.write('b');
  expect([other.follow(), other.draft.text]).toEqual([true, 'b']);
  other.write('c');
  expect(texts()).toEqual(['c']);
  one.write('d');
  expect([one.isCopy, texts()]).toEqual([true, ['c', 'd']]);
});

test('with full storage the text stays in the tab, which asks before it closes', () => {
  const open = written('a');
  const other = new OpenDraft(open.draft);
  const full = vi.spyOn(Storage.prototype, 'setItem').mockImplementation(() => {
    throw new DOMException('', 'QuotaExceededError');
  });
  open.write('b');
  expect([open.standing, open.follow(), texts(), mayLeave()]).toEqual(['refused', false, ['b'], false]);
  open.wasDownloaded();
  expect(mayLeave()).toBe(true);
  open.write('x'.repeat(KEPT_MAX + 1));
  full.mockRestore();
  open.write('y'.repeat(KEPT_MAX + 1));
  expect([open.standing, mayLeave()]).toEqual(['refused', false]);
  open.write('c');
  expect([open.standing, other.follow(), other.draft.text, mayLeave()]).toEqual(['kept', true, 'c', true]);
});

test('what is damaged or of a later version is left alone', () => {
  const strange = { 'kvraft-lab.draft.1': '{', 'kvraft-lab.draft.2': '{"version":2,"name":"a","text":"b","time":1}' };
  Object.assign(localStorage, strange);
  written('a');
  expect(texts()).toEqual(['a']);
  for (const [key, text] of Object.entries(strange)) expect(localStorage.getItem(key)).toBe(text);
});

test('a script is read in the encodings and line ends of all systems', () => {
  const little = Buffer.from('\ufeff// 中\r\na', 'utf16le');
  const gbk = Buffer.from('2f2f20d6d00d0a61', 'hex');
  for (const bytes of [Buffer.from('\ufeff// 中\r\na'), little, Buffer.from(little).swap16(), gbk]) {
    expect(textOf(bytes)).toBe('// 中\na');
  }
});
