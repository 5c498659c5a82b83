/**
 * Moments named by the reader. They are stored with the session: they survive a reload, but not closing the window.
 */
import { fieldsIn, inTab, type Fields } from '../storage/browser.ts';
import { forgetKind, Keeper, newId } from '../storage/keeper.ts';

export interface Bookmark {
  readonly tick: number;
  readonly name: string;
}

/** The most bookmarks; more would not fit on the scrubber. */
export const BOOKMARKS_MOST = 40;
export const NAME_MOST = 60;
/** The fields of a scenario file that a release may change, because the run stays the same. */
const WORDS = ['title', 'caption', 'say', 'show', 'revision'];

export class Bookmarks {
  /** Sorted by time. */
  list: readonly Bookmark[] = [];

  #run = '';
  #id = '';

  /** Switches to another run, identified by `run`; restores the stored bookmarks if they belong to it. */
  open(run: string): void {
    if (run === this.#run) return;
    this.#run = run;
    const old = parse(fieldsIn(inTab.read(OLD_KEY)));
    if (old !== undefined) keeper.takeOver(OLD_KEY, old);
    const all = keeper.all();
    const kept = all.find((each) => each.run === run) ?? findReworded(all, run);
    this.#id = kept?.id ?? newId();
    this.list = kept?.list ?? [];
  }

  /** Adds the bookmarks that came with a run, unless the reader has set others. */
  adopt(list: readonly Bookmark[]): void {
    if (this.list.length === 0) for (const { tick, name } of list) this.add(tick, name);
  }

  /**
   * Adds a bookmark, and replaces one at the same tick.
   */
  add(tick: number, name: string): void {
    const others = this.list.filter((each) => each.tick !== tick);
    // An unpaired surrogate cannot be encoded in a link.
    const whole = [...name].slice(0, NAME_MOST).join('').replace(/\p{Surrogate}/gu, '\ufffd');
    const added = [...others, { tick, name: whole }];
    this.#set(added.sort((a, b) => a.tick - b.tick).slice(-BOOKMARKS_MOST));
  }

  /** Removes the bookmark at a tick; returns it, or undefined if there is none. */
  remove(tick: number): Bookmark | undefined {
    const found = this.list.find((each) => each.tick === tick);
    this.#set(this.list.filter((each) => each !== found));
    return found;
  }

  #set(list: readonly Bookmark[]): void {
    this.list = list;
    if (list.length === 0) keeper.delete(this.#id);
    else keeper.put(this.#id, { run: this.#run, list });
  }
}

/** Deletes the stored bookmarks of all runs. */
export function forgetBookmarks(): void {
  forgetKind(keeper.kind);
  inTab.remove(OLD_KEY);
}

function findReworded<Kept extends { readonly run: string }>(all: readonly Kept[], run: string): Kept | undefined {
  if (all.length === 0) return undefined;
  const wanted = unworded(run);
  return all.find((each) => unworded(each.run) === wanted);
}

/** A run without the texts and pictures of its scenario. A release may change those of the gallery. */
function unworded(run: string): string {
  const isOfRun = (key: string, value: unknown): unknown => (WORDS.includes(key) ? undefined : value);
  try {
    const [start, file] = JSON.parse(run) as readonly unknown[];
    return typeof file === 'string' ? JSON.stringify([start, JSON.parse(file, isOfRun)]) : run;
  } catch {
    return run;
  }
}

function parse({ run, list }: Fields): { readonly run: string; readonly list: readonly Bookmark[] } | undefined {
  return typeof run === 'string' && Array.isArray(list) ? { run, list: list.filter(isBookmark) } : undefined;
}

function isBookmark(value: unknown): value is Bookmark {
  if (typeof value !== 'object' || value === null) return false;
  const { tick, name } = value as Readonly<Record<string, unknown>>;
  return Number.isSafeInteger(tick) && 0 <= Number(tick) && typeof name === 'string' && !/\p{Surrogate}/u.test(name);
}

const keeper = new Keeper('bookmarks-of', parse, inTab);
/** Up to release 0.1.5, this key had the bookmarks of one run. */
const OLD_KEY = 'bookmarks';
