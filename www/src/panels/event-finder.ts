/** Searches all events of a branch in portions, and follows the run as it grows. */
import type { EngineReader, EventView } from '../engine/engine.ts';
import type { Translate } from '../i18n/translate.ts';
import { narrate, weightOf, type Context, type Level } from '../narration/event-text.ts';
import { isMeant, type Query } from './event-query.ts';

export interface Hit {
  /** The position of the event in the run. */
  readonly event: number;
  readonly tick: number;
  readonly kind: string;
  readonly weight: number;
  /** The sentence shown to the reader, and the trace's own line. */
  readonly sentence: string;
  readonly trace: string;
}

/** The language, level and range of the texts to search. */
export interface Telling {
  readonly t: Translate;
  readonly level: Level;
  /** Whether to include messages and details. */
  readonly all: boolean;
}

/** The most hits that are collected; nobody would read more. */
export const MOST_HITS = 20_000;
/** Events read at a time, which takes a few ms. */
const PORTION = 250;

type Source = Pick<EngineReader, 'latest' | 'events' | 'branch' | 'branches'>;

export class Finder {
  /** In order of time. */
  readonly hits: Hit[] = [];
  /** The number of hits among messages and details, if these are not included. */
  others = 0;

  readonly #source: Source;
  readonly #query: Query;
  readonly #telling: Telling;
  readonly #branch: number;
  /** The servers that believe they are the leader. */
  readonly #leads = new Set<number>();
  /** The pending calls, by client and number. */
  readonly #calls = new Map<string, string>();
  #next = 0;

  constructor(source: Source, query: Query, telling: Telling) {
    this.#source = source;
    this.#query = query;
    this.#telling = telling;
    this.#branch = source.branch();
  }

  /** Whether the search belongs to the current branch of this source. */
  isOf(source: Source): boolean {
    return source === this.#source && source.branch() === this.#branch;
  }

  /** The positions of the hits in the run. */
  get positions(): readonly number[] {
    return this.hits.map(({ event }) => event);
  }

  /** The number of events in the branch. */
  get end(): number {
    return this.#source.branches()[this.#branch]?.events ?? 0;
  }
  get seen(): number {
    return this.#next;
  }
  get isFull(): boolean {
    return MOST_HITS <= this.hits.length;
  }

  /** Continues the search for about `milliseconds`. Returns whether there is more to search. */
  look(milliseconds: number, now = () => performance.now()): boolean {
    const deadline = now() + milliseconds;
    const { end } = this;
    while (this.#next < end && !this.isFull) {
      const to = Math.min(end, this.#next + PORTION);
      const events = this.#read(this.#next, to);
      for (const event of events) this.#judge(event);
      // The core no longer has these events.
      this.#next = to;
      if (deadline <= now()) break;
    }
    return this.#next < end && !this.isFull;
  }

  #read(from: number, to: number): readonly EventView[] {
    const latest = this.#source.latest(from, to - from);
    return latest.length === to - from && latest[0]?.sequence === from ? latest : this.#source.events(from, to);
  }

  #judge(event: EventView): void {
    const { t, level, all } = this.#telling;
    const server = event.server ?? 0;
    if (event.kind === 'became-leader') this.#leads.add(server);
    else if (event.kind === 'stepped-down' || event.kind === 'crashed') this.#leads.delete(server);
    const leads = this.#leads.has(server);
    const weight = weightOf(event, leads);
    const sentence = narrate(event, this.#contextOf(event, leads), t, level).text;
    if (!isMeant(this.#query, event, sentence)) return;
    if (!all && weight < 2) {
      this.others += 1;
      return;
    }
    const { sequence, tick, kind, text: trace } = event;
    this.hits.push({ event: sequence, tick, kind, weight, sentence, trace });
  }

  /** The command and the result of a call, for its events. */
  #contextOf({ kind, about, client, index }: EventView, leads: boolean): Context {
    const call = `${client} ${index}`;
    const told = about ?? undefined;
    if (kind === 'called') {
      if (told !== undefined) this.#calls.set(call, told);
      return { leads, command: told, result: undefined };
    }
    if (kind !== 'returned') return { leads };
    const command = this.#calls.get(call);
    this.#calls.delete(call);
    return { leads, command, result: told };
  }
}
