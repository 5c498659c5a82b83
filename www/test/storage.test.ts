// @vitest-environment jsdom
import { afterEach, expect, test, vi } from 'vitest';

import { ownText } from '../src/lessons/own-files.ts';
import { isSolved, keepLesson, keepSolved, recalledLesson } from '../src/lessons/saved-progress.ts';
import { keptFigures } from '../src/making/kept-figures.ts';
import { draftOf, drafts } from '../src/own-raft/editor/drafts.ts';
import { KeptFindings } from '../src/own-raft/hunt/kept.ts';
import { forgetAll, recalledLanguage, recalledLevel, recalledTheme } from '../src/page/preferences.ts';
import { keepRun, runAtStart, runOf } from '../src/page/tab-runs.ts';
import { forgetKind, KEPT_MAX, OpenPiece } from '../src/storage/keeper.ts';

const MOMENT = { link: 'abc', tick: 500, events: 900, hash: '0011223344556677' };
const RUN = { moment: MOMENT, playing: true };
const OLD_RUN = { ...MOMENT, address: '?seed=42', playing: true };
const PROGRESS = { seed: '7', done: 2, chosen: { 1: 0 }, finished: false };

const named = (text: string) => ({ name: 'raft.mjs', text });
const texts = () =>
  drafts
    .all()
    .map(({ text }) => text)
    .sort();
const mayLeave = () => dispatchEvent(new Event('beforeunload', { cancelable: true }));

function written(text: string) {
  const piece = new OpenPiece(drafts);
  piece.write(named(text));
  return piece;
}

function fillStorage() {
  return vi.spyOn(Storage.prototype, 'setItem').mockImplementation(() => {
    throw new DOMException('', 'QuotaExceededError');
  });
}

afterEach(() => {
  vi.restoreAllMocks();
  for (const id of drafts.ids()) drafts.delete(id);
  forgetKind('hunt');
  localStorage.clear();
  sessionStorage.clear();
});

test('a file of the same name takes the place of no text, and is kept from its first change', () => {
  written('mine');
  const dropped = new OpenPiece(drafts, draftOf('raft.mjs', 'dropped').id);
  expect([dropped.standing, texts()]).toEqual(['new', ['mine']]);
  dropped.write(named('changed'));
  expect([dropped.standing, texts(), drafts.last()?.text]).toEqual(['kept', ['changed', 'mine'], 'changed']);
});

test('a tab follows another one, and keeps both versions if it has missed a change', () => {
  const one = written('a');
  const other = new OpenPiece(drafts, one.id);
  one.write(named('b'));
  expect([other.follow()?.text, other.follow()]).toEqual(['b', undefined]);
  other.write(named('c'));
  expect(texts()).toEqual(['c']);
  one.write(named('d'));
  expect([one.standing, texts()]).toEqual(['copy', ['c', 'd']]);
});

test('a tab that comes back with an older version does not overwrite the newer one', () => {
  const { id } = written('newer');
  new OpenPiece(drafts, id, named('older')).write(named('older, changed'));
  expect(texts()).toEqual(['newer', 'older, changed']);
});

test('with full storage the text stays in the tab, which asks before it closes', () => {
  const piece = written('a');
  const other = new OpenPiece(drafts, piece.id);
  const full = fillStorage();
  piece.write(named('b'));
  expect([piece.standing, piece.follow(), texts(), mayLeave()]).toEqual(['refused', undefined, ['b'], false]);
  piece.allowLeaving();
  expect(mayLeave()).toBe(true);
  full.mockRestore();
  piece.write(named('y'.repeat(KEPT_MAX)));
  expect([piece.standing, mayLeave()]).toEqual(['refused', false]);
  piece.write(named('c'));
  expect([piece.standing, other.follow()?.text, mayLeave()]).toEqual(['kept', 'c', true]);
});

test('what is damaged or of a later version is left alone', () => {
  const strange = { 'kvraft-lab.draft.1': '{', 'kvraft-lab.draft.2': '{"version":2,"name":"a","text":"b","time":1}' };
  Object.assign(localStorage, strange);
  written('a');
  expect(texts()).toEqual(['a']);
  for (const [key, text] of Object.entries(strange)) expect(localStorage.getItem(key)).toBe(text);
});

test('a key of release 0.1.5 goes only when its work has a new one', () => {
  localStorage['kvraft-lab.figure'] = '{"title":"Old"}';
  const full = fillStorage();
  expect([keptFigures().length, keptFigures().length, localStorage.length]).toEqual([1, 1, 1]);
  full.mockRestore();
  expect(keptFigures()).toMatchObject([{ text: '{"title":"Old"}' }]);
  expect(Object.keys(localStorage)).toEqual([expect.stringMatching(/^kvraft-lab\.figure-draft\./)]);
});

test('reading deletes no run, and the last run of release 0.1.5 waits for its own tab', () => {
  localStorage['kvraft-lab.run'] = JSON.stringify(OLD_RUN);
  expect(runAtStart(0.1, '?seed=7')).toBeUndefined();
  expect(runAtStart(0.2, '?seed=42')).toMatchObject(RUN);
  expect(runAtStart(0.2, '?seed=42')).toMatchObject(RUN);
  expect(localStorage).toHaveLength(0);
});

test.each([
  '{',
  'null',
  '[]',
  JSON.stringify({ ...OLD_RUN, tick: -1 }),
  JSON.stringify({ ...OLD_RUN, events: 0.5 }),
  JSON.stringify({ ...OLD_RUN, link: 7 }),
  JSON.stringify({ ...OLD_RUN, playing: 'yes' }),
])('%s is no run, and stays', (text) => {
  sessionStorage['kvraft-lab.tab-run.0.3'] = text;
  localStorage['kvraft-lab.run'] = text;
  expect([runAtStart(0.3, ''), runAtStart(0.4, '?seed=42')]).toEqual(['damaged', 'damaged']);
  expect([sessionStorage.length, localStorage.length]).toEqual([1, 1]);
});

test('only runs without actions make room for others', () => {
  const record = { lines: [], branches: [], current: 0 };
  for (let screen = 1; screen <= 120; screen++)
    keepRun(screen, screen % 10 === 0 ? { ...RUN, moment: { ...MOMENT, record } } : RUN);
  const kept = Object.keys(sessionStorage).map((key) => Number(key.split('.')[2]));
  expect(kept.filter((screen) => screen % 10 === 0)).toHaveLength(12);
  expect(kept.length).toBeLessThan(65);
});

test('two tabs that hunt one name at once each keep their findings', () => {
  new KeptFindings('raft.mjs').keep('before');
  const [one, other] = [new KeptFindings('raft.mjs'), new KeptFindings('raft.mjs')];
  one.keep('one');
  const sessionOfOne = Object.entries(sessionStorage);
  other.keep('other');
  expect(new KeptFindings('raft.mjs').text).toBe('other');
  Object.assign(sessionStorage, Object.fromEntries(sessionOfOne));
  expect(new KeptFindings('raft.mjs').text).toBe('one');
});

test('no findings make room for others, and a later hunt takes no further key', () => {
  const names = Array.from({ length: 30 }, (_, i) => `raft${'.mjs'.repeat(i)}`);
  for (const name of [...names, ...names]) new KeptFindings(name).keep(`of ${name}`);
  expect(names.map((name) => new KeptFindings(name).text)).toEqual(names.map((name) => `of ${name}`));
  expect(localStorage).toHaveLength(30);
});

test('the findings of release 0.1.5 come back, and their key stays until the browser accepts the new ones', () => {
  localStorage['kvraft-lab.hunts'] = '[["raft.mjs","{\\"version\\":1}"],["lab.wasm","second"]]';
  const both = () => ['raft.mjs', 'lab.wasm'].map((name) => new KeptFindings(name).text);
  const full = fillStorage();
  expect([both(), Object.keys(localStorage)]).toEqual([['{"version":1}', 'second'], ['kvraft-lab.hunts']]);
  full.mockRestore();
  expect([both(), localStorage.length]).toEqual([['{"version":1}', 'second'], 2]);
  expect(localStorage['kvraft-lab.hunts']).toBeUndefined();
});

test('findings that the browser refuses last as long as the tab', () => {
  localStorage['kvraft-lab.hunts'] = '[["raft.mjs","old"]]';
  fillStorage();
  expect(new KeptFindings('raft.mjs').keep('new')).toBe(false);
  expect([new KeptFindings('raft.mjs').text, mayLeave()]).toEqual(['new', true]);
});

test('progress in lessons is stored, and validated when read', () => {
  expect(recalledLesson('elections')).toBeUndefined();
  keepLesson('elections', PROGRESS);
  keepLesson('reads', { ...PROGRESS, finished: true });
  keepSolved('figure-8');
  expect(recalledLesson('elections')).toEqual(PROGRESS);
  expect([isSolved('figure-8'), isSolved('two-leaders')]).toEqual([true, false]);
  for (const bad of ['{', '[]', '{"elections":7}', '{"elections":{"seed":"x","done":1,"chosen":{},"finished":true}}']) {
    localStorage['kvraft-lab.lessons'] = bad;
    expect(recalledLesson('elections')).toBeUndefined();
  }
});

test('a tab that does not know of a finished lesson leaves it finished', () => {
  keepLesson('elections', { ...PROGRESS, done: 9, finished: true });
  keepLesson('elections', PROGRESS);
  expect(recalledLesson('elections')).toEqual({ ...PROGRESS, finished: true });
});

test('the preferences that release 0.1.0 stored are read', () => {
  Object.assign(localStorage, { 'kvraft-lab.lang': 'zh-CN', 'kvraft-lab.theme': 'dark', 'kvraft-lab.level': 'expert' });
  expect([recalledLanguage(), recalledTheme(), recalledLevel()]).toEqual(['zh-CN', 'dark', 'expert']);
});

// This test is the last, because no run is stored after it.
test('Settings delete all but texts and figures; later runs stay in memory for Back', () => {
  const { id } = written('mine');
  keepRun(1, RUN);
  new KeptFindings('raft.mjs').keep('found');
  keepLesson('elections', PROGRESS);
  sessionStorage['kvraft-lab.bookmarks-of.1'] = '{}';
  sessionStorage['kvraft-lab.bookmarks'] = '{}';
  Object.assign(localStorage, { 'kvraft-lab.lang': 'en', other: 'stays' });
  forgetAll();
  keepRun(0.5, RUN);
  expect(Object.keys(localStorage).sort()).toEqual([`kvraft-lab.draft.${id}`, 'other']);
  expect([Object.keys(sessionStorage), runOf(0.5)]).toEqual([['kvraft-lab.draft'], RUN]);
});

test('a dropped lesson that 0.2.0 stored opens', async () => {
  localStorage.setItem(
    'kvraft-lab.dropped.lesson.dropped:Week 4',
    '{"version":1,"text":"# Week 4\\n","time":1799218800000}',
  );
  expect(await ownText({ place: 'lesson', id: 'dropped:Week 4' })).toBe('# Week 4\n');
});
