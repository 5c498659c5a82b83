import { readFileSync } from 'node:fs';

import { expect, test } from 'vitest';

import { GO_SITUATIONS } from '../src/i18n/hunt-words.ts';

const path = (name: string): URL => new URL(`../../${name}`, import.meta.url);

test('each situation of the Go hunt has a Chinese text', () => {
  const source = readFileSync(path('core/cli/tap/probe/hunt/report.go'), 'utf8');
  expect(Object.keys(GO_SITUATIONS)).toEqual([...source.matchAll(/ situation = "(.*)"/g)].map(([, text]) => text));
});
