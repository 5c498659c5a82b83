/** The checks of the stages accept correct nodes, and fail at typical mistakes. `KVRAFT_SEEDS=0..200` tries more seeds. */
import { readFileSync } from 'node:fs';

import { expect, test, vi } from 'vitest';

import { MISTAKES } from '../../tests/stages/mistakes.ts';
import { ADAPTER, onlyStore, solution, STAGE_IDS } from '../../tests/stages/solution.ts';
import { loadNodeTools, type NodeExchange } from '../src/engine/node-tools.ts';

const tools = await loadNodeTools(
  new WebAssembly.Module(readFileSync(new URL('../../wasm/pkg/tools/kvraft_tools_bg.wasm', import.meta.url))),
);

const [FIRST = 0, END = 0] = (process.env['KVRAFT_SEEDS'] ?? '0..3').split('..').map(Number);
const SEEDS = Array.from({ length: END - FIRST }, (_, at) => FIRST + at);
const stageOf = (check: string): string => check.split('-', 1)[0] ?? '';
const upTo = (stage: string): string[] =>
  tools.checks().filter((check) => STAGE_IDS.indexOf(stageOf(check)) <= STAGE_IDS.indexOf(stage));
const STEERED = upTo('snapshots');
const OF_RAFT = STEERED.filter((check) => !/^(store|once|snapshots-(store|once))/.test(check));

/** The nodes of a script, without its loop over the standard input. */
function nodesOf(script: string): NodeExchange {
  const code = script.replace(/^if \(globalThis\.process\).*/ms, '').replace('export default ', '');
  // oxlint-disable-next-line typescript/no-implied-eval -- the scripts are those of these tests
  const Node = new Function(`'use strict'; ${code}; return ${/export default class (\w+)/.exec(script)?.[1]};`)();
  const lives: { step(line: unknown): object }[] = [];
  return (server, text) => {
    const line = JSON.parse(text);
    try {
      if (line.init) lives[server] = new Node(line.init);
      return JSON.stringify({ line: line.line, ...lives[server]?.step(line) });
    } catch (error) {
      return { reason: String(error) };
    }
  };
}

/** The first check that does not pass, with its sentence. */
function firstFailure(nodes: NodeExchange, checks: readonly string[], seeds = [0]) {
  for (const check of checks) {
    for (const seed of seeds) {
      for (let [part, parts] = [0, 1]; part < parts; part++) {
        const run = tools.check(check, String(seed), part, '', nodes);
        const { code, text } = run.headline ?? {};
        if (run.ending !== 'passed' && run.ending !== 'given') return { check, seed, code, text };
        parts = run.parts;
      }
    }
  }
  return undefined;
}

test.each(STAGE_IDS.slice(0, -1))('the solution of %s passes its stage, and fails the next', (stage) => {
  const [nodes, next = ''] = [nodesOf(solution(stage) + ADAPTER), STAGE_IDS[STAGE_IDS.indexOf(stage) + 1]];
  expect(firstFailure(nodes, upTo(stage), SEEDS)).toBeUndefined();
  const failure = firstFailure(nodes, upTo(next).slice(upTo(stage).length));
  expect(failure?.code).not.toBe('stage-not-reached');
  expect(stageOf(failure?.check ?? '')).toBe(next);
});

test('the last solution passes every stage', () => {
  expect(firstFailure(nodesOf(solution('hunt') + ADAPTER), upTo('hunt'))).toBeUndefined();
});

test('a store alone passes on our Raft, whose checks are left out', () => {
  const nodes = nodesOf(onlyStore() + ADAPTER);
  expect(firstFailure(nodes, STEERED, SEEDS)).toBeUndefined();
  expect(firstFailure(nodes, ['hunt-long'])).toBeUndefined();
  expect(STEERED.filter((check) => tools.check(check, '0', 0, '', nodes).ending === 'given')).toEqual(OF_RAFT);
  const careless = nodesOf(onlyStore().replace('waiter?.term === term', 'waiter') + ADAPTER);
  expect(firstFailure(careless, STEERED)?.code).toBe('stage-displaced');
});

test.each([[''], ['no-op prevote'], ['single lazy'], ['no-op prevote single lazy slow']])(
  'a correct node with the habits "%s" passes every check of Raft',
  (habits) => {
    vi.spyOn(process, 'argv', 'get').mockReturnValue(['', '', ...habits.split(' ')]);
    const nodes = nodesOf(readFileSync(new URL('../../tests/programs/raft.mjs', import.meta.url), 'utf8'));
    vi.restoreAllMocks();
    expect(firstFailure(nodes, OF_RAFT, SEEDS)).toBeUndefined();
    expect(firstFailure(nodes, ['store-put'])?.code).toBe('stage-no-service');
  },
);

test.for(MISTAKES)('%s', ([, stage, check, code, ...edits]) => {
  const failure = firstFailure(nodesOf(solution(stage, ...edits) + ADAPTER), upTo(stage));
  expect([failure?.check, failure?.code?.replace('stage-', '')], failure?.text).toEqual([check, code]);
});

test('a run that fails on the rule of another check has the hints of that one', () => {
  const hinting = (check: string, stage: string, ...edits: (readonly [string, string])[]) =>
    tools.check(check, '0', 0, '', nodesOf(solution(stage, ...edits) + ADAPTER)).hinting;
  expect(hinting('copy-send', 'commit', ['this.lastApplied += 1', 'this.lastApplied = index'])).toBe('commit-leader');
  expect(hinting('repair-replace', 'safe', ['request.lastLogTerm === this.log.lastTerm && ', ''])).toBe(
    'safe-last-term',
  );
  const confirmsAll = ['request.prevLogIndex + request.entries.length', 'this.log.lastIndex'] as const;
  const lazy = ['for (const peer of this.peers) this.replicate(peer); // at once', ''] as const;
  expect(hinting('copy-send', 'commit', confirmsAll, lazy)).toBe('commit-late');
});
