import { readFileSync } from 'node:fs';

import { beforeAll, expect, test } from 'vitest';

import { Session, initSync } from '../../wasm/pkg/page/kvraft_wasm.js';
import { texts } from '../src/i18n/texts.ts';
import { parsePageCommand } from '../src/player/console-commands.ts';
import {
  paletteEntries,
  findEntries,
  recentEntries,
  typedEntries,
  type Circumstances,
  type PaletteEntry,
  type Material,
  type Translations,
} from '../src/dialogs/palette-entries.ts';
import { paletteResults } from '../src/dialogs/palette-results.ts';
import { library } from './library.ts';
import { Engine } from '../src/engine/engine.ts';
import { LabError } from '../src/engine/errors.ts';
import { bestFit, fit } from '../src/ui/fuzzy-match.ts';
import { loadLanguage, translator } from '../src/i18n/translate.ts';
import { palette as english } from '../src/i18n/en/palette.ts';
import { palette as chinese } from '../src/i18n/zh-cn/palette.ts';
import { COMMANDS, referenceIn } from '../src/simulation/command-reference.ts';

beforeAll(async () => {
  const wasm = new URL('../../wasm/pkg/page/kvraft_wasm_bg.wasm', import.meta.url);
  initSync({ module: readFileSync(wasm) });
  await loadLanguage('zh-CN');
});

const MATERIAL: Material = {
  stories: [{ id: 'split-vote', group: 'elections', title: { en: 'A split vote', 'zh-CN': '选票被瓜分' } }],
  exhibits: new Map([
    [
      'vote-twice',
      {
        id: 'vote-twice',
        title: { en: 'Votes twice', 'zh-CN': '投两次票' },
        caption: {},
        source: '§5.2',
        judge: 'one-vote',
      },
    ],
  ]),
  settings: [['network.loss', ['Loss', '丢失率']]],
  presets: [['production', ['Production', '生产']]],
  commands: COMMANDS.map(([syntax, meaning]) => [syntax, [referenceIn(translator('en'))(meaning)]]),
};
const voice = (language: 'en' | 'zh-CN'): Translations => {
  return { t: translator(language), say: texts(english, chinese)({ language }) };
};

/** A cluster with a leader, a waiting client, and messages in flight. */
function anEngine(): Engine {
  const engine = new Engine(new Session({ servers: 5, clients: 2, seed: '42' }));
  engine.advance(800, Infinity);
  engine.run('c1 put x 1');
  engine.advance(3, Infinity);
  return engine;
}

function all(language: 'en' | 'zh-CN' = 'en', facts: Partial<Circumstances> = {}): readonly PaletteEntry[] {
  const view = anEngine().view();
  const now = { view, playing: true, branches: 2, bookmarks: [{ tick: 7, name: 'here' }], bugs: [], language, ...facts };
  return paletteEntries(now, MATERIAL, voice(language), voice(language === 'en' ? 'zh-CN' : 'en'));
}

test('words match in any order, shortened, and with missing letters', () => {
  expect(fit('crash', 'Crash the leader')).toBeGreaterThan(fit('cra', 'Crash the leader'));
  expect(fit('cra', 'Crash the leader')).toBeGreaterThan(fit('crsh', 'Crash the leader'));
  expect(fit('leader crash', 'Crash the leader')).toBeGreaterThan(0);
  expect(fit('crash moon', 'Crash the leader')).toBe(0);
  expect(fit('领导 崩溃', '让领导者崩溃')).toBeGreaterThan(0);
  expect(fit('崩领', '让领导者崩溃')).toBe(0);
  expect(bestFit('lose', ['Lose', 'drop m1'])).toBeGreaterThan(bestFit('lose', ['drop m1', 'Lose']));
  expect(fit('s', 'anything')).toBe(0);
  expect(fit('', 'anything')).toBe(1);
});

test.each([
  ['crash leader', 'crash leader'],
  ['s3 freeze', 'pause 3'],
  ['pause 3', 'pause 3'],
  ['heal', 'heal'],
  ['stop', 'stop'],
  ['崩溃 S2', 'crash 2'],
  ['split vote', 'story split-vote'],
  ['瓜分', 'story split-vote'],
  ['votes twice break', 'bug vote-twice true'],
  ['export', 'sheet share'],
  ['dark', 'theme dark'],
  ['深色', 'theme dark'],
  ['中文', 'language zh-CN'],
  ['speed 1/4', 'speed 1/4'],
  ['space-time', 'view space-time'],
  ['network.loss', 'sheet settings network.loss'],
  ['production', 'preset production'],
  ['cut 2 3', 'cut 2 3'],
  ['message names', 'page names'],
  ['expert', 'page level'],
  ['halfway', 'crash leader after 1'],
  ['property is violated', 'until violation'],
])('%s finds %s', (typed, id) => {
  const [first] = findEntries(typed, all(), []);
  expect(first?.id).toBe(id);
});

test('both languages have the same entries, and each finds those of the other', () => {
  const [here, there] = [all('en'), all('zh-CN')];
  const ids = (entries: readonly PaletteEntry[]): readonly string[] =>
    entries.map(({ id }) => id).filter((id) => !id.startsWith('language'));
  expect(ids(here)).toEqual(ids(there));
  expect(findEntries('freeze s3', there, [])[0]?.id).toBe('pause 3');
  for (const { text } of here) expect(text).not.toMatch(/\{\w+\}/);
  for (const { text } of there) expect(text).not.toMatch(/\{\w+\}/);
});

test('every entry exists once, and the page or the core accepts every command', () => {
  const entries = all();
  const ids = entries.map(({ id, group }) => `${group} ${id}`);
  expect(new Set(ids).size).toBe(ids.length);
  const lines = entries.flatMap(({ action }) => (action.kind === 'run' ? action.lines.slice(0, 1) : []));
  expect(lines.length).toBeGreaterThan(80);
  for (const line of lines) {
    if (parsePageCommand(line) !== undefined) continue;
    // Each command works on its own: the palette offers nothing that would be refused.
    expect(() => anEngine().run(line), line).not.toThrow(LabError);
  }
  for (const { action } of entries) {
    if (action.kind !== 'run' || action.lines.length < 2) continue;
    // The commands of one entry work one after the other.
    const engine = anEngine();
    for (const line of action.lines) expect(() => engine.run(line), line).not.toThrow(LabError);
  }
});

test('recent entries come first among equals, and stand alone before anything is typed', () => {
  const entries = all();
  const [first] = findEntries('crash', entries, ['crash 4']);
  expect(first?.id).toBe('crash 4');
  expect(recentEntries(entries, ['crash 4', 'gone', 'heal']).map(({ id }) => id)).toEqual(['crash 4', 'heal']);
});

test('times, speeds, seeds and commands are understood as typed', () => {
  const lines = (typed: string): readonly string[] =>
    typedEntries(typed, ['put', 'crash'], voice('en')).map(({ id }) => id);
  expect(lines('1500')).toEqual(['goto 1500', 'seed 1500']);
  expect(lines('1500 ms')).toEqual(['goto 1500']);
  expect(lines('1/20')).toEqual(['speed 0.05']);
  expect(lines('put y 3')).toEqual(['put y 3']);
  expect(lines('c2 put y 3')).toEqual(['c2 put y 3']);
  expect(lines('goto 12')).toEqual(['goto 12']);
  expect(lines('moon')).toEqual([]);
  expect(lines(' ')).toEqual([]);
});

test('a split vote can be provoked: all servers become candidates at once, and none wins', () => {
  const entry = findEntries('all timers at once', all(), [])[0];
  if (entry?.action.kind !== 'run') throw new Error('it is nothing to run');
  const { lines } = entry.action;
  expect(lines).toHaveLength(4);
  const engine = anEngine();
  for (const line of lines) engine.run(line);
  const candidates = engine.view().servers.filter(({ role }) => role === 'candidate');
  expect(candidates.map(({ term }) => term)).toEqual([2, 2, 2, 2]);
  // Nobody gets four votes, so this term has no leader.
  engine.advance(60, Infinity);
  expect(engine.view().servers.some(({ role, term }) => role === 'leader' && term === 2)).toBe(false);
});

test('examples to be completed begin with a command', () => {
  const fills = all().flatMap(({ action }) => (action.kind === 'fill' ? [action.line] : []));
  expect(fills).toContain('put ');
  expect(fills).toContain('partition 1 2 | 3 4 5');
  const words = [...anEngine().complete('', 0), 'help', 'play', 'stop', 'step', 'rewind', 'bookmark', 'speed', 'back', 'undo', 'goto', 'until', 'now', 'reset', 'seed', 'clear'];
  for (const line of fills) {
    const [first = ''] = line.split(' ');
    expect(/^(c\d|all)$/.test(first) || words.includes(first), line).toBe(true);
  }
});

function results(typed: string): readonly string[] {
  const verbs = anEngine().complete('', 0);
  return paletteResults(typed, { entries: all(), library, recent: [], verbs, language: 'en', say: voice('en').say }).map(({ id }) => id);
}

test.each([
  ['votedFor', { kind: 'lesson', id: 'who-may-lead', step: 3 }],
  ['leaderCommit', { kind: 'story', id: 'put-through-the-log', step: 7 }],
])('the answer for %s opens its step', (typed, action) => {
  const [first] = paletteResults(typed, {
    entries: [],
    library,
    recent: [],
    verbs: [],
    language: 'en',
    say: voice('en').say,
  });
  expect(first?.action).toEqual(action);
});

test.each([
  ['append twice', 'answer applied-twice'],
  ['6.5840', 'answer raft-lab'],
  ['snapshot', 'answer snapshots'],
  ['what is a term?', 'answer election'],
  ['heartbeat leader', 'heartbeat leader'],
  ['leader election', 'answer election'],
  ['TestFigure8Unreliable3C', 'answer unreliable'],
  ['append x twice', 'append x twice'],
  ['put deadlock 1', 'put deadlock 1'],
  ['crash leader', 'crash leader'],
  ['ldr crash', 'crash leader'],
  ['speed 10', 'speed 10'],
  ['300', 'goto 300'],
  ['break vote-twice', 'bug vote-twice true'],
  ['get my-key', 'get my-key'],
  ['c2 get user.who', 'c2 get user.who'],
  ['put why 1', 'put why 1'],
  ['zzzz', undefined],
])('the first result for “%s” is %s', (typed, id) => {
  expect(results(typed)[0]).toBe(id);
});

test.each(['crash after commit, what happens?', 'heartbeat 为什么还要校验 prevLogIndex', 'restart loses my vote', 'get 会不会读到旧值', 'timeout too short?'])(
  'the question “%s” is not offered as a command',
  (typed) => {
    expect(results(typed)).not.toContain(typed);
    expect(results(typed).length).toBeGreaterThan(2);
  },
);

test('an answer is followed by its lesson and its challenge, each once', () => {
  const found = results('figure 8');
  expect(found.slice(0, 4)).toEqual(['answer figure-8', 'story figure-8', 'lesson figure-8', 'challenge figure-8']);
  expect(new Set(found).size).toBe(found.length);
});

test.each([
  ['view judges', ['checker', 'properties', 'judge', 'promises', '检查器', '裁判']],
  ['until violation', ['promise is broken', '直到有保证被违反']],
  ['turn violation 1', ['next violation', 'next broken promise', '下一次违反性质', '下一次违反保证']],
  ['page own-raft', ['hunt for bugs', 'visible failure', 'deviation', 'damage', 'wrong step', 'module', '猎错', '损害', '错误的一步', '模块']],
  ['page help', ['simulator', 'laboratory', '模拟器', '实验室']],
  ['sheet learn', ['lessons', '教程', '课程']],
  ['sheet explorer', ['explore', '随机探索', '探索随机故障']],
])('%s is the first result for its terms, also for those of earlier releases', (id, terms) => {
  expect(terms.map((typed) => [typed, results(typed)[0]])).toEqual(terms.map((typed) => [typed, id]));
});

test.each(['性质', '保证'])('“%s” finds the checkers and the next violation', (typed) => {
  expect(results(typed)).toEqual(expect.arrayContaining(['view judges', 'turn violation 1']));
});

test.each(['checker', 'judge', 'violated', 'broken promise', '检查器', '裁判', '性质', '保证'])('“%s” finds the scenario in which a checker reports a violation', (typed) => {
  expect(results(typed)).toContain('story figure-8-broken');
});

test.each(['follow a request', 'Follow one write', 'inside a server', '跟踪请求', '跟踪一次写入'])(
  'the first result for “%s” follows a write',
  (typed) => {
    expect(results(typed)[0]).toBe('page follow');
  },
);

test('the name of an action finds that action first, also if it begins like a command', () => {
  const actions = all().filter(({ action, group }) => action.kind === 'run' && group !== 'group.messages' && group !== 'group.links');
  expect(actions.map(({ text }) => text)).toContain('Isolate the leader');
  for (const { text, id } of actions) expect(results(text.toLowerCase())[0], text).toBe(id);
});
