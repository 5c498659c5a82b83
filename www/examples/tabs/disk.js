// The disk of one server: its whole persistent state is one value in IndexedDB.

/** @typedef {import('kvraft-wasm/server').AnyBytes<import('kvraft-wasm/server').DurableState>} DurableState */

/** @param {string} name */
export async function openDisk(name) {
  const opening = indexedDB.open(name);
  opening.onupgradeneeded = () => opening.result.createObjectStore('disk');
  const database = await resultOf(opening);
  return {
    /** @type {DurableState | undefined} */
    stored: await resultOf(database.transaction('disk').objectStore('disk').get('state')),

    /** Resolves when the state would survive a power loss. @param {DurableState} state */
    save(state) {
      const transaction = database.transaction('disk', 'readwrite', { durability: 'strict' });
      transaction.objectStore('disk').put(state, 'state');
      return new Promise((resolve, reject) => {
        transaction.oncomplete = resolve;
        transaction.onabort = () => reject(transaction.error);
      });
    },
  };
}

/**
 * @template T
 * @param {IDBRequest<T>} request
 * @returns {Promise<T>}
 */
function resultOf(request) {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
}
