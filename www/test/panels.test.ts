/** The table of panels agrees with the scenario format and with the released type. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

import { factsOf, FIGURE_PANELS, panelNamed, PANELS, STEP_PANELS, type PanelName } from '../src/screen/panels.ts';

const NAMES = Object.keys(PANELS) as readonly PanelName[];
/** Words of `panel` that choose what a panel shows, and are no panels themselves. */
const DETAILS = ['majority', 'terms'];

/** The quoted words in the first group of a pattern. */
function wordsIn(path: string, pattern: RegExp): readonly string[] {
  const list = pattern.exec(readFileSync(new URL(path, import.meta.url), 'utf8'))?.[1] ?? '';
  return list.match(/(?<=['"])[a-z-]+(?=['"])/g) ?? [];
}

test('scenario files accept the panels of steps, and no others', () => {
  const words = wordsIn('../../core/sim/src/scenario/json/format.rs', /fn panels\(\)[^{]*\{([^}]*)\}/);
  expect(words).toEqual(expect.arrayContaining([...STEP_PANELS]));
  expect(new Set(words.map(panelNamed))).toEqual(new Set([...STEP_PANELS, ...DETAILS]));
});

test('the released type KvraftView names the panels of figures', () => {
  expect(new Set(wordsIn('../src/embed/api.ts', /type KvraftView =([^;]*);/))).toEqual(new Set(FIGURE_PANELS));
});

test('each name, alias and id in the page means one panel', () => {
  const words = NAMES.flatMap((name) => [name, ...(factsOf(name).aliases ?? [])]);
  const ids = NAMES.flatMap((name) => factsOf(name).page?.id ?? []);
  expect([...new Set(words)]).toEqual(words);
  expect([...new Set(ids)]).toEqual(ids);
  expect(['logs', 'log', 'nothing'].map(panelNamed)).toEqual(['log', 'log', 'nothing']);
});
