// The three levels of tests. They are fixed: a commit gets the same checks on every machine.

/** Each level with its flag, and with the groups that it adds to the level before. */
export const LEVELS = [
  { flag: '', groups: ['unit', 'page', 'journeys'] },
  { flag: '--ci', groups: ['lint', 'rust', 'runs', 'tools', 'upgrades', 'wasm', 'nodes', 'tap', 'e2e'] },
  {
    flag: '--all',
    groups: [
      'long',
      'details',
      'release',
      'platforms',
      'install',
      'checkout',
      'library',
      'starters',
      'diagnosis',
      'notes',
      'peers',
      'looks',
    ],
  },
];

export const GROUPS = LEVELS.flatMap(({ groups }) => groups);

/**
 * Whether a run has only groups of the first level, none of which needs the debugger.
 * @param {string[]} chosen
 */
export function isFirstLevel(chosen) {
  return chosen.every((group) => LEVELS[0]?.groups.includes(group));
}

/**
 * The groups that the options of `npm test` choose. They can be unknown ones.
 * @param {{ only?: string, ci?: boolean, all?: boolean, extra?: boolean }} options
 */
export function chosenGroups({ only, ci, all, extra }) {
  if (only !== undefined) return only.split(',');
  if (all) return GROUPS;
  return (extra ? LEVELS.slice(2) : LEVELS.slice(0, ci ? 2 : 1)).flatMap(({ groups }) => groups);
}

/**
 * A line for each level of which groups were not chosen, with the command that runs them.
 * @param {string[]} chosen
 */
export function leftOut(chosen) {
  return LEVELS.flatMap(({ flag, groups }) => {
    const left = groups.filter((group) => !chosen.includes(group));
    return left.length === 0 ? [] : [`Left out: ${left.join(', ')} (npm --prefix www test${flag && ` -- ${flag}`})`];
  });
}
