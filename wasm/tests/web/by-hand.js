// Tests `Server`, `Clerk` and `Durable` as a JavaScript program uses them, message by message. store.rs runs them.

let Server, Clerk, Durable;
/** The JSON of a state that release 0.1.4 wrote. */
let releasedState;
const tests = [];
const test = (title, run) => tests.push([title, run]);

export function failuresByHand(classes, sample) {
  releasedState = sample;
  ({ Server, Clerk, Durable } = classes);
  return tests.flatMap(([title, run]) => {
    try {
      run();
      return [];
    } catch (error) {
      return [`${title}: ${error.message}`];
    }
  });
}

function equal(found, expected) {
  const [a, b] = [JSON.stringify(found), JSON.stringify(expected)];
  if (a !== b) throw new Error(`expected ${b}, found ${a}`);
}

/** The call must throw a LabError with this code, whose message has these words. */
function throws(call, words, code = 'bad-options') {
  try {
    call();
  } catch (error) {
    equal([error.name, error.code, error.message.includes(words) || error.message], ['LabError', code, true]);
    return error;
  }
  throw new Error(`nothing was thrown; expected "${words}"`);
}

const put = (key, value) => ({ put: { key, value } });
/** With these options, a cluster executes requests that no Clerk has made. */
const OWN_REQUESTS = { session_rule: {} };
const start = (more) => new Server({ id: 1, servers: [1, 2, 3], ...more });

/** Servers whose writes are durable at once. S1 leads. */
class Cluster {
  servers = new Map();
  disks = new Map();
  replies = [];
  reaches = () => true;
  take = (server) => server.take_effects();

  constructor(founders, options = {}) {
    Object.assign(this, { founders, options });
    for (const id of founders) this.start(id);
    this.at(1).election_timeout();
    this.settle();
  }

  at = (id) => this.servers.get(id);

  start(id) {
    if (!this.disks.has(id)) this.disks.set(id, new Durable());
    const servers = this.founders.includes(id) ? this.founders : [];
    this.servers.set(id, new Server({ id, servers, durable: this.disks.get(id).state(), ...this.options }));
  }

  settle() {
    for (let isBusy = true; isBusy;) {
      isBusy = false;
      for (const [id, server] of this.servers) {
        for (const effect of this.take(server)) {
          isBusy = true;
          const { kind, envelope } = effect;
          if (kind.startsWith('persist-')) server.persisted(this.disks.get(id).apply(effect));
          if (kind === 'send' && this.reaches(envelope)) this.at(envelope.to)?.receive(envelope);
          if (kind === 'reply') this.replies.push(effect);
        }
      }
    }
  }

  wait(ticks) {
    for (let left = ticks; left > 0; left -= 10) {
      for (const server of this.servers.values()) server.tick(10);
      this.settle();
    }
  }

  /** The reply to a request, if it comes at once. */
  ask(id, request) {
    this.at(id).propose(request);
    this.settle();
    return this.replies.pop();
  }

  /** Carries out the Clerk's effects until it has none. Returns the result of its call, if it has returned. */
  serve(clerk) {
    for (let [effect] = clerk.take_effects(); effect !== undefined; [effect] = clerk.take_effects()) {
      if (effect.kind === 'return') return effect;
      const reply = this.ask(effect.to, effect.request);
      if (reply !== undefined) clerk.receive(reply);
    }
    return undefined;
  }

  call(clerk, command) {
    clerk.call(command);
    return this.serve(clerk);
  }
}

test('a Put commits with a majority, and a heartbeat repairs the lost message', () => {
  const cluster = new Cluster([1, 2, 3], OWN_REQUESTS);
  cluster.reaches = ({ to }) => to !== 3;
  equal(cluster.ask(1, { client: 1, number: 1, command: put('x', '1') }).outcome, 'ok');
  const values = () => [1, 2, 3].map((id) => cluster.at(id).read_local('x') ?? null);
  equal(values(), ['1', null, null]);
  cluster.reaches = () => true;
  cluster.wait(150);
  equal(values(), ['1', '1', '1']);
});

test('a follower refuses with a hint', () => {
  const { outcome, text, hint } = new Cluster([1, 2, 3]).ask(2, { client: 1, number: 1, command: put('x', '1') });
  equal([outcome, text, hint], ['retry', 'ErrWrongLeader(S1)', 1]);
});

test('a server shows its leader, members, log and keys', () => {
  const [cluster, clerk] = [new Cluster([1, 2]), new Clerk({ id: 7, servers: [1] })];
  for (const key of ['b', 'a']) cluster.call(clerk, put(key, '1'));
  const [leader, follower] = cluster.servers.values();
  equal([follower.id(), follower.leader(), start().leader()], [2, 1, undefined]);
  equal(follower.members(), { voters: [1, 2], outgoing: [], learners: [] });
  equal(leader.keys(), ['a', 'b']);
  const [{ index, term, request, call }] = leader.log(5);
  equal([index, term, request.client, request.command, call], [5, 1, 7, put('a', '1'), 2]);
  // The no-op, the session rule, the opening of the session, and both Puts.
  equal([leader.log().length, leader.log(9).length], [5, 0]);
  equal([leader.transfer_leadership(9), leader.transfer_leadership(2)], [false, true]);
});

test('servers compact by themselves, and restart from what `Durable` has kept', () => {
  const [cluster, clerk] = [new Cluster([1, 2, 3], { max_raft_state: 100 }), new Clerk({ servers: [1, 2, 3] })];
  for (let count = 0; count < 20; count++) cluster.call(clerk, { append: { key: 'x', value: 'a' } });
  equal([cluster.at(1).log().length < 8, cluster.disks.get(2).state().log.length < 8], [true, true]);
  for (const id of [1, 2, 3]) cluster.start(id);
  cluster.wait(1000);
  equal(cluster.call(clerk, { get: { key: 'x' } }).text, 'a'.repeat(20));
});

test('new servers wait until they are added, and the Clerk finds them', () => {
  const [cluster, clerk] = [new Cluster([1], { production: true }), new Clerk({ servers: [1] })];
  cluster.call(clerk, put('x', 'kept'));
  for (const id of [2, 3]) cluster.start(id);
  cluster.wait(1000);
  equal([cluster.at(2).term(), cluster.at(3).term()], [0, 0]);
  cluster.at(1).change_membership([1, 2, 3], []);
  cluster.wait(300);
  cluster.at(1).transfer_leadership(3);
  cluster.wait(100);
  equal(cluster.at(3).role(), 'leader');
  equal(cluster.call(clerk, { get: { key: 'x' } }).text, 'kept');
  throws(() => start({ id: 4 }), 'start it with `servers: []`');
});

test('a change that is refused says why', () => {
  const server = start();
  server.change_membership(new Uint32Array([1, 2]), []);
  const [{ accepted, reason }] = server.take_effects();
  equal([accepted, /leader/.test(reason)], [false, true]);
});

test('fractions of ticks add up', () => {
  for (const [elapsed, times] of [
    [0.5, 200],
    [0.1, 1000],
    [12.5, 8],
  ]) {
    const server = start();
    const before = server.timer();
    for (let count = 0; count < times; count++) server.tick(elapsed);
    equal(before - server.timer(), 100);
  }
});

test('wrong options are named', () => {
  const log = (...terms) => terms.map((term) => ({ term }));
  for (const [options, words] of [
    [
      { durable: { current_term: 7, log: [], votedFor: 2 } },
      '`durable.votedFor` is an unknown key; the nearest is `voted_for`',
    ],
    [{ disk: {} }, '`disk` is an unknown key; expected id, servers'],
    [{ electionTimeoutMin: 5000 }, 'the nearest is `election_timeout_min`'],
    [{ seed: 7 }, '`seed` must be a string, not 7'],
    [{ id: '1' }, '`id` must be a whole number from 0 to 4294967295, not the string "1"'],
    [{ id: undefined }, '`id` is missing'],
    [{ servers: [1, 2, 2] }, 'server 2 is named twice'],
    [{ servers: [1, 2.5] }, '`servers[1]` must be a whole number'],
    [{ servers: '123' }, '`servers` must be an array'],
    [{ production: 'false' }, '`production` must be true or false'],
    [{ heartbeat_interval: 1000 }, '`heartbeat_interval` (1000) must be smaller'],
    [{ sessions_max: 0 }, '`sessions_max` is 0'],
    [{ durable: new Durable() }, '`durable` must be plain data'],
    [{ durable: Promise.resolve() }, '`durable.current_term` is missing'],
    [{ durable: '{}' }, '`durable` must be an object'],
    [{ durable: { current_term: 0, log: log(1) } }, '`durable.current_term` is 0, but the last entry has term 1'],
    [{ durable: { current_term: 2, log: log(2, 1) } }, '`durable.log[1].term` is 1, after an entry of term 2'],
    [{ durable: { current_term: 2 ** 53 - 1, log: [] } }, '`durable.current_term` must be at most'],
  ]) {
    throws(() => start(options), words);
  }
  equal(
    throws(() => start({ durable: { current_term: 1, log: [{ trem: 1 }] } }), '`term`').path,
    'durable.log[0].trem',
  );
  throws(() => new Server(), 'it must be an object, not undefined');
  throws(() => new Clerk({ servers: [] }), '`servers` must name at least one server');
  throws(() => new Clerk({ servers: [1], giveUpAfter: 5 }), 'the nearest is `give_up_after`');
  const snapshot = { last: { index: 1, term: 1 }, members: { voters: [1] }, data: [75, 86] };
  throws(() => start({ durable: { current_term: 1, log: [], snapshot } }), 'cannot be decoded', 'bad-snapshot');
});

test('a wrong argument is named, and changes nothing', () => {
  const cluster = new Cluster([1], OWN_REQUESTS);
  const server = cluster.at(1);
  const state = () => [server.term(), server.timer(), server.log(), server.take_effects()];
  const propose =
    (command, number = 1) =>
    () =>
      server.propose({ client: 1, number, command });
  const receive =
    (message, term = 9) =>
    () =>
      server.receive({ from: 2, to: 1, term, message });
  const before = state();
  for (const [call, words, code] of [
    ...[-1, NaN, Infinity, '5', undefined].map((ticks) => [() => server.tick(ticks), 'The elapsed time']),
    ...[-1, 0.5, undefined, 99].map((id) => [() => server.persisted(id), 'The id of the write']),
    [() => server.transfer_leadership(1.5), 'not 1.5'],
    [() => server.change_membership([1, -2], []), 'The voters cannot be read: `[1]` must be'],
    [() => server.change_membership([1, 2]), 'The learners cannot be read: it must be an array'],
    [() => server.change_membership([1, 2], [2]), 'server 2 is named twice'],
    [() => server.read_local(1), 'The key cannot be read: it must be a string'],
    [propose(put('x', '1'), 2n ** 60n), '`number` must be a whole number from 0 to 9007199254740991'],
    [propose(put('x', '1'), 2 ** 60), '`number` must be a whole number'],
    [propose({ putat: { key: 'x', value: '', version: 2n ** 60n } }), '`command.putat.version` must be'],
    [propose(put('x', 1)), '`command.put.value` must be a string, not 1'],
    [propose(put('k' + '😀'.slice(0, 1), '1')), '`command.put.key` has half of a surrogate pair'],
    [
      propose({ get: { key: 'x', via: 'indx' } }),
      '`command.get.via` cannot be `indx`; expected log, index, lease, version',
    ],
    [propose({ Put: { key: 'x', value: '1' } }), 'cannot be `Put`; expected get, put'],
    [propose({ ...put('x', '1'), get: { key: 'x' } }), '`command` must have one key'],
    [propose(put('k'.repeat(1025), '')), 'at most 1024', 'key-too-long'],
    [propose(put('x', 'v'.repeat(2 ** 20 + 1))), 'at most 1048576', 'value-too-long'],
    [() => server.receive({ kind: 'send', envelope: {} }), 'must be the `envelope` or `request` of an effect'],
    [receive({ Nonsense: {} }), '`message` cannot be `Nonsense`'],
    [receive({ TimeoutNow: {} }, -3), 'The message cannot be read: `term` must be'],
    [receive({ TimeoutNow: {} }, 2 ** 53 - 1), '`term` must be at most'],
    [propose({ get: { key: 'x', vai: 'lease' } }), '`command.get.vai` is an unknown key'],
  ]) {
    throws(call, words, code);
    equal(state(), before);
  }
  equal(cluster.ask(1, { client: 1, number: 1n, command: put('\ufffd😀', '') }).outcome, 'ok');
});

test('a field may be inherited or a getter, and a getter may call the module', () => {
  const [cluster, other] = [new Cluster([1], OWN_REQUESTS), new Cluster([1], OWN_REQUESTS)];
  class Request {
    client = 1;
    command = { put: Object.create({ key: 'x', value: 'outer' }) };
    get number() {
      other.ask(1, { client: 2, number: 9, command: put('y', 'inner') });
      return 1;
    }
  }
  equal(cluster.ask(1, new Request()).outcome, 'ok');
  equal([cluster.at(1).read_local('x'), other.at(1).read_local('y')], ['outer', 'inner']);
  const throwing = (key) => Object.defineProperty({}, key, { enumerable: true, get: () => JSON.parse('') });
  const propose = (command) => () => cluster.at(1).propose({ client: 1, number: 2, command });
  throws(propose(throwing('put')), '`command.put` throws when it is read');
  throws(propose({ put: throwing('key') }), '`command.put.key` throws when it is read');
});

test('strings of every length cross unchanged', () => {
  const [cluster, clerk] = [new Cluster([1]), new Clerk({ servers: [1] })];
  for (let length = 0; length < 40; length++) {
    for (const end of ['', '\0', 'a', 'b', '\x7f', '\x80', '蓝', '😀', '\ufeff']) {
      for (const text of ['k'.repeat(length) + end, end.repeat(length)]) {
        cluster.call(clerk, put(text, text));
        equal(cluster.call(clerk, { get: { key: text } }).text, text);
      }
    }
    throws(() => clerk.call(put('x', `${'k'.repeat(length)}\ud83d`)), 'half of a surrogate pair');
  }
});

test('the highest numbers that a server accepts never make `take_effects` throw', () => {
  const [safe, counter] = [Number.MAX_SAFE_INTEGER, 2 ** 52];
  const last = { index: counter, term: counter };
  for (const message of [
    { RequestPreVote: { last, round: safe } },
    { AppendEntries: { prev: last, entries: [], leader_commit: safe, round: safe } },
    { AppendEntriesAccepted: { match_index: safe, round: safe } },
    { AppendEntriesRefused: { prev_index: safe, conflict_index: safe, round: safe } },
    { InstallSnapshot: { last, members: { voters: [1] }, offset: safe, chunk: [], done: true } },
    { InstallSnapshotResponse: { last, next_offset: safe } },
    { ReadIndex: { id: safe } },
  ]) {
    for (const term of [1, counter]) {
      const server = new Cluster([1, 2, 3]).at(1);
      server.receive({ from: 2, to: 1, term, message });
      server.tick(1000);
      equal(server.take_effects().length > 0, true);
    }
  }
});

test('a message that makes no sense is ignored, with an event', () => {
  const [server, vote] = [start(), { RequestVote: { last: { index: 9, term: 9 } } }];
  server.receive({ from: 7, to: 1, term: 0, message: { RequestVoteResponse: { granted: true } } });
  server.receive({ from: 1, to: 1, term: 9, message: vote });
  server.receive({ from: 2, to: 3, term: 9, message: vote });
  equal(
    server.take_effects().map(({ text }) => text),
    [
      'S1 ignores message from S7: old answer',
      'S1 ignores message from S1: not from another member',
      'S1 ignores message from S2: not addressed to it',
    ],
  );
});

test('`Durable` refuses a write that cannot follow the others', () => {
  const disk = new Durable({ current_term: 2, log: [{ term: 2 }] });
  const apply = (write) => () => disk.apply({ id: 1, ...write });
  throws(apply({ kind: 'persist-log', first: 3, entries: [] }), 'expected 1 to 2', 'write-out-of-order');
  throws(apply({ kind: 'persist-hard-state', current_term: 1 }), 'the state has term 2', 'write-out-of-order');
  throws(apply({ kind: 'persist-hard-state', current_term: 3, votedFor: 1 }), '`votedFor` is an unknown key');
  throws(apply({ kind: 'event', text: '' }), '`kind` must be persist-hard-state');
  throws(() => disk.apply(), '`kind` must be persist-hard-state');
  equal(disk.state(), { current_term: 2, log: [{ term: 2 }] });
  apply({ kind: 'persist-hard-state', id: 5, current_term: 3, voted_for: 2 })();
  for (const id of [4, 5, 7]) {
    throws(apply({ kind: 'persist-log', id, first: 1, entries: [] }), 'cannot follow write 5', 'write-out-of-order');
  }
  throws(apply({ kind: 'persist-hard-state', current_term: 3 }), 'remove the vote', 'write-out-of-order');
  const entry = { term: 1, members: { voters: [1] }, request: { client: 1, number: 1, command: put('x', '') } };
  throws(() => new Durable({ current_term: 1, log: [entry] }), '`log[0]` has both');
});

test('`Durable` does not take the first write of an earlier start for a restart', () => {
  const [disk, leader] = [
    new Durable({ current_term: 1, voted_for: 2, log: [], founders: [1, 2, 3] }),
    { from: 2, to: 1 },
  ];
  /** Starts the server, gives it one input, and returns its first write. */
  const firstWrite = (input) => {
    const server = start({ durable: disk.state(), production: true });
    input(server);
    const writes = server.take_effects().filter(({ kind }) => kind.startsWith('persist-'));
    for (const write of writes) disk.apply(write);
    return writes[0];
  };
  const append =
    (term, prev, ...terms) =>
    (server) => {
      const entries = terms.map((term) => ({ term }));
      server.receive({ ...leader, term, message: { AppendEntries: { prev, entries, leader_commit: 0, round: 1 } } });
    };
  const refuses = (write, words) => throws(() => disk.apply(write), words, 'write-out-of-order');
  const entry = firstWrite(append(1, { index: 0, term: 0 }, 1));
  firstWrite(append(1, { index: 1, term: 1 }, 1));
  refuses(entry, 'already has entry 1');
  // Release 0.1.4 counted its starts with such writes.
  const count = (start) => ({ kind: 'persist-hard-state', id: 1, current_term: 1, voted_for: 2_000_000_000 + start });
  for (const start of [1, 2]) disk.apply(count(start));
  refuses(count(1), 'remove the vote');
  firstWrite(append(2, { index: 0, term: 0 }, 2, 2));
  refuses(entry, 'the state has term 2');
  equal(disk.state(), { current_term: 2, log: [{ term: 2 }, { term: 2 }], founders: [1, 2, 3] });
});

test('a result has its value, version or error as fields', () => {
  const [cluster, clerk] = [new Cluster([1]), new Clerk({ servers: [1] })];
  const fields = (command) => Object.values(cluster.call(clerk, command)).filter((field) => field !== undefined);
  equal(fields({ get: { key: 'x' } }), ['return', 'failed', 'ErrNoKey', 'ErrNoKey']);
  equal(fields(put('x', 'a b')), ['return', 'ok', '']);
  equal(fields({ get: { key: 'x', via: 'version' } }), ['return', 'value', 'a b', 1]);
  equal(fields({ putat: { key: 'x', value: '', version: 5 } }), ['return', 'failed', 'ErrVersion(1)', 'ErrVersion', 1]);
  equal(cluster.call(clerk, { cas: { key: 'x', expected: '', new: '' } }).actual, 'a b');
});

test('an outcome that nobody knows is `unknown`', () => {
  const cluster = new Cluster([1, 2, 3], { ...OWN_REQUESTS, production: false });
  const outcome = ({ outcome, error }) => `${outcome} ${error}`;
  const ask = (number) => cluster.ask(1, { client: 2, number, command: put('y', '1') });
  equal([ask(1), ask(2), ask(1)].map(outcome).at(-1), 'unknown ErrOutdated');

  // S2 and S3 store the write, but S1 does not hear of that, and loses its leadership.
  const clerk = new Clerk({ servers: [1, 2, 3], give_up_after: 500 });
  cluster.call(clerk, { get: { key: 'x' } });
  cluster.reaches = ({ to }) => to !== 1;
  cluster.call(clerk, { putat: { key: 'x', value: 'mine', version: 0 } });
  cluster.reaches = () => true;
  cluster.at(2).election_timeout();
  cluster.settle();
  clerk.tick(150);
  equal([outcome(cluster.serve(clerk)), cluster.at(2).read_local('x')], ['unknown ErrMaybe', 'mine']);

  clerk.call(put('z', '1'));
  clerk.tick(500);
  equal(outcome(clerk.take_effects().at(-1)), 'unknown ErrTimeout');

  const small = new Cluster([1], { session_rule: { sessions_max: 1 } });
  const [first, second] = [new Clerk({ servers: [1] }), new Clerk({ servers: [1] })];
  const results = [first, second, first, first].map((each) => outcome(small.call(each, put('x', '1'))));
  equal(results, ['ok undefined', 'ok undefined', 'unknown ErrNoSession', 'ok undefined']);
});

test('a Clerk has a new id, makes one call at a time, and takes only its own replies', () => {
  const cluster = new Cluster([1], OWN_REQUESTS);
  for (const value of ['before', 'after']) cluster.call(new Clerk({ servers: [1] }), put('w', value));
  equal(cluster.at(1).read_local('w'), 'after');

  const clerk = new Clerk({ id: 5, servers: [1] });
  clerk.call(put('x', '1'));
  throws(() => clerk.call(put('x', '2')), 'one call at a time', 'call-under-way');
  const reply = cluster.ask(1, { client: 6, number: 1, command: put('y', '1') });
  clerk.receive(reply);
  throws(() => clerk.receive({ ...reply, outcome: 'failed' }), 'do not fit its `outcome`');
  equal([clerk.is_busy(), clerk.timer(), cluster.serve(clerk).outcome], [true, 150, 'ok']);
});

test('a Clerk with the id of an earlier one gets its own answers', () => {
  for (const [options, more] of [
    [{}, {}],
    [OWN_REQUESTS, {}],
    [OWN_REQUESTS, { opens_session: false }],
  ]) {
    const cluster = new Cluster([1], options);
    for (const value of ['1', '2', '3']) {
      const { outcome } = cluster.call(new Clerk({ id: 5, servers: [1], ...more }), put('x', value));
      equal([outcome, cluster.at(1).read_local('x')], ['ok', value]);
      cluster.at(1).compact();
    }
  }
});

test('without options, the log stays short', () => {
  const [cluster, clerk] = [new Cluster([1]), new Clerk({ servers: [1] })];
  for (let count = 0; count < 300; count++) cluster.call(clerk, put('x', 'v'.repeat(1000)));
  equal(cluster.at(1).log().length < 100, true);
});

test('a restart with other founders is refused', () => {
  const cluster = new Cluster([1, 2, 3]);
  const durable = JSON.parse(JSON.stringify(cluster.disks.get(1).state()));
  for (const servers of [[1], [1, 2, 3, 4, 5], []]) {
    throws(() => start({ servers, durable }), 'change_membership', 'other-founders');
  }
  equal(start({ servers: [3, 2, 1], durable }).id(), 1);
});

test('a grown cluster refills its only founder, and its added servers store their cluster', () => {
  const [cluster, clerk] = [new Cluster([1]), new Clerk({ servers: [1, 2, 3] })];
  const writer = new Clerk({ servers: [1] });
  for (let count = 1; count <= 100; count++) cluster.call(writer, put('x', String(count)));
  for (const id of [2, 3]) cluster.start(id);
  cluster.at(1).change_membership([1, 2, 3], []);
  cluster.wait(300);
  const stored = [1, 2].map((id) => JSON.parse(JSON.stringify(cluster.disks.get(id).state())));
  equal([stored[0].cluster, new Durable(stored[1]).state().cluster], [undefined, 5387633496028479]);
  throws(
    () => new Durable(stored[1]).apply({ kind: 'persist-cluster', id: 1, cluster: 7 }),
    'another cluster',
    'write-out-of-order',
  );

  cluster.servers.delete(1);
  cluster.disks.delete(1);
  cluster.wait(1000);
  cluster.start(1);
  cluster.wait(1000);
  equal([cluster.at(1).role(), cluster.at(1).read_local('x')], ['follower', '100']);
  equal(cluster.call(clerk, put('x', 'new')).outcome, 'ok');
});

test('a follower that has lost its state is filled again, with a warning', () => {
  const [cluster, warnings] = [new Cluster([1, 2, 3]), []];
  cluster.take = (server) => server.take_effects().filter((effect) => !effect.warning || !warnings.push(effect.text));
  cluster.call(new Clerk({ servers: [1] }), put('x', 'kept'));
  cluster.disks.delete(3);
  cluster.start(3);
  cluster.wait(300);
  equal([cluster.at(3).read_local('x'), warnings.map((text) => text.includes('S3 has lost'))], ['kept', [true]]);
});

test('a `session_rule` without effect gives one warning, which names the call', () => {
  const [cluster, warnings] = [new Cluster([1]), []];
  cluster.take = (server) => server.take_effects().filter((effect) => !effect.warning || !warnings.push(effect.text));
  cluster.call(new Clerk({ servers: [1] }), put('x', '1'));
  cluster.options = { session_rule: { sessions_max: 5 } };
  cluster.start(1);
  cluster.wait(1000);
  equal(
    warnings.map((text) => /^S1: the options ask for .*`propose_session_rule`/.test(text)),
    [true],
  );
});

test('a read after a restart keeps the vote', () => {
  const cluster = new Cluster([1, 2, 3]);
  cluster.start(3);
  cluster.wait(100);
  equal(cluster.ask(3, { client: 1, number: 1, command: { get: { key: 'x', via: 'index' } } }).error, 'ErrNoKey');
  equal(cluster.disks.get(3).state().voted_for, 1);
});

test('each restart has a new start id, unless `start_id` repeats a run', () => {
  const preVote = (options) => {
    const server = start({ production: true, ...options });
    server.tick(1000);
    return JSON.stringify(server.take_effects());
  };
  const durable = { current_term: 1, voted_for: 2, log: [] };
  const kinds = (...ids) => new Set(ids.map((start_id) => preVote({ durable, start_id }))).size;
  equal([kinds(undefined, undefined), kinds(1, 1), kinds(1, 2)], [2, 1, 2]);
  equal(preVote({ durable: new Durable().state() }), preVote({ start_id: 0 }));
  throws(() => start({ durable, start_id: 0 }), '`start_id` is 0 at a restart');
});

test('the log has the plain number of a call in a session', () => {
  const cluster = new Cluster([1]);
  cluster.call(new Clerk({ servers: [1] }), put('x', '1'));
  const [opening, write] = cluster.at(1).log().slice(-2);
  equal([opening.call, write.call, write.request.number > 2 ** 52], [0, 1, true]);
});

test('a field of a later release is ignored in a message, a request and a reply', () => {
  const [cluster, clerk] = [new Cluster([1, 2, 3]), new Clerk({ servers: [1] })];
  cluster.reaches = (envelope) => {
    for (const part of [envelope, ...Object.values(envelope.message)]) part.later = { any: 1 };
    return true;
  };
  cluster.call(clerk, { get: { key: 'x' } });
  clerk.call(put('x', '1'));
  const [{ request }] = clerk.take_effects();
  clerk.receive({ ...cluster.ask(1, { ...request, later: 1 }), later: 1 });
  equal([cluster.serve(clerk).outcome, cluster.at(2).log().at(-1).request], ['ok', request]);
});

test('an unknown field is refused in all that a server would store', () => {
  const [server, prev] = [start(), { index: 0, term: 0 }];
  const [request, members] = [
    { client: 1, number: 1, command: put('x', '1') },
    { voters: [1], later: 1 },
  ];
  const refuses = (message) =>
    throws(() => server.receive({ from: 2, to: 1, term: 1, message }), 'later` is an unknown');
  for (const content of [
    { later: 1 },
    { members },
    { request: { ...request, later: 1 } },
    { request: { ...request, command: { delete: { key: 'x', later: 1 } } } },
  ]) {
    const entries = [{ term: 1, ...content }];
    refuses({ AppendEntries: { prev, entries, leader_commit: 0, round: 1 } });
    throws(() => new Durable({ current_term: 1, log: entries }), 'later` is an unknown');
  }
  refuses({ InstallSnapshot: { last: prev, members, offset: 0, chunk: [], done: true } });
  equal(server.take_effects(), []);
});

test('snapshots cross as arrays, or as `Uint8Array` on request', () => {
  for (const [take, state, form] of [
    ['take_effects', 'state', 'Array'],
    ['take_binary_effects', 'binary_state', 'Uint8Array'],
  ]) {
    const [cluster, value, effects] = [new Cluster([1, 2, 3], { lag_entries: 0 }), 'aé😀'.repeat(5000), []];
    cluster.take = (server) => {
      const taken = server[take]();
      effects.push(...taken);
      return taken;
    };
    cluster.reaches = ({ to }) => to !== 3;
    cluster.call(new Clerk({ servers: [1] }), put('x', value));
    cluster.at(1).compact();
    cluster.reaches = () => true;
    cluster.wait(150);
    const durable = cluster.disks.get(3)[state]();
    const written = effects.find(({ snapshot }) => snapshot).snapshot.data;
    const { chunk } = effects.map(({ envelope }) => envelope?.message.InstallSnapshot).find(Boolean);
    for (const bytes of [written, chunk, durable.snapshot.data]) equal(bytes.constructor.name, form);
    equal(start({ id: 3, durable }).read_local('x') === value, true);
  }
});

test('bytes are copied exactly, and a wrong byte is named', () => {
  const rest = { last: { index: 1, term: 1 }, members: { voters: [1] } };
  const stored = (data) => new Durable({ current_term: 1, log: [], snapshot: { ...rest, data } }).state().snapshot.data;
  const long = Array.from({ length: 8193 }, (_, at) => (at + 7) % 256);
  for (const data of [[], [7], long, Uint8Array.from(long).subarray(3, 9), Uint16Array.of(1, 255)]) {
    equal(stored(data), [...data]);
  }
  for (const wrong of [256, -1, 1.5, NaN, 2 ** 32, '1', null, true]) {
    throws(() => stored([...long, wrong]), '`snapshot.data[8193]` must be a whole number from 0 to 255');
  }
  throws(() => stored(Object.assign([1], { length: 2 })), '`snapshot.data[1]` must be');
  throws(() => stored(JSON.parse(JSON.stringify(Uint8Array.of(1)))), '`snapshot.data` must be an array');
});

test('a state of release 0.1.4 opens, with its snapshot, its sessions and its counted start', () => {
  // It is from S3 of three servers with `sessions_max`. The snapshot has x = a, and two Clerks have appended b, c and d.
  const state = JSON.parse(releasedState);
  equal(new Durable(new Durable(state).binary_state()).state(), state);
  const cluster = new Cluster([1, 2, 3], { sessions_max: 10, production: false });
  for (const id of [1, 2, 3]) {
    cluster.disks.set(id, new Durable(state));
    cluster.start(id);
  }
  // The count has replaced a vote for S1, so S2 gets no vote in that term.
  cluster.at(3).receive({ from: 2, to: 3, term: 1, message: { RequestVote: { last: { index: 99, term: 1 } } } });
  const effects = cluster.at(3).take_effects();
  equal(effects.find(({ kind }) => kind === 'send').envelope.message, { RequestVoteResponse: { granted: false } });
  cluster.wait(1000);
  equal(cluster.ask(cluster.at(1).leader(), state.log.at(-1).request).outcome, 'ok');
  cluster.call(new Clerk({ id: 9, servers: [1, 2, 3] }), { append: { key: 'x', value: 'e' } });
  cluster.wait(100);
  for (const server of cluster.servers.values())
    equal([server.read_local('x'), server.read_local('颜色')], ['abcde', '蓝']);
});

test('a stored request with a large number stops the server until an option names its release', () => {
  const valueAfter = (number, log_before_rule) => {
    const log = [{ term: 1, request: { client: 7, number, command: put('x', 'kept') } }];
    const server = start({ servers: [1], durable: { current_term: 1, log }, log_before_rule });
    for (let ms = 0; ms < 400; ms++) {
      server.tick(1);
      for (const { kind, id } of server.take_effects()) if (kind.startsWith('persist-')) server.persisted(id);
    }
    return server.read_local('x');
  };
  const time = 1_798_000_000_000 * 4096;
  throws(() => valueAfter(time), '`log_before_rule`', 'ambiguous-log');
  equal(
    ['0.1.3 or earlier', '0.1.4', '0.1.5 or later'].map((release) => valueAfter(time, release)),
    ['kept', null, 'kept'],
  );
});

test('a new cluster writes its session rule into the log, in a field that earlier releases refuse', () => {
  const cluster = new Cluster([1, 2, 3], { session_rule: { sessions_max: 1 } });
  cluster.wait(1000);
  const stored = JSON.parse(JSON.stringify(cluster.disks.get(2).state()));
  equal(stored.log[1].session_rule, { sessions_max: 1 });
  equal(new Durable(stored).state(), stored);
  equal(cluster.at(2).log(2)[0], { index: 2, term: stored.log[1].term, session_rule: { sessions_max: 1 } });
  const shown = stored.log.map(({ term, session_rule }) => ({ term, session_rule }));
  equal(new Durable({ ...stored, log: shown }).state(), stored);
  const [first, second] = [1, 2].map((id) => new Clerk({ id, servers: [1, 2, 3] }));
  const outcomes = [first, second, first].map((clerk) => cluster.call(clerk, put('x', '1')).outcome);
  equal(outcomes, ['ok', 'ok', 'unknown']);
  throws(() => start({ session_rule: { sessions_max: 0 } }), '`session_rule.sessions_max` is 0', 'bad-options');
  throws(() => start({ session_rule: { session_max: 1 } }), 'the nearest is `sessions_max`', 'bad-options');
});

test('a log that was written with `sessions_max` needs that option until the cluster has its rule', () => {
  const state = JSON.parse(releasedState);
  throws(() => start({ durable: state }), '`sessions_max`', 'sessions-max-changed');
  const cluster = new Cluster([1, 2, 3], { sessions_max: 10 });
  for (const id of [1, 2, 3]) {
    cluster.disks.set(id, new Durable(state));
    cluster.start(id);
  }
  cluster.wait(1000);
  equal(start({ durable: cluster.disks.get(1).state() }).session_rule(), { sessions_max: 10 });
});

test('one call changes the session rule, but cannot end a limit', () => {
  const cluster = new Cluster([1, 2, 3]);
  const [leader, follower] = cluster.servers.values();
  throws(() => leader.propose_session_rule({}), 'choose a higher limit', 'limit-cannot-end');
  throws(() => leader.propose_session_rule(), 'session rule');
  equal([leader.session_rule(), follower.propose_session_rule({ sessions_max: 5 })], [{ sessions_max: 10_000 }, false]);
  equal(leader.propose_session_rule({ sessions_max: 5 }), true);
  cluster.wait(200);
  equal(follower.session_rule(), { sessions_max: 5 });
});
