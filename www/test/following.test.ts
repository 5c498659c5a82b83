/** Following a request, and the reasons of single steps, on the real core. */
import { readFileSync, readdirSync } from 'node:fs';
import { expect, test } from 'vitest';

import { describe as describeMessage } from '../src/narration/message-text.ts';
import { Following } from '../src/panels/server/following.ts';
import { kindOf, pathOf } from '../src/panels/server/request-path.ts';
import { readServer } from '../src/panels/server/server-state.ts';
import { fetchReasons } from '../src/simulation/narrator.ts';
import { explainStep, stepText } from '../src/simulation/reason-text.ts';
import { directed, engineOf } from './directed.ts';

const GALLERY = new URL('../../core/cli/gallery/scenarios/', import.meta.url);

/** S1 leads, and C1 has just sent this line. */
async function followed(line: string, setup = {}) {
  const { run, at, player } = await directed();
  run.open.file(
    JSON.stringify({
      format: 1,
      seed: 1,
      servers: 3,
      clients: 2,
      network: { delay: 10 },
      disks: { sync: 2 },
      ...setup,
    }),
  );
  at(0, 'timeout 1');
  at(500, line);
  const following = new Following(run, run.engine!, run.ownCall!);
  following.go(0);
  return {
    run,
    player,
    following,
    kinds: () => following.stations.map(kindOf).join(' '),
    server: () => following.stateOf(readServer(run.engine!, following.server!)),
    said: () => Object.values(following.headline({ title: '', more: '' })).join(' '),
    to: (kind: string) => following.go(following.stations.map(kindOf).lastIndexOf(kind as never)),
    act: (action: string) => {
      run.act(action, false);
      following.update(true);
    },
  };
}

test('each station of a write changes its own part of the server, forwards and backwards', async () => {
  const { following, kinds, server } = await followed('append x A');
  expect(kinds()).toBe('request start persist commit apply execute reply return');
  const expected = [
    '0 1 1 1 1 0 0',
    '1 2 1 1 1 0 0',
    '1 2 2 1 1 0 0',
    '1 2 2 2 1 0 0',
    '1 2 2 2 2 0 0',
    '1 2 2 2 2 1 1',
    '0 2 2 2 2 1 1',
    '0 2 2 2 2 1 1',
  ];
  for (const at of [0, 1, 2, 3, 4, 5, 6, 7, 5, 4, 3, 1, 0]) {
    following.go(at);
    const { waiting, last_index, disk, commit_index, last_applied, sessions, store } = server();
    expect(
      [waiting.length, last_index, disk.last_index, commit_index, last_applied, sessions.length, store.length].join(
        ' ',
      ),
    ).toBe(expected[at]);
  }
});

test('in a step that applies several entries, each station has the tables after its own entry', async () => {
  const { run, act } = await followed('append x A', { clients: 3 });
  for (const line of ['c2 append x B', 'c3 append x C', 'cut 2 1', 'cut 3 1']) act(line);
  run.travel.moved((engine) => engine.seek(560));
  act('heal');
  const following = new Following(run, run.engine!, { client: 2, number: 1 });
  const tables = ['commit', 'apply', 'execute', 'reply'].map((kind) => {
    following.go(following.stations.findIndex((station) => kindOf(station) === kind));
    const { last_applied, store, sessions, waiting } = following.stateOf(readServer(run.engine!, 1));
    return [last_applied, store[0]?.value, sessions.length, waiting.map(({ index }) => index).join()];
  });
  expect(tables).toEqual([
    [1, undefined, 0, '2,3,4'],
    [3, 'A', 1, '3,4'],
    [3, 'AB', 2, '3,4'],
    [4, 'ABC', 3, ''],
  ]);
});

test('a fault takes effect at the end of the step, and a lost reply leads to the remembered result', async () => {
  const { following, kinds, to, act, said } = await followed('append x A');
  expect(following.reply).toBeUndefined();
  to('apply');
  expect(following.step).toEqual([3, 6]);
  act(`drop m${following.reply}`);
  expect(said()).toContain('The message from S1 to C1 is lost.');
  expect(kinds()).toMatch(/execute reply lost timeout refuse retry remembered return$/);
});

test('a crash leads to a second entry, which is skipped only at its station', async () => {
  const { kinds, to, act, said, server } = await followed('append x A', { bugs: ['no-noop'] });
  to('persist');
  act('crash 1');
  expect(server()).toMatchObject({ waiting: [], entries: [], disk: { last_index: 1 } });
  expect(kinds()).toMatch(/crash .*leader .*start persist commit apply execute apply skip reply return$/);
  to('apply');
  expect(server().entries[1]?.is_skipped).toBe(false);
  to('skip');
  expect(said()).toMatch(/skips entry 2: it is a duplicate. The session table has C1’s request 1/);
  expect(server()).toMatchObject({ store: [{ value: 'A' }], entries: [{}, { is_skipped: true }] });
});

test('an isolated leader’s index is reused', async () => {
  const { kinds, to, act, said } = await followed('put x 1');
  to('start');
  act('isolate 1');
  expect(kinds()).toMatch(/timeout .*reused .*return$/);
  to('reused');
  expect(said()).toMatch(/^Index 2 now holds another entry/);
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

test('each step names the server that has acted in it, also within one millisecond', async () => {
  const { run, player } = await followed('put x 1', { servers: 5 });
  await fetchReasons();
  const titles = Array.from({ length: 30 }, () => {
    run.step(1);
    run.travel.readView();
    return run.headline({ fraction: 0, realTime: 0, playing: false }, player).title;
  });
  expect(titles.filter((title) => title.includes('appends'))).toEqual(
    [2, 3, 4, 5].map((id) => `S${id} appends entry 2.`),
  );
});

test('a refusal for an old term names the terms, and no conflict', async () => {
  const { run, act } = await followed('get x');
  const engine = engineOf(run);
  act('heartbeat 1');
  act('timeout 2');
  const refusal = () => engine.view().messages.find(({ kind, a }) => kind === 'append-response' && a === 0);
  while (refusal() === undefined) engine.step();
  expect(describeMessage(refusal()!, run.t)).not.toContain('conflict');
  expect(stepText(explainStep(engine, engine.view().eventCount - 1), run.t)?.title).toBe(
    'S2 refuses: its term 2 is greater than 1.',
  );
});

test.each([
  ['bugs/vote-twice', /votes for S\d. The bug causes this. Without it: S\d refuses S\d: votedFor is/],
  [
    'lost-reply-broken',
    /Start\(\) returns index 3. The bug causes this. Without it: S1 replies OK from its session table/,
  ],
  ['figure-8-broken', /commits entries 1–2. The bug causes this. Without it: S1 does not commit entry 2 yet/],
])('%s: the reason is what the bug did', async (id, sentence) => {
  const { run } = await directed();
  run.open.file(readFileSync(new URL(`${id}.json`, GALLERY), 'utf8'));
  const [engine, texts] = [engineOf(run), [] as string[]];
  while (engine.view().violations === 0 && engine.step())
    texts.push(Object.values(stepText(explainStep(engine, engine.view().eventCount - 1), run.t) ?? {}).join(' '));
  expect(texts.filter((text) => text.includes('bug')).join('\n')).toMatch(sentence);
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
      for (const [at, station] of [...following.stations.entries()].slice(-12)) {
        following.go(at);
        expect(following.current, file).toBe(station);
        expect(kindOf(station) === 'ignore', station.code).toBe(station.code === 'late-reply');
        expect(JSON.stringify(Object.values(following.headline({ title: '', more: '' }))), file).not.toMatch(
          /[{}]|\b[SC]0\b/,
        );
      }
      expect(pathOf(call, following.passed, following.server!, true).lit, file).toEqual(['clerk']);
    }
  }
});
