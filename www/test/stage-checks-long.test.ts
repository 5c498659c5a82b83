// @module-tag long
/** The tests of the stages' checks that run many searches: a second solution, the last stage, and the hints. */
import { expect, test } from 'vitest';

import { BACK, HINTED } from '../../tests/stages/mistakes.ts';
import { ADAPTER, solution, SOLUTIONS, STAGE_IDS } from '../../tests/stages/solution.ts';
import { ruleOf } from '../src/own-raft/editor/hints.ts';
import { cutSolution } from '../src/own-raft/editor/solution-cut.ts';
import { firstFailure, nodesOf, scriptsUpTo, stageOf, upTo } from './stage-runs.ts';
import { SEARCH_SEEDS, SEEDS } from './stage-seeds.ts';

test.each(STAGE_IDS.slice(0, -1))('a second solution passes the stage %s if it stops there', (stage) => {
  const [nodes, notes] = [nodesOf(cutSolution(SOLUTIONS.second, STAGE_IDS, stage) + ADAPTER), [] as string[]];
  expect(firstFailure(nodes, scriptsUpTo(stage), [0], notes)).toBeUndefined();
  expect(firstFailure(nodes, [`${stage}-search`], SEARCH_SEEDS, notes)).toBeUndefined();
  expect(notes).toEqual([]);
});

test('the last solution passes every stage', () => {
  const nodes = nodesOf(solution('hunt') + ADAPTER);
  expect(firstFailure(nodes, scriptsUpTo('snapshots'), SEEDS.slice(1))).toBeUndefined();
  expect(firstFailure(nodes, upTo('hunt'))).toBeUndefined();
});

test.for(HINTED)('%s: it fails in %s, with the hints of %s', ([, stage, rule, ...edits]) => {
  const failure = firstFailure(nodesOf(solution(stage, ...edits) + ADAPTER), [
    ...scriptsUpTo(stage),
    `${stage}-search`,
  ]);
  expect([stageOf(failure?.check ?? ''), ruleOf(failure?.code ?? '')?.id], failure?.text).toEqual([stage, rule]);
});

test.for([
  ['a leader that it has not voted for', 'this.votedFor !== null && this.votedFor !== from && this.currentTerm > 2'],
  ['every leader that it has not voted for', 'this.votedFor !== from'],
  ['a request without entries after a new term', 'entries.length === 0 && this.currentTerm > 2'],
  [
    'a request that begins before its last entry',
    'entries.length > 0 && this.log.termAt(prevLogIndex + 1) < entries[0].term',
  ],
  ['index 0 beside a log', 'prevLogIndex === 0 && this.log.lastIndex > 0 && this.log.termAt(1) !== entries[0]?.term'],
])('a follower that refuses %s gets a hint about the follower', ([, condition]) => {
  const refusal = ['if (!fits) return', `if (!fits || (${condition})) return`] as const;
  const failureOf = (back: string) =>
    firstFailure(nodesOf(solution('repair', refusal, [BACK, back]) + ADAPTER), upTo('repair'));
  const failure = failureOf('this.nextIndex[from] = Math.max(1, request.prevLogIndex);');
  expect(ruleOf(failure?.code ?? '')?.hints[0]?.en, failure?.text).toMatch(/follower.*(right|refuse)/);
  // Without that limit, the leader's code throws, and an exception has no hints.
  expect(failureOf(BACK)?.text).toMatch(/look at the follower/);
});
