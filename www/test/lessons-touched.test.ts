// @module-tag runs
/** Lessons are safe to touch: no action of the reader makes a later step untrue, and every experiment elects. */
import { describe, expect, test } from 'vitest';

import { Session } from '../../wasm/pkg/page/kvraft_wasm.js';
import { Engine } from '../src/engine/engine.ts';
import { leaderOf } from '../src/engine/frame.ts';
import { bugsOf, settingsOf } from '../src/engine/settings.ts';
import { firstOfRun } from '../src/lessons/lesson-file.ts';
import { LessonSession } from '../src/lessons/lesson-session.ts';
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
function experimentOf(session: LessonSession): Engine {
  const { link, tick } = session.experiment();
  const engine = new Engine(Session.open_link(link));
  engine.advance(tick, Infinity);
  return engine;
}

const bugsIn = (engine: Engine): readonly string[] => bugsOf(settingsOf(engine.script() ?? ''));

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

test('an experiment keeps a crash that the cluster survives, and repairs one that it does not', () => {
  const session = start('elections');
  const down = (step: number): unknown => {
    const { servers } = experimentOf(walk(session, step)).view();
    return [servers.filter(({ status }) => status === 'crashed').map(({ id }) => id), session.experiment().kind];
  };
  expect(down(3)).toEqual([[4], 'sound']);
  expect(down(5)).toEqual([[], 'repaired']);
});

test('an experiment has the values of its moment', () => {
  const engine = experimentOf(walk(start('snapshots'), 2));
  expect([engine.inspect(1).store, engine.inspect(1).snapshot === undefined]).toEqual([
    [{ key: 'sky', value: 'snow' }],
    false,
  ]);
});

test('an experiment has the bug that the reader has switched on, and no other', () => {
  const session = walk(start('elections'), 4);
  session.choose();
  session.switchRule();
  expect(bugsIn(experimentOf(session))).toEqual(['vote-twice']);
  session.switchRule();
  expect(bugsIn(experimentOf(session))).toEqual([]);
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

  test('the experiment of every moment is sound, and elects when its leader is crashed', () => {
    const session = start(id);
    const check = (): void => {
      const place = `step ${session.step + 1}, ${session.chosen === undefined ? 'open' : 'answered'}`;
      const engine = experimentOf(session);
      const bug = session.lesson.parts[firstOfRun(session.lesson, session.step)]?.block?.bug;
      if (bug !== undefined)
        return expect([bugsIn(engine), session.experiment().kind], place).toEqual([[bug], 'broken']);
      const { id: leader = 0, term = 0 } = leaderAbove(engine, 0) ?? {};
      engine.run(`crash ${leader}`);
      // A single server has no successor but itself.
      if (engine.servers() === 1) engine.run('restart 1');
      expect.soft(leaderAbove(engine, term)?.term ?? 0, place).toBeGreaterThan(term);
      expect.soft([bugsIn(engine), engine.violations()], place).toEqual([[], []]);
      engine.free();
    };
    for (; session.block !== undefined; session.next()) {
      check();
      session.choose();
      check();
    }
    check();
  });
});
