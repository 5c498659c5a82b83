/**
 * The widths that the entries and the keys need, and which keys matter most. It remembers both, so that columns stay
 * in their places while values come and go. No DOM.
 */
import { isWrite, signsOf, type Command } from '../run/command.ts';
import { keysIn, valueIn, valueText } from '../run/values.ts';
import type { Measure } from '../run/cut-text.ts';
import { COMMAND, indexesOf } from './log-columns.ts';
import { briefOf, columnFor, columnForValue } from './log-command.ts';
import type { LogReader } from './log-reader.ts';
import { mostAdvanced, PADDING, type KeyColumn, type Stores } from './store-columns.ts';

/** A call that the reader follows, and the indexes of its entries, also of those to come. */
export interface FollowedCall {
  readonly command: Command | undefined;
  readonly indexes: readonly number[];
  /** The last index that must be in view. */
  readonly through?: number | undefined;
}

export interface Content {
  readonly logs: LogReader;
  readonly stores: Stores;
  readonly chosen?: string | undefined;
  /** The reader's request, until it is in a log. It has its columns from the start. */
  readonly coming?: Command | undefined;
  readonly followed?: FollowedCall | undefined;
  /** Whether clients send requests by themselves. All entries then get one width, and the keys keep their order. */
  readonly hasTraffic?: boolean | undefined;
  readonly measure: { readonly command: Measure; readonly value: Measure };
}

export interface EntryNeeds {
  /** The last index that needs a column. */
  readonly end: number;
  /** The width that shows the commands at an index whole, up to the limit; 0 without a command. */
  readonly of: (index: number) => number;
  /** The width that shows each value at these indexes; undefined unless all entries put a value at the same key. */
  readonly ofValues?: (indexes: readonly number[]) => number | undefined;
}

export interface KeyNeeds {
  /** The keys that may get a column, the most important first, and the number of all keys. */
  readonly keys: readonly KeyColumn[];
  readonly count: number;
  /** Unlike `count`, it includes the keys that a followed call leaves out. */
  readonly stored: number;
}

/** No screen has columns for more keys. */
const KEYS = 32;
/** With traffic, a width grows in steps of this size, so that it seldom grows. */
const STEP = 32;

/** The width shrinks if this many entries in a row need only half of it. */
const RECENT = 12;

const stepped = (width: number): number => STEP * Math.ceil(width / STEP);

export class ColumnNeeds {
  #order: readonly string[] = [];
  /** A key's column only grows. That of all entries under traffic seldom shrinks. */
  #keys = new Map<string, number>();
  #even = 0;
  /** The followed call. No width changes while it stays the same. */
  #call: string | undefined;
  readonly #entries = new Map<number, number>();

  /** Lets the columns shrink to their content. */
  forget(): void {
    this.#keys.clear();
    this.#entries.clear();
    this.#even = 0;
  }

  of(content: Content): { readonly entries: EntryNeeds; readonly store: KeyNeeds } {
    const call = content.followed && JSON.stringify(content.followed);
    if (call !== this.#call) this.forget();
    this.#call = call;
    return { entries: this.#ofEntries(content), store: this.#ofKeys(content) };
  }

  #ofEntries({ logs, coming, followed, hasTraffic, measure }: Content): EntryNeeds {
    const term = Math.max(1, ...logs.view.servers.map((server) => server.term));
    const textsAt = (index: number): string[] => {
      if (followed?.command && followed.indexes.includes(index)) return [signsOf(followed.command)];
      if (coming && !followed && index === logs.last + 1) return [signsOf(coming)];
      const briefs = logs.row(index).entries.flatMap((entry) => (entry ? briefOf(entry) : []));
      // Unlike a command's signs, a list of servers does not say what the entry does.
      return briefs.flatMap(({ text, verb }) => (verb === 'members' ? [verb, text] : text || verb));
    };
    if (followed === undefined) this.#entries.clear();
    const measured = (index: number): number =>
      Math.min(COMMAND.most, Math.max(0, ...textsAt(index).map((text) => columnFor(text, term, measure.command))));
    const of = (index: number): number => {
      const width = this.#entries.get(index) ?? measured(index);
      this.#entries.set(index, width);
      return width;
    };
    const ofValues = (indexes: readonly number[]): number | undefined => {
      const entries = indexes.flatMap((index) => logs.row(index).entries.flatMap((entry) => entry ?? []));
      const puts = entries.flatMap(({ command }) => (command?.verb === 'put' && command.value ? command : []));
      if (puts.length < entries.length || new Set(puts.map(({ key }) => key)).size !== 1) return undefined;
      return Math.max(...puts.map(({ value = '' }) => columnForValue(value, measure.command)));
    };
    if (hasTraffic !== true || followed) return { end: logs.last + Number(coming !== undefined), of, ofValues };
    const needed = (count: number): number =>
      stepped(
        Math.max(COMMAND.usual, ...indexesOf({ from: Math.max(1, logs.last + 1 - count), to: logs.last }).map(of)),
      );
    // One long command must not keep all later entries wide.
    if (2 * COMMAND.usual < this.#even && 2 * needed(RECENT) <= this.#even) this.#even = 0;
    const even = (this.#even = Math.max(this.#even, needed(3)));
    return { end: logs.last, of: () => even };
  }

  #ofKeys(content: Content): KeyNeeds {
    const { logs, stores, followed, hasTraffic, measure } = content;
    const { servers, other = [] } = stores;
    const all = [...servers, ...other];
    const ahead = mostAdvanced(servers);
    const applied = ahead?.last_applied ?? 0;
    const own = followed?.indexes.some((index) => applied < index) ? followed.command : content.coming;
    const due = [...(own && isWrite(own) ? [own] : []), ...logs.writesAfter(applied)];
    const chosen = followed?.command?.key || content.chosen;
    const known = new Set([...(chosen === undefined ? [] : [chosen]), ...keysIn(all)]);
    const differs = (key: string): boolean =>
      other.some((twin, i) => servers[i] !== undefined && valueIn(servers[i], key) !== valueIn(twin, key));
    const written = hasTraffic === true ? [] : logs.writesAfter(0).map(({ key }) => key);
    const ranked = [chosen ?? [], [...known].filter(differs), written, this.#order, [...known]].flat();
    this.#order = [...new Set(ranked)].filter((key) => known.has(key)).slice(0, KEYS);

    const widthOf = (key: string): number => {
      const before = this.#keys.get(key);
      if (followed && before !== undefined) return before;
      const now = (ahead && valueIn(ahead, key)) ?? '';
      const next = due
        .filter((command) => command.key === key)
        .map(({ verb, value = '' }) => (verb === 'append' ? now + value : value));
      const values = new Set([...all.map((store) => valueIn(store, key)), ...next].map(valueText));
      const width = Math.ceil(PADDING + Math.max(measure.command(key), ...[...values].map(measure.value)));
      return Math.max(before ?? 0, hasTraffic === true ? stepped(width) : width);
    };
    // Only its own key matters to a followed call.
    const shown = followed && chosen !== undefined ? [chosen] : this.#order;
    const keys = shown.map((key) => ({ key, width: widthOf(key) }));
    this.#keys = new Map(keys.map(({ key, width }) => [key, width]));
    const stored = Math.max(known.size, ...servers.map((each) => each.store_keys));
    return { keys, count: followed ? keys.length : stored, stored };
  }
}
