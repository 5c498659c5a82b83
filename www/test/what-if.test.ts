// @module-tag runs
/** Each outcome of "What if?" occurs, by the core's own state, from several seeds, settings and stops. */
import { expect, test } from 'vitest';

import { translator } from '../src/i18n/translate.ts';
import { Following } from '../src/panels/server/following.ts';
import { OUTCOMES, outcomesFor, type Outcome } from '../src/panels/server/outcomes.ts';
import { causeText } from '../src/panels/server/station-text.ts';
import { WhatIf } from '../src/panels/server/what-if.ts';
import { canAgree } from '../src/run/majority.ts';
import type { SimulatedRun } from '../src/simulation/simulated-run.ts';
import { follow, followed, kindsOf, opened, said, SETUPS, UNFILLED, walk } from './followed.ts';
import { openWanted } from './directed.ts';

/** `ROUNDS=10` tries more seeds. */
const ROUNDS = Number(process.env['ROUNDS'] ?? 1);
const REQUESTS = ['put x 1', 'append x A', 'get x'];
const SIZES = [3, 4, 5, 7, 9];

/** The running servers that have the call's entry, those with it on disk, and the messages with it. */
function placesOf({ engine, whereabouts }: Following) {
  const { index = 0, term = 0 } = whereabouts ?? {};
  const { servers, messages } = engine.view();
  const holders = engine
    .logs(index, index)
    .servers.filter(({ server, entries }) => servers[server - 1]?.status === 'up' && entries[0]?.term === term);
  const carried = messages.flatMap(({ id }) => engine.fields(id).map(({ entry = [] }) => [...entry].join()));
  return {
    holders: holders.length,
    disks: holders.filter(({ durable_index }) => index <= durable_index).length,
    messages: carried.filter((entry) => entry === `${index},${term}`).length,
  };
}

const codesOf = ({ stops }: Following): readonly string[] => stops.map(({ code }) => code);

/** What is true at the stop to which an outcome leads. */
const CHECKS: Record<Outcome, (following: Following, run: SimulatedRun) => void> = {
  'reply-lost': ({ current, passed }, { view }) => {
    expect(current).toMatchObject({ code: 'lost', party: -1 });
    expect(passed.some(({ answer }) => answer !== undefined)).toBe(true);
    expect(view.clients[0]?.waiting).toBe(true);
  },
  'crash-before': (following, { view }) => {
    expect(view.servers[following.current!.party - 1]?.status).toBe('crashed');
    expect(placesOf(following)).toEqual({ holders: 0, disks: 0, messages: 0 });
    expect(following.whereabouts?.progress.filter((each) => each !== 'none')).toEqual([]);
  },
  'crash-after': (following, { view }) => {
    expect(view.servers[following.current!.party - 1]?.status).toBe('crashed');
    expect(placesOf(following).disks).toBeGreaterThan(0);
    expect(following.whereabouts?.isCommitted).toBe(false);
  },
  'no-majority': (following, { view }) => {
    expect(canAgree(view)).toBe(false);
    expect(codesOf(following)).not.toContain('returned');
    expect(said(following)).toMatch(/majority|多数派/);
  },
  duplicate: ({ current, engine, entries, call }) => {
    const {
      party,
      facts: { index = 0 },
    } = current!;
    expect(current?.code).toBe('duplicate');
    expect(entries.length).toBeGreaterThan(1);
    // A snapshot may have taken the entry in the same step.
    expect(engine.logs(index, index).servers[party - 1]?.entries[0]?.is_skipped ?? true).toBe(true);
    expect(engine.inspect(party).store).toMatchObject([{ key: 'x', value: expect.stringMatching(/^(1!|A)$/) }]);
    expect(engine.operation(call.client, call.number)?.request?.verb).toBe('append');
  },
  'index-reused': ({ current, passed, whereabouts }) => {
    expect(current?.code).toBe('index-reused');
    const retry = passed
      .filter(({ code, facts }) => code === 'started' && current!.facts['own']! < facts['term']!)
      .at(-1);
    expect(whereabouts).toMatchObject(
      retry ? { ...retry.facts, isReplaced: false } : { isCommitted: false, isReplaced: true },
    );
  },
  'handler-timeout': ({ current, engine, call }) => {
    expect(current?.code).toBe('timed-out');
    expect(engine.inspect(current!.party).waiting.filter(({ client }) => client === call.client)).toEqual([]);
  },
  'read-index': (following) => {
    expect(following.current?.code).toBe('read-waits');
    expect(following.entries).toEqual([]);
  },
  'read-lease': (following, { view }) => {
    expect(following.current?.code).toBe('lease-held');
    expect(view.servers[following.current!.party - 1]?.role).toBe('leader');
    expect(following.entries).toEqual([]);
  },
  'read-follower': (following, { view }) => {
    expect(view.servers[following.stops[0]!.to - 1]?.role).toBe('follower');
    expect(following.passed.map(({ code }) => code).join()).toMatch(/not-leader|no-leader/);
  },
};

/** Plays an outcome, checks its first step, and goes on to its result. */
function playTo(whatIf: WhatIf, outcome: Outcome, run: SimulatedRun): boolean {
  if (!whatIf.play(outcome)) return false;
  const { following, summary } = whatIf;
  const { title, more } = causeText(outcome, { ...following.current!, ...following.call }, run.view, run.t);
  expect(`${title} ${more}`).not.toMatch(new RegExp(`${UNFILLED.source}|[CS]0`));
  expect([following.at, summary!.steps[0]]).toEqual([summary!.first, summary!.first]);
  expect(summary!.steps.length).toBeLessThanOrEqual(6);
  if (outcome === 'index-reused')
    expect(run.view.cuts.filter(({ from }) => from === following.current!.party).length).toBeGreaterThan(1);
  following.go(summary!.result);
  return true;
}

const offered = ({ engine, call }: Following, { view }: SimulatedRun): readonly Outcome[] =>
  outcomesFor(engine.operation(call.client, call.number)!.request!, view);

test.each(Object.entries(SETUPS))('the outcomes occur one after the other, from any stop: %s', async (name, setup) => {
  const missed: string[] = [];
  let tried = 0;
  for (let i = 0; i < ROUNDS * REQUESTS.length; i++) {
    const seed = 100 * name.length + i;
    const [request, servers] = [REQUESTS[i % REQUESTS.length]!, SIZES[(name.length + i) % SIZES.length]];
    const run = await opened({ ...setup, seed, servers });
    run.t = translator(i % 2 === 0 ? 'en' : 'zh-CN');
    const whatIf = new WhatIf(run, follow(run, request));
    const outcomes = offered(whatIf.following, run);
    expect(outcomes).toEqual(OUTCOMES.filter((outcome) => outcome !== 'duplicate' || request !== 'get x'));
    for (const outcome of outcomes) {
      whatIf.following.go((seed + tried++) % whatIf.following.stops.length);
      const hasOccurred = playTo(whatIf, outcome, run);
      const { following } = whatIf;
      const where = `${outcome}, seed ${seed}, ${servers} servers, ${request}: ${kindsOf(following)}`;
      if (!hasOccurred) missed.push(where);
      else expect(() => CHECKS[outcome](following, run), where).not.toThrow();
      for (const _ of walk(following, following.at)) expect(said(following), where).not.toMatch(UNFILLED);
      if (outcome !== 'no-majority') expect(codesOf(following), where).toContain('returned');
      expect(run.view.violations, where).toBe(0);
    }
  }
  // A network that loses messages may prevent an outcome. The page then says so.
  expect(missed.length, missed.join('\n')).toBeLessThanOrEqual(name === 'lab' ? tried / 10 : 0);
});

test('the outcomes also occur in the opposite order, and again', async () => {
  const { run, following } = await followed('append x A', { servers: 5 });
  const whatIf = new WhatIf(run, following);
  const outcomes = OUTCOMES.filter((outcome) => !outcome.startsWith('read-')).reverse();
  for (const outcome of [...outcomes, ...outcomes]) {
    expect(playTo(whatIf, outcome, run), outcome).toBe(true);
    CHECKS[outcome](whatIf.following, run);
  }
});

test('an outcome leaves out the reader’s own fault', async () => {
  const { run, following, to } = await followed('put x 1', { servers: 5 });
  const whatIf = new WhatIf(run, following);
  to('start');
  whatIf.actHere(['crash 1']);
  expect(whatIf.play('reply-lost')).toBe(true);
  expect(kindsOf(following)).not.toContain('crash');
});

/** Without the repair, the Clerk would give up. */
async function repairedWhileWaiting() {
  const { run, following, to, act } = await followed('put x 1', { servers: 5, clerk: { give_up_after: 8000 } });
  for (const line of ['crash 3', 'crash 4', 'crash 5']) act(line);
  const whatIf = new WhatIf(run, following);
  to('wait');
  whatIf.repairHere();
  return { run, whatIf };
}

test('an outcome does not bring back a repair that the reader has undone', async () => {
  const { run, whatIf } = await repairedWhileWaiting();
  while (run.engine!.actions().some(({ line }) => line.startsWith('restart'))) await run.undo();
  expect(whatIf.play('reply-lost')).toBe(false);
});

test.each(OUTCOMES)('%s keeps the reader’s repair of a blocked cluster', async (outcome) => {
  const { run, whatIf } = await repairedWhileWaiting();
  for (const each of [outcome, 'reply-lost'] as const) {
    expect(playTo(whatIf, each, run), `${each}: ${kindsOf(whatIf.following)}`).toBe(true);
    CHECKS[each](whatIf.following, run);
  }
});

test('the repair of an outcome’s fault is no part of the next outcome', async () => {
  const { run, following } = await followed('put x 1', { servers: 5 });
  const whatIf = new WhatIf(run, following);
  whatIf.play('crash-after');
  whatIf.repairHere();
  expect(whatIf.play('reply-lost')).toBe(true);
  expect(kindsOf(following)).not.toContain('crash');
});

test('the news of a branch names no button, because the stations replace the time line', async () => {
  const { run, following, to } = await followed('put x 1');
  const moment = { fraction: 0, realTime: 0, playing: false };
  const usual = () => {
    run.frame(moment, () => undefined);
    return run.headline(moment, { pending: [], remark: undefined });
  };
  to('persist');
  usual();
  new WhatIf(run, following).actHere(['crash 3']);
  const { more } = following.headline(usual());
  expect(more).toBe('You acted in the past, so a new branch starts here.');
});

test.each(OUTCOMES)('%s occurs in a run that came as a link', async (outcome) => {
  const sender = await followed('append x A', { servers: 5 });
  sender.to('followers');
  const run = await opened({});
  await openWanted(run, { link: sender.run.engine!.link(), place: { at: 0 } });
  const whatIf = new WhatIf(run, new Following(run, run.engine!, sender.following.call));
  whatIf.following.go(2);
  for (const each of [outcome, 'reply-lost'] as const) {
    expect(playTo(whatIf, each, run), `${each}: ${kindsOf(whatIf.following)}`).toBe(true);
    CHECKS[each](whatIf.following, run);
  }
});

test('the outcomes occur among busy clients', async () => {
  const run = await opened({ servers: 5, clients: 8 });
  for (let client = 2; client <= 8; client++) run.act(`c${client} work 5 30`, false);
  const whatIf = new WhatIf(run, follow(run, 'append own A'));
  expect(OUTCOMES.filter((outcome) => !whatIf.play(outcome))).toEqual([]);
});

test.each([
  [{}, true],
  [{ preset: 'production' }, false],
])('with %j, a read by lease restarts the servers: %s', async (setup, restarts) => {
  const { run, following, act } = await followed('put x 1', setup);
  act('crash 3');
  const whatIf = new WhatIf(run, following);
  expect([whatIf.play('read-lease'), whatIf.hasSwitchedLeasesOn]).toEqual([true, restarts]);
  expect(run.view.servers[2]?.status).toBe('crashed');
  whatIf.leave();
  expect(run.engine!.recording()).not.toContain('lease');
});

test.each([
  [1, 'put x 1', 'reply-lost read-index read-lease'],
  [2, 'put x 1', 'reply-lost no-majority read-index read-lease read-follower'],
  [3, 'get x via index', 'reply-lost no-majority read-index read-lease read-follower'],
  [3, 'get x via lease', 'reply-lost read-index read-lease read-follower'],
])('%i servers and “%s” offer only what can occur', async (servers, request, expected) => {
  const run = await opened({ servers, preset: 'production' });
  const whatIf = new WhatIf(run, follow(run, request));
  const outcomes = offered(whatIf.following, run);
  expect(outcomes.join(' ')).toBe(expected);
  expect(outcomes.filter((outcome) => !whatIf.play(outcome))).toEqual([]);
});

test('an outcome that cannot occur is reported as such', async () => {
  const { run, following, act } = await followed('put x 1');
  for (const line of ['crash 2', 'crash 3']) act(line);
  const whatIf = new WhatIf(run, following);
  const impossible = ['reply-lost', 'crash-after', 'duplicate', 'index-reused', 'read-lease'] as const;
  expect(impossible.filter((outcome) => whatIf.play(outcome))).toEqual([]);
});

test.each(OUTCOMES)('leaving %s returns to the reader’s own run and stop', async (outcome) => {
  const { run, following } = await followed('put x 1', { servers: 5 });
  following.go(3);
  const own = () => [run.engine!.actions(), run.engine!.hash(), run.branch];
  const before = own();
  const whatIf = new WhatIf(run, following);
  for (const each of ['read-index', outcome] as const) expect(whatIf.play(each)).toBe(true);
  expect([whatIf.request?.verb, whatIf.isAway]).toEqual(['put', true]);
  whatIf.leave();
  expect([...own(), whatIf.following, following.at, whatIf.summary]).toEqual([...before, following, 3, undefined]);
});

test.each(OUTCOMES)('%s is shown again from its URL, and can be left', async (outcome) => {
  const { run, following } = await followed('put x 1', { servers: 5 });
  const before = run.engine!.actions();
  const played = new WhatIf(run, following);
  played.play(outcome);
  const again = new WhatIf(run, new Following(run, run.engine!, played.following.call));
  again.resume(outcome, played.summary!.first, played.ownNumber);
  expect(again.summary).toEqual(played.summary);
  again.leave();
  expect([run.engine!.actions(), again.following.call]).toEqual([before, following.call]);
});

test('each station has plain words without the lab’s names, and its fold has the rest', async () => {
  const { run, following } = await followed('append x A', { servers: 5 });
  const whatIf = new WhatIf(run, following);
  const folds = new Set<string | undefined>();
  for (const outcome of OUTCOMES) {
    whatIf.play(outcome);
    for (const _ of walk(whatIf.following)) {
      expect(said(whatIf.following)).not.toMatch(
        /§|Figure|[a-z](Index|Term|Ch)\b(?<!ReadIndex)|\(\)|Persister|KVServer|Err[A-Z]|AppendEntries/,
      );
      folds.add(whatIf.following.labWords());
    }
  }
  expect(folds).not.toContain(undefined);
  expect([...folds].join()).toMatch(/Start\(\)[^]*prevLogTerm[^]*applyCh/);
});

test('a visitor who leaves a second outcome is back in the outcome of the link', async () => {
  const sender = await followed('append x A', { servers: 5 });
  const sent = new WhatIf(sender.run, sender.following);
  sent.play('crash-after');
  sent.following.go(sent.following.stops.length - 1);
  const run = await opened({});
  await openWanted(run, { link: sender.run.engine!.link(), place: { at: 0 } });
  const whatIf = new WhatIf(run, new Following(run, run.engine!, sent.following.call));
  whatIf.following.go(sent.summary!.first);
  whatIf.resume('crash-after', sent.summary!.first, 1);
  expect([whatIf.isAway, whatIf.play('read-index')]).toEqual([false, true]);
  whatIf.leave();
  expect([whatIf.summary, whatIf.following.current?.kind]).toEqual([sent.summary, 'crash']);
});
