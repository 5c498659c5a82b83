/** The live cluster in a module of the tap, under the page's host. */
import { hasLiveCluster } from '../../www/src/engine/live-module.ts';
import type { Compiled } from '../../www/src/engine/wasi.ts';
import { runTest } from '../../www/src/own-raft/sandbox/inside/test-run.ts';
import { expect, test } from './lab.ts';
import { Cluster, linesOf, moduleOf, type Line, type Members } from './live-cluster.ts';
import { PASSING } from './wasm-modules.ts';

const THREE = [0, 1, 2];
const othersOf = (server: number): [number, number] => [(server + 1) % 3, (server + 2) % 3];
const kinds = (lines: readonly Line[]): string[] => lines.map(({ e }) => e);
const isHeartbeat = (line: Line): boolean => line.e === 'send' && line['rpc'] === 'Raft.AppendEntries';
const three = async (lab = 'raft', bug = ''): Promise<Cluster> => new Cluster(await moduleOf(lab, bug), { servers: 3 });

function commit(cluster: Cluster, text: string): void {
  cluster.order({ do: 'call', s: cluster.leader(), text });
  cluster.run(500);
}

test('servers crash, restart, pause and compact @tap', async () => {
  const cluster = await three();
  expect(cluster.last).toEqual({ now: 1000, servers: 3, service: false, snapshots: true });
  expect(cluster.lines[0]).toMatchObject({ e: 'run', live: true, test: 'Live', seed: 7 });
  const leader = cluster.leader();
  const [down, paused] = othersOf(leader);
  expect(kinds(cluster.order({ do: 'crash', s: down }))).toEqual(['crash']);
  commit(cluster, 'put x=1');
  commit(cluster, 'put x=1');
  expect(cluster.order({ do: 'compact', s: leader }).at(-1)).toMatchObject({ e: 'state', base: 2 });
  expect(cluster.refusalOf({ do: 'compact', s: leader })).toBe('nothing-new');
  expect(cluster.order({ do: 'restart', s: down })[0]).toMatchObject({ e: 'start', s: down, life: 2 });
  cluster.until((line) => line.e === 'apply' && line.s === down && line['snapshot'] === true);
  cluster.order({ do: 'crash', s: down });
  expect(kinds(cluster.order({ do: 'pause', s: paused }))).toEqual(['pause']);
  commit(cluster, 'put x=2');
  expect(cluster.run(2000).filter(({ s }) => s === paused)).toEqual([]);
  expect(cluster.appliers('put x=2')).toEqual([]);
  expect(kinds(cluster.order({ do: 'resume', s: paused }))).toContain('receive');
  cluster.repair(THREE);
  cluster.run(2000);
  commit(cluster, 'put x=3');
  expect([cluster.appliers('put x=3'), cluster.findings()]).toEqual([THREE, []]);
  expect(kinds(cluster.lines)).toEqual(expect.arrayContaining(['source', 'path']));
});

test('a message arrives when it is due, unless it is held, delivered, dropped or cut @tap', async () => {
  const cluster = await three();
  const fate = (m: unknown): Line =>
    cluster.until((line) => line.m === m && ['receive', 'back', 'lost'].includes(line.e));
  const usual = cluster.until(isHeartbeat);
  expect(fate(usual.m)).toMatchObject({ e: 'receive', t: usual.due });
  const { m } = cluster.until(isHeartbeat);
  expect(cluster.order({ do: 'hold', m })).toMatchObject([{ e: 'hold', m }]);
  expect(cluster.run(200).filter((line) => line.m === m)).toEqual([]);
  const [copy] = cluster.order({ do: 'copy', m });
  expect(copy).toMatchObject({ e: 'send', copy: m });
  expect([fate(copy?.m).e, fate(copy?.m).e]).toEqual(['receive', 'lost']);
  const [release] = cluster.order({ do: 'release', m });
  expect(fate(m)).toMatchObject({ e: 'receive', t: release?.due });
  expect(cluster.refusalOf({ do: 'hold', m })).toBe('no-message');
  expect(cluster.order({ do: 'deliver', m, response: true })[0]).toMatchObject({ e: 'back', m, t: cluster.now });
  const dropped = cluster.until(isHeartbeat).m;
  expect(cluster.order({ do: 'drop', m: dropped })).toMatchObject([{ e: 'lost', m: dropped }]);
  const cut = cluster.until(isHeartbeat);
  expect(kinds(cluster.order({ do: 'cut', from: cut.s, to: cut['to'] }))).toEqual(['cut']);
  expect(fate(cut.m)).toMatchObject({ e: 'lost', t: cut.due });
  cluster.repair(THREE);
  cluster.order({ do: 'delay', min: 40_000, max: 40_000 });
  cluster.order({ do: 'loss', permille: 1000 });
  const doomed = cluster.until(isHeartbeat);
  expect(fate(doomed.m)).toMatchObject({ e: 'lost', t: doomed.t + 40_000 });
});

test('a wrong order is refused with its reason @tap', async () => {
  const cluster = new Cluster(await moduleOf('raft'), { servers: 8 });
  const first: [Members, string][] = [
    [{ do: 'crash', s: 0 }, 'bad-order'],
    [{ do: 'begin', seed: -1, servers: 3 }, 'bad-order'],
    [{ do: 'begin', seed: 1, test: 'TestNone', from: 0 }, 'no-such-run'],
    [{ do: 'begin', seed: 1, test: 'Hunt', faults: 'storms', from: 0 }, 'no-such-run'],
  ];
  expect(cluster.last).toEqual({ now: 0, refused: 'bad-order' });
  for (const [order, why] of first) expect(cluster.refusalOf(order), JSON.stringify(order)).toBe(why);
  cluster.order({ do: 'begin', seed: 1, servers: 7 });
  const later: [Members | string, string][] = [
    ['', 'bad-order'],
    ['{"do":"crash","s":1', 'bad-order'],
    [{ do: 'begin', seed: 1, servers: 3 }, 'bad-order'],
    [{ do: 'call', s: 0, text: 'x'.repeat(70_000) }, 'bad-order'],
    [{ do: 'delay', min: 5000, max: 4000 }, 'bad-order'],
    [{ do: 'crash', s: 1.5 }, 'bad-order'],
    [{ do: 'crash', s: 7 }, 'no-server'],
    [{ do: 'restart', s: 6 }, 'up'],
    [{ do: 'resume', s: 6 }, 'not-paused'],
    [{ do: 'call', s: 0, text: '","do":"crash' }, 'not-leader'],
  ];
  for (const [order, why] of later) expect(cluster.refusalOf(order), JSON.stringify(order).slice(0, 80)).toBe(why);
  expect(kinds(cluster.order('{ "other": [{"s": 1}],\n "s" : 6, "do": "crash" }'))).toEqual(['crash']);
  expect(hasLiveCluster(new Uint8Array(PASSING))).toBe(false);
});

test('the trace depends neither on the cuts of the time nor on refused orders @tap', async () => {
  const module = await moduleOf('kvraft1');
  const person = new Cluster(module, { servers: 3 });
  let dice = 1;
  const below = (limit: number): number => (dice = (dice * 48_271) % 2_147_483_647) % limit;
  while (person.now < 6_000_000) {
    person.order({ do: 'run', until: person.now + below(60_000), step: below(2) === 0 });
    const [s, to, m] = [below(3), below(3), person.latest('send')?.m];
    const verbs =
      'call call call crash restart restart pause resume resume cut mend mend hold release deliver drop copy'.split(
        ' ',
      );
    person.order({
      do: verbs[below(verbs.length)],
      s,
      from: s,
      to,
      m,
      client: below(3),
      op: 'append',
      key: 'x',
      value: 'v',
    });
  }
  const replay = new Cluster(module, { servers: 3 });
  for (const [until, order] of person.actions) {
    replay.order({ do: 'run', until });
    replay.order(order);
  }
  replay.order({ do: 'run', until: person.now });
  expect(kinds(person.lines)).toEqual(expect.arrayContaining(['call', 'crash', 'pause', 'hold', 'lost']));
  expect(replay.trace === person.trace).toBe(true);
});

test('the calls go through the Clerk, unless the service is left out @tap', async () => {
  const cluster = await three('kvraft1');
  expect(cluster.last).toMatchObject({ service: true, snapshots: false });
  for (const op of ['put', 'append', 'get']) {
    expect(cluster.order({ do: 'call', client: 0, op, key: 'a "key"', value: '值' })[0]).toMatchObject({
      e: 'calling',
      client: 0,
    });
    expect(cluster.refusalOf({ do: 'call', client: 0, op: 'get', key: 'x' })).toBe('busy');
    cluster.run(1500);
  }
  expect(cluster.latest('call')).toMatchObject({
    op: 'get',
    key: 'a "key"',
    answer: { value: '值值' },
  });
  const alone = new Cluster(await moduleOf('kvraft1'), { servers: 3, service: false });
  commit(alone, 'put x=1');
  expect(alone.appliers('put x=1')).toEqual(THREE);
});

/** Takes a run over at three quarters of its lines, checks that it was the same until then, and repairs all. */
function takeOver(module: Compiled, name: string, seed: number): Cluster {
  let text = '';
  runTest(module, { test: name, seed, module: '' }, (piece) => (text += piece));
  const found = linesOf(text).filter(({ e }) => e !== 'call');
  // A take-over waits while a server starts, which takes less than a millisecond.
  const isNearStart = ({ t }: Line): boolean => found.some((line) => line.e === 'start' && Math.abs(line.t - t) < 1000);
  const from = found.slice(Math.floor(found.length * 0.75)).find((line) => !isNearStart(line))?.t ?? 0;
  const cluster = new Cluster(module, { test: name, seed, from });
  const end = cluster.lines.findIndex((line) => line['step'] === 'live');
  expect(cluster.now).toBe(from);
  expect(
    JSON.stringify(cluster.lines.slice(1, end)) === JSON.stringify(found.filter(({ t }) => t <= from).slice(1)),
  ).toBe(true);
  // Neither faults nor repairs come by themselves.
  expect(cluster.run(3000).filter(({ e }) => ['crash', 'start', 'cut', 'mend', 'calling'].includes(e))).toEqual([]);
  const servers = Array.from({ length: Number(cluster.lines[0]?.['servers']) }, (_, s) => s);
  cluster.order({ do: 'crash', s: 0 });
  cluster.repair(servers);
  cluster.run(3000);
  return cluster;
}

for (const name of ['Hunt', 'TestSnapshotUnreliable3D']) {
  test(`a run of ${name} is played as it was found, and then by hand @tap`, async () => {
    const cluster = takeOver(await moduleOf('raft'), name, 204);
    commit(cluster, 'put x=1');
    expect([cluster.appliers('put x=1').length, cluster.findings()]).toEqual([cluster.lines[0]?.['servers'], []]);
  });
}

test('the Clerks of a test finish their calls after a take-over @tap', async () => {
  const cluster = takeOver(await moduleOf('kvraft1'), 'TestUnreliableVersions4C', 1);
  const open = cluster.lines.filter(({ e }) => e === 'calling');
  expect(open.length).toBeGreaterThan(0);
  for (const { client, call } of open)
    expect(cluster.lines).toContainEqual(expect.objectContaining({ e: 'call', client, call }));
});

test('damage, an exit, a panic and a limit end the run @tap', async () => {
  const bugs = 'no-persistence,exits,index-out-of-range';
  const forgetful = await three('raft', bugs);
  commit(forgetful, 'put x=1');
  for (const verb of ['crash', 'restart']) for (const s of THREE) forgetful.order({ do: verb, s });
  commit(forgetful, 'put x=2');
  expect([forgetful.findings().at(-1), forgetful.last['ended'], forgetful.module.stop]).toEqual([
    'conflict',
    true,
    undefined,
  ]);
  expect(forgetful.refusalOf({ do: 'crash', s: 0 })).toBeUndefined();
  expect(forgetful.last).toEqual({ now: forgetful.lines.at(-1)?.t, ended: true });

  // The old leader has an entry to overwrite.
  const cluster = await three('raft', bugs);
  const old = cluster.leader();
  cluster.link('cut', old, othersOf(old));
  cluster.order({ do: 'call', s: old, text: 'put x=1' });
  cluster.order({ do: 'call', s: cluster.until((line) => isHeartbeat(line) && line.s !== old).s, text: 'put x=2' });
  cluster.repair(THREE);
  cluster.run(1000);
  expect([cluster.findings(), cluster.last['ended']]).toEqual([['exit'], true]);

  const panicking = await three('raft', bugs);
  const leader = panicking.leader();
  panicking.order({ do: 'crash', s: othersOf(leader)[0] });
  commit(panicking, 'put x=1');
  panicking.order({ do: 'compact', s: leader });
  expect(panicking.run(1000).at(-2)).toMatchObject({
    e: 'stall',
    why: 'panic',
    at: expect.stringMatching(/^\w+\.go:\d+$/),
  });

  const limited = new Cluster(await moduleOf('raft'), { servers: 3 }, 50_000);
  limited.run(60_000);
  expect([limited.last['ended'], limited.module.stop?.why]).toEqual([true, 'output']);
});

test('a deadlock is told only after 30 s without faults @tap', async () => {
  const cluster = await three('kvraft1', 'apply-under-lock');
  for (let round = 0; round < 12; round++) {
    for (let client = 0; client < 8; client++)
      cluster.order({ do: 'call', client, op: 'append', key: 'x', value: 'value' });
    cluster.run(300);
  }
  cluster.order({ do: 'cut', from: 0, to: 1 });
  cluster.run(35_000);
  cluster.order({ do: 'mend', from: 0, to: 1 });
  cluster.run(28_000);
  expect(cluster.findings()).toEqual([]);
  cluster.run(4000);
  expect([cluster.findings(), cluster.last['ended']]).toEqual([['deadlock'], true]);
});
