// Builds the values that mod.rs describes. The objects stay here until they are complete, so that Rust passes only
// numbers for most fields.
//
// A `place` says where a value goes: 0 is the end of the open array, and any other number names a field of the open object.

/* oxlint-disable unicorn/no-new-array -- `Array.from({ length })` is much slower */

/** Enough for a message with entries. */
const USUAL_DEPTH = 12;

/** The names of fields and variants, by their numbers. */
const names = [''];
/** The short strings that builder.rs remembers, by their slots. */
const recent = Array.from({ length: 256 }, () => '');
/**
 * The objects and arrays that are not complete, the outermost first. Each value gets a new array, because an engine stores
 * into a new one faster.
 * @type {any[]}
 */
let open = [];
/** The position of the innermost of them. */
let depth = 0;

/** @type {(place: number, value: unknown) => void} */
function put(place, value) {
  if (place === 0) open[depth].push(value);
  else open[depth][names[place] ?? ''] = value;
}

export const builder = {
  // A string that has been a key is interned, and so compares faster.
  /** @type {(name: string) => number} */
  addName: (name) => names.push(Object.keys({ [name]: 0 })[0] ?? name) - 1,
  begin() {
    open = new Array(USUAL_DEPTH);
    open[0] = [];
    depth = 0;
  },
  /** @type {() => unknown} */
  finish() {
    const value = open[0][0];
    open = [];
    return value;
  },
  openObject() {
    open[++depth] = {};
  },
  openArray() {
    open[++depth] = [];
  },
  /** @type {(place: number) => void} */
  close: (place) => put(place, open[depth--]),
  /** @type {(place: number) => void} */
  closeMap(place) {
    const [items, map] = [open[depth--], new Map()];
    for (let at = 0; at < items.length; at += 2) map.set(items[at], items[at + 1]);
    put(place, map);
  },
  put,
  /** @type {(place: number) => void} */
  putUndefined: (place) => put(place, undefined),
  /** @type {(place: number, name: number) => void} */
  putName: (place, name) => put(place, names[name]),
  /** @type {(place: number, slot: number, text: string) => void} */
  putAndRemember: (place, slot, text) => put(place, (recent[slot] = text)),
  /** @type {(place: number, slot: number) => void} */
  putRecent: (place, slot) => put(place, recent[slot]),
  /** @type {(place: number, bytes: Uint8Array) => void} */
  putBinary: (place, bytes) => put(place, bytes.slice()),
  /** @type {(place: number, bytes: Uint8Array) => void} */
  putNumbers(place, bytes) {
    const numbers = new Array(bytes.length);
    for (let at = 0; at < bytes.length; at++) numbers[at] = bytes[at];
    put(place, numbers);
  },
};
