// @module-tag bindings
// The typed data of `Session`; and `Server`, `Clerk` and `Durable`, with the programs that wasm/tests/web runs in a browser.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

import { Session, initSync } from '../../wasm/pkg/page/kvraft_wasm.js';

const url = (path: string) => new URL(`../../wasm/${path}`, import.meta.url);
const bindings = await import(url('pkg/server/kvraft_server.js').href);
bindings.initSync({ module: readFileSync(url('pkg/server/kvraft_server_bg.wasm')) });
initSync({ module: readFileSync(url('pkg/page/kvraft_wasm_bg.wasm')) });

test('servers and Clerks work by hand, and refuse wrong arguments', async () => {
  const { failuresByHand } = await import(url('tests/web/by-hand.js').href);
  expect(failuresByHand(bindings, readFileSync(url('tests/web/durable-0.1.4.json'), 'utf8'))).toEqual([]);
});

/** A cluster with a leader, in which each line has had a second to take effect. */
function after(...lines: readonly string[]): Session {
  const session = new Session({ servers: 3, clients: 2 });
  session.advance(1000, Infinity);
  for (const line of lines) {
    session.run(line);
    session.advance(1000, Infinity);
  }
  return session;
}

test.each([
  ['append "a b" ""', { verb: 'append', key: 'a b', value: '' }, { kind: 'ok' }],
  ['get x', { verb: 'get', key: 'x' }, { kind: 'value', value: 'ErrNoKey' }],
  ['get y via index', { verb: 'get', key: 'y', via: 'index' }, { kind: 'no-key' }],
  ['get x via version', { verb: 'get', key: 'x', via: 'version' }, { kind: 'value', value: 'ErrNoKey', version: 1 }],
  ['cas x 1 2', { verb: 'cas', key: 'x', expected: '1', value: '2' }, { kind: 'cas-failed', value: 'ErrNoKey' }],
  [
    `put x 1 at ${2n ** 60n}`,
    { verb: 'put', key: 'x', value: '1', version: 2 ** 60 },
    { kind: 'wrong-version', version: 1 },
  ],
])('%s and its answer are typed', (line, request, answer) => {
  const operation = after('put x ErrNoKey', line).operations(1)[0];
  expect([operation?.request, operation?.answer]).toEqual([request, answer]);
});

test('keys and results are available whole', () => {
  const [key, value] = ['键'.repeat(201), 'v'.repeat(300)];
  const session = after(`put ${key} ${value}`, `get ${key}`, 'put a 1');
  expect(session.operations(0)[0]?.request).toEqual({ verb: 'put', key, value: `${value.slice(0, 200)}…` });
  expect(session.inspect(1).store.map((pair) => pair.whole_key)).toEqual([undefined, key]);
  expect([session.result(1, 2), session.result(2, 2)]).toEqual([value, undefined]);
  session.run(`delete ${key}`);
  expect([session.command(1), session.command(2), session.result(1, 4)]).toEqual([
    { verb: 'delete', key },
    undefined,
    '',
  ]);
});

test("one call is found by its number, also after it has left the client's list", () => {
  const session = after(...Array.from({ length: 51 }, (_, i) => `put x ${i}`));
  expect(session.client(1).history[0]?.number).toBe(2);
  expect(session.operation(1, 1)).toEqual(session.operations(0)[0]);
  expect([session.operation(1, 52), session.operation(2, 1)]).toEqual([undefined, undefined]);
});

test('an entry has a command, members, or neither', () => {
  const entries = after('put x 1', 'members 1 2 learners 3').logs(0, 0).servers[0]?.entries ?? [];
  expect(entries.slice(0, 2).map((entry) => entry.command ?? entry.members)).toEqual([
    undefined,
    { verb: 'put', key: 'x', value: '1' },
  ]);
  expect(entries.filter((entry) => entry.members).at(-1)?.members).toEqual({
    voters: [1, 2],
    outgoing: [],
    learners: [3],
  });
});

test('actions name their verb, server and client', () => {
  const session = after('wipe 2', 'c2 get x @1', 'compact auto');
  expect(session.action_count()).toBe(3);
  expect(session.actions()).toEqual([
    { tick: 1000, verb: 'wipe', line: 'wipe 2', server: 2 },
    { tick: 2000, verb: 'get', line: 'c2 get x @1', server: 1, client: 2, command: { verb: 'get', key: 'x' } },
    { tick: 3000, verb: 'compact', line: 'compact auto' },
  ]);
});

test('the loss is the one of all links, and calm restores the initial one', () => {
  const session = Session.play(JSON.stringify({ format: 1, network: { loss: 10 } }));
  expect(session.loss()).toBe(10);
  for (const [line, loss] of [
    ['loss 2.5', 2.5],
    ['loss 50 on 1 2', 2.5],
    ['calm', 10],
  ] as const) {
    session.run(line);
    expect(session.loss(), line).toBe(loss);
  }
  expect(() => session.run('loss 50 on 1 1')).toThrow();
});

test('clients report their work and their patience', () => {
  const runs = [
    after('c1 work 0 50'),
    after('all work 0 50'),
    after('all work 0 50', 'c2 rest'),
    new Session({ clients: 0 }),
  ];
  expect(runs.map((run) => run.working())).toEqual([false, true, false, false]);
  const session = after('c1 patience forever');
  expect([session.client(1).patience, session.client(2).patience]).toEqual([undefined, 8000]);
});

test.each([
  ['loss 2.5 on c1 2', { verb: 'loss', value: 2.5, from: -1, to: 2 }],
  ['disk 1 5 on 3', { verb: 'disk', value: 1, max: 5, server: 3 }],
  ['c2 detach 1', { verb: 'detach', server: 1 }],
  ['all patience forever', { verb: 'patience', word: 'forever' }],
  ['request 2 101 7', { verb: 'request', server: 2, value: 101 }],
  ['option 2 pre_vote off', { verb: 'option', server: 2, option: 'pre_vote', word: 'off' }],
  ['option 2 batch_max 4', { verb: 'option', server: 2, option: 'batch_max', value: 4 }],
])('the event of %s is typed', (line, tuning) => {
  expect(
    after(line)
      .events(0, 10_000)
      .flatMap((event) => event.tuning ?? []),
  ).toEqual([tuning]);
});
