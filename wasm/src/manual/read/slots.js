// Takes arguments apart for the reader in Rust. Each part waits in a numbered slot, so that one call reads all fields of an
// object, and no key is converted. slots.rs describes each function.

/* oxlint-disable unicorn/no-new-array -- `Array.from({ length })` is much slower */

const [WRONG_TYPE, WRONG_KEY, THROWS, NOT_ONE_KEY] = [-1, -2, -3, -4];
const [ALLOWS_KIND, IS_EXTENSIBLE] = [1, 2];
/** Enough for a message with entries. */
const USUAL_SLOTS = 24;

/** @type {string[][]} The names of each type's fields or variants. */
const lists = [];
/** @type {any[]} The slots. Each argument gets a new array, because an engine stores into a new one faster. */
let values = [];
/** @type {any[][]} The slots of earlier arguments that are still being read: a getter may call the module. */
const earlier = [];
const encoder = new TextEncoder();

/** @type {(value: unknown) => number} */
const float = (value) => (typeof value === 'number' ? value : NaN);

/** @type {(value: unknown) => boolean} */
const isRecord = (value) => typeof value === 'object' && value !== null && !Array.isArray(value);

/** @type {(names: string[], name: unknown) => number} */
function positionOf(names, name) {
  for (let at = 0; at < names.length; at++) if (names[at] === name) return at;
  return WRONG_KEY;
}

/**
 * The keys `kind` and `__wbg_ptr` show that the caller has passed an effect or an instance of a class, not a message.
 * @type {(key: string, rules: number) => boolean}
 */
function isIgnored(key, rules) {
  return key === 'kind' ? (rules & ALLOWS_KIND) !== 0 : (rules & IS_EXTENSIBLE) !== 0 && key !== '__wbg_ptr';
}

/** @type {(failure: number, slot: number, key: string) => number} */
function fail(failure, slot, key) {
  values[slot] = key;
  return failure;
}

export const slots = {
  // A string that has been a key is interned, and so compares faster.
  /** @type {(names: string[]) => number} */
  addList: (names) => lists.push(names.map((name) => Object.keys({ [name]: 0 })[0] ?? name)) - 1,

  /** @type {(value: unknown) => void} */
  hold(value) {
    earlier.push(values);
    values = new Array(USUAL_SLOTS);
    values[0] = value;
  },

  release() {
    values = earlier.pop() ?? [];
  },

  /** @type {(slot: number) => unknown} */
  value: (slot) => values[slot],

  /** @type {(slot: number) => boolean} */
  isNothing: (slot) => values[slot] === undefined || values[slot] === null,

  float,

  /** @type {(slot: number) => number} */
  number: (slot) => float(values[slot]),

  /** @type {(slot: number) => number} */
  textLength: (slot) => (typeof values[slot] === 'string' ? values[slot].length : WRONG_TYPE),

  /** @type {(slot: number, start: number) => number} */
  ascii(slot, start) {
    const text = values[slot];
    let word = 0;
    for (let at = Math.min(start + 4, text.length) - 1; at >= start; at--) {
      const code = text.charCodeAt(at);
      if (code > 0x7f) return WRONG_TYPE;
      word = (word << 8) | code;
    }
    return word;
  },

  /** @type {(slot: number, buffer: Uint8Array) => boolean} */
  encode: (slot, buffer) => encoder.encodeInto(values[slot], buffer).read === values[slot].length,

  /** @type {(slot: number) => string | undefined} */
  wellFormed: (slot) => (values[slot].isWellFormed() ? values[slot] : undefined),

  /** @type {(slot: number) => Uint8Array | undefined} */
  bytes(slot) {
    const value = values[slot];
    // An array whose buffer was transferred is empty, and copying it would throw.
    if (value instanceof Uint8Array) return value.length === 0 ? new Uint8Array() : value;
    if (!Array.isArray(value)) return undefined;
    const bytes = new Uint8Array(value.length);
    for (let at = 0; at < bytes.length; at++) {
      const byte = value[at];
      if (typeof byte !== 'number' || (byte & 255) !== byte) return undefined;
      bytes[at] = byte;
    }
    return bytes;
  },

  /** @type {(slot: number, list: number, rules: number, to: number) => number} */
  fields(slot, list, rules, to) {
    const object = values[slot];
    const names = lists[list] ?? [];
    if (!isRecord(object)) return WRONG_TYPE;
    // Both have a bit for each name.
    let read = 0;
    let present = 0;
    let next = 0;
    let key = '';
    try {
      for (const found in object) {
        key = found;
        // The keys are usually in the order of the names.
        const at = next < names.length && names[next] === key ? next : positionOf(names, key);
        if (at >= 0) {
          if ((values[to + at] = object[found]) !== undefined) present |= 1 << at;
          read |= 1 << at;
          next = at + 1;
        } else if (!isIgnored(key, rules) && Object.hasOwn(object, key)) {
          return fail(WRONG_KEY, to, key);
        }
      }
      // The loop above does not see a getter of a class.
      for (let at = 0; at < names.length; at++) {
        if (read & (1 << at)) continue;
        key = names[at] ?? '';
        if ((values[to + at] = object[key]) !== undefined) present |= 1 << at;
      }
    } catch {
      return fail(THROWS, to, key);
    }
    return present;
  },

  /** @type {(slot: number, list: number, to: number) => number} */
  variant(slot, list, to) {
    const value = values[slot];
    let name = value;
    let content;
    if (typeof value !== 'string') {
      if (!isRecord(value)) return WRONG_TYPE;
      const keys = Object.keys(value);
      if (keys.length !== 1) return NOT_ONE_KEY;
      name = keys[0];
      try {
        content = value[name];
      } catch {
        return fail(THROWS, to, name);
      }
    }
    const position = positionOf(lists[list] ?? [], name);
    values[to] = position < 0 ? name : content;
    return position;
  },

  /** @type {(slot: number, list: number, to: number) => number} */
  kind(slot, list, to) {
    try {
      values[to] = values[slot].kind;
    } catch {
      values[to] = undefined;
    }
    return positionOf(lists[list] ?? [], values[to]);
  },

  /** @type {(slot: number) => number} */
  items(slot) {
    const value = values[slot];
    try {
      if (!Array.isArray(value)) {
        if (Object(value) !== value || typeof value[Symbol.iterator] !== 'function') return WRONG_TYPE;
        values[slot] = Array.from(value);
      }
      return values[slot].length;
    } catch {
      return WRONG_TYPE;
    }
  },

  /** @type {(slot: number, position: number, to: number) => void} */
  item(slot, position, to) {
    values[to] = values[slot][position];
  },
};
