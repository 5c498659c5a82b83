/** The only file that uses local storage and session storage. Either may be full or forbidden, so nothing here throws. */

/** The start of each key. */
const PREFIX = 'kvraft-lab.';
/** The IndexedDB with the files of the reader's own Raft, which are too large for these storages. */
export const DATABASE = `${PREFIX}own-raft`;

/** One of the two storages. The keys are without `PREFIX`. */
export class Area {
  readonly #storage: () => Storage;

  constructor(storage: () => Storage) {
    this.#storage = storage;
  }

  read(key: string): string | undefined {
    return this.#attempt((storage) => storage.getItem(PREFIX + key) ?? undefined);
  }

  /** Returns false if the browser refuses. */
  write(key: string, text: string): boolean {
    const store = (storage: Storage): boolean => {
      storage.setItem(PREFIX + key, text);
      return true;
    };
    return this.#attempt(store) ?? false;
  }

  remove(key: string): void {
    this.#attempt((storage) => storage.removeItem(PREFIX + key));
  }

  /** The rest of each key that begins with `start`. */
  keysAfter(start: string): readonly string[] {
    const whole = PREFIX + start;
    const keys = this.#attempt((storage) => Object.keys(storage)) ?? [];
    return keys.filter((key) => key.startsWith(whole)).map((key) => key.slice(whole.length));
  }

  #attempt<T>(work: (storage: Storage) => T): T | undefined {
    try {
      return work(this.#storage());
    } catch {
      return undefined;
    }
  }
}

/** All tabs share it. Unlike IndexedDB, it has written a key before the tab can close. */
export const inBrowser = new Area(() => localStorage);
/** It lasts as long as the tab, and comes back with a tab that the browser reopens. */
export const inTab = new Area(() => sessionStorage);

/** Whether the page is in a frame of another site. Safari deletes the storage of such a frame when it quits. */
export function isInForeignFrame(): boolean {
  try {
    return globalThis.top?.location.origin !== globalThis.location?.origin;
  } catch {
    // The browser hides the URL of a page of another origin.
    return true;
  }
}

/** The fields of a stored JSON value; none if the text is not JSON. */
export function fieldsIn(text: string | undefined): Fields {
  try {
    return fieldsOf(JSON.parse(text ?? '{}'));
  } catch {
    return {};
  }
}

export type Fields = Readonly<Record<string, unknown>>;

export const fieldsOf = (value: unknown): Fields => Object(value) as Fields;
