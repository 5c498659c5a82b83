// @module-tag tools
import { readFileSync, readdirSync } from 'node:fs';

import { beforeAll, expect, test, vi } from 'vitest';

import { Challenge, Session, initSync, random_seed, recognize } from '../../wasm/pkg/page/kvraft_wasm.js';
import { HistoryFile, Shrinker, initSync as initTools } from '../../wasm/pkg/tools/kvraft_tools.js';
import { simulatorCatalogue } from '../scripts/test/catalogue.mjs';
import { parsePageCommand } from '../src/player/console-commands.ts';
import { LabError, mistake, toLabError } from '../src/engine/errors.ts';
import { decodeFrame } from '../src/engine/frame.ts';
import { errorText, loadLanguage } from '../src/i18n/translate.ts';
import { errors } from '../src/i18n/zh-cn/errors.ts';
import { LessonError } from '../src/lessons/block-lines.ts';
import { notWatching, requestOf } from '../src/own-raft/watch/request.ts';
import { conditionIn } from '../src/simulation/run-until.ts';
import { notText } from '../src/engine/file-text.ts';

// Every error is explained completely in the reader's language: the examples below cause one error of each kind.

beforeAll(async () => {
  initSync({ module: readFileSync(new URL('../../wasm/pkg/page/kvraft_wasm_bg.wasm', import.meta.url)) });
  initTools({ module: readFileSync(new URL('../../wasm/pkg/tools/kvraft_tools_bg.wasm', import.meta.url)) });
  await loadLanguage('zh-CN');
});

const thrown = (call: () => unknown): LabError => {
  try {
    call();
  } catch (error) {
    return toLabError(error);
  }
  throw new Error('this should have been refused');
};

const options = { servers: 3, clients: 2, seed: '1', request_timeout: 8000 };

/** The error of a command, after other commands and some time. */
const line = (text: string, ...before: readonly string[]) => (): LabError => {
  const session = new Session(options);
  session.advance(1000, 100_000);
  for (const each of before) session.run(each);
  return thrown(() => session.run(text));
};

const file = (value: unknown) => (): LabError =>
  thrown(() => Session.play(typeof value === 'string' ? value : JSON.stringify(value)));
const scenario = (more: object) => file({ format: 1, ...more });
const link = (text: string) => (): LabError => thrown(() => Session.open_link(text));
const start = (more: object) => (): LabError => thrown(() => new Session({ ...options, ...more } as typeof options));
const brought = (text: string) => (): LabError => thrown(() => recognize(text));
const until = (text: string) => (): LabError => thrown(() => conditionIn(text));
const command = (text: string) => (): LabError => thrown(() => parsePageCommand(text));
/** The error of a scenario that fails while it is played. */
const trouble = (more: object) => (): LabError => {
  const session = Session.play(JSON.stringify({ format: 1, until: 500, ...more }));
  session.seek(500);
  const [first] = session.troubles();
  return toLabError(first?.why);
};
/** The error of a command on a message in flight, possibly after other commands on it. */
const held = (line: string, ...before: readonly string[]) => (): LabError => {
  const session = new Session(options);
  session.advance(1000, 100_000);
  session.run('put x 1');
  const [message] = decodeFrame(session.frame()).messages;
  for (const each of before) session.run(`${each} m${message?.id}`);
  return thrown(() => session.run(`${line} m${message?.id}`));
};
const challenge = (recording: object, own: object = {}) => (): LabError => {
  const begin = { format: 1, until: 500, servers: 3 };
  const goal = { that: { leader: 'any' }, say: { en: 'A leader.', 'zh-CN': '有领导者。' } };
  const judge = new Challenge(
    JSON.stringify({ format: 1, id: 'x', title: 'x', caption: 'x', level: 1, moves: 1, allow: ['crash', 'pause'], goals: [goal], start: { ...begin, ...own } }),
  );
  const view = judge.judge(JSON.stringify({ ...begin, ...recording }));
  return toLabError(view.refusal);
};
const attempt = (...lines: readonly string[]) => challenge({ steps: [{ at: 9, do: lines }] });

const leader = (session: Session): number => Number(session.frame()[10 + 5]);

const CORPUS: Readonly<Record<string, readonly (() => LabError)[]>> = {
  // Commands.
  'empty-line': [line('')],
  'unknown-command': [line('crush 3'), line('frobnicate')],
  'missing-argument': [
    ...['put', 'put x', 'append x', 'cas x', 'cas x 1', 'crash', 'crash 1 after', 'cut c1', 'partition 1 |', 'oneway 1 2'].map((it) => line(it)),
    ...['delay', 'loss', 'bandwidth', 'order', 'lie 1', 'clock 1', 'drop', 'put x 1 at', 'work 1 2 keys', 'get x via'].map((it) => line(it)),
    command('goto'),
    until('until'),
  ],
  'extra-argument': [line('put x a b'), line('crash 3 4'), command('play now'), until('until leader 1 x')],
  'not-a-number': [
    ...['crash -1', 'loss 2.55', 'delay a b', 'drop x', 'crash 1 after x', 'bandwidth x', 'clock 1 x', 'work 1 2 keys x'].map((it) => line(it)),
    line('put x 1 at y'),
    until('until term x'),
  ],
  'unexpected-word': [line('lie 2 maybe'), line('order lifo'), line('get x via air'), line('all put x 1'), until('until moon')],
  'no-leader': [line('crash leader', 'crash 1', 'crash 2', 'crash 3')],
  'unclosed-quote': [line('put "x 1')],
  'stray-quote': [line('put a"b 1')],
  'bad-escape': [line('put "a\\q" 1'), line('put "a\\u{110000}" 1')],
  'too-many-lines': [line('put x 1\n'.repeat(1001))],
  'bad-speed': [command('speed 0')],
  'bad-time': [
    command('goto x'),
    (): LabError => mistake('bad-time', 'That is more than an hour beyond what has been seen: {end} ms.', { end: '5', usage: 'goto 9' }),
  ],
  'bad-seed': [command('seed -1'), start({ seed: '-1' })],

  // Actions that are not possible now.
  'no-such-server': [line('crash 9'), line('put x 1 @9'), line('add 9')],
  'already-voter': [line('add 1')],
  'not-member': [
    (): LabError => {
      const session = Session.play(JSON.stringify({ format: 1, servers: 3, members: 2 }));
      session.advance(1000, 100_000);
      return thrown(() => session.run('remove 3'));
    },
  ],
  'not-voter': [
    (): LabError => mistake('not-voter', '{server} has no vote, so it cannot lead. `{line}` gives it one.', { server: 'S1', line: 'add 1' }),
  ],
  'no-such-client': [line('c9 put x 1'), (): LabError => thrown(() => new Session({ ...options, clients: 0 }).run('put x 1'))],
  'already-crashed': [line('crash 1', 'crash 1')],
  'not-crashed': [line('restart 1')],
  'already-paused': [line('pause 1', 'pause 1')],
  'not-paused': [line('resume 1')],
  'not-running': [line('timeout 1', 'crash 1')],
  'is-leader': [line('timeout leader')],
  'leads-already': [line('transfer leader')],
  'not-leading': [
    (): LabError => {
      const session = new Session(options);
      session.advance(1000, 100_000);
      return thrown(() => session.run(`heartbeat ${(leader(session) % 3) + 1}`));
    },
  ],
  'not-calling': [line('c1 again')],
  'change-refused': [
    line('members 2 3', 'members 1 2'),
    (): LabError => {
      const session = Session.play(JSON.stringify({ format: 1, servers: 3, config: { joint_consensus: false } }));
      session.advance(1000, 100_000);
      return thrown(() => session.run('members 1'));
    },
  ],
  'same-server': [line('cut 1 1')],
  'no-link': [line('cut c1 c2')],
  'repeated-server': [line('partition 1 2 | 2 3'), line('bridge 1 1 | 1 2')],
  'no-bridge': [line('bridge 1 | 2 3')],
  // A command always names a server; only a program in Rust can leave a side empty (tests/tests/scenarios/errors.rs).
  'empty-group': [(): LabError => mistake('empty-group', 'A side of a partition needs at least one server.')],
  'out-of-range': [
    ...['delay 5 99999', 'loss 101', 'duplicate 101', 'late 101', 'reorder 101', 'clock 3 0', 'clock 3 9999', 'bandwidth 0'].map((it) => line(it)),
    ...['disk 5 99999', 'c1 work 1 99999', 'c1 work 1 2 keys 0', 'c1 work 1 2 keys 9999', 'c1 patience 0', 'c1 retry 9999999'].map((it) => line(it)),
  ],
  'reversed-range': [line('delay 30 10'), line('disk 30 10'), line('c1 work 30 10')],
  'key-empty': [line('put "" 1')],
  'key-too-long': [line(`put ${'k'.repeat(1025)} 1`)],
  'value-too-long': [line(`put x ${'v'.repeat(1_048_577)}`)],
  'queue-full': [line('put x 1', 'pause 1', 'pause 2', 'pause 3', ...Array.from({ length: 1001 }, () => 'put x 1'))],
  'memory-full': [
    (): LabError => {
      const session = new Session(options);
      session.limit_memory(0);
      return thrown(() => session.advance(1000));
    },
  ],
  'bad-shares': [line('c1 work 1 2 gets 10')],
  'disk-full': [line('restart 1', 'full 1 on', 'crash 1')],
  'no-such-message': [line('drop m999999')],
  'not-on-its-way': [line('drop m1')],
  'already-held': [held('hold', 'hold')],
  'not-held': [held('release'), held('release', 'hold', 'release')],

  // Files.
  'not-json': [
    ...['', '[1', '{', '{"a', '{"a"', '{"a"1}', '{"a":1 "b"}', '[1 2]', 'tru', 'x', '{"a":"\\q"}', '-', '1e999', '["\\ud800"]', '["\u0001"]'],
    ...['{1:2}', '[1,]', '{"a":1,}', '1 2', '["\\u12"]', '["\\ud800\\u0020"]', '"\\uD800x"', '['.repeat(200)],
  ].map((text) => file(text)),
  'too-long': [file(' '.repeat(16_777_217))],
  'unknown-key': [scenario({ serverz: 3 }), scenario({ qqqqqqqq: 3 }), scenario({ config: { zzzzzzzz: 1 } })],
  'unknown-word': [scenario({ preset: 'productoin' }), scenario({ preset: 'qqqqqqqq' }), scenario({ bugs: ['qqqqqqqqqqqq'] })],
  'missing-key': [file({}), scenario({ expect: [{ by: 3 }] })],
  'wrong-type': [
    file([]),
    ...[{ servers: 99 }, { servers: 'x' }, { seed: -1 }, { id: 'A b' }, { title: 3 }, { steps: {} }, { steps: [{ at: -1 }] }, { preset: 3 }, { bugs: 3 }],
    { steps: [{ do: 3 }] },
    { config: { pre_vote: 1 } },
    { config: { election_timeout: [3, 1] } },
    { config: { election_timeout: { a: 1 } } },
    { config: { lease_drift: 1000 } },
    { config: { heartbeat_interval: 0 } },
    { network: { loss: 101 } },
    { network: { bandwidth: [] } },
    { deviations: { S9: {} } },
    { deviations: 3 },
    { logs: { S1: { voted_for: 9 } } },
    { logs: { S1: { entries: [null] } } },
    { steps: [{ when: { leader: 9 } }] },
    { steps: [{ when: { up: 'S9' } }] },
    { steps: [{ when: { converged: false } }] },
    { steps: [{ when: { returned: 'C9' } }] },
    { clients: 0, steps: [{ when: { returned: 'C1' } }] },
    { steps: [{ when: { sent: 'RequestVote', from: 'X' } }] },
    { steps: [{ when: { store: 'k'.repeat(2000) } }] },
    { steps: [{ when: { not: nested(40) } }] },
  ].map((more) => (typeof more === 'function' ? more : scenario(more))),
  'no-choice': [scenario({ steps: [{ when: {} }] })],
  'two-choices': [scenario({ steps: [{ when: { leader: 'any', converged: true } }] }), scenario({ steps: [{ at: 1, when: { leader: 'any' } }] })],
  'contradiction': [
    scenario({ servers: 3, members: 5 }),
    scenario({ config: { election_timeout: 0 } }),
    scenario({ logs: { S1: { entries: [0, 1] } } }),
    scenario({ logs: { S1: { entries: [2], term: 1 } } }),
    scenario({ steps: [{ after: 3, do: 'heal' }] }),
  ],
  'other-version': [file({ format: 9 })],
  'link-bad-character': [link('A!')],
  'link-other-version': [link('CQAA')],
  'link-damaged': [link('AQAA'), link('')],
  'not-a-run': [brought('hello')],
  'file-empty': [brought(' ')],
  'file-encoding': [brought('PK\x03\x04\x14\0'), notText],
  'file-trace': [brought('{"tag":"trace","event":{}}')],
  'many-links': [brought('#r=AQAAAAAAAA #r=AQBBBBBBBB')],
  'file-history': [(): LabError => mistake('file-history', 'This is no scenario. Drop it on the page of KVRaft Lab to see it.')],
  'history-line': [
    '', '{"client":', '{"client":1,"call":1,"op":"take","key":"x"}', '{"client":1,"call":1,"op":"get","key":3}', '{:process 1, :type :sometimes}',
    '{"client":1,"call":9,"return":1,"op":"get","key":"x","answer":"no-key"}', '{"client":1,"call":1,"op":"get","key":"x","colour":"red"}', 'hello',
  ].map((text) => (): LabError => thrown(() => new HistoryFile(text))),
  'scenario-missing': [(): LabError => mistake('scenario-missing', 'There is no scenario “{id}” here.', { id: 'x' })],
  'scenario-unreachable': [
    (): LabError => mistake('scenario-unreachable', 'There is no file at {url}.', { url: 'https://x.org/' }),
    (): LabError => mistake('scenario-unreachable', '“{found}” is no address.', { found: 'x:' }),
    (): LabError => mistake('scenario-unreachable', '{address} lacks {header}.', { address: 'https://x.org/', header: 'Access-Control-Allow-Origin' }),
    (): LabError => new LabError({ code: 'scenario-unreachable' }, 'The scenario could not be fetched: Failed to fetch.'),
  ],
  'too-many-steps': [trouble({
      rules: [
        { whenever: { down: 1 }, do: 'restart 1', times: 1_000_000 },
        { whenever: { up: 1 }, do: 'crash 1', times: 1_000_000 },
      ],
    })],

  // Sizes of a cluster.
  'bad-servers': [start({ servers: 99 }), start({ members: 9 })],
  'bad-clients': [start({ clients: 99 })],
  'bad-options': [start({ request_timeout: 0 }), start({ server: 3 }), start({ servers: '3' }), start({ seed: 7 }), start({ production: 1 }), (): LabError => thrown(() => new Session({}).advance(-1)), (): LabError => thrown(() => new Session({}).seek(Number.NaN))],

  // Lessons and challenges.
  'not-allowed': [(): LabError => mistake('not-allowed', 'The challenge does not allow this.')],
  'gzip-damaged': [(): LabError => mistake('gzip-damaged', 'The gzip file is incomplete or damaged. Copy or pack it again.')],
  'no-moves-left': [(): LabError => mistake('no-moves-left', 'The challenge allows no more actions.')],
  'lesson-halts': [(): LabError => mistake('lesson-halts', 'In a lesson time stops where the lesson says.')],
  'lesson-missing': [(): LabError => mistake('lesson-missing', 'There is no lesson “{id}” here.', { id: 'x' })],
  'lesson-mistake': [(): LabError => new LessonError('a.txt', 3, 'Expected an object.').placed],
  'dropped-missing': [(): LabError => mistake('dropped-missing', 'This browser does not have the file of “{name}”.', { name: 'x' })],
  'challenge-missing': [(): LabError => mistake('challenge-missing', 'There is no challenge “{id}” here.', { id: 'x' })],
  'other-start': [challenge({ seed: 7 })],
  'forbidden': [attempt('heal')],
  'too-many-moves': [attempt('crash 1', 'crash 2')],
  // In the challenge, the server has crashed just before.
  'impossible': [challenge({ steps: [{ at: 310, do: 'pause 1' }] }, { steps: [{ at: 300, do: 'crash 1' }] })],

  // Errors of the page and its environment.
  'no-violation': [(): LabError => thrown(() => new Shrinker(JSON.stringify({ format: 1, until: 500 })))],
  'no-such-branch': [(): LabError => thrown(() => new Session(options).compare(0, 7))],
  'no-randomness': [
    (): LabError => {
      vi.stubGlobal('crypto', undefined);
      try {
        return thrown(random_seed);
      } finally {
        vi.unstubAllGlobals();
      }
    },
  ],
  'only-requests': [(): LabError => thrown(() => requestOf('crash 1'))],
  'bad-request': [(): LabError => thrown(() => requestOf('put x'))],
  'not-watching': [notWatching],
  'load': [(): LabError => mistake('load', 'The core is not there yet.')],
  'internal': [(): LabError => toLabError(new TypeError('x is not a function'))],
};

function nested(depth: number): object {
  return depth === 0 ? { leader: 'any' } : { not: nested(depth - 1) };
}

/** Latin words allowed in a Chinese sentence: parts of the facts, and words of the command language and of files. */
const ALLOWED = new Set(
  [
    ...['KVRaft', 'Lab', 'UTF', 'JSON', 'URL', 'Unicode', 'MiB', 'ms', 'true', 'false', 'null', 'leader', 'on', 'off', 'any', 'fifo', 'log', 'index', 'lease', 'version'],
    ...['Jepsen', 'Lines', 'Porcupine', 'invoke', 'ok', 'fail', 'info', 'get', 'put', 'append', 'delete', 'cas', 'op', 'call', 'return', 'client'],
    ...['unlimited', 'gets', 'puts', 'appends', 'partition', 'after', 'at', 'en', 'zh', 'CN', 'n', 't', 'u', 'F', 'S', 'm', 'c', 'r', 'C'],
  ],
);

function strangeWords(error: LabError, text: string): readonly string[] {
  const told = Object.values(error.facts)
    .filter((fact): fact is string => typeof fact === 'string')
    .join(' ');
  const words = text.match(/[A-Za-z]+/g) ?? [];
  return words.filter((word) => !ALLOWED.has(word) && !told.includes(word));
}

const cases = Object.entries(CORPUS).flatMap(([code, makers]) => makers.map((make, i) => [code, i, make] as const));

test.each(cases)('%s (%i) is told whole, in both languages', (code, _, make) => {
  const error = make();
  expect([error.code, error.message]).toEqual([code, expect.any(String)]);
  const english = errorText(error, 'en');
  const chinese = errorText(error, 'zh-CN');
  expect(english).not.toMatch(/\{[a-z]+\}/);
  expect(chinese).toMatch(/\p{Script=Han}/u);
  expect(chinese).not.toMatch(/\{[a-z]+\}|undefined/);
  expect([chinese, strangeWords(error, chinese)]).toEqual([chinese, []]);
});

/** The error codes that a source file of the page throws. */
function codesOf(path: string): readonly string[] {
  const named = /(?:mistake\(|wrong\(|code: )\s*['"]([a-z-]+)['"]/g;
  return [...read(path).matchAll(named)].map(([, code = '']) => code);
}

const read = (path: string): string => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');
const filesIn = (folder: string, kind: string): readonly string[] =>
  readdirSync(new URL(`../../${folder}`, import.meta.url), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith(kind))
    .map((name) => `${folder}/${name}`);

const catalogue = await simulatorCatalogue();

test('every code has a text, and an example here', () => {
  const sources = filesIn('www/src', '.ts').filter((path) => !path.includes('/embed/') && !path.includes('/i18n/'));
  // The errors of traces are tested in own-raft.test.ts. The page uses nothing of `manual`.
  const codes = new Set([...catalogue.errors, ...sources.flatMap(codesOf)]);
  expect(codes.size).toBeGreaterThan(60);
  expect([...codes].filter((code) => errors.sentences[code] === undefined)).toEqual([]);
  expect([...codes].filter((code) => (CORPUS[code] ?? []).length === 0)).toEqual([]);
  expect(Object.keys(errors.sentences).sort()).toEqual(Object.keys(CORPUS).sort());
});

test("every word in the core's errors has a text, and no text is unused", () => {
  const { words } = catalogue;
  expect(words.length).toBeGreaterThan(60);
  expect(words.filter((word) => errors.words[word] === undefined)).toEqual([]);
  const own = Object.keys(errors.words).filter((word) => /^[a-z-]+$/.test(word));
  expect(own.filter((word) => !words.includes(word))).toEqual([]);
});

test('a sentence contains the facts of its error, none of them twice', () => {
  const told = line('crash 9')();
  expect(told.facts).toEqual({ server: '9', servers: '3' });
  expect(errorText(told, 'zh-CN')).toBe('没有服务器 9；服务器为 1 到 3。');
  const wrong = scenario({ config: { lease_drift: 1000 } })();
  expect(wrong.path).toBe('config.lease_drift');
  expect(wrong.facts['expected']).toEqual(['between', 'null']);
  expect(errorText(wrong, 'en')).toBe(wrong.message.slice('config.lease_drift: '.length));
  const placed = scenario({ steps: [{ do: 'crush 1' }] })();
  expect(errorText(placed, 'zh-CN')).toBe('没有“crush”这个命令。是否应为“crash”？（第 1 列）');
  expect(errorText(new LabError({ code: 'brand-new' }, 'Something new.'), 'zh-CN')).toBe('Something new.');
});

test('a reason that is another error is translated, too', () => {
  const error = new LabError(
    { code: 'impossible', facts: { action: 'crash 1', tick: '9', why: ['already-crashed'], server: 'S1' } },
    '`crash 1` at 9 ms cannot be done: S1 has already crashed.',
  );
  expect(errorText(error, 'zh-CN')).toBe('9 ms 时的“crash 1”无法执行：S1 已经崩溃。');
});
