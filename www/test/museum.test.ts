import { readFileSync } from 'node:fs';

import { beforeAll, expect, test } from 'vitest';

import { exhibitFiles } from '../scripts/plugins/exhibits.mjs';
import { Session, initSync } from '../../wasm/pkg/page/kvraft_wasm.js';
import { catalogue_of_simulator, initSync as initTools } from '../../wasm/pkg/tools/kvraft_tools.js';
import { isTextKey } from '../src/i18n/translate.ts';
import { museum as en } from '../src/i18n/en/museum.ts';
import { museum as zhCN } from '../src/i18n/zh-cn/museum.ts';
import { GROUPS, bugName, type Exhibit } from '../src/dialogs/bug-catalog.ts';

beforeAll(() => {
  const wasm = new URL('../../wasm/pkg/page/kvraft_wasm_bg.wasm', import.meta.url);
  initSync({ module: readFileSync(wasm) });
  initTools({ module: readFileSync(new URL('../../wasm/pkg/tools/kvraft_tools_bg.wasm', import.meta.url)) });
});

/** The core's own list: each bug and its judge. */
const catalogue = () => new Map(catalogue_of_simulator().bugs);

const list = JSON.parse(exhibitFiles().get('index.json') ?? '[]') as readonly Exhibit[];

test('every bug of the core is in exactly one group', () => {
  const shown = Object.values(GROUPS).flat();
  expect(catalogue().size).toBeGreaterThan(50);
  expect([...shown].sort()).toEqual([...catalogue().keys()].sort());
});

test('every bug has a sentence, a name, a scenario and a source in both languages', () => {
  const exhibits = new Map(list.map((each) => [each.id, each]));
  expect([...exhibits.keys()].sort()).toEqual([...catalogue().keys()].sort());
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

test('every bug names the same judge as in the core, and the page knows it', () => {
  const judges = catalogue();
  for (const { id, judge } of list) {
    expect([id, judge]).toEqual([id, judges.get(id)]);
    expect(isTextKey(`judge.${judge}`), judge).toBe(true);
  }
});

test('the table in the guide has a row for every bug, with its judge', () => {
  const table = readFileSync(new URL('../../core/cli/gallery/scenarios/bugs/README.md', import.meta.url), 'utf8');
  const rows = [...table.matchAll(/^\| .*?`([a-z-]+)` \|.*\| `([a-z-]+)` \| [>\d][^|]*\|$/gm)];
  const told = rows.map(([, bug, judge]) => [bug, judge]).sort();
  expect(told).toEqual([...catalogue()].sort());
});

test("a bug's scenario plays, and its judge reports a violation", () => {
  const session = Session.play(exhibitFiles().get('vote-twice.json') ?? '');
  session.seek(2000);
  const judges = session.violations().map(({ judge }: { readonly judge: string }) => judge);
  expect(judges).toContain('one-vote');
  session.free();
});
