/**
 * Finds the statements that change a node's term, vote, role and commit index, so that findings can show them. A field
 * counts only if it has one of the usual names, and the step reports its value in `state`. The code is not rewritten.
 */

const FIELDS = {
  term: ['term', 'currentTerm'],
  vote: ['vote', 'votedFor'],
  role: ['role', 'state'],
  commit: ['commit', 'commitIndex'],
};
/** The trace keeps no more for one variable and step. */
const PLACES_MAX = 16;

/** Takes the `state` of a step, and returns its `wrote`. */
export type Writes = (state: unknown) => Record<string, string[]> | undefined;

/** `here` is the place in the reader's script that is running. */
export function watchWrites(node: object, here: () => string | undefined): Writes {
  const watched = Object.entries(FIELDS).flatMap(([variable, names]) => {
    const [name, ...others] = names.filter((each) => Object.hasOwn(node, each));
    const field = name === undefined ? undefined : Object.getOwnPropertyDescriptor(node, name);
    if (name === undefined || 0 < others.length || field?.writable !== true || field.configurable !== true) return [];
    const watch = { variable, value: field.value as unknown, places: [] as (string | undefined)[] };
    Object.defineProperty(node, name, {
      get: () => watch.value,
      set(value: unknown) {
        if (value !== watch.value && watch.places.push(here()) > PLACES_MAX) watch.places.shift();
        watch.value = value;
      },
    });
    return [watch];
  });
  return (state) => {
    let wrote: Record<string, string[]> | undefined;
    for (const { variable, value, places } of watched) {
      if (places.length === 0) continue;
      const taken = places.splice(0);
      const isReported = Reflect.get(Object(state), variable) === value;
      if (isReported && taken.every((place) => place !== undefined)) (wrote ??= {})[variable] = taken;
    }
    return wrote;
  };
}
