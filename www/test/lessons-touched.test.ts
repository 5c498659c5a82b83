// @module-tag runs
/** Lessons are safe to touch: no action of the reader makes a later step untrue, and every experiment is its moment. */
import { describe, expect, test } from 'vitest';

import type { Engine } from '../src/engine/engine.ts';
import { leaderOf } from '../src/engine/frame.ts';
import { firstOfRun } from '../src/lessons/lesson-file.ts';
import { LessonSession } from '../src/lessons/lesson-session.ts';
import { shownViolation } from '../src/lessons/lesson-violation.ts';
import { linesOf } from '../src/player/steps.ts';
import { readValues } from '../src/run/values.ts';
import { directed, engineOf, openWanted } from './directed.ts';
import { index, lessonOf, play } from './lessons.ts';

const start = (id: string): LessonSession =>
  new LessonSession(id, lessonOf(id), { play, randomSeed: () => '1', keep: () => {} });

/** Everything that a reader can get wrong in the current step, which is answered afterwards. */
function blunder(session: LessonSession): void {
  const { block, take } = session;
  for (const line of ['crsh', 'crash 3', 'isolate 2', 'put x 9', 'wait', 'timeout 5', 'wipe 1']) session.act(line);
  session.toggle(1);
  if (block?.kind === 'order') session.place(2);
  session.choose(block?.answers.findIndex((_, at) => !take.right.includes(at)));
  if ((block?.without ?? block?.bug) !== undefined) session.switchRule();
}

/** The run that the page gets. */
async function experimentOf(session: LessonSession) {
  const { run } = await directed();
  await openWanted(run, { link: session.experiment() });
  return run;
}

/** Lets time pass until a server leads a term above `term`. It gives up after a few timeouts. */
function leaderAbove(engine: Engine, term: number): ReturnType<typeof leaderOf> {
  for (let waited = 0; waited < 15_000 && (leaderOf(engine.view())?.term ?? 0) <= term; waited += 100) {
    engine.advance(100, Infinity);
  }
  return leaderOf(engine.view());
}

function walk(session: LessonSession, step: number): LessonSession {
  for (; session.step < step; session.next()) session.choose();
  return session;
}

test('an experiment shows the bug that the reader has switched on, and no other', async () => {
  const session = walk(start('elections'), 4);
  session.choose();
  session.switchRule();
  expect((await experimentOf(session)).shownBugs).toEqual(['vote-twice']);
  session.switchRule();
  expect((await experimentOf(session)).shownBugs).toEqual([]);
});

test('a restart of an experiment has running timers', async () => {
  const run = await experimentOf(start('replication'));
  expect(run.lesson).toEqual({ id: 'replication', step: 1 });
  run.restart();
  expect(leaderAbove(engineOf(run), 0)).toBeDefined();
});

describe.each(index.map(({ id }) => id))('%s', (id) => {
  test('after a blunder in any step, the following steps agree with their texts', () => {
    const session = start(id);
    const pictures = session.lesson.parts.map(() => {
      const { view } = session.take.after;
      session.choose();
      session.next();
      return view;
    });
    for (let wrong = 0; wrong < pictures.length - 1; wrong++) {
      const reader = start(id);
      for (; reader.block !== undefined; reader.next()) {
        if (reader.step === wrong) blunder(reader);
        else reader.choose();
        if (reader.step < wrong) continue;
        const { reached, untrue, right, after } = reader.take;
        const place = `blunder in step ${wrong + 1}, step ${reader.step + 1}`;
        const told = reader.block.answers.flatMap(({ sign }, at) => (sign === '+' ? [at] : []));
        expect({ reached, untrue, right }, place).toEqual({ reached: true, untrue: [], right: told });
        expect(after.view, place).toEqual(pictures[reader.step]);
      }
    }
  });

  test('the experiment of every moment has its logs, stores and violations, and elects after a repair', async () => {
    const session = start(id);
    const check = async (): Promise<void> => {
      const place = `step ${session.step + 1}, ${session.chosen === undefined ? 'open' : session.broken ? 'broken' : 'answered'}`;
      const run = await experimentOf(session);
      const engine = engineOf(run);
      const { before, after } = session.broken ?? session.take;
      const shown = session.chosen === undefined ? before : after;
      const { values, view, violation } = shown;
      const facts = (each: typeof view) =>
        each.servers.map(({ role, term, status, commitIndex }) => [role, term, status, commitIndex]);
      const present = readValues(engine, engine.view());
      expect([run.now, facts(run.view), run.view.violations], place).toEqual([view.now, facts(view), view.violations]);
      expect([present.window, present.servers.map(({ store }) => store)], place).toEqual([
        values.window,
        values.servers.map(({ store }) => store),
      ]);
      expect([shownViolation(engine.violations()), run.inPast], place).toEqual([violation, false]);

      const bug = session.lesson.parts[firstOfRun(session.lesson, session.step)]?.block?.bug;
      if (session.broken === undefined && bug !== undefined) expect(run.shownBugs, place).toEqual([bug]);
      if (bug === undefined && session.broken === undefined) {
        for (const line of linesOf('repair', run)!) engine.run(line);
        const { id: leader = 0, term = 0 } = leaderAbove(engine, 0) ?? {};
        engine.run(`crash ${leader}`);
        // A cluster of one or two servers has no successor.
        engine.run(`restart ${leader}`);
        expect.soft(leaderAbove(engine, term)?.term ?? 0, place).toBeGreaterThan(term);
        expect.soft([run.shownBugs, engine.violations().length], place).toEqual([[], view.violations]);
      }
      run.close();
    };
    for (; session.block !== undefined; session.next()) {
      await check();
      session.choose();
      await check();
      if ((session.block.without ?? session.block.bug) === undefined) continue;
      session.switchRule();
      await check();
    }
    await check();
  });
});
