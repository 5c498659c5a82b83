import { expect, test, vi } from 'vitest';

import { worstSchedule } from '../src/lessons/goroutines.ts';
import { readLesson, type Lesson } from '../src/lessons/lesson-file.ts';
import { LessonSession, NO_ANSWER } from '../src/lessons/lesson-session.ts';
import type { Progress } from '../src/lessons/saved-progress.ts';
import { lessonOf, play, read } from './lessons.ts';

vi.setConfig({ testTimeout: 60_000 });

/** A lesson as teachers wrote them before answers could be marked. The file never changes. */
const FIRST_SYNTAX = readLesson(read('../../../tests/lessons/first-syntax.md'), 'first-syntax.md');
let stored: Progress | undefined;

function open(lesson: Lesson, step = 0, kept?: Progress, seed = '1'): LessonSession {
  const keep = (progress: Progress): void => void (stored = JSON.parse(JSON.stringify(progress)) as Progress);
  return walk(new LessonSession('id', lesson, { play, randomSeed: () => seed, keep }, kept), step);
}

function walk(session: LessonSession, step: number): LessonSession {
  while (session.step < step) {
    session.choose();
    session.next();
  }
  return session;
}

const down = ({ film }: LessonSession): readonly number[] =>
  film.last.servers.filter(({ status }) => status === 'crashed').map(({ id }) => id);

test('what the reader does stays in the run until the goal is reached, and the next step says that it was undone', () => {
  const session = open(lessonOf('elections'), 2);
  const { now } = session.film.last.view;
  session.act('crash 3');
  expect([down(session), session.chosen, session.film.last.view.now]).toEqual([[3], undefined, now]);
  session.undoActs();
  expect(down(session)).toEqual([]);
  session.act('crash 1');
  session.act('crash leader');
  session.next();
  expect([session.step, down(session), session.undoneIn]).toEqual([3, [4], 2]);
  expect(open(session.lesson, 0, stored).take.moments).toEqual(session.take.moments);
});

test('the solution in other words is not called undone', () => {
  const session = open(lessonOf('elections'), 2);
  session.act('crash 4');
  expect([session.chosen, session.undoneIn]).toEqual([NO_ANSWER, undefined]);
});

test('stored progress with stray actions continues at its step, without them', () => {
  const kept = { seed: '1', done: 4, chosen: { 2: -1 }, finished: false, edition: 2, acts: { 2: ['crash 1', 'crash 4'] } };
  const session = open(lessonOf('elections'), 0, kept);
  expect([session.step, down(session), session.strayed]).toEqual([4, [4], false]);
});

test('a panel that would give the answer away arrives with the answer', () => {
  const session = open(lessonOf('clients'), 1);
  expect(session.panels.has('server')).toBe(false);
  session.choose(0);
  expect(session.panels.has('server')).toBe(true);
});

test('a command that the core refuses is explained, and not kept', () => {
  const session = open(lessonOf('elections'), 2);
  session.act('crsh 1');
  expect([session.refusal?.suggestion, session.acts]).toEqual(['crash', []]);
});

test('a marked answer that the run contradicts is found', () => {
  const source = read('en/replication.md').replace('do delay 300 300 on 1 3', 'do heal');
  const { take } = open(readLesson(source, 'fast.md'), 2);
  expect([take.right, take.untrue.length]).toEqual([[2], 1]);
});

test('time is slower while votes travel than in the silence before', () => {
  const { event } = open(lessonOf('elections')).take;
  const passed = (from: number): number => event.at(from + 100).time - event.at(from).time;
  expect(passed(0)).toBeGreaterThan(5 * passed(event.length / 2));
});

test('a lesson in the first syntax plays with any seed, and time never goes back', () => {
  const leaders = ['1', '2', '3', '42'].map((seed) => {
    const session = open(FIRST_SYNTAX, 0, undefined, seed);
    const [leader] = session.take.right;
    for (let now = 0; session.block !== undefined; session.next()) {
      expect(session.film.at(0).time).toBe(now);
      session.choose(0);
      expect([session.strayed, session.take.right.length]).toEqual([false, session.block.kind === 'ask' ? 1 : 0]);
      expect(session.film.length).toBeLessThan(8000);
      now = session.film.last.view.now;
    }
    expect([stored?.finished, session.panels.has('log')]).toEqual([true, true]);
    return leader;
  });
  expect(new Set(leaders).size).toBeGreaterThan(1);
});

test('progress without an edition continues an unchanged lesson; a rewritten one starts again, and stays done', () => {
  const kept = { seed: '7', done: 3, chosen: { 0: 2, 1: 1 }, finished: true };
  expect(open(FIRST_SYNTAX, 0, kept).take.moments).toEqual(open(FIRST_SYNTAX, 3, undefined, '7').take.moments);
  const rewritten = open(lessonOf('elections'), 0, kept);
  expect([rewritten.step, rewritten.chosen]).toEqual([0, undefined]);
  rewritten.choose(1);
  expect(stored).toMatchObject({ finished: true, edition: 2, chosen: { 0: 1 } });
});

test('a deadlock is found even if only some schedules have it', () => {
  const locks = (one: string, other: string) => ({
    name: one,
    code: [`${one}.Lock()`, `${other}.Lock()`, `${other}.Unlock()`, `${one}.Unlock()`],
  });
  expect(worstSchedule([locks('a', 'b'), locks('a', 'b')]).end).toBe('fine');
  const { end, states } = worstSchedule([locks('a', 'b'), locks('b', 'a')]);
  expect([end, states.at(-1)?.holders]).toEqual(['deadlock', { a: 0, b: 1 }]);
});

test('a lesson is done when all its steps were seen, in any order and in several visits', () => {
  const lesson = lessonOf('reads');
  const first = open(lesson, 1);
  first.go(4);
  expect([stored?.finished, first.skipped]).toEqual([false, 2]);
  const second = open(lesson, 0, stored);
  expect(second.step).toBe(2);
  second.choose(0);
  expect(stored?.finished).toBe(false);
  second.next();
  expect([stored?.finished, second.skipped]).toEqual([true, undefined]);
});

test('progress that does not list the seen steps counts those before its step', () => {
  open(lessonOf('reads'), 4, { seed: '1', done: 3, chosen: {}, finished: false, edition: lessonOf('reads').edition });
  expect(stored?.finished).toBe(true);
});

test('a reload at the last step keeps the answers, and a new pass has none', () => {
  const { lesson } = open(lessonOf('reads'), 4);
  const kept = stored;
  expect(open(lesson, 0, kept).chosen).toBeUndefined();
  const reloaded = open(lesson, 0, kept);
  reloaded.visit(4);
  reloaded.back();
  expect([reloaded.step, reloaded.chosen]).toEqual([3, NO_ANSWER]);
});

test('Break the rule does not change what was committed at the start', () => {
  const session = open(lessonOf('log-repair'), 1);
  session.choose();
  const committed = () => session.film.at(0).shot.values.window.committedTerms;
  const before = committed();
  session.switchRule();
  expect(before).toContain(1);
  expect(committed()).toEqual(before);
});
