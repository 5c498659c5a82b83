/** The stops of a followed call, and the server at each of them, on the real core. */
import { readFileSync, readdirSync } from 'node:fs';
import { expect, test } from 'vitest';

import { Following } from '../src/panels/server/following.ts';
import { pathOf } from '../src/panels/server/request-path.ts';
import { readServer } from '../src/panels/server/server-state.ts';
import { directed, engineOf } from './directed.ts';
import { controllerOf, follow, followed, GALLERY, kindsOf, opened, said, SETUPS, UNFILLED, walk } from './followed.ts';

const PRESSES_MAX = 10;

test.each(Object.entries(SETUPS).filter(([name]) => name !== 'lab'))(
  'a plain write takes at most ten presses, and ends with the followers: %s',
  async (_, setup) => {
    for (const servers of [3, 5, 7, 9]) {
      const controller = controllerOf(await opened({ ...setup, servers, seed: servers }));
      expect(controller.resume('write')).toBe(true);
      const following = controller.following!;
      expect(kindsOf(following)).toMatch(/^request start .*copy .*written .*commit apply reply return followers$/);
      let presses = 0;
      for (; following.next(1) !== undefined; presses++) following.go(following.next(1)!);
      expect(presses).toBeLessThanOrEqual(PRESSES_MAX);
      expect(following.whereabouts?.progress).toEqual(Array.from({ length: servers }, () => 'applied'));
      expect(said(following)).toContain(`${servers} of ${servers} servers have applied`);
    }
  },
);

test('a write that had to open a session says so, and has no entry of that attempt', async () => {
  const { following } = await followed('put x 1', SETUPS.sessions);
  expect(said(following)).toMatch(/^C1 has opened a session, and sends its request to S1/);
  expect(following.whereabouts).toBeUndefined();
  expect(following.entries).toEqual([{ index: 4, term: 1 }]);
});

test.each([2, 0])(
  'each stop of a write changes its own part of the server, both ways: %i ms for a sync',
  async (sync) => {
    const { following, kinds, server } = await followed('append x A', { disks: { sync } });
    expect(kinds()).toBe('request start persist copy written commit apply reply return followers');
    const expected = [
      '0 1 1 1 1 0 0',
      '1 2 1 1 1 0 0 memory coming',
      '1 2 2 1 1 0 0 disk coming',
      '1 2 2 1 1 0 0 disk memory',
      '1 2 2 1 1 0 0 disk disk',
      '1 2 2 2 1 0 0 disk confirmed',
      '1 2 2 2 2 1 1 applied confirmed',
      '0 2 2 2 2 1 1 applied confirmed',
      '0 2 2 2 2 1 1 applied confirmed',
      '0 2 2 2 2 1 1 applied applied',
    ];
    for (const at of [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 7, 6, 5, 3, 1, 0]) {
      following.go(at);
      const { waiting, last_index, disk, commit_index, last_applied, sessions, store } = server();
      const fields = [
        waiting.length,
        last_index,
        disk.last_index,
        commit_index,
        last_applied,
        sessions.length,
        store.length,
      ];
      expect([...fields, ...(following.whereabouts?.progress.slice(0, 2) ?? [])].join(' ')).toBe(expected[at]);
    }
  },
);

test('in a step that applies several entries, each stop has the tables after its own entry', async () => {
  const { run, act } = await followed('append x A', { clients: 3 });
  for (const line of ['c2 append x B', 'c3 append x C', 'cut 2 1', 'cut 3 1']) act(line);
  run.travel.moved((engine) => engine.seek(560));
  act('heal');
  const following = new Following(run, run.engine!, { client: 2, number: 1 });
  const tables = ['commit', 'apply', 'reply'].map((kind) => {
    following.go(following.stops.findIndex((stop) => stop.kind === kind));
    const { last_applied, store, sessions, waiting } = following.stateOf(readServer(run.engine!, 1));
    return [last_applied, store[0]?.value, sessions.length, waiting.map(({ index }) => index).join()];
  });
  expect(tables).toEqual([
    [1, undefined, 0, '2,3,4'],
    [3, 'AB', 2, '3,4'],
    [4, 'ABC', 3, ''],
  ]);
});

test('a fault takes effect at the end of the step, and a lost reply leads to the remembered result', async () => {
  const { following, kinds, to, act } = await followed('append x A');
  to('apply');
  expect(following.isWithinStep).toBe(true);
  act(`drop m${following.stops.find(({ kind }) => kind === 'reply')?.reply}`);
  expect(following.isWithinStep).toBe(false);
  expect(said(following)).toContain('The message from S1 to C1 is lost.');
  expect(kinds()).toMatch(/apply reply lost wait remembered return followers$/);
});

test('a crash leads to a second entry, which is skipped only at its stop', async () => {
  const { following, kinds, to, act, server } = await followed('append x A', { bugs: ['no-noop'] });
  to('persist');
  act('crash 1');
  expect(server()).toMatchObject({ waiting: [], store: [], disk: { last_index: 1 } });
  expect(kinds()).toMatch(/crash .*leader .*start .*commit apply skip reply return followers$/);
  const isSkipped = () => following.logs(2, 2).servers[following.server! - 1]?.entries[0]?.is_skipped;
  to('start');
  expect(said(following)).toContain('This is C1’s retry. An earlier attempt became entry');
  to('apply');
  expect(isSkipped()).toBe(false);
  to('skip');
  expect(said(following)).toMatch(/skips entry 2: it is a duplicate. The session table says that this request is done/);
  expect(following.labWords()).toMatch(/The session table has C1’s request 1 .*§8/);
  expect(isSkipped()).toBe(true);
  expect(server().store).toMatchObject([{ value: 'A' }]);
});

test('an isolated leader’s index is reused, and the request no longer waits for that entry', async () => {
  const { following, kinds, to, act } = await followed('put x 1');
  to('request');
  act('isolate 1');
  expect(kinds()).toMatch(/reused .*return followers$/);
  to('reused');
  expect(said(following)).toMatch(/^Index 2 now holds another entry/);
  for (const _ of walk(following, following.at)) expect(said(following)).not.toContain('has entry 2 confirmed');
});

test('a crash leaves the snapshot with its store and sessions, and a restart reads them', async () => {
  const { run, to, act } = await followed('put x 1');
  const content = { store: [{ key: 'x', value: '1' }], sessions: [{ client: 1, number: 1 }] };
  to('return');
  act('compact 1');
  engineOf(run).seek(600);
  act('crash 1');
  expect(readServer(run.engine!, 1)).toMatchObject({ store: [], sessions: [], saved: content });
  act('restart 1');
  expect(readServer(run.engine!, 1)).toMatchObject(content);
});

test('the first calls of every scenario can be followed to their ends', async () => {
  const { run } = await directed();
  const files = readdirSync(GALLERY, { recursive: true, encoding: 'utf8' }).filter(
    (name) => name.endsWith('.json') && !name.endsWith('index.json'),
  );
  for (const file of files) {
    run.open.file(readFileSync(new URL(file, GALLERY), 'utf8'));
    engineOf(run).seek(run.story!.until!);
    for (const call of run
      .engine!.operations()
      .filter(({ returned }) => returned)
      .slice(0, 2)) {
      const following = new Following(run, run.engine!, call);
      for (const [at, stop] of [...following.stops.entries()].slice(-12)) {
        following.go(at);
        expect(following.current, file).toEqual(stop);
        expect(stop.kind === 'ignore', stop.code).toBe(stop.code === 'late-reply' && stop.attempts === undefined);
        expect(said(following), file).not.toMatch(UNFILLED);
      }
      following.go(following.stops.findIndex(({ kind }) => kind === 'return'));
      expect(pathOf(call, following.passed, following.server!, true).lit, file).toEqual(['clerk']);
    }
  }
});

/** Five servers that S1 leads, after these actions with some time between them. */
async function fiveAfter(...actions: readonly string[]) {
  const run = await opened({ seed: 1, servers: 5, network: { delay: 10 }, disks: { sync: 2 } });
  for (const action of ['timeout 1', ...actions]) {
    run.act(action, false);
    run.travel.moved((engine) => engine.seek(run.view.now + 120));
  }
  return run;
}

test.each(['1 2 3 4', '1 2 3 learners 5'])('the last station counts the members: %s', async (members) => {
  const following = follow(await fiveAfter(`members ${members}`), 'put x 1');
  following.go(following.stops.length - 1);
  expect(said(following)).toContain('4 of 4 servers have applied');
});

test('a copy on a learner is no reason that a later leader may commit the entry', async () => {
  const run = await fiveAfter('members 1 2 3 learners 4');
  for (const fault of ['cut 1 2', 'cut 1 3']) run.act(fault, false);
  run.act('c1 put x 1 @1', false);
  const call = run.ownCall!;
  run.travel.moved((engine) => engine.seek(run.view.now + 40));
  run.act('crash 1', false);
  const following = new Following(run, run.engine!, call);
  following.go(following.stops.findIndex(({ kind }) => kind === 'crash'));
  expect(said(following)).toContain('No running voter has entry');
});

test('a server that has missed its removal is no part of a majority', async () => {
  const run = await fiveAfter('crash 5', 'members 1 2 3 4', 'crash 2', 'crash 1', 'restart 5');
  run.act('c1 put x 1', false);
  const following = new Following(run, run.engine!, run.ownCall!);
  following.go(following.stops.findIndex(({ attempts }) => attempts !== undefined));
  expect(said(following)).toContain('has 2 of 4 servers, and a majority is 3');
});

test('with a disk without delay, a follower responds only after its write', async () => {
  const { following, to } = await followed('put x 1', SETUPS['instant disks']);
  to('copy');
  expect(following.whereabouts).toMatchObject({ progress: ['disk', 'memory', 'coming'], responses: [] });
  to('written');
  expect(following.whereabouts).toMatchObject({ progress: ['disk', 'disk', 'coming'], responses: [{ from: 2 }] });
});
