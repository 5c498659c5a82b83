/** Follows one call of a simulated run from station to station. The core finds the stations. No DOM. */
import type { Station } from '../../engine/decisions.ts';
import type { EngineReader } from '../../engine/engine.ts';
import type { CallId } from '../../run/command.ts';
import type { Headline } from '../../run/headline.ts';
import type { Way } from '../../run/run.ts';
import type { SimulatedRun } from '../../simulation/simulated-run.ts';
import { decisionText, explainStep, type ExplainedStep } from '../../simulation/reason-text.ts';
import { kindOf, serverOf } from './request-path.ts';
import { readBefore, stateBetween, type ServerState } from './server-state.ts';
import { sayIn } from './texts.ts';

export class Following {
  readonly call: CallId;
  readonly engine: EngineReader;
  stations: readonly Station[];
  /** The position of the latest station up to this moment; -1 before the call. */
  at = -1;

  readonly #run: SimulatedRun;
  #before: ServerState | undefined;
  #step: ExplainedStep | undefined;

  constructor(run: SimulatedRun, engine: EngineReader, call: CallId) {
    [this.#run, this.engine, this.call] = [run, engine, call];
    this.stations = engine.stations(call);
  }

  /** Undefined if the reader has acted or moved in time since the latest station. */
  get current(): Station | undefined {
    const station = this.stations[this.at];
    return station?.after === this.#run.view.eventCount ? station : undefined;
  }

  get passed(): readonly Station[] {
    return this.stations.slice(0, this.at + 1);
  }

  /** The server of the latest station that has one. */
  get server(): number | undefined {
    return this.passed.map(serverOf).filter(Boolean).at(-1);
  }

  /** The positions of the first and the last station in the current step. A fault takes effect after the last. */
  get step(): readonly [first: number, last: number] {
    const { stations, current, at } = this;
    const same = stations.flatMap(({ after }, place) => (after === current?.after ? place : []));
    return [same[0] ?? at, same.at(-1) ?? at];
  }

  /** The id of a reply to this call that is on its way. */
  get reply(): number | undefined {
    const replies = new Set(this.stations.map(({ reply }) => reply));
    return this.#run.view.messages.find(({ id }) => replies.has(id))?.id;
  }

  /** The position to which Back or Next leads, if any. */
  next(way: Way): number | undefined {
    const at = way < 0 && this.current === undefined ? this.at : this.at + way;
    return this.stations[at] && at;
  }

  go(at: number): void {
    const station = this.stations[at];
    if (station === undefined) return;
    const { tick, before, after } = station;
    [this.at, this.#before, this.#step] = [at, undefined, undefined];
    this.#run.playback.pause();
    this.#run.travel.moved((engine) => {
      engine.goTo(tick, after);
      // The core looks only so far ahead.
      if (station === this.stations.at(-1) && kindOf(station) !== 'return') this.stations = engine.stations(this.call);
      if (this.stations[at + 1]?.after !== after || station.party < 0) return;
      engine.seekEvent(before);
      this.#before = readBefore(
        engine,
        this.passed.filter((each) => each.after === after),
      );
      engine.goTo(tick, after);
    });
  }

  /** Finds the place again after the run has changed. If the future `isAnother`, so are the stations. */
  update(isAnother: boolean): void {
    if (isAnother) this.stations = this.engine.stations(this.call);
    else if (this.current !== undefined) return;
    this.at = this.stations.filter(({ after }) => after <= this.#run.view.eventCount).length - 1;
    this.#before = this.#step = undefined;
  }

  /** A server at the current station, given its state at the end of the step. */
  stateOf(after: ServerState): ServerState {
    const [{ stations, at }, [, last]] = [this, this.step];
    if (this.#before?.id !== after.id) return after;
    return stateBetween(this.#before, after, stations.slice(at + 1, last + 1));
  }

  headline(usual: Headline): Headline {
    const [{ current, stations }, { t }] = [this, this.#run];
    if (stations.length === 0) return { title: usual.title, more: sayIn(t)('unreachable') };
    if (current === undefined) return { ...usual, next: undefined, scenario: undefined };
    this.#step ??= explainStep(this.engine, current.before);
    const { title, more } = decisionText(current, this.#step, t);
    const isCut = current === stations.at(-1) && kindOf(current) !== 'return';
    const remark = isCut ? sayIn(t)('unfinished') : usual.isAlarm && this.at === this.step[1] ? usual.title : '';
    return { title, more: `${more} ${remark}`.trim() };
  }
}
