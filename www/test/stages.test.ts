// @module-tag tools
/** The table of the stages, the starter, and what the editor makes of a text. */
import { existsSync, readFileSync } from 'node:fs';
import { runInThisContext } from 'node:vm';

import { javascript } from '@codemirror/lang-javascript';
import { EditorState } from '@codemirror/state';
import { afterEach, expect, test, vi } from 'vitest';

import { ADAPTER, solution } from '../../tests/stages/solution.ts';
import { loadNodeTools } from '../src/engine/node-tools.ts';
import { API } from '../src/i18n/stage-api.ts';
import { STARTER_COMMENTS } from '../src/i18n/stage-words.ts';
import { firstRuleOf, ruleOf, RULES } from '../src/own-raft/editor/hints.ts';
import { methodsOf } from '../src/own-raft/editor/methods.ts';
import { ourMethods, ourSolution } from '../src/own-raft/editor/ours.ts';
import { notePassed, passed, stageToGoOn } from '../src/own-raft/editor/passed.ts';
import { addressOf, stageIn, STAGES } from '../src/own-raft/editor/stages.ts';
import { starter, withAdapter, withoutAdapter } from '../src/own-raft/editor/starter.ts';
import { warningsOf } from '../src/own-raft/editor/warnings.ts';
import { record } from '../src/own-raft/sandbox/inside/lines/recorder.ts';
import { Values } from '../src/own-raft/sandbox/inside/lines/values.ts';
import { ENDLESS } from '../src/own-raft/sandbox/limits.ts';

const tools = await loadNodeTools(
  new WebAssembly.Module(readFileSync(new URL('../../wasm/pkg/tools/kvraft_tools_bg.wasm', import.meta.url))),
);
const methods = (doc: string) => methodsOf(EditorState.create({ doc, extensions: javascript() }));
const CHECKS = STAGES.flatMap(({ checks }) => checks);

afterEach(() => void vi.unstubAllGlobals());

test('the table has the checks of the core, and lessons that exist', () => {
  expect(STAGES.map(({ id }) => id).join(' ')).toBe(
    'vote lead copy commit repair safe restart store once snapshots hunt',
  );
  expect(CHECKS.map(({ id }) => id)).toEqual(tools.checks());
  for (const { id, checks, lesson } of STAGES) {
    expect([2, 3, 4, 5, 6, 7, 8, 9], id).toContain(checks.length);
    expect(checks.filter((check) => !check.id.startsWith(`${id}-`))).toEqual([]);
    expect(existsSync(new URL(`../public/lessons/en/${lesson}.md`, import.meta.url)), lesson).toBe(true);
  }
});

test('each stage has rules with three hints, and each sentence about a breach has one of them', () => {
  const read = (name: string) =>
    readFileSync(new URL(`../../core/debugger/src/node/stages/${name}`, import.meta.url), 'utf8');
  const ofCheckers = [...read('rules.rs').matchAll(/^ {4}\("[\w-]+", &\[(.*)\]\),$/gm)].flatMap(
    ([, codes]) => JSON.parse(`[${codes}]`) as string[],
  );
  const ofScripts = read('words.rs')
    .split('// Elections.')[1]!
    .match(/stage-[\w-]+/g)!;
  // Notes carry their own advice, and the last two sentences are about the program.
  const without = /unheeded|timer-on-refusal|term-not-saved|log-not-shown|no-service/;
  expect(ofCheckers.length).toBeGreaterThan(50);
  expect([...ofCheckers, ...ofScripts].filter((code) => !without.test(code) && !ruleOf(code))).toEqual([]);
  const sentences = RULES.flatMap((rule) => rule.sentences);
  expect(sentences).toEqual([...new Set(sentences)]);
  expect(RULES.filter(({ hints }) => hints.length !== 3)).toEqual([]);
  expect(STAGES.filter((stage) => !firstRuleOf(stage))).toEqual([]);
});

test('each text of the table has a Chinese one with the same code in it', () => {
  const code = (text: string) => [...new Set(text.match(/`[^`]*`/g))].sort();
  const texts = STAGES.flatMap(({ name, title, task, rules }) => [name, title, task, ...rules]);
  for (const text of [
    ...texts,
    ...CHECKS.map(({ name }) => name),
    ...RULES.flatMap(({ name, hints }) => [name, ...hints]),
  ]) {
    expect(text['zh-CN'], text.en).toMatch(/\p{Script=Han}/u);
    expect(code(text['zh-CN']), text.en).toEqual(code(text.en));
  }
});

test('each comment of the starter has its Chinese', () => {
  expect(Object.keys(STARTER_COMMENTS)).toEqual(starter('en').match(/(?<=\/\/ ).*/g));
  expect(starter('zh-CN').replaceAll(/\/\/.*/g, '')).toBe(starter('en').replaceAll(/\/\/.*/g, ''));
});

test('the methods that the table names are empty in the starter, and written in their solution', () => {
  const empty = (text: string) => methods(text).flatMap(({ name, isEmpty }) => (isEmpty ? [name] : []));
  for (const stage of STAGES) {
    const named = [...stage.methods, ...stage.checks.flatMap((check) => check.methods)];
    expect(empty(starter('en'))).toEqual(expect.arrayContaining(named));
    expect(empty(solution(stage.id)).filter((name) => named.includes(name))).toEqual([]);
  }
});

/** Runs a text with the adapter as the sandbox does, and returns what a last line gives. */
function evaluate(text: string, last: string, recorder = record('a', text + ADAPTER)): unknown {
  const code = recorder.code.replace(/^if \(globalThis\.process\).*/ms, '').replace('export default ', '');
  return runInThisContext(`(() => { ${code}; return ${last} })()`);
}

test('the explained names are those that the adapter has', () => {
  const names = (group: keyof typeof API) =>
    API[group].items.map(([signature]) => /\w+/.exec(signature)?.[0] ?? '').sort();
  const own = (base: string) =>
    `(node = new Node({ me: 0, servers: 3 }), [new ${base}(), ${base}.prototype].flatMap(Object.getOwnPropertyNames))`;
  const found = (base: string) =>
    (evaluate('', own(base)) as string[]).filter((name) => !/constructor|toString|toJSON|length/.test(name)).sort();
  expect([found('Server'), found('Service'), found('Log')]).toEqual([names('server'), names('service'), names('log')]);
});

test.each(['a b', '100%', '', '{ } %20', '天\n气'])('the value %j comes through the log as it is', (value) => {
  const request = { client: 1, number: 2, op: 'put', key: value, value };
  expect(evaluate('', `decoded(encoded(${JSON.stringify(request)}))`)).toEqual(request);
});

test('a file gets the adapter once, and loses it also with other line ends', () => {
  const [text, node] = [starter('en'), 'export default class Raft { step() {} }'];
  const file = withAdapter(text);
  expect([file, withAdapter(file), withAdapter(node)]).toEqual([text + ADAPTER, file, node]);
  expect([withoutAdapter(file), withoutAdapter(file.replaceAll('\n', '\r\n'))]).toEqual([text, text]);
  expect(withoutAdapter(`${file}// mine`)).toBe(`${file}// mine`);
});

test('a missing brace is reported in the text, not in the adapter', () => {
  const text = 'class Raft extends Server {\n  onStart() {\n}\n';
  expect(() => record('a', text + ADAPTER)).toThrow(
    expect.objectContaining({ stop: expect.objectContaining({ line: 4 }) }),
  );
});

test('an endless loop ends at the limit, also with an empty body', () => {
  const text = 'function spin() { while (true) {} }';
  const recorder = record('a', text + ADAPTER);
  recorder.limit(1000);
  expect(() => evaluate(text, 'spin()', recorder)).toThrow(ENDLESS);
});

test('the lines of a step show what they are given, read, change and return', () => {
  const text = `class Raft extends Server { currentTerm = 1; role = 'follower'; commitIndex = 0; log = new Log(); onStart() {}
onRequestVote(from, request) {
if (request.term > this.currentTerm) this.currentTerm = request.term;
for (const command of 'ab') this.log.append({ term: 1, command });
if (from === 7 && this.role) return this.commitIndex;
return { term: this.currentTerm };
} }`;
  const [recorder, values] = [record('a', text + ADAPTER), new Values(new Set([2]))];
  const node = evaluate(text, 'new Node({ me: 0, servers: 3 })', recorder) as {
    step(line: object): object;
    watched: [];
  };
  node.step({ now: 0, init: { saved: { log: [] } } });
  const input = { line: 2, now: 0, from: 1, message: { kind: 'vote', to: 0, term: 3 } };
  recorder.observer = values;
  recorder.begin(input, () => node.watched);
  recorder.end(node.step(input));
  expect(values.of([2])).toEqual([
    [2, 'from: 1, request: {term: 3}'],
    [3, 'currentTerm: 1 → 3'],
    [4, "command: 'b', log: [] → [a b]"],
    [5, "role: 'follower'"],
    [6, '↩ {term: 3}'],
  ]);
});

test('each stage has an address, which keeps an embedded page embedded', () => {
  for (const stage of STAGES) expect(stageIn(addressOf(stage, ''))).toBe(stage);
  expect([stageIn('#build&stage=voet'), addressOf(STAGES[0], '#build&embed')]).toEqual([
    undefined,
    '#build&stage=vote&embed',
  ]);
});

test('a passing text is kept, in a full storage for as long as the tab', () => {
  const kept = new Map([['kvraft-lab.stage.vote', '{"version":1,"name":"raft.mjs","text":"// first"}']]);
  const storage = {
    getItem: (key: string) => kept.get(key),
    setItem: (key: string, value: string) => kept.set(key, value),
  };
  vi.stubGlobal('localStorage', storage);
  expect([passed('vote')?.text, stageToGoOn().id]).toEqual(['// first', 'lead']);
  notePassed(STAGES[1]!, { name: 'a', text: 'b' });
  const stored = kept.get('kvraft-lab.stage.lead');
  expect(JSON.parse(stored!)).toMatchObject({ version: 1, name: 'a', text: 'b' });
  storage.setItem = () => expect.unreachable();
  notePassed(STAGES[1]!, { name: 'a', text: 'c' });
  expect([passed('lead')?.text, kept.get('kvraft-lab.stage.lead')]).toEqual(['c', stored]);
});

test('a printed log shows its entries', () => {
  const filled = "{ const log = new Log(); log.append({ term: 1, command: 'a' }); return JSON.stringify(log); }";
  expect(evaluate('', `(() => ${filled})()`)).toContain('"entries":[{"term":1,"command":"a"}]');
});

const warned = (doc: string) =>
  warningsOf(EditorState.create({ doc, extensions: javascript() })).map(({ name }) => name);

test.each(STAGES)('our methods of $id have their helpers and no marks, and our solution has no warning', (stage) => {
  const shown = ourMethods(stage, starter('en'));
  const names = methods(shown).map(({ name }) => name);
  expect(names).toEqual(expect.arrayContaining([...stage.methods]));
  for (const helper of ['seeTerm', 'save', 'replicate', 'resetElectionTimer'])
    if (shown.includes(`this.${helper}(`)) expect(names).toContain(helper);
  expect(ourSolution(stage)).not.toContain('//');
  expect(warned(ourSolution(stage))).toEqual([]);
});

test('other randomness, another clock and a field that is never assigned get a warning', () => {
  const body =
    'Math.random(); Date.now(); this.term += this.me; [this.a, this.b] = [1, 2]; this.c ??= this.a; // this.d';
  expect(warned(`class Raft extends Server { onStart() { ${body}\n} }`)).toEqual([
    'Math.random',
    'Date.now',
    'this.term',
  ]);
});
