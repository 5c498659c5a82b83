import { readFileSync } from 'node:fs';

import { beforeAll, expect, test } from 'vitest';

import { Session, initSync, line_with_ids } from '../../wasm/pkg/page/kvraft_wasm.js';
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
import { isValidCommand, tryOnCopy } from '../src/dialogs/valid-command.ts';
import { glossaryRows } from '../src/glossary/rows.ts';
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

const isCommand = (text: string): boolean => isValidCommand(text, (line) => tryOnCopy(anEngine(), line_with_ids(line, '')));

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
    typedEntries(typed, isCommand, voice('en')).map(({ id }) => id);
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

const lists: Partial<Record<'en' | 'zh-CN', readonly PaletteEntry[]>> = {};

function results(typed: string, language: 'en' | 'zh-CN' = 'en', keys: readonly string[] = []): readonly string[] {
  const entries = (lists[language] ??= all(language));
  const hasKey = (key: string): boolean => keys.includes(key);
  return paletteResults(typed, { entries, library, recent: [], isCommand, hasKey, language, say: voice(language).say }).map(({ id }) => id);
}

const termsIn = (language: string): readonly string[] =>
  glossaryRows(readFileSync(new URL(`../docs/${language}/glossary.md`, import.meta.url), 'utf8')).map(({ term }) => term.replaceAll('`', ''));

test.each([
  ['en', ['#', 'what is #', 'What is a #?']],
  ['zh-CN', ['#', '什么是#', '#是什么？']],
] as const)('each term of the glossary gives its definition first, alone and in a question: %s', (language, forms) => {
  const ids = termsIn('en').map((term) => `answer glossary ${term}`);
  expect(ids.length).toBeGreaterThan(70);
  for (const form of forms) {
    expect(termsIn(language).map((term) => results(form.replace('#', term), language)[0]), form).toEqual(ids);
  }
}, 60_000);

test.each([
  ['what is quorum', 'majority'],
  ['what is a state machine', 'state machine'],
  ['What’s a term in Raft?', 'term'],
  ['what does committed mean', 'committed'],
  ['what are log entries', 'log entry'],
  ['heartbeats', 'heartbeat'],
  ['define linearizability', 'linearizable'],
  ['pre-vote', 'PreVote'],
  ['commit index', 'commitIndex'],
  ['what is Start', 'Start()'],
  ['Raft 中的任期是什么意思', 'term'],
  ['什么叫 lease？', 'lease'],
  ['什么是 Raft 的日志', 'log'],
])('“%s” gives the definition of %s', (typed, term) => {
  expect(results(typed)[0]).toBe(`answer glossary ${term}`);
});

test.each([
  'start',
  'isolate',
  'logging',
  'leader election',
  'crash the leader',
  'what is Raft',
  'raft',
  'why a majority',
  'what is the leader doing',
  'what does the leader do',
  'get term',
  'seed 7',
  '为什么是多数派',
  '领导者做什么',
  'what is',
])('“%s” asks for no definition', (typed) => {
  expect(library.definition(typed)).toBeUndefined();
});

test.each([
  ['glossary', ['glossary', 'the glossary', '术语表'], undefined],
  ['sheet learn break', ['museum', 'Bug museum', 'bugs', '缺陷馆', '博物馆'], 'story bugs/vote-twice'],
  ['sheet learn challenge', ['challenge', 'challenges', 'what are the challenges?', '挑战'], 'challenge two-leaders'],
])('%s is found by its names, with its content', (id, names, content) => {
  for (const name of names) {
    expect(results(name)[0], name).toBe(id);
    expect(results(name), name).toContain(content ?? id);
  }
});

test.each([
  ['duplicate element in Append result', 'answer applied-twice'],
  ['get started', 'answer what-is-raft'],
  ['help me', 'page help'],
  ['how do I add a server', 'answer add-server'],
  ['如何添加服务器', 'answer add-server'],
  ['How can I remove a node?', 'answer add-server'],
  ['get wrong value', 'answer linearizability'],
  ['Why do we need a majority?', 'answer smaller-quorum'],
  ['who picks the leader', 'answer election'],
  ['panic: send on closed channel', 'answer closed-channel'],
  ['should the handler close its reply channel', 'answer closed-channel'],
  ['the entry is applied before I register the channel', 'answer register-after-start'],
  ['Start 之后才注册通道会怎样', 'answer register-after-start'],
])('“%s” is answered first by %s', (typed, id) => {
  expect(results(typed)[0]).toBe(id);
});

test.each([
  'append entries rejected by follower',
  'crash before persist',
  'partition heals but no leader',
  'restart loses the log',
  'all servers are candidates',
  'delay between heartbeats',
  'remove a server',
  'step down after vote',
  'back up nextIndex',
  'until the entry is safe',
  'help me with elections',
  'c1 waits forever',
  'help me',
])('“%s” begins like a command, but is none', (typed) => {
  expect(results(typed)).not.toContain(typed);
  expect(results(typed).length).toBeGreaterThan(0);
});

test.each(['crash 9', 'restart 2', 'add 8', 'c7 put x 1', 'drop m9999'])('“%s” is not offered, because the cluster would refuse it', (typed) => {
  expect(results(typed)).not.toContain(typed);
});

test('trying a command leaves the run as it is', () => {
  const engine = anEngine();
  const before = engine.export();
  tryOnCopy(engine, 'crash 2');
  expect(engine.export()).toBe(before);
});

test.each(['append entries rpc', 'append log entries', 'get elected', 'delete snapshot'])(
  '“%s” gets an answer before the request, unless a store has that key',
  (typed) => {
    expect(results(typed).slice(0, 2)).toEqual([expect.stringMatching(/^answer /), typed]);
    expect(results(typed, 'en', [typed.split(' ')[1]!])[0]).toBe(typed);
  },
);

test.each(['put x 1', 'put key value', 'get city', 'get sky', 'get x', 'append x 1', 'delete x', 'crash 2', 'Put(x, 1)', 'partition 1 2 | 3 4 5', 'until term 3', 'help put', 'bookmark first crash', 'add 6', 'all rest', 'delay 5ms 15ms'])(
  '“%s” is a command',
  (typed) => {
    expect(results(typed)[0]).toBe(typed);
  },
);

test.each([
  ['votedFor', { kind: 'lesson', id: 'who-may-lead', step: 3 }],
  ['leaderCommit', { kind: 'story', id: 'put-through-the-log', step: 7 }],
])('the answer for %s opens its step', (typed, action) => {
  const [first] = paletteResults(typed, {
    entries: [],
    library,
    recent: [],
    isCommand,
    hasKey: () => false,
    language: 'en',
    say: voice('en').say,
  });
  expect(first?.action).toEqual(action);
});

test.each([
  ['append twice', 'answer applied-twice'],
  ['6.5840', 'answer raft-lab'],
  ['snapshot', 'answer glossary snapshot'],
  ['what is a term?', 'answer glossary term'],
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
])('%s is the first result after a definition for its terms, also for those of earlier releases', (id, terms) => {
  const first = (typed: string) => results(typed)[library.definition(typed) ? 1 : 0];
  expect(terms.map((typed) => [typed, first(typed)])).toEqual(terms.map((typed) => [typed, id]));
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
