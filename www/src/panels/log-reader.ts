/** The logs of one moment, read as little as possible: a million entries cost as much as fifty. Pure. */
import type { LogsView } from '../engine/engine.ts';
import type { ClusterView } from '../engine/frame.ts';
import { isWrite, type Command } from '../run/command.ts';
import { rowOf, type LogView, type Row } from '../run/entry-fate.ts';

/** Reads the logs from index `from` to `to`; undefined before a run has begun. */
export type ReadLogs = (from: number, to: number) => LogsView | undefined;

/** Indexes, both ends included. */
export interface Range {
  readonly from: number;
  readonly to: number;
}

/** The number of newest indexes that are always read. */
const NEWEST = 16;
const NO_LOGS: LogsView = { from: 1, to: 0, servers: [] };

export class LogReader {
  readonly view: ClusterView;
  /** Whether the logs are those of a recorded run, in which any entry may be unknown. */
  readonly isPartial: boolean;
  readonly newest: LogsView;
  /** The last index of the longest log. */
  readonly last: number;
  /** The first index worth showing: the last one that is in every snapshot. */
  readonly first: number;
  readonly #read: ReadLogs;
  readonly #rows = new Map<number, Row>();
  #window = NO_LOGS;

  constructor(read: ReadLogs, view: ClusterView, isPartial = false) {
    this.view = view;
    this.isPartial = isPartial;
    this.#read = read;
    this.last = Math.max(0, ...view.servers.map(({ lastIndex }) => lastIndex));
    this.newest = read(Math.max(1, this.last - NEWEST + 1), Math.max(1, this.last)) ?? NO_LOGS;
    const firsts = this.newest.servers.map((log) => log.first_index - 1);
    this.first = Math.max(1, Math.min(this.last, ...firsts));
  }

  /** Reads a range at once, because all of its rows will be needed. */
  load({ from, to }: Range): void {
    if (from < this.newest.from) this.#window = this.#read(from, to) ?? NO_LOGS;
  }

  /** A part of the logs that includes an index. */
  around(index: number): LogsView {
    if (this.newest.from <= index) return this.newest;
    if (this.#window.from <= index && index <= this.#window.to) return this.#window;
    return this.#read(index, index) ?? NO_LOGS;
  }

  row(index: number): Row {
    const row = this.#rows.get(index) ?? rowOf(this.around(index), index);
    this.#rows.set(index, row);
    return row;
  }

  /** The writes among the newest entries after an index, the newest first. */
  writesAfter(after: number): Command[] {
    const writes: Command[] = [];
    for (let index = this.last; Math.max(after, this.newest.from - 1) < index; index--) {
      const command = this.row(index).best?.command;
      if (command && isWrite(command)) writes.push(command);
    }
    return writes;
  }

  lastOf({ server }: LogView): number {
    return this.view.servers[server - 1]?.lastIndex ?? 0;
  }

  /** The first index at which two logs have different entries. From there on they never agree (paper §5.3). */
  partOf(one: LogView, other: LogView): number | undefined {
    const differs = (index: number): boolean => {
      const [a, b] = [one, other].map(({ server }) => this.row(index).entries[server - 1]);
      return a !== undefined && b !== undefined && a.term !== b.term;
    };
    let low = Math.max(one.first_index, other.first_index) - 1;
    let high = Math.min(this.lastOf(one), this.lastOf(other));
    if (high <= low || !differs(high)) return undefined;
    while (low + 1 < high) {
      const middle = Math.floor((low + high) / 2);
      if (differs(middle)) high = middle;
      else low = middle;
    }
    return high;
  }

  /**
   * Where the logs part. In a live run a log that is only short, or whose server is down, must not
   * draw the eye from the newest entries; in a recorded run it may be why the test failed.
   */
  parting(): number | undefined {
    const logs = this.newest.servers
      .filter(({ server }) => this.isPartial || this.view.servers[server - 1]?.status !== 'crashed')
      .sort((a, b) => this.lastOf(b) - this.lastOf(a));
    const places = logs.flatMap((log) => {
      const isShort = this.isPartial && this.lastOf(log) < this.last;
      return this.partOf(log, logs[0] ?? log) ?? (isShort ? this.lastOf(log) + 1 : []);
    });
    return places.length === 0 ? undefined : Math.min(...places);
  }
}
