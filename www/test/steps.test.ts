import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

import { GROUPS, SLOW_GROUPS, STEPS } from '../scripts/test/steps.mjs';

const known = [...GROUPS, ...SLOW_GROUPS].sort();
const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');

test('every group has steps, and every step has a known group', () => {
  expect([...new Set(STEPS.flatMap(({ groups }) => groups))].sort()).toEqual(known);
});

test('the jobs on GitHub run every group once', () => {
  const lists = [...read('.github/workflows/ci.yml').matchAll(/^ +groups: \[(.*)\]$/gm)];
  expect(lists.flatMap(([, list = '']) => list.split(/\W+/).filter(Boolean)).sort()).toEqual(known);
});

test('the guide names every group', () => {
  const rows = [...read('www/docs/en/testing.md').matchAll(/^\| `(\w+)`(?:, not by default)? \|/gm)];
  expect(rows.map(([, group = '']) => group).sort()).toEqual(known);
});
