/** What these views read from a run. */
import type { EngineReader, HistoryFile, OperationView } from '../engine/engine.ts';
import { RECORD } from '../engine/event-codes.ts';
import { CALL, type CallSource } from './client-calls.ts';
import type { Source } from './event-store.ts';

export interface OwnedSource extends Source {
  free(): void;
}

export function sourceOf(engine: EngineReader): OwnedSource {
  const [chronicle, session] = engine.chronicle();
  // At top speed a new array for each piece is 8 MB of garbage a second, which browsers free late.
  let room = new Float64Array(0);
  return {
    turn: () => chronicle.turn(session),
    end: () => chronicle.end(session),
    before: (tick) => chronicle.before(session, tick),
    read(from, limit) {
      if (room.length < limit * RECORD) room = new Float64Array(limit * RECORD);
      return room.subarray(0, chronicle.read_into(session, from, room.subarray(0, limit * RECORD)));
    },
    free: () => chronicle.free(),
  };
}

export interface OwnedHistory extends CallSource {
  /** 0 for a whole history. In a long run, a number that changes when calls and keys get other positions. */
  window(): number;
  operations(from: number, to: number): readonly OperationView[];
  /** Judges what has changed, within milliseconds; see `History.judge` in the core's binding. */
  judge(milliseconds: number, part: number): number;
  points(from: number, to: number): Float64Array;
  keys(): readonly string[];
  rulings(): Uint8Array;
  culprits(key: number): Float64Array;
  couldHaveSeen(key: number, culprit: number): readonly string[];
  free(): void;
}

export function historyOf(engine: EngineReader): OwnedHistory {
  const [history, session] = engine.history();
  return {
    follow: () => history.follow(session),
    window: () => history.window(),
    count: () => history.count(),
    calls: (from, to) => history.calls(from, to),
    operations: (from, to) => history.operations(from, to),
    judge: (milliseconds, part) => history.judge(milliseconds, part),
    points: (from, to) => history.points(from, to),
    keys: () => history.keys(),
    rulings: () => history.rulings(),
    culprits: (key) => history.culprits(key),
    couldHaveSeen: (key, culprit) => history.could_have_seen(key, culprit),
    free: () => history.free(),
  };
}

/** A history from a file, in place of that of a run. */
export interface FileHistory {
  /** The file. */
  readonly name: string;
  /** The names of the clients from 1 on. */
  readonly names: readonly string[];
  /** The number of calls, without the first values of registers. */
  readonly count: number;
  /** The last moment; moments stand ten ticks apart, since every tool has another unit. */
  readonly end: number;
  /** Reads it from the beginning. */
  open(): OwnedHistory;
}

export function fileHistory(record: HistoryFile, name: string): FileHistory {
  const open = (): OwnedHistory => {
    let isRead = false;
    return {
      follow: () => {
        const first = isRead ? record.count() : 0;
        isRead = true;
        return first;
      },
      window: () => 0,
      count: () => record.count(),
      calls: (from, to) => record.calls(from, to),
      operations: (from, to) => record.operations(from, to),
      // That was done when it was read.
      judge: () => 0,
      points: (from, to) => record.points(from, to),
      keys: () => record.keys(),
      rulings: () => record.rulings(),
      culprits: (key) => record.culprits(key),
      couldHaveSeen: (key, culprit) => record.could_have_seen(key, culprit),
      free: () => {},
    };
  };
  const count = record.calls(0, record.count()).filter((line, at) => at % CALL === 1 && 0 < line).length;
  return { name, names: record.client_names(), count, end: record.end(), open };
}
