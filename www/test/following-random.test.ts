// @module-tag runs
/** At each stop of calls in random runs, the picture's data agrees with the core. A failure names its seed. */
import { expect, test } from 'vitest';

import type { EngineReader } from '../src/engine/engine.ts';
import { leaderOf } from '../src/engine/frame.ts';
import { translator } from '../src/i18n/translate.ts';
import type { Fate } from '../src/panels/server/exchange.ts';
import { Following } from '../src/panels/server/following.ts';
import type { Stop } from '../src/panels/server/route.ts';
import type { Whereabouts } from '../src/panels/server/whereabouts.ts';
import { runLine } from '../src/player/console.ts';
import type { EntryRef } from '../src/run/entry-fate.ts';
import type { SimulatedRun } from '../src/simulation/simulated-run.ts';
import { engineOf } from './directed.ts';
import { opened, said, UNFILLED, walk } from './followed.ts';

/** `SEEDS="$(seq 300)"` runs others. */
const SEEDS = process.env['SEEDS']?.trim().split(/\s+/).map(Number) ?? Array.from({ length: 14 }, (_, i) => i + 1);
const ACTIONS = 30;
const CALLS_FOLLOWED = 6;

/** Returns a function that picks one of its arguments. */
function dice(seed: number) {
  let state = Math.imul(seed, 0x9e3779b9);
  return <T>(...choices: readonly T[]): T => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return choices[Math.floor((state / 2 ** 32) * choices.length)]!;
  };
}

async function randomRun(seed: number): Promise<SimulatedRun> {
  const pick = dice(seed);
  const run = await opened({
    seed,
    servers: pick(3, 4, 5, 6, 7, 8, 9),
    clients: pick(2, 3, 5),
    preset: pick('paper', 'paper', 'production'),
    config: { batch_max: pick(1, 64), coalesce: pick(false, true) },
    revision: 1 + (seed % 2),
    service: { max_raft_state: pick(null, null, 1, 200), sessions_max: pick(null, null, null, 2) },
    network: { delay: pick([1, 3], [8, 20], [5, 60]), loss: pick(0, 0, 5, 20), duplicate: pick(0, 10) },
    disks: { sync: pick([0, 0], [1, 4], [10, 40]) },
  });
  const pass = (ticks: number): void => run.travel.moved((engine) => engine.seek(engine.now() + ticks));
  pass(400);
  for (let i = 0; i < ACTIONS; i++) {
    const { servers, clients } = run.view;
    const any = pick(...servers).id;
    const leader = leaderOf(run.view)?.id ?? any;
    const down = servers.find(({ status }) => status === 'crashed')?.id ?? any;
    const request = `c${pick(...clients).id} ${pick(`put x ${i}`, 'append y A', 'append y B', 'get x', 'get x via index')}`;
    const fault = pick(
      `crash ${leader}`,
      `crash ${any}`,
      `isolate ${leader}`,
      `cut ${leader} ${any}`,
      `timeout ${any}`,
    );
    // The core refuses some lines, such as a second crash of a server.
    void runLine(
      run,
      pick(request, `${request} @${leader}`, `${request} @${leader}`, fault, fault, `restart ${down}`, 'heal'),
    );
    pass(pick(3, 12, 25, 40, 200));
  }
  void runLine(run, 'calm');
  pass(1500);
  return run;
}

/** The whereabouts by other means: the events, the inspector, and the fields of each message. */
function toldByCore(engine: EngineReader, { index, term }: EntryRef) {
  const { servers, messages, cuts } = engine.view();
  const insides = servers.map(({ id }) => engine.inspect(id));
  const logs = engine.logs(index, index).servers;
  const isCommitted = firstApplied(engine, index)?.term === term;
  const has = (id: number): boolean =>
    index < insides[id - 1]!.first_index ? isCommitted : logs[id - 1]!.entries[0]?.term === term;
  const isOnDisk = (id: number): boolean =>
    has(id) && index <= Math.min(insides[id - 1]!.disk.last_index, logs[id - 1]!.durable_index);
  const isEntry = ({ entry = [] }: { entry?: Iterable<number> }): boolean => [...entry].join() === `${index},${term}`;
  const carriers = messages.filter(({ id, to }) => 0 < to && !has(to) && engine.fields(id).some(isEntry));
  const leader = insides
    .filter(({ id, role, status }) => role === 'leader' && status === 'up' && has(id))
    .sort((a, b) => b.current_term - a.current_term)[0];
  const confirmed = leader?.peers.filter((peer) => index <= peer.match_index).map(({ server }) => server) ?? [];
  const progress = insides.map(({ id, status, last_applied }) => {
    const open = carriers.filter(
      ({ from, to, lost }) => to === id && !lost && !cuts.some((cut) => cut.from === from && cut.to === id),
    );
    if (!has(id)) return status !== 'crashed' && 0 < open.length ? 'coming' : 'none';
    if (status !== 'crashed' && index <= last_applied) return 'applied';
    return !isOnDisk(id) ? 'memory' : confirmed.includes(id) ? 'confirmed' : 'disk';
  });
  // No number of copies commits an entry of an earlier term.
  const counted =
    leader?.current_term !== term
      ? undefined
      : {
          leader: leader.id,
          have: confirmed.length + Number(isOnDisk(leader.id)),
          all: servers.length,
          needed: Math.floor(servers.length / 2) + 1,
        };
  const responses = messages
    .filter(({ kind, a: isAccepted, b: matched }) => kind === 'append-response' && isAccepted === 1 && index <= matched)
    .filter(({ from, to }) => to === leader?.id && has(from) && !confirmed.includes(from));
  return { isCommitted, progress, counted, responses, carriers: carriers.map(({ id }) => id) };
}

/** The first entry that any server has applied at an index, up to this moment. */
function firstApplied(engine: EngineReader, index: number) {
  return eventsOf(engine).find((event) => event.index === index && ['applied', 'skipped'].includes(event.kind));
}

const readEvents = new WeakMap<EngineReader, ReturnType<EngineReader['events']>>();

/** All events up to this moment. Each is read only once. */
function eventsOf(engine: EngineReader) {
  const { eventCount } = engine.view();
  const known = readEvents.get(engine) ?? [];
  const all = known.length < eventCount ? known.concat(engine.events(known.length, eventCount)) : known;
  readEvents.set(engine, all);
  return all.slice(0, eventCount);
}

/** The fates of the call's messages of one direction, by the core's events and its network. */
function fatesOf({ engine, call }: Following, direction: string): readonly Fate[] {
  const { messages } = engine.view();
  // The opening of a session has the number 0.
  const isOwn = new RegExp(`^${direction} [^#]*#(0|${call.number})\\b`);
  const fates = new Map<number | undefined, Fate>();
  for (const { kind, message, copy, text } of eventsOf(engine)) {
    if (kind === 'sent' && isOwn.test(text)) fates.set(message, 'under-way');
    if (!fates.has(message)) continue;
    if (kind === 'duplicated') fates.set(copy, 'under-way');
    if (kind === 'delivered') fates.set(message, 'arrived');
    if (kind === 'dropped') fates.set(message, 'lost');
  }
  for (const { id, lost } of messages) if (lost && fates.has(id)) fates.set(id, 'lost');
  return [...fates.values()];
}

/** Each arrow of the Clerk is a message of the call. The message that a stop is about has its arrow. */
function checkArrows(following: Following, stop: Stop, where: string): void {
  const { server, exchange } = following.clerk;
  const { request, reply } = exchange!;
  const [c, s] = [`C${following.call.client}`, `S${server}`];
  if (request !== undefined) expect(fatesOf(following, `${c} → ${s}`), where).toContain(request);
  if (reply !== undefined) expect(fatesOf(following, `${s} → ${c}`), where).toContain(reply);
  if (stop.kind === 'request')
    expect([server, request !== undefined, reply], where).toEqual([stop.to, true, undefined]);
  if (stop.kind === 'start') expect([server, request], where).toEqual([stop.party, 'arrived']);
  if (stop.kind === 'lost' && 0 < stop.party) expect([server, request], where).toEqual([stop.party, 'lost']);
  if (stop.kind === 'lost' && stop.party < 0) expect([server, reply], where).toEqual([stop.peer, 'lost']);
  if (stop.reply !== 0) expect(reply, where).toMatch(/under-way|lost/);
  if (stop.code === 'returned') expect([server, reply], where).toEqual([stop.peer, 'arrived']);
}

/** What a stop says about its own server, also in the middle of a step. */
function checkStop({ kind, code, party, facts }: Stop, entry: Whereabouts, where: string): void {
  const own = entry.progress[party - 1];
  const isAbout = (facts['first'] ?? facts['index']) === entry.index;
  if (kind === 'start') expect(own, where).toBe('memory');
  if (kind === 'start') expect(entry.isCommitted, where).toBe(false);
  if (kind === 'commit' && isAbout) expect([entry.isCommitted, own === 'applied'], where).toEqual([true, false]);
  if (kind === 'apply' || code === 'woken') expect([entry.isCommitted, own], where).toEqual([true, 'applied']);
}

/** The followed entry, by the core's logs: the call's newest entry that the stop covers, and no dead one beside a live one. */
function checkChoice(
  { engine, call }: Following,
  { kind, party, facts }: Stop,
  entry: Whereabouts,
  where: string,
): void {
  const last = Math.max(...engine.view().servers.map(({ lastIndex }) => lastIndex));
  const logs = engine
    .logs(1, last)
    .servers.map(({ entries, first_index }) =>
      entries.flatMap(({ client, number, term }, i) =>
        client === call.client && [0, call.number].includes(number) ? { index: first_index + i, term } : [],
      ),
    );
  const isLive = ({ index, term }: EntryRef): boolean => (firstApplied(engine, index)?.term ?? term) === term;
  const covered = logs[party - 1]
    ?.filter(({ index }) => (facts['first'] ?? 0) <= index && index <= facts['index']!)
    .at(-1);
  if (covered && ['start', 'persist', 'copy', 'written', 'confirmed', 'commit'].includes(kind)) {
    if (isLive(covered)) expect({ index: entry.index, term: entry.term }, where).toEqual(covered);
  } else if (kind === 'reused' && logs.flat().some((each) => facts['own']! < each.term && isLive(each)))
    expect(isLive(entry), where).toBe(true);
}

test('at each stop of a call in a random run, its entry and its messages agree with the core', async () => {
  const [seen, kinds] = [new Set<string>(), new Set<string>()];
  for (const seed of SEEDS) {
    const run = await randomRun(seed);
    run.t = translator(seed % 2 === 0 ? 'en' : 'zh-CN');
    const engine = run.engine!;
    for (const call of engine.operations().slice(0, CALLS_FOLLOWED)) {
      const following = new Following(run, engine, call);
      for (const stop of walk(following)) {
        const where = `seed ${seed}, follow=${call.client}.${call.number}.${following.at + 1}, ${stop.kind} ${stop.code}`;
        kinds.add(stop.kind);
        expect(following.current, where).toEqual(stop);
        expect(said(following), where).not.toMatch(UNFILLED);
        checkArrows(following, stop, where);
        const entry = following.whereabouts;
        if (entry === undefined) continue;
        for (const each of entry.progress) seen.add(each);
        checkChoice(following, stop, entry, where);
        checkStop(stop, entry, where);
        const { isCommitted, progress, counted } = entry;
        const shown = { isCommitted, progress, counted, carriers: entry.carriers.map(({ id }) => id) };
        const told = toldByCore(engine, entry);
        // In the middle of its step, a server that has not written the entry has not responded.
        const responses = told.responses.filter(({ from }) => from !== stop.party || progress[from - 1] !== 'memory');
        expect(entry.responses, where).toEqual(responses);
        if (!following.isWithinStep) expect({ ...shown, responses }, where).toEqual(told);
        else {
          // The core has no state in the middle of a step, but the other servers are as at its end.
          const others = (all: readonly string[]) => all.filter((_, i) => i + 1 !== stop.party);
          expect([others(progress), shown.carriers], where).toEqual([others(told.progress), told.carriers]);
        }
      }
    }
    engineOf(run).free();
  }
  expect([...seen].sort()).toEqual(['applied', 'coming', 'confirmed', 'disk', 'memory', 'none']);
  expect([...kinds]).toEqual(expect.arrayContaining(['crash', 'leader', 'lost', 'reused', 'wait', 'remembered']));
});
