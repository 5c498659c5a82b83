import { readFileSync } from 'node:fs';

import { beforeAll, expect, test } from 'vitest';

import { exhibitFiles } from '../scripts/plugins/exhibits.mjs';
import { Session, initSync } from '../../wasm/pkg/page/kvraft_wasm.js';
import { isTextKey } from '../src/i18n/translate.ts';
import { museum as en } from '../src/i18n/en/museum.ts';
import { museum as zhCN } from '../src/i18n/zh-cn/museum.ts';
import { bugName, type Exhibit } from '../src/dialogs/bug-catalog.ts';
import { GROUPS } from '../src/dialogs/bug-groups.ts';

beforeAll(() => {
  const wasm = new URL('../../wasm/pkg/page/kvraft_wasm_bg.wasm', import.meta.url);
  initSync({ module: readFileSync(wasm) });
});

const list = JSON.parse(exhibitFiles().get('index.json') ?? '[]') as readonly Exhibit[];

test('every bug has a sentence, a name, a scenario and a source in both languages', () => {
  const exhibits = new Map(list.map((each) => [each.id, each]));
  expect([...exhibits.keys()].sort()).toEqual(Object.values(GROUPS).flat().sort());
  for (const bug of Object.values(GROUPS).flat()) {
    const exhibit = exhibits.get(bug);
    for (const [language, texts] of [['en', en], ['zh-CN', zhCN]] as const) {
      expect(texts[`bug.${bug}`], bug).toMatch(/[.。]$/);
      expect(bugName(bug, exhibits, language), bug).not.toBe(bug);
      expect(exhibit?.caption[language], bug).toMatch(/[.。]$/);
    }
    expect(exhibit?.source, bug).not.toBe('');
  }
});

test('the page knows the judge of every bug', () => {
  for (const { judge } of list) expect(isTextKey(`judge.${judge}`), judge).toBe(true);
});

test('the table in the guide has a row for every bug, with its judge', () => {
  const table = readFileSync(new URL('../../core/cli/gallery/scenarios/bugs/README.md', import.meta.url), 'utf8');
  const rows = [...table.matchAll(/^\| .*?`([a-z-]+)` \|.*\| `([a-z-]+)` \| [>\d][^|]*\|$/gm)];
  const told = rows.map(([, bug, judge]) => [bug, judge]).sort();
  expect(told).toEqual(list.map(({ id, judge }) => [id, judge]).sort());
});

test("a bug's scenario plays, and its judge reports a violation", () => {
  const session = Session.play(exhibitFiles().get('vote-twice.json') ?? '');
  session.seek(2000);
  const judges = session.violations().map(({ judge }: { readonly judge: string }) => judge);
  expect(judges).toContain('one-vote');
  session.free();
});
