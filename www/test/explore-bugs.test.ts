// @module-tag tools
// Explore with the bugs of the reader's run, on the real core.
import { readFileSync } from 'node:fs';

import { beforeAll, expect, test } from 'vitest';

import { Session } from '../../wasm/pkg/tools/kvraft_tools.js';
import { explorer } from '../src/dialogs/explore-workers.ts';
import { loadTools, type Tools } from '../src/engine/engine.ts';

let tools: Tools;
beforeAll(async () => {
  const bytes = readFileSync(new URL('../../wasm/pkg/tools/kvraft_tools_bg.wasm', import.meta.url));
  tools = await loadTools(new WebAssembly.Module(bytes));
});

const BUGS = ['forget-duplicates'];

test('the search finds what `kvraft-lab explore --seeds v4:0..20 --bug forget-duplicates` finds', () => {
  const next = explorer(tools, { kind: 'explore', first: 'v4:0', bugs: BUGS, single: true });
  const found = Array.from({ length: 20 }, () => next(0)).flatMap((report) =>
    report.kind === 'explored' ? report.view.findings : [],
  );
  expect(found.map(({ seed }) => seed).join(' ')).toBe('v4:0 v4:1 v4:2 v4:3 v4:6 v4:7 v4:8 v4:9 v4:15 v4:17 v4:19');
  expect(tools.explore('v4:0', 20, Infinity, []).findings).toEqual([]);
});

test.each([[BUGS], [['vote-twice', 'forget-duplicates']]])('a seed opens and shrinks with %j', (bugs) => {
  const [finding] = tools.explore('v4:0', 3, Infinity, bugs).findings;
  const session = Session.open_link(tools.linkOfSeed(finding?.seed ?? '', bugs));
  session.seek(finding?.at ?? 0);
  expect(session.violations()[0]).toMatchObject({ tick: finding?.at, text: finding?.sentence });

  const shrinker = tools.shrinker(session.script() ?? '');
  expect(shrinker.advance(0).property).toBe(finding?.kind);
  expect(JSON.parse(shrinker.story())).toMatchObject({ bugs: expect.arrayContaining(bugs) as unknown });
});

test.each<[unknown]>([[['vote-thrice']], ['vote-twice'], [[7]], [[1n]], [Symbol]])('%o is refused as bugs', (bugs) => {
  const refusal: unknown = expect.objectContaining({
    name: 'LabError',
    path: expect.stringMatching(/^bugs/) as unknown,
  });
  expect(() => Reflect.apply(tools.explore.bind(tools), undefined, ['v4:0', 1, 0, bugs])).toThrow(refusal);
  expect(() => Reflect.apply(tools.linkOfSeed.bind(tools), undefined, ['v4:0', bugs])).toThrow(refusal);
});
