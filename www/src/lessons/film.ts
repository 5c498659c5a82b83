/** A recorded part of a run, timed for watching: slow while something happens, fast through silence. Pure. */
import type { ClientView, ServerView, ViolationView } from '../engine/engine.ts';
import type { ClusterView, MessageInFlight } from '../engine/frame.ts';
import { glyphOf } from '../narration/message-text.ts';
import type { Inside } from '../panels/server/inside.ts';
import type { Values } from '../run/values.ts';
import type { ProgramState } from './goroutines.ts';

/** Everything that a lesson can show of one moment. */
export interface Shot {
  readonly view: ClusterView;
  readonly values: Values;
  readonly servers: readonly ServerView[];
  readonly clients: readonly ClientView[];
  /** The open server, in a lesson that shows one. */
  readonly inside?: Inside | undefined;
  readonly violation: ViolationView | undefined;
  /** The ticks of the marked moments so far. */
  readonly marks: readonly number[];
  readonly program?: ProgramState;
}

export type Shots = readonly [Shot, ...Shot[]];

/** Real ms for each virtual ms: while a message with news travels, and otherwise. */
const SLOW = 14;
const FAST = 2;
/** Limits in real ms: between two shots, for all silence together, and for a whole film. */
const HOP_MAX = 900;
const SILENCE_MAX = 2400;
const FILM_MAX = 7000;
/** Real ms for a statement of a goroutine, and for seeing that a server has crashed or restarted. */
const BEAT = 550;

/** Whether a message is more than a heartbeat or its response. */
function isNews(message: MessageInFlight, view: ClusterView): boolean {
  const { kind } = glyphOf(message, view);
  return kind !== 'heartbeat' && kind !== 'echo';
}

export class Film {
  /** In real ms. */
  readonly length: number;
  readonly last: Shot;
  readonly #shots: Shots;
  /** The real ms at which each shot but the last gives way to the next. */
  readonly #ends: readonly number[];

  constructor(shots: Shots) {
    const health = (shot: Shot): string => shot.servers.map(({ status }) => status).join();
    const spans = shots.slice(0, -1).map((shot, at) => {
      const { view, program } = shot;
      const ticks = (shots[at + 1] ?? shot).view.now - view.now;
      if (program !== undefined || health(shot) !== health(shots[at - 1] ?? shot)) return { busy: BEAT, silent: 0 };
      const isBusy = view.messages.some((message) => !message.lost && isNews(message, view));
      return isBusy ? { busy: Math.min(HOP_MAX, ticks * SLOW), silent: 0 } : { busy: 0, silent: ticks * FAST };
    });
    const sum = (kind: 'busy' | 'silent'): number => spans.reduce((total, span) => total + span[kind], 0);
    const hurry = Math.min(1, SILENCE_MAX / sum('silent'));
    const scale = Math.min(1, FILM_MAX / (sum('busy') + sum('silent') * hurry));
    let end = 0;
    this.#ends = spans.map(({ busy, silent }) => (end += (busy + silent * hurry) * scale));
    this.#shots = shots;
    this.length = Math.ceil(end);
    this.last = shots.at(-1) ?? shots[0];
  }

  /** The shot after this many real ms, and the virtual time, which runs on between shots. */
  at(real: number): { readonly shot: Shot; readonly time: number } {
    const at = this.#ends.findIndex((end) => real < end);
    const [shot, next, end] = [this.#shots[at], this.#shots[at + 1], this.#ends[at]];
    if (shot === undefined || next === undefined || end === undefined) return { shot: this.last, time: this.last.view.now };
    const start = this.#ends[at - 1] ?? 0;
    return { shot, time: shot.view.now + ((next.view.now - shot.view.now) * (real - start)) / (end - start) };
  }
}
