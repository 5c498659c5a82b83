import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

import { beforeAll, expect, test } from 'vitest';

import { exhibitFiles } from '../scripts/plugins/exhibits.mjs';
import { Session, initSync } from '../../wasm/pkg/page/kvraft_wasm.js';
import { isTextKey } from '../src/i18n/translate.ts';
import { museum as en } from '../src/i18n/en/museum.ts';
import { museum as zhCN } from '../src/i18n/zh-cn/museum.ts';
import { bugName, type Exhibit } from '../src/simulation/bug-catalog.ts';
import { GROUPS, type BugId } from '../src/simulation/bug-groups.ts';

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

const inMuseum = (name: string): string => fileURLToPath(new URL(`../../core/cli/gallery/scenarios/bugs/${name}`, import.meta.url));
const read = (name: string): string => readFileSync(inMuseum(name), 'utf8').replaceAll('\r\n', '\n');

/** For each measured bug, how many seeds `explore` needs, and the kind of its finding. */
const measured = new Map(
  [...read('seeds.txt').matchAll(/^\| `(.+)` \| (\d+) \| (.+) \|$/gm)].map(([, bug, count, kind]) => [bug, { count: Number(count), kind }]),
);

/** A bug's row in the README. A scenario's source is like `diss. §6.4; etcd#7331`: the rule, then the systems. */
function rowOf(bug: BugId, heading: string): string {
  const { source = '', judge = '' } = list.find(({ id }) => id === bug) ?? {};
  const parts = source.split('; ');
  const rules = parts.filter((part) => /^(§|Fig\.|diss\.)/.test(part));
  const systems = parts.filter((part) => !rules.includes(part));
  const found = measured.get(bug);
  const kind = found === undefined || found.kind === judge ? '' : ` \`${found.kind}\``;
  const seeds = (found?.count.toLocaleString('en') ?? '') + kind;
  const wrong = en[`bug.${bug}`].replace(/\.$/, '');
  return `| ${heading}\`${bug}\` | ${wrong} | ${rules.join('; ')} | ${systems.join('; ')} | \`${judge}\` | ${seeds} |\n`;
}

test('the table in the README equals its sources; `npx vitest run museum -u` renews it', async () => {
  const rows = Object.entries(GROUPS).flatMap(([group, bugs]) => {
    const heading = `**${group.charAt(0).toUpperCase()}${group.slice(1)}** `;
    return bugs.map((bug, place) => rowOf(bug, place === 0 ? heading : ''));
  });
  const [text, table] = [read('README.md'), /^(\| bug \| what is wrong .*\n.*\n)(?:\|.*\n)*/m];
  expect(text).toMatch(table);
  await expect(text.replace(table, (_, head: string) => head + rows.join(''))).toMatchFileSnapshot(inMuseum('README.md'));
});

test('seeds.txt has only bugs of the museum, one on each line', () => {
  expect(measured.size).toBe(read('seeds.txt').trimEnd().split('\n').length);
  expect(list.map(({ id }) => id)).toEqual(expect.arrayContaining([...measured.keys()]));
});

test("a bug's scenario plays, and its judge reports a violation", () => {
  const session = Session.play(exhibitFiles().get('vote-twice.json') ?? '');
  session.seek(2000);
  const judges = session.violations().map(({ judge }: { readonly judge: string }) => judge);
  expect(judges).toContain('one-vote');
  session.free();
});
