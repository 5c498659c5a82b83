/**
 * The runs that stay in this browser: their files in IndexedDB, and for each tab the run and the moment that it shows.
 * Storage may be full or forbidden, so nothing here throws.
 */
import { DATABASE, fieldsIn, fieldsOf, inTab } from '../../storage/browser.ts';
import type { Start } from '../feed/start.ts';
import type { Kind } from '../sandbox/orders.ts';
import { isSample } from './samples.ts';

/** What the reader looks at. */
export interface Spot {
  /** The position of the run in its file. */
  readonly run?: number | undefined;
  /** The position of the explanation in the run's report; -1 for the account. */
  readonly finding?: number | undefined;
  readonly record?: number | undefined;
  /** The place that the reader has opened in the source. A reload forgets it. */
  readonly at?: string | undefined;
}

/** A trace, a log or a history as it was dropped, with the source that has joined it. None of it is ever run. */
export interface KeptFile {
  readonly id: string;
  readonly name: string;
  readonly blob: Blob;
  /** Whether it is a history, which has a screen outside the room. */
  readonly isHistory?: boolean | undefined;
  readonly isOneCluster: boolean;
  readonly sources: readonly File[];
  /** For the trace of a live run in this page: how a program of the same kind repeats that run. */
  readonly again?: { readonly kind: Kind; readonly start: Start } | undefined;
  /** For a run of a text in the editor: the id of that text. A run of release 0.1.7 or earlier lacks it. */
  readonly draft?: string | undefined;
  /** When it was opened, in ms since 1970. */
  readonly time: number;
}

/** The version of both stored forms. Another version is left alone. */
const VERSION = 1;
const STORE = 'runs';
const TAB = 'own-raft';

/** The number of files that are kept, and the size of each in MiB. */
export const KEPT_MAX = 3;
export const KEPT_MIB_MAX = 64;

/** Undefined if the browser refuses. The connection is closed at once, because an open one delays a deletion. */
async function inStore<T>(work: (store: IDBObjectStore) => IDBRequest<T>): Promise<{ result: T } | undefined> {
  let database: IDBDatabase | undefined;
  try {
    database = await new Promise<IDBDatabase>((resolve, reject) => {
      const opening = indexedDB.open(DATABASE, 1);
      opening.onupgradeneeded = () => opening.result.createObjectStore(STORE, { keyPath: 'id' });
      opening.onsuccess = () => resolve(opening.result);
      opening.onerror = reject;
    });
    const transaction = database.transaction(STORE, 'readwrite');
    const request = work(transaction.objectStore(STORE));
    await new Promise((resolve, reject) => {
      transaction.oncomplete = resolve;
      transaction.onabort = reject;
    });
    return { result: request.result };
  } catch {
    return undefined;
  } finally {
    database?.close();
  }
}

const isText = (value: unknown): value is string => typeof value === 'string';

/** The files among stored values, the newest first. */
export function filesIn(stored: readonly unknown[]): readonly KeptFile[] {
  const isFile = (value: unknown): value is KeptFile => {
    const { version, id, name, blob, sources, time } = fieldsOf(value);
    const hasSources = Array.isArray(sources) && sources.every((source) => source instanceof File);
    return (
      version === VERSION && [id, name].every(isText) && blob instanceof Blob && hasSources && Number.isFinite(time)
    );
  };
  return stored.filter(isFile).sort((a, b) => b.time - a.time);
}

export async function keptFiles(): Promise<readonly KeptFile[]> {
  return filesIn((await inStore((store) => store.getAll()))?.result ?? []);
}

/**
 * Deletes the runs of a text in the editor, which have its source. Returns a function that puts them back.
 * If the text came as a file, or from release 0.1.7 or earlier, its first runs are known only by its name.
 */
export function deleteRunsOf(text: { id: string; name: string; from?: unknown }): () => Promise<void> {
  const isOwn = ({ name, draft }: KeptFile): boolean =>
    draft === undefined ? text.from === undefined && name === text.name : draft === text.id;
  const deleted = keptFiles().then(async (files) => {
    const runs = files.filter(isOwn);
    await Promise.all(runs.map(({ id }) => deleteFile(id)));
    return runs;
  });
  return async () => {
    for (const run of await deleted) await inStore((store) => store.put(run));
  };
}

/** Why a file is not kept. */
export type Refusal = 'too-large' | 'refused' | 'deleted';

/**
 * Keeps a file in place of its earlier form, of a copy, or of the oldest. A sample replaces only a sample.
 * If it `wasKept` and is gone, the reader has deleted it, here or in another tab.
 */
export async function keepFile(file: KeptFile, wasKept = false): Promise<Refusal | undefined> {
  const { id, name, blob, isHistory, isOneCluster, sources, again, draft, time } = file;
  const size = sources.reduce((sum, source) => sum + source.size, blob.size);
  let refusal: Refusal | undefined;
  const put = (store: IDBObjectStore): IDBRequest => {
    const all = store.getAll();
    all.onsuccess = () => {
      const files = filesIn(all.result);
      if (wasKept && !files.some((other) => other.id === id)) {
        refusal = 'deleted';
        return;
      }
      const others = files.filter((other) => other.id !== id && isSample(other.name) === isSample(name));
      const staying = others.filter((other) => other.name !== name || other.blob.size !== blob.size);
      const places = isSample(name) ? 0 : KEPT_MAX - 1;
      for (const other of others) if (!staying.slice(0, places).includes(other)) store.delete(other.id);
      const more = {
        ...(again && { again }),
        ...(isHistory === true && { isHistory }),
        ...(draft !== undefined && { draft }),
      };
      store.put({ version: VERSION, id, name, blob, isOneCluster, sources, time, ...more });
    };
    return all;
  };
  if (KEPT_MIB_MAX << 20 < size) return 'too-large';
  return (await inStore(put)) === undefined ? 'refused' : refusal;
}

/** Makes a kept file the newest. */
export async function touchFile(id: string): Promise<void> {
  await inStore((store) => {
    const kept = store.get(id);
    kept.onsuccess = () => {
      for (const file of filesIn([kept.result])) store.put({ ...file, time: Date.now() });
    };
    return kept;
  });
}

export async function deleteFile(id: string): Promise<void> {
  await inStore((store) => store.delete(id));
}

/** What a tab shows. */
export interface Shown {
  readonly id: string;
  readonly spot: Spot;
}

/** If the browser refuses, a reload shows the list of files. */
export function keepShown(shown: Shown | undefined): void {
  if (shown === undefined) inTab.remove(TAB);
  else inTab.write(TAB, JSON.stringify({ version: VERSION, id: shown.id, ...shown.spot }));
}

/** What this tab showed before the page was loaded. It can be read only once, in case restoring it kills the tab. The file stays. */
export function recalledShown(): Shown | undefined {
  const { version, id, run, finding, record } = fieldsIn(inTab.read(TAB));
  if (version !== VERSION || !isText(id)) return undefined;
  keepShown(undefined);
  const whole = (value: unknown): number | undefined => (Number.isSafeInteger(value) ? Number(value) : undefined);
  return { id, spot: { run: whole(run), finding: whole(finding), record: whole(record) } };
}
