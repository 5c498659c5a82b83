/**
 * Reads what the inspector shows about the selected thing: after changes, and in portions if the core must simulate the
 * run again.
 */
import type { ClientView, EntryLife, EngineReader, MessageField, MessageStory } from '../engine/engine.ts';
import { fateOf, rowOf } from '../run/entry-fate.ts';
import { leaderOf, type ClusterView, type MessageInFlight } from '../engine/frame.ts';
import { decodeMoments, isOver, stationsOf, type LifeMoment } from '../engine/entry-moments.ts';
import { readServer, type ServerState } from './server/server-state.ts';
import { explainStep, type ExplainedStep } from '../simulation/reason-text.ts';
import type { EntrySubject } from './entry-life.ts';
import type { Selection } from '../ui/view-events.ts';

/** The selected thing with all its facts. */
export type Subject =
  | { readonly kind: 'none' }
  | { readonly kind: 'server'; readonly server: ServerState; readonly chosen: boolean }
  | { readonly kind: 'client'; readonly client: ClientView }
  | EntrySubject
  | {
      readonly kind: 'message';
      readonly message: MessageInFlight;
      readonly underWay: boolean;
      readonly fields: readonly MessageField[];
      readonly story: MessageStory | undefined;
      /** The steps of its cause and of its arrival. */
      readonly reasons: readonly (ExplainedStep | undefined)[];
    };

/** Real ms per update for reading an entry's life; and events read at a time. */
const BUDGET = 8;
const PIECE = 500;

interface Reading {
  readonly key: string;
  readonly life: EntryLife | undefined;
  moments: readonly LifeMoment[];
  complete: boolean;
}

interface Telling {
  readonly key: string;
  fields: readonly MessageField[];
  story: MessageStory | undefined;
  reasons?: readonly (ExplainedStep | undefined)[];
  underWay: boolean;
}

export class Inspection {
  #reading: Reading | undefined;
  #telling: Telling | undefined;
  #now: () => number;

  constructor(now: () => number = () => performance.now()) {
    this.#now = now;
  }

  /** Whether there is more to read, even if time is paused. */
  get unfinished(): boolean {
    return this.#reading !== undefined && !this.#reading.complete;
  }

  /** What was read before a jump in time is invalid. */
  forget(): void {
    this.#endReading();
    this.#telling = undefined;
  }

  read(
    selection: Selection | undefined,
    view: ClusterView,
    engine: EngineReader | undefined,
  ): Subject {
    if (selection?.kind !== 'entry') this.#endReading();
    if (selection?.kind !== 'message') this.#telling = undefined;
    if (engine === undefined) return { kind: 'none' };
    switch (selection?.kind) {
      case 'message':
        return this.#message(selection.message, view, engine);
      case 'entry':
        return this.#entry(selection, view, engine);
      case 'client':
        if (view.clients.length < selection.id) break;
        return { kind: 'client', client: engine.client(selection.id) };
      case 'server':
        if (view.servers.length < selection.id) break;
        return { kind: 'server', server: readServer(engine, selection.id), chosen: true };
      case undefined:
        break;
      default:
        return selection satisfies never;
    }
    const leader = leaderOf(view);
    return leader === undefined
      ? { kind: 'none' }
      : { kind: 'server', server: readServer(engine, leader.id), chosen: false };
  }

  #message(
    selected: MessageInFlight,
    view: ClusterView,
    engine: EngineReader,
  ): Subject {
    const now = view.messages.find((message) => message.id === selected.id);
    const message = now ?? selected;
    const underWay = now !== undefined;
    const key = `${selected.id}`;
    let telling = this.#telling;
    if (telling?.key !== key) telling = { key, fields: [], story: undefined, underWay: !underWay };
    if (telling.underWay !== underWay) {
      // Both change only when the message arrives.
      if (underWay) telling.fields = engine.fields(selected.id);
      telling.story = engine.story(selected.id, message.sent);
      const [cause, arrival] = [telling.story?.cause[0], telling.story?.effects[0]];
      // Each explanation repeats a part of the run. The cause is in the past, so it is explained once.
      telling.reasons = [telling.reasons?.[0] ?? (cause && explainStep(engine, cause.sequence)), arrival && explainStep(engine, arrival.sequence)];
      telling.underWay = underWay;
    }
    this.#telling = telling;
    return { kind: 'message', message, underWay, fields: telling.fields, story: telling.story, reasons: telling.reasons ?? [] };
  }

  #entry(
    { index, term }: Selection & { readonly kind: 'entry' },
    view: ClusterView,
    engine: EngineReader,
  ): Subject {
    const logs = engine.logs(index, index);
    const row = rowOf(logs, index);
    const ref = { index, term: term ?? row.best?.term ?? 0 };
    const fate = fateOf(logs, row, ref.term);
    const { client, number } = fate?.entry ?? { client: 0, number: 0 };
    const call = client === 0 ? undefined : engine.operation(client, number);
    const reading = this.#live(ref, view, engine);
    const last = view.servers.reduce((most, server) => Math.max(most, server.lastIndex), 0);
    return {
      kind: 'entry',
      ref,
      fate,
      call,
      last,
      leader: leaderOf(view),
      stations: stationsOf(reading.moments, view.servers.length),
      moments: reading.moments,
      complete: reading.complete,
      reachable: reading.life !== undefined,
    };
  }

  #live(
    { index, term }: { readonly index: number; readonly term: number },
    view: ClusterView,
    engine: EngineReader,
  ): Reading {
    const key = `${index} ${term}`;
    if (this.#reading?.key !== key) {
      this.#endReading();
      this.#reading = { key, life: engine.life(index, term), moments: [], complete: false };
    }
    const reading = this.#reading;
    if (reading === undefined) throw new Error('it was just made');
    const stations = stationsOf(reading.moments, view.servers.length);
    const works = (server: number): boolean => view.servers[server - 1]?.status === 'up';
    if (reading.life === undefined || (0 < reading.moments.length && isOver(stations, works))) {
      reading.complete = true;
      return reading;
    }
    const end = this.#now() + BUDGET;
    let more = true;
    while (more && this.#now() < end) more = reading.life.read(PIECE);
    reading.moments = [...reading.moments, ...decodeMoments(reading.life.moments(reading.moments.length))];
    reading.complete = !more;
    return reading;
  }

  #endReading(): void {
    this.#reading?.life?.free();
    this.#reading = undefined;
  }
}
