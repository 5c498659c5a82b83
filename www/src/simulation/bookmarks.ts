/** Moments named by the reader. They are part of a run's record. */

export interface Bookmark {
  readonly tick: number;
  readonly name: string;
}

/** The most bookmarks; more would not fit on the scrubber. */
export const BOOKMARKS_MOST = 40;
export const NAME_MOST = 60;

export class Bookmarks {
  /** Sorted by time. */
  list: readonly Bookmark[] = [];

  /** Switches to those of another run. */
  open(list: readonly Bookmark[] = []): void {
    this.list = [];
    for (const { tick, name } of list) this.add(tick, name);
  }

  /**
   * Adds a bookmark, and replaces one at the same tick.
   */
  add(tick: number, name: string): void {
    const others = this.list.filter((each) => each.tick !== tick);
    const added = [...others, { tick, name: wellFormed(Array.from(name).slice(0, NAME_MOST).join('')) }];
    this.list = added.sort((a, b) => a.tick - b.tick).slice(-BOOKMARKS_MOST);
  }

  /** Removes the bookmark at a tick; returns it, or undefined if there is none. */
  remove(tick: number): Bookmark | undefined {
    const found = this.list.find((each) => each.tick === tick);
    this.list = this.list.filter((each) => each !== found);
    return found;
  }
}

/** An unpaired surrogate cannot be encoded in a link. */
export const wellFormed = (text: string): string => text.replace(/\p{Surrogate}/gu, '\ufffd');
