/**
 * Keeps the reader's work: runs, figures and texts. The rules are the same for all of them:
 *
 * - Each piece has its own key, `KIND.ID`. The tab remembers the id that it has open, under `KIND`.
 * - No piece is overwritten unseen, deleted by being read, or removed to make room.
 * - What the browser refuses lasts as long as the tab, which asks before it closes.
 */
import { fieldsIn, inBrowser, inTab, isInForeignFrame, type Area, type Fields } from './browser.ts';

/** The most characters of one stored value. All keys of a site share about five million. */
export const KEPT_MAX = 2_000_000;
/** A piece with another version is left alone. */
const VERSION = 1;

/** The values that the browser has refused, by key. */
const refused = new Map<string, string>();
/** The keys among them whose loss the reader does not expect. */
const atRisk = new Set<string>();

function askBeforeLeaving(event: Event): void {
  if (0 < atRisk.size) event.preventDefault();
}

/** Stores a value under a fixed key, such as a preference or the progress in lessons. Returns false if the browser refuses. */
export function remember(key: string, text: string, area = inBrowser): boolean {
  const isKept = text.length <= KEPT_MAX && area.write(key, text);
  if (isKept) refused.delete(key);
  else refused.set(key, text);
  return isKept;
}

export function recall(key: string, area = inBrowser): string | undefined {
  return refused.get(key) ?? area.read(key);
}

export function isRefused(key: string): boolean {
  return refused.has(key);
}

export function forget(key: string, area = inBrowser): void {
  refused.delete(key);
  atRisk.delete(key);
  area.remove(key);
}

/** The rest of each key that begins with `start`, also of those that the browser has refused. */
function keysAfter(start: string, area: Area): readonly string[] {
  const unkept = [...refused.keys()].filter((key) => key.startsWith(start)).map((key) => key.slice(start.length));
  return [...new Set([...area.keysAfter(start), ...unkept])];
}

/** Deletes all pieces of a kind, and of the kinds whose names continue it after a dot. */
export function forgetKind(kind: string): void {
  const start = `${kind}.`;
  for (const area of [inBrowser, inTab]) for (const rest of keysAfter(start, area)) forget(start + rest, area);
  inTab.remove(kind);
}

export const newId = (): string => crypto.getRandomValues(new Uint32Array(2)).join('-');

/** A piece of work, its id, and when it was last changed, in ms since 1970. */
export type Kept<T> = T & { readonly id: string; readonly time: number };

/** All pieces of one kind. */
export class Keeper<T extends object> {
  readonly kind: string;
  readonly area: Area;
  /** Returns undefined for fields that are not a piece of this kind. */
  readonly parse: (fields: Fields) => T | undefined;

  constructor(kind: string, parse: (fields: Fields) => T | undefined, area = inBrowser) {
    this.kind = kind;
    this.parse = parse;
    this.area = area;
  }

  keyOf(id: string): string {
    return `${this.kind}.${id}`;
  }

  ids(): readonly string[] {
    return keysAfter(this.keyOf(''), this.area);
  }

  get(id: string): Kept<T> | undefined {
    const fields = fieldsIn(recall(this.keyOf(id), this.area));
    const piece = fields['version'] === VERSION ? this.parse(fields) : undefined;
    return piece && { ...piece, id, time: Number(fields['time']) || 0 };
  }

  /** The newest first. */
  all(): readonly Kept<T>[] {
    const pieces = this.ids().flatMap((id) => this.get(id) ?? []);
    return pieces.sort((one, other) => other.time - one.time);
  }

  /** The id that this tab had open last. */
  get openId(): string | undefined {
    return inTab.read(this.kind);
  }

  /** The piece that this tab had open last, or else the newest. */
  last(): Kept<T> | undefined {
    const id = this.openId;
    return (id === undefined ? undefined : this.get(id)) ?? this.all()[0];
  }

  /** Writes a piece whose earlier value is of no use to anybody. Returns false if the browser refuses. */
  put(id: string, piece: T): boolean {
    return remember(this.keyOf(id), JSON.stringify({ version: VERSION, ...piece, time: Date.now() }), this.area);
  }

  /** Moves a piece that an earlier release stored under `oldKey`. That key stays if the browser refuses the new one. */
  takeOver(oldKey: string, piece: T, id = newId()): void {
    if (this.put(id, piece)) this.area.remove(oldKey);
  }

  delete(id: string): void {
    forget(this.keyOf(id), this.area);
  }
}

/**
 * What the page may say of a piece. `new`: it has not been changed yet. `copy`: it has become a piece of its own,
 * because another tab changed it at the same time. `temporary`: the browser may delete it when it quits.
 */
export type Standing = 'new' | 'kept' | 'copy' | 'temporary' | 'refused';

/** The piece that a tab is working on. */
export class OpenPiece<T extends object> {
  id: string;

  readonly #keeper: Keeper<T>;
  /** What the storage had when this tab last looked. */
  #seen: string | undefined;
  #isCopy = false;

  /** `known` is the value that the reader sees, if that may be older than the stored one. */
  constructor(keeper: Keeper<T>, id = newId(), known?: T) {
    this.#keeper = keeper;
    this.id = id;
    this.#seen = this.#stored();
    if (known !== undefined && this.#seen !== undefined) this.#seen = this.#textOf(known as Fields);
    inTab.write(keeper.kind, id);
  }

  get standing(): Standing {
    if (isRefused(this.#key)) return 'refused';
    if (this.#keeper.area === inBrowser && isInForeignFrame()) return 'temporary';
    if (this.#seen === undefined) return 'new';
    return this.#isCopy ? 'copy' : 'kept';
  }

  /** Whether the storage has a change that this tab has not seen. */
  get isOutdated(): boolean {
    const stored = this.#stored();
    return stored !== undefined && stored !== this.#seen;
  }

  write(piece: T): void {
    atRisk.delete(this.#key);
    if (this.isOutdated) {
      refused.delete(this.#key);
      this.id = newId();
      this.#isCopy = true;
    }
    inTab.write(this.#keeper.kind, this.id);
    if (this.#keeper.put(this.id, piece)) {
      this.#seen = this.#stored();
      return;
    }
    atRisk.add(this.#key);
    globalThis.addEventListener?.('beforeunload', askBeforeLeaving);
  }

  /** Accepts what another tab has written, unless this tab has a change that is not kept. Returns the piece if it differs. */
  follow(): Kept<T> | undefined {
    if (isRefused(this.#key)) return undefined;
    const before = this.#seen;
    this.#seen = this.#stored();
    return this.#seen === before ? undefined : this.#keeper.get(this.id);
  }

  /** Lets the tab close without a question until the next change, as when the reader has saved a file. */
  allowLeaving(): void {
    atRisk.delete(this.#key);
  }

  get #key(): string {
    return this.#keeper.keyOf(this.id);
  }

  /** The stored piece, without its time. */
  #stored(): string | undefined {
    const text = this.#keeper.area.read(this.#key);
    return text === undefined ? undefined : this.#textOf(fieldsIn(text));
  }

  /** Fields that this release cannot read equal no piece, so they are never overwritten. */
  #textOf(fields: Fields): string {
    return JSON.stringify(this.#keeper.parse(fields) ?? fields);
  }
}
