/**
 * Turns a moment of a lesson into a run to experiment with. Lessons stop the election timers and leave out the no-op,
 * so that nothing else happens. An experiment repeats their actions on correct Raft with running timers. No DOM.
 */
import type { Engine } from '../engine/engine.ts';
import { LabError } from '../engine/errors.ts';
import { leaderOf } from '../engine/frame.ts';
import { scenarioOf, type Moment, type Script } from './lesson-run.ts';

export interface Experiment {
  readonly link: string;
  readonly tick: number;
  /** `repaired`: all faults were removed, because with them nobody could follow a leader that crashes. */
  readonly kind: 'sound' | 'repaired' | 'broken';
}

/** In ms, for the messages of lessons, which take 50. */
const TIMERS = { election_timeout: [1000, 2000], heartbeat_interval: 500 };
const RETRY_AFTER = 2000;
/** Time enough for an election with several split votes, in ms. */
const ELECTION = 20_000;
/** Faults that Raft does not claim to survive. */
const UNSOUND = ['lie', 'clock', 'disorder'];

/** The only bug that stays is the one that the reader has switched on with `script.without`. */
export function experimentAt(script: Script, { actions, tick }: Moment): Experiment {
  const engine = script.play(
    scenarioOf({ ...script, lesson: { ...script.lesson, setup: sound(script.lesson.setup) } }),
  );
  try {
    for (const { tick: at, verb, line } of actions) {
      engine.advance(at - engine.now(), Infinity);
      if (!UNSOUND.includes(verb)) attempt(engine, line);
    }
    engine.advance(tick - engine.now(), Infinity);
    const link = engine.link();
    // The reader has asked to see what goes wrong.
    if (script.without !== undefined) return { link, tick, kind: 'broken' };
    if (electsTwice(engine)) return { link, tick, kind: 'sound' };
    engine.seek(tick);
    for (const { id, status } of engine.view().servers) if (status === 'crashed') engine.run(`restart ${id}`);
    engine.run('heal');
    engine.run('calm');
    return { link: engine.link(), tick, kind: 'repaired' };
  } finally {
    engine.free();
  }
}

/** A lesson with a range of timeouts has running timers already. */
function sound(setup: string): string {
  const file = JSON.parse(setup) as {
    readonly config?: { readonly election_timeout?: unknown };
    readonly clerk?: object;
  };
  const isStopped = typeof file.config?.election_timeout === 'number';
  const timers = { config: { ...file.config, ...TIMERS }, clerk: { ...file.clerk, retry_after: RETRY_AFTER } };
  return JSON.stringify({ ...file, bugs: [], ...(isStopped ? timers : {}) });
}

/** An action may not fit the sound run, such as a heartbeat of a server that does not lead in it. */
function attempt(engine: Engine, line: string): void {
  try {
    engine.run(line);
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
  }
}

/** Whether the cluster gets a leader, and a later one after that has crashed. A single server has no successor. */
function electsTwice(engine: Engine): boolean {
  engine.advance(ELECTION, Infinity);
  const first = leaderOf(engine.view());
  if (first === undefined) return false;
  if (engine.servers() === 1) return true;
  engine.run(`crash ${first.id}`);
  engine.advance(ELECTION, Infinity);
  return first.term < (leaderOf(engine.view())?.term ?? 0);
}
