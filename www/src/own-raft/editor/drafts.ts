/**
 * The texts that the reader has written, each under a key of its own in localStorage, which unlike IndexedDB has
 * written a key before the tab can close. No text is overwritten unseen, and none is removed to make room.
 */
import * as v from 'valibot';

export interface Draft {
  readonly id: string;
  readonly name: string;
  readonly text: string;
  /** When it was last changed, in ms since 1970. */
  readonly time: number;
}

const PREFIX = 'kvraft-lab.draft.';
/** The key in sessionStorage that has the id of this tab's text. */
const TAB = 'kvraft-lab.draft';
/** The most characters of a text that is kept. All keys of a site share about five million. */
export const KEPT_MAX = 1_000_000;

/** Another version is left alone. */
const stored = v.object({ version: v.literal(1), name: v.string(), text: v.string(), time: v.number() });

/** The texts that the browser has refused. They last as long as the tab, which asks before it closes. */
const unkept = new Map<string, Draft>();
/** Those of them that the reader has saved as a file. */
const downloaded = new WeakSet<Draft>();

function askBeforeLeaving(event: Event): void {
  if ([...unkept.values()].some((draft) => !downloaded.has(draft))) event.preventDefault();
}

/** Storage may be full or forbidden. */
function attempt<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch {
    return undefined;
  }
}

function read(id: string): Draft | undefined {
  const found = attempt(() => v.parse(stored, JSON.parse(localStorage.getItem(PREFIX + id) ?? '')));
  return found && { id, name: found.name, text: found.text, time: found.time };
}

const newId = (): string => crypto.getRandomValues(new Uint32Array(2)).join('-');

/** All texts, the newest first. */
export function drafts(): readonly Draft[] {
  const keys = attempt(() => Object.keys(localStorage)) ?? [];
  const ids = keys.filter((key) => key.startsWith(PREFIX)).map((key) => key.slice(PREFIX.length));
  const all = [...new Set([...ids, ...unkept.keys()])].flatMap((id) => unkept.get(id) ?? read(id) ?? []);
  return all.sort((one, other) => other.time - one.time);
}

/** The text that this tab had last, or else the newest. */
export function lastDraft(): Draft | undefined {
  const [all, id] = [drafts(), attempt(() => sessionStorage.getItem(TAB))];
  return all.find((draft) => draft.id === id) ?? all[0];
}

/** A known text that is the same, or else a new one. That is kept from its first change on. */
export const draftOf = (name: string, text: string): Draft =>
  drafts().find((draft) => draft.name === name && draft.text === text) ?? { id: newId(), name, text, time: Date.now() };

/** The text in one tab's editor. */
export class OpenDraft {
  draft: Draft;
  /** Whether it has become a text of its own, because another tab changed it at the same time. */
  isCopy = false;
  /** What the storage had when this tab last looked. */
  #seen: string | undefined;

  constructor(draft: Draft) {
    this.draft = draft;
    this.#seen = unkept.has(draft.id) ? undefined : read(draft.id)?.text;
    attempt(() => sessionStorage.setItem(TAB, draft.id));
  }

  get standing(): 'new' | 'kept' | 'refused' {
    if (unkept.has(this.draft.id)) return 'refused';
    return this.#seen === undefined ? 'new' : 'kept';
  }

  write(text: string): void {
    const other = read(this.draft.id)?.text;
    const isTaken = other !== undefined && other !== this.#seen;
    unkept.delete(this.draft.id);
    this.draft = { ...this.draft, id: isTaken ? newId() : this.draft.id, text, time: Date.now() };
    this.isCopy ||= isTaken && this.#seen !== undefined;
    const { id, ...rest } = this.draft;
    attempt(() => sessionStorage.setItem(TAB, id));
    const store = (): boolean => (localStorage.setItem(PREFIX + id, JSON.stringify({ version: 1, ...rest })), true);
    if (text.length <= KEPT_MAX && attempt(store) === true) {
      this.#seen = text;
    } else {
      unkept.set(id, this.draft);
      addEventListener('beforeunload', askBeforeLeaving);
    }
  }

  /** Takes over what another tab has written, unless this one has more. Returns whether the text has changed. */
  follow(): boolean {
    if (unkept.has(this.draft.id)) return false;
    const other = read(this.draft.id);
    this.#seen = other?.text;
    if (other === undefined || other.text === this.draft.text) return false;
    this.draft = other;
    return true;
  }

  wasDownloaded(): void {
    downloaded.add(this.draft);
  }

  delete(): void {
    unkept.delete(this.draft.id);
    attempt(() => localStorage.removeItem(PREFIX + this.draft.id));
  }
}
