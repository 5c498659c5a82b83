// @vitest-environment jsdom
/** Our solution in Build, and two texts with one name: neither changes the records of the reader's own text. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { afterEach, expect, test } from 'vitest';

import { drafts, STARTER } from '../src/own-raft/editor/drafts.ts';
import { givenUpTo, lastOwnDraft, ourText } from '../src/own-raft/editor/given.ts';
import { deletePassed, notePassed, passed, stageToGoOn } from '../src/own-raft/editor/passed.ts';
import { cutSolution } from '../src/own-raft/editor/solution-cut.ts';
import { STAGES } from '../src/own-raft/editor/stages.ts';
import { KeptFindings } from '../src/own-raft/hunt/kept.ts';
import type { Program } from '../src/own-raft/program/program.ts';
import { authors, type Author } from '../src/own-raft/sandbox/author.ts';
import { forgetAll } from '../src/page/preferences.ts';

const IDS = STAGES.map(({ id }) => id);
const SECOND = readFileSync(join(import.meta.dirname, '../../tests/stages/second-solution.txt'), 'utf8');

const passedIds = (): string[] => IDS.filter((id) => passed(id) !== undefined);

function written(id: string, author: Partial<Author> = {}): Program {
  const program = { name: 'raft.mjs', bytes: new Uint8Array(), text: '' };
  authors.set(program, { id, isFile: false, isSolution: false, ...author } as Author);
  return program;
}

afterEach(() => {
  localStorage.clear();
  sessionStorage.clear();
});

test('our solution passes no stage for the reader, however it is edited', () => {
  notePassed(STAGES[0], { name: 'raft.mjs', text: 'mine', from: STARTER });
  for (const stage of STAGES)
    for (const text of [ourText().text, 'rewritten']) notePassed(stage, { ...ourText(), text });
  expect([passedIds(), passed('vote')?.text, stageToGoOn().id]).toEqual([['vote'], 'mine', 'lead']);
});

test('a text that goes on from our solution passes only later stages, and only after a change', () => {
  const given = ourText(STAGES[1]);
  for (const stage of STAGES.slice(0, 3)) notePassed(stage, given);
  expect(passedIds()).toEqual([]);
  for (const stage of STAGES.slice(0, 3)) notePassed(stage, { ...given, text: `${given.text}// mine` });
  expect([passedIds(), passed('copy')?.from]).toEqual([['copy'], 'lead']);
});

test('the copy that has passed a stage goes with its file, and with Forget it', () => {
  const draft = { id: '1', name: 'raft.mjs', text: 'mine', from: STARTER, time: 1 };
  notePassed(STAGES[0], draft);
  notePassed(STAGES[1]!, { ...draft, id: '2', text: 'another' });
  const undo = deletePassed({ ...draft, text: 'edited since' });
  expect(passedIds()).toEqual(['lead']);
  undo();
  expect(passedIds()).toEqual(['vote', 'lead']);
  forgetAll();
  expect(passedIds()).toEqual([]);
});

test('a saved copy of our solution is known by its name and its lines', () => {
  const text = ourText().text.replace('this.votedFor = null;', '');
  expect(givenUpTo({ name: 'solution (1).mjs', text })?.id).toBe('hunt');
  expect(givenUpTo({ name: 'after-copy.mjs', text })?.id).toBe('copy');
  expect(givenUpTo({ name: 'solution.mjs', text: cutSolution(SECOND, IDS, 'hunt') })).toBeUndefined();
});

test('Build opens the own text, although our solution is newer', () => {
  localStorage['kvraft-lab.draft.1'] = '{"version":1,"name":"raft.mjs","text":"mine","time":1}';
  drafts.put('2', ourText());
  expect(lastOwnDraft()).toEqual({ id: '1', name: 'raft.mjs', text: 'mine', time: 1 });
});

test('texts with one name have their own findings', () => {
  new KeptFindings('raft.mjs').keep('of the file');
  new KeptFindings(written('one')).keep('of one');
  const texts = [written('one'), written('other'), 'raft.mjs'].map((each) => new KeptFindings(each).text);
  expect(texts).toEqual(['of one', undefined, 'of the file']);
});

test('a text of release 0.1.7 begins with the findings under its name, and leaves them there', () => {
  localStorage['kvraft-lab.hunt."raft.mjs".1'] = '{"version":1,"text":"old","time":1}';
  const first = new KeptFindings(written('one', { isFile: true }));
  first.keep('new');
  const later = [written('one', { isFile: true }), 'raft.mjs'].map((each) => new KeptFindings(each).text);
  expect([first.text, ...later]).toEqual(['old', 'new', 'old']);
});

test('a build continues the findings that it is dropped on, but replaces none of its own, and takes none of ours', () => {
  new KeptFindings('raft.mjs').keep('first');
  new KeptFindings('other.mjs').keep('other');
  for (const name of ['fixed.mjs', 'other.mjs']) {
    const kept = new KeptFindings(name, 'raft.mjs');
    kept.keep(`after ${kept.text}`);
  }
  const texts = ['raft.mjs', 'fixed.mjs', 'other.mjs'].map((name) => new KeptFindings(name).text);
  expect(texts).toEqual(['first', 'after first', 'other']);
  const ours = written('ours', { isSolution: true });
  new KeptFindings(ours).keep('ours');
  expect(new KeptFindings('new.mjs', ours).text).toBeUndefined();
});
