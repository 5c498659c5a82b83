/** As much of IndexedDB as the room uses: one store, whose transactions are whole or nothing. */
import { vi } from 'vitest';

type Value = { readonly id: string } & Readonly<Record<string, unknown>>;

export interface StoredRuns {
  values: Map<string, Value>;
  /** A full store aborts each transaction that puts a value. */
  isFull: boolean;
  puts: number;
}

export function stubIndexedDb(): StoredRuns {
  const stored: StoredRuns = { values: new Map(), isFull: false, puts: 0 };
  const transaction = () => {
    const [values, puts] = [new Map(stored.values), stored.puts];
    const requests: { result: unknown; onsuccess?: () => void }[] = [];
    const request = (result: unknown) => requests[requests.push({ result }) - 1];
    const store = {
      get: (id: string) => request(values.get(id)),
      getAll: () => request([...values.values()]),
      delete: (id: string) => request(values.delete(id)),
      put: (value: Value) => {
        stored.puts++;
        return request(values.set(value.id, value));
      },
    };
    const made = { objectStore: () => store, oncomplete: () => undefined, onabort: () => undefined };
    queueMicrotask(() => {
      for (const each of requests) each.onsuccess?.();
      if (stored.isFull && puts < stored.puts) return made.onabort();
      stored.values = values;
      return made.oncomplete();
    });
    return made;
  };
  const open = () => {
    const opening = { result: { transaction, close: () => undefined }, onsuccess: () => undefined };
    queueMicrotask(() => opening.onsuccess());
    return opening;
  };
  vi.stubGlobal('indexedDB', { open });
  return stored;
}
