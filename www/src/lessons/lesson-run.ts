/**
 * Plays a lesson in the core up to one of its steps, and records that step. Runs are deterministic and short, so each
 * recording starts from the beginning, and no run is kept between them. No DOM.
 */
import type { OwnStep, Spot } from '../engine/branch-record.ts';
import type { Engine, ActionView } from '../engine/engine.ts';
import { LabError } from '../engine/errors.ts';
import { LATEST_REVISION } from '../engine/settings.ts';
import { clerkOf } from '../panels/server/clerks.ts';
import type { Inside } from '../panels/server/inside.ts';
import { callAmong, serverAmong, withPath } from '../panels/server/subject.ts';
import type { ClusterView } from '../engine/frame.ts';
import { readValues, type Values } from '../run/values.ts';
import { momentOf } from '../simulation/run-record.ts';
import { namedBy } from '../slides/step-picture.ts';
import { Film, type Shot, type Shots } from './film.ts';
import { worstSchedule } from './goroutines.ts';
import type { Block, Course } from './lesson-block.ts';
import { factHolds, isFact, type Observed } from './lesson-facts.ts';
import { firstOfRun, type Lesson } from './lesson-file.ts';
import { pictureAt } from './lesson-panels.ts';
import { shownViolation } from './lesson-violation.ts';

/** Among the reader's actions: let a second pass. */
export const WAIT = 'wait';
/** After this many shots, a recording takes no more than as many again for each stretch. */
const SHOTS = 400;

/** Everything that decides a lesson's run. */
export interface Script {
  readonly play: (json: string) => Engine;
  readonly lesson: Lesson;
  /** Used if the lesson has none. */
  readonly seed: string;
  /** The reader's commands in the recorded step, in place of its solution. Earlier steps always play their solutions. */
  readonly acts?: readonly string[];
  /** Switches a rule off; see `Block.without`. */
  readonly without?: string | undefined;
}

/** A moment of a run, by the actions that led to it. */
export interface Moment {
  readonly actions: readonly ActionView[];
  readonly steps: readonly OwnStep[];
  readonly spot: Spot;
}

/** The recording of a step. */
export interface Take extends Observed {
  readonly intro: Film;
  readonly event: Film;
  /** The answers that the run made right. */
  readonly right: readonly number[];
  /** Whether every condition that the step waits for became true. */
  readonly reached: boolean;
  /** The first command or condition of the step that the core refused. */
  readonly error: LabError | undefined;
  /** The statements of the text that the run contradicts. */
  readonly untrue: readonly string[];
  /** Before the event and after it. */
  readonly moments: readonly [Moment, Moment];
}

/** The scenario with which a lesson starts. */
export function scenarioOf({ lesson, seed, without }: Pick<Script, 'lesson' | 'seed' | 'without'>): string {
  const setup = JSON.parse(lesson.setup) as { readonly bugs?: readonly string[] };
  const broken = without === undefined || without.includes('=>') ? {} : { bugs: [...(setup.bugs ?? []), without] };
  const chosen = lesson.seeded ? {} : { seed, revision: LATEST_REVISION };
  return JSON.stringify({ ...chosen, ...setup, ...broken });
}

/** Records a step. Throws a `LabError` if the core refuses the lesson's setup. */
export function record(script: Script, step: number): Take {
  const engine = script.play(scenarioOf(script));
  try {
    return new Recorder(engine, script).take(step);
  } finally {
    engine.free();
  }
}

class Recorder {
  readonly #engine: Engine;
  readonly #script: Script;
  #marks: readonly number[] = [];
  /** The shots of the current recording; undefined while earlier steps are played. */
  #shots: [Shot, ...Shot[]] | undefined;
  /** The servers and clients that the step is about, if it shows an open server or has no ring. */
  #parties: readonly number[] | undefined;
  #reached = true;
  #error: LabError | undefined;

  constructor(engine: Engine, script: Script) {
    this.#engine = engine;
    this.#script = script;
  }

  take(step: number): Take {
    const { lesson, acts } = this.#script;
    const block = lesson.parts[step]?.block;
    const hasInside = pictureAt(lesson, step, true).panels.has('server') || pictureAt(lesson, step, false).hidden.has('ring');
    if (hasInside) this.#parties = block?.look.flatMap((name) => namedBy(name).servers) ?? [];
    const first = firstOfRun(lesson, step);
    // The answer to an `order` is the whole run once more.
    let whole: Shots | undefined;
    for (const [at, { block: earlier }] of lesson.parts.slice(first, step).entries()) {
      this.#play(earlier?.intro);
      if (at === 0 && block?.kind === 'order') whole = this.#start();
      this.#play(earlier?.event);
    }
    [this.#reached, this.#error] = [true, undefined];

    // The first step's intro only prepares the cluster, and of the reader's actions only the last is new.
    if (step === first) this.#play(block?.intro);
    let intro = this.#start();
    if (first < step) this.#play(block?.intro);
    for (const line of acts ?? []) {
      intro = this.#start();
      this.#act(line);
    }
    const moment = this.#moment();
    const event = this.#start();
    this.#play(acts === undefined ? block?.event : block?.event.map((course) => ({ ...course, lines: [] })));

    const [before, after] = [event[0], this.#shot()];
    const events = this.#engine.events(before.view.eventCount, after.view.eventCount);
    const schedule = block !== undefined && 0 < block.goroutines.length ? worstSchedule(block.goroutines) : undefined;
    const observed = { before, after, schedule, votes: events.filter(({ kind }) => kind.startsWith('vote-')) };
    const statements = schedule?.states.map((program) => ({ ...after, program })) ?? [];
    return {
      ...observed,
      ...this.#judge(block, observed),
      intro: new Film(intro),
      event: new Film(whole ?? [...event, ...statements]),
      reached: this.#reached,
      error: this.#error,
      moments: [moment, this.#moment()],
    };
  }

  #judge(block: Block | undefined, observed: Observed): Pick<Take, 'right' | 'untrue'> {
    const { answers = [], checks = [] } = block ?? {};
    const holds = (text: string): boolean =>
      isFact(text) ? factHolds(text, observed) : this.#tried(() => this.#engine.holds(text)) === true;
    const right = answers.flatMap(({ when, sign }, at) => ((when === undefined ? sign === '+' : holds(when)) ? [at] : []));
    const expected = answers.find(({ sign }) => sign === '+')?.when;
    return { right, untrue: [...(expected === undefined ? [] : [expected]), ...checks].filter((text) => !holds(text)) };
  }

  #moment(): Moment {
    const engine = this.#engine;
    const { at: tick = 0, within } = momentOf(engine);
    return { actions: engine.actions(), steps: engine.ownSteps(), spot: { tick, ...within } };
  }

  #act(line: string): void {
    if (line === WAIT) this.#advance(1000);
    else this.#tried(() => this.#engine.run(line));
    this.#shots?.push(this.#shot());
  }

  #play(courses: readonly Course[] = []): void {
    const engine = this.#engine;
    const [replaced, replacement] = this.#script.without?.split(/\s*=>\s*/) ?? [];
    for (const { lines, until, within, wait, marks } of courses) {
      for (const line of lines) this.#act(line === replaced ? (replacement ?? line) : line);
      if (until !== undefined) {
        this.#tried(() => engine.stopWhen(until));
        this.#advance(within);
        this.#reached &&= engine.hasStopped();
        engine.stopWhen(undefined);
      }
      this.#advance(wait);
      this.#marks = [...this.#marks, ...marks.map(() => engine.now())];
      this.#shots?.push(this.#shot());
    }
  }

  /** Lets time pass, with a shot at each tick at which something happens. */
  #advance(ticks: number): void {
    const [engine, shots] = [this.#engine, this.#shots];
    const end = engine.now() + ticks;
    while (engine.now() < end && !engine.hasStopped()) {
      const due = shots?.at(-1)?.view.nextDue ?? -1;
      const least = (shots?.length ?? 0) < SHOTS ? 1 : Math.ceil(ticks / SHOTS);
      const to = due < 0 ? end : Math.min(end, Math.max(due, engine.now() + least));
      engine.advance(to - engine.now(), Infinity);
      shots?.push(this.#shot());
    }
  }

  #tried<T>(call: () => T): T | undefined {
    try {
      return call();
    } catch (error) {
      if (!(error instanceof LabError)) throw error;
      this.#error ??= error;
      return undefined;
    }
  }

  #start(): Shots {
    this.#shots = [this.#shot()];
    return this.#shots;
  }

  #shot(): Shot {
    const engine = this.#engine;
    const view = engine.view();
    const values = readValues(engine, view);
    return {
      view,
      values,
      servers: values.servers,
      clients: view.clients.map(({ id }) => engine.client(id)),
      inside: this.#parties && this.#inside(this.#parties, view, values),
      violation: view.violations === 0 ? undefined : shownViolation(engine.violations()),
      marks: this.#marks,
    };
  }

  /** The Clerks are those of the step's clients, or else the one of its call. */
  #inside(parties: readonly number[], view: ClusterView, values: Values): Inside {
    const engine = this.#engine;
    const inside = withPath(engine, view, serverAmong(parties, view) ?? 1, callAmong(parties, engine, view));
    const named = view.clients.filter(({ id }) => parties.includes(-id));
    const clients = 0 < named.length ? named : view.clients.filter(({ id }) => id === (inside.call?.client ?? 1));
    return { ...inside, clerks: clients.map((client) => clerkOf(client, inside.path, { engine, view, values })) };
  }
}
