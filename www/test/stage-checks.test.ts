// @module-tag tools
/** The checks of the stages accept correct nodes, and fail at typical mistakes. `KVRAFT_SEEDS=0..200` tries more seeds. */
import { readFileSync } from 'node:fs';

import { expect, test, vi } from 'vitest';

import { MISTAKES, NOTED, VARIANTS } from '../../tests/stages/mistakes.ts';
import { ADAPTER, onlyStore, solution, SOLUTIONS, STAGE_IDS } from '../../tests/stages/solution.ts';
import { ruleOf } from '../src/own-raft/editor/hints.ts';
import { cutSolution } from '../src/own-raft/editor/solution-cut.ts';
import { firstFailure, isSearch, nodesOf, scriptsUpTo, stageOf, tools, upTo } from './stage-runs.ts';
import { IS_WIDE, SEARCH_SEEDS, SEEDS } from './stage-seeds.ts';

const STEERED = scriptsUpTo('snapshots');
const SEARCHES = upTo('snapshots').filter(isSearch);
const SEARCHES_OF_RAFT = upTo('restart').filter(isSearch);
const OF_RAFT = STEERED.filter((check) => !/^(store|once|snapshots-(store|once|known-client))/.test(check));

test.each(STAGE_IDS.slice(0, -2))('the solution of %s passes its stage, and fails the next', (stage) => {
  const [nodes, next = ''] = [nodesOf(solution(stage) + ADAPTER), STAGE_IDS[STAGE_IDS.indexOf(stage) + 1]];
  expect(firstFailure(nodes, scriptsUpTo(stage), SEEDS)).toBeUndefined();
  expect(firstFailure(nodes, [`${stage}-search`], SEARCH_SEEDS)).toBeUndefined();
  const failure = firstFailure(nodes, upTo(next).slice(upTo(stage).length));
  expect(failure?.code).not.toBe('stage-not-reached');
  expect(stageOf(failure?.check ?? '')).toBe(next);
});

test('a store alone passes on our Raft, whose checks are left out', () => {
  const nodes = nodesOf(onlyStore() + ADAPTER);
  expect(firstFailure(nodes, STEERED, SEEDS)).toBeUndefined();
  expect(firstFailure(nodes, ['hunt-long', ...(IS_WIDE ? SEARCHES : ['store-search'])], SEARCH_SEEDS)).toBeUndefined();
  const isGiven = (check: string) => tools.check(check, '0', 0, '', nodes).ending === 'given';
  expect(STEERED.filter(isGiven)).toEqual(OF_RAFT);
  expect(SEARCHES.filter(isGiven)).toEqual(SEARCHES_OF_RAFT);
  const careless = nodesOf(onlyStore().replace('waiter?.term === term', 'waiter') + ADAPTER);
  expect(firstFailure(careless, STEERED)?.code).toBe('stage-displaced');
});

test.each([[''], ['no-op prevote'], ['single lazy'], ['no-op prevote single lazy slow']])(
  'a correct node with the habits "%s" passes every check of Raft',
  (habits) => {
    vi.spyOn(process, 'argv', 'get').mockReturnValue(['', '', ...habits.split(' ')]);
    const nodes = nodesOf(readFileSync(new URL('../../tests/programs/raft.mjs', import.meta.url), 'utf8'));
    vi.restoreAllMocks();
    // The last check ends with the scripts that need a store.
    const notes: string[] = [];
    expect(firstFailure(nodes, OF_RAFT.slice(0, -1), SEEDS, notes)).toBeUndefined();
    expect(firstFailure(nodes, IS_WIDE ? SEARCHES_OF_RAFT : ['restart-search'], SEARCH_SEEDS, notes)).toBeUndefined();
    expect(notes).toEqual([]);
    for (const check of ['store-put', 'store-search'])
      expect(firstFailure(nodes, [check])?.code).toBe('stage-no-service');
  },
);

test.for(MISTAKES)('%s', ([, stage, check, code, ...edits]) => {
  const failure = firstFailure(nodesOf(solution(stage, ...edits) + ADAPTER), scriptsUpTo(stage));
  expect([failure?.check, failure?.code?.replace('stage-', '')], failure?.text).toEqual([check, code]);
  expect(ruleOf(failure?.code ?? '') === undefined).toBe(code === 'ended');
});

test.for(NOTED)('%s, with a note in %s', ([, check, code, ...edits]) => {
  const [stage, notes] = [stageOf(check), [] as string[]];
  expect(firstFailure(nodesOf(solution(stage, ...edits) + ADAPTER), scriptsUpTo(stage), [0], notes)).toBeUndefined();
  expect(notes[0]).toBe(`${check} stage-${code}`);
});

test('a snapshot that does not restart the timer gets a note, also from a leader that probes first', () => {
  const before = /(onInstallSnapshot\(from.*?)this\.\w*[tT]imer\w*\(.*?\);/s;
  const [text, notes] = [cutSolution(SOLUTIONS.second, STAGE_IDS, 'snapshots').replace(before, '$1'), [] as string[]];
  expect(firstFailure(nodesOf(text + ADAPTER), ['snapshots-term'], [0], notes)).toBeUndefined();
  expect(notes).toEqual(['snapshots-term stage-leader-unheeded']);
});

test.for(VARIANTS)('the solution with %s passes without a note', ([, ...edits]) => {
  const notes: string[] = [];
  const seeds = SEEDS.filter((_, at) => at % 3 === 0);
  const nodes = nodesOf(solution('hunt', ...edits) + ADAPTER);
  expect(firstFailure(nodes, STEERED, seeds, notes)).toBeUndefined();
  expect(firstFailure(nodes, IS_WIDE ? SEARCHES : ['copy-search'], SEARCH_SEEDS, notes)).toBeUndefined();
  expect(notes).toEqual([]);
});

test.for(['voter', 'follower', 'installer'])(
  'in a hunt, the ignored term of the %s has the hints on terms',
  (sender) => {
    const nodes = nodesOf(solution('hunt', [`this.seeTerm(response.term); // of the ${sender}`, '']) + ADAPTER);
    expect(ruleOf(firstFailure(nodes, ['hunt-network', 'hunt-late'])?.code ?? '')?.id).toBe('later-term');
  },
);

const checked = (check: string, stage: string, ...edits: (readonly [string, string])[]) =>
  tools.check(check, '0', 0, '', nodesOf(solution(stage, ...edits) + ADAPTER));

test('a failure of a search is shrunk, and its run can be repeated', () => {
  const edit = [
    'this.seeTerm(request.term); // of the candidate',
    'const { role } = this; this.seeTerm(request.term); this.role = role;',
  ] as const;
  const nodes = nodesOf(solution('lead', edit) + ADAPTER);
  const inputsOf = (play: (watched: typeof nodes) => unknown): string[] => {
    const inputs: string[] = [];
    play((server, text) => (inputs.push(text), nodes(server, text)));
    return inputs;
  };
  const { ending, only = [], steps, hinting } = tools.check('lead-search', '0', 0, '', nodes);
  expect([ending, hinting]).toEqual(['failed', 'lead-step-down']);
  expect(only.length).toBeLessThan(8);
  expect(steps.length).toBeGreaterThan(1);
  const searched = inputsOf((watched) => tools.check('lead-search', '0', 0, '', watched));
  const repeated = inputsOf((watched) => tools.repeat('lead-search', '0', BigUint64Array.from(only, BigInt), watched));
  const last = Math.max(...steps.flatMap(({ inputs }) => inputs));
  expect(searched.join().includes(repeated.slice(0, last).join())).toBe(true);
  expect(repeated.length).toBeGreaterThanOrEqual(last);
});

// It is no correct design: a server that gets only responses never learns the later term, and a search may find that.
test('a server that does not respond to an old candidate is not accused of an unsaved vote', () => {
  const silent = ['// of the candidate', '\nif (request.term < this.currentTerm) return;'] as const;
  expect(checked('restart-known-term', 'restart', silent).ending).toBe('passed');
});

test('a term that is saved only when others rely on it passes with a note', () => {
  expect(checked('restart-term', 'restart').notes).toEqual([]);
  const { ending, notes } = checked('restart-term', 'restart', ['this.save(); // the new term', '']);
  expect([ending, notes.map(({ code }) => code)]).toEqual(['passed', ['stage-term-not-saved']]);
});

test('a check without a result names what it expected, at the last event of that server', () => {
  const run = checked('vote-once', 'vote', [
    'let voteGranted = request.term === this.currentTerm',
    'let voteGranted = false',
  ]);
  expect([run.ending, run.expected?.text]).toEqual(['not-reached', 'S1 was expected to vote for S0 in term 1.']);
  expect(run.steps[run.first]).toMatchObject({ server: 1, inputs: [expect.any(Number)] });
});

test.each([
  ['Keep that field', ['log = new Log();', 'log = [];']],
  ['`this.role`', ["this.role = 'candidate';", "this.role = 'pre-candidate';"]],
  ['`sendPreVote`', ['{ term: this.currentTerm, lastLogIndex', '{ term: this.currentTerm + 1, lastLogIndex']],
] as const)('code that lacks what the checks need gets no failure, but %s', (words, edit) => {
  const { ending, headline } = checked('vote-ask', 'vote', edit);
  expect([ending, headline?.text]).toEqual(['not-reached', expect.stringContaining(words)]);
});

test('a thrown error has the last messages of its server as steps', () => {
  const { steps } = checked('repair-back', 'repair', ['this.nextIndex[from] = request.prevLogIndex;', 'null.x;']);
  expect(steps.map(({ text }) => text.code)).toContain('stage-gets-response');
});

test('a leader that sends again after each success needs more messages for a write', () => {
  const measure = (stage: string, ...edits: (readonly [string, string])[]) =>
    tools.measure(nodesOf(solution(stage, ...edits) + ADAPTER));
  const next = 'this.nextIndex[peer] = this.matchIndex[peer] + 1;';
  expect(measure('vote')).toEqual({});
  expect(measure('commit')).toEqual({ messages: 4.4, failover: 373 });
  expect(measure('commit', [next, `${next} this.replicate(peer);`]).messages).toBeGreaterThan(20);
});
