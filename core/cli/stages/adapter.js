// ======== The adapter. It makes a node of the classes above; you need not read or change it. ========
// To check this file: kvraft-lab test --stage vote -- node raft.mjs

/** @typedef {{ term: number, command: string | null }} Entry */
/** @typedef {{ index: number, term: number, data: string }} Snapshot */
/** @typedef {Record<string, any>} Fields */

/** @type {(name: string, value: unknown, expected: string) => never} */
const refuse = (name, value, expected) => {
  throw new TypeError(`${name} is ${typeof value === 'string' ? `'${value}'` : String(value)}; expected ${expected}`);
};
/** @type {(name: string, value: any, least?: number) => number} */
const whole = (name, value, least = 0) =>
  Number.isSafeInteger(value) && value >= least ? value : refuse(name, value, `a whole number from ${least} on`);
/** @type {(name: string, value: unknown) => string} */
const text = (name, value) => (typeof value === 'string' ? value : refuse(name, value, 'a string'));

/**
 * The fields that you have added to an entry or a request, as they are after a way through JSON. Undefined if there are none.
 * @type {(object: Fields, known: string[]) => Fields | undefined}
 */
function ownFields(object, known) {
  /** @type {Fields | undefined} */
  let own;
  for (const name of Object.keys(object)) {
    if (known.includes(name)) continue;
    try {
      own = { ...own, [name]: JSON.parse(JSON.stringify(object[name])) };
    } catch {
      // JSON cannot write this value, so no message or disk could keep it.
    }
  }
  return own;
}

const OF_ENTRY = ['term', 'command'];
const AFTER_A_REFUSAL = 'If a follower has refused index 0, look at the follower: index 0 fits every log';

/** Entries from index 1 on. A snapshot takes the place of the first ones. */
class Log {
  /** @type {Snapshot} */
  #snapshot = Object.freeze({ index: 0, term: 0, data: '' });
  /** @type {Entry[]} */
  #entries = [];

  get snapshot() {
    return this.#snapshot;
  }
  get lastIndex() {
    return this.#snapshot.index + this.#entries.length;
  }
  get length() {
    throw new TypeError('A Log has no length; use lastIndex');
  }
  get lastTerm() {
    return (this.#entries.at(-1) ?? this.#snapshot).term;
  }
  /** @param {number} index */
  get(index) {
    return this.#entries[index - this.#snapshot.index - 1];
  }
  /** @param {number} index */
  termAt(index) {
    return index === this.#snapshot.index ? this.#snapshot.term : this.get(index)?.term;
  }
  /** @param {number} index */
  after(index) {
    // A leader that goes back after each refusal gets here by its follower's mistake.
    if (index === -1) refuse('The index of log.after', index, `0 or more. ${AFTER_A_REFUSAL}`);
    return this.#entries.slice(this.#count('The index of log.after', index));
  }
  /** @param {(Entry | Entry[])[]} entries */
  append(...entries) {
    for (const entry of entries.flat()) {
      const command = entry?.command === null ? null : text('The command of an entry', entry?.command);
      const term = whole('The term of an entry', entry.term, 1);
      this.#entries.push(Object.freeze({ term, command, ...ownFields(entry, OF_ENTRY) }));
    }
  }
  /** @param {number} index */
  removeAfter(index) {
    this.#entries.splice(this.#count('The index of log.removeAfter', index));
  }
  /** @param {Snapshot} snapshot */
  compact({ index, term, data }) {
    const count = this.#count('The index of a snapshot', index);
    this.#snapshot = Object.freeze({
      index,
      term: whole('The term of a snapshot', term),
      data: text('Its data', data),
    });
    this.#entries.splice(0, count);
  }
  /** For `console.log`, in the page and in Node. */
  toJSON = () => ({ snapshot: this.#snapshot, entries: this.#entries });
  [Symbol.for('nodejs.util.inspect.custom')]() {
    return this.toJSON();
  }
  toString() {
    const commands = this.#entries.map(({ command }) => command ?? 'no-op');
    return `[${(this.#snapshot.index > 0 ? [`…${this.#snapshot.index}`, ...commands] : commands).join(' ')}]`;
  }
  /** @type {(name: string, index: number) => number} */
  #count = (name, index) => whole(name, index, this.#snapshot.index) - this.#snapshot.index;
}

/** The server whose turn it is. @type {Node} */
let node;

/** @type {(kind: string, numbers: string[]) => (to: number, request: Fields) => void} */
const sender = (kind, numbers) => (to, request) => {
  if (!node.peers.includes(to)) refuse('The receiver', to, `one of this.peers: ${node.peers.join(', ')}`);
  for (const name of ['term', ...numbers]) whole(`${name} of the request`, request?.[name]);
  if (kind === 'append' && !Array.isArray(request['entries'])) refuse('entries', request['entries'], 'an array');
  node.add('send', { kind, ...request, to });
};

// These two are functions, so that the classes above can extend them.
/** @this {Fields} */
function Server() {
  Object.assign(this, { me: node.me, peers: [...node.peers] });
}
Object.assign(Server.prototype, {
  now: () => node.now,
  /** @type {(least: number, most: number) => number} */
  random(least, most) {
    node.random = (node.random * 48_271 + 1) % 2_147_483_647;
    return whole('The least value of random', least) + (node.random % (whole('Its most', most, least) - least + 1));
  },
  setElectionTimer: (/** @type {number} */ ms) => node.setTimer('onElectionTimeout', ms),
  setHeartbeatTimer: (/** @type {number} */ ms) => node.setTimer('onHeartbeatTimeout', ms),
  sendRequestVote: sender('vote', ['lastLogIndex', 'lastLogTerm']),
  sendPreVote: sender('prevote', ['lastLogIndex', 'lastLogTerm']),
  sendAppendEntries: sender('append', ['prevLogIndex', 'prevLogTerm', 'leaderCommit']),
  sendInstallSnapshot: sender('snapshot', ['lastIncludedIndex', 'lastIncludedTerm']),
  /** @type {(index: number, entry: Entry) => void} */
  apply(index, entry) {
    if (typeof entry?.term !== 'number') refuse(`The entry to apply at index ${index}`, entry, '{ term, command }');
    node.add('apply', { index: whole('The index to apply', index, 1), command: entry.command });
    node.applied.push({ index, term: entry.term, command: entry.command });
  },
  /** @param {Snapshot} snapshot */
  applySnapshot({ index, data }) {
    const item = { index: whole('The index of a snapshot', index), snapshot: text('Its data', data) };
    node.add('apply', item);
    node.applied.push(item);
  },
  /** @param {Fields} state */
  persist(state) {
    for (const [name, value] of Object.entries(state ?? refuse('The state to persist', state, 'an object'))) {
      if (name === 'currentTerm') node.saving['term'] = whole(name, value);
      else if (name === 'votedFor') node.saving['vote'] = value ?? null;
      else if (name === 'log') node.savingLog = contentOf(value);
      else refuse('A field to persist', name, 'currentTerm, votedFor or log');
    }
  },
});

/** @this {Fields} */
function Service() {
  this['snapshotEvery'] = node.snapshotEvery;
}
Object.assign(Service.prototype, {
  isLeader: () => node.raftState().role === 'leader',
  start: (/** @type {Fields} */ request) => node.start(encoded(request)),
  /** @type {(request: Fields, value?: string | null) => void} */
  reply: (request, value) =>
    node.add('reply', { ...clientOf(request), ok: true, value: text('The value of a reply', value ?? '') }),
  refuse: (/** @type {Fields} */ request) => node.add('reply', { ...clientOf(request), ok: false }),
  /** @type {(index: number, data: string) => void} */
  snapshot: (index, data) => node.compact(whole('The index of a snapshot', index, 1), text('Its data', data)),
});

/** @param {Fields} request */
const clientOf = (request) => ({
  client: whole('client of the request', request?.['client']),
  number: whole('number of the request', request['number']),
});

/**
 * A request as a command of the log, such as `{put x a 0 7 1}`. The last number is the length of the key, so nothing
 * needs an escape, and the page can recognize key and value. Your own fields follow as JSON, with its length.
 * @param {Fields} request
 */
function encoded(request) {
  const { client, number } = clientOf(request);
  const [op, key] = [text('op of the request', request['op']), text('Its key', request['key'])];
  const own = JSON.stringify(ownFields(request, ['client', 'number', 'op', 'key', 'value']));
  return `{${op} ${key} ${request['value'] ?? ''} ${client} ${number} ${key.length}}${own ? ` ${own} ${own.length}` : ''}`;
}

/** @type {(command: string) => Fields} */
function decoded(command) {
  const [, rest, size] = (!command.endsWith('}') && /^(\{.*\}) (\d+)$/s.exec(command)) || [];
  if (rest !== undefined)
    return { ...JSON.parse(rest.slice(-Number(size))), ...decoded(rest.slice(0, -Number(size) - 1)) };
  const [, op, both = '', ...numbers] = /^\{(\S*) (.*) (\d+) (\d+) (\d+)\}$/s.exec(command) ?? [];
  const [client, number, length = 0] = numbers.map(Number);
  return { client, number, op, key: both.slice(0, length), ...(op !== 'get' && { value: both.slice(length + 1) }) };
}

/** @typedef {{ snapshot: Snapshot, entries: Entry[] }} Content */

/** @type {(log: unknown) => Content} */
const contentOf = (log) =>
  log instanceof Log ? { snapshot: log.snapshot, entries: log.after(log.snapshot.index) } : refuse('log', log, 'a Log');

/** An entry as the simulator's disk takes it. @type {(entry: Entry) => Fields} */
const toSave = ({ term, command, ...own }) =>
  Object.keys(own).length > 0 ? { term, command, own } : { term, command };

/** The fields of `save` or `memory` that make one log of another. @type {(old: Content | undefined, now: Content) => Fields} */
function changes(old, { snapshot, entries }) {
  if (snapshot.index !== old?.snapshot.index) return { snapshot, log: entries.map(toSave) };
  const kept = entries.findIndex((entry, at) => entry !== old.entries[at]);
  if (kept < 0 && entries.length === old.entries.length) return {};
  const from = kept < 0 ? entries.length : kept;
  return { from: snapshot.index + from + 1, log: entries.slice(from).map(toSave) };
}

/** The first field that the checks read, and that a Raft has dropped or changed in kind. @param {Fields} raft */
function lackOf(raft) {
  if (!(raft['log'] instanceof Log)) return 'log';
  if (!['follower', 'candidate', 'leader'].includes(raft['role'])) return 'role';
  return ['currentTerm', 'commitIndex'].find((name) => !(name in raft));
}

/** @param {Function | undefined} method */
const isWritten = (method) => !/(\{\s*\}|^undefined)$/.test(String(method).replace(/\/\/.*|\/\*[^]*?\*\//g, ''));

/** @type {Record<string, string>} */
const HANDLERS = {
  vote: 'onRequestVote',
  prevote: 'onRequestVote',
  append: 'onAppendEntries',
  snapshot: 'onInstallSnapshot',
};

/** One life of a server. Without a class Raft, the simulator puts its own beneath the store. */
export default class Node {
  now = 0;
  random = 0;
  /** What Raft has applied, until the store gets it. @type {Fields[]} */
  applied = [];
  /** @type {Fields} */
  saving = {};
  /** @type {Content | undefined} */
  savingLog;
  /** @type {Fields | undefined} */
  raft;
  /** @type {Fields | undefined} */
  store;
  /** The time at which each method is due. @type {Map<string, number>} */
  #timers = new Map();
  #setsTimer = false;
  /** @type {Fields} */
  #out = {};
  /** The state of the simulator's Raft. @type {Fields} */
  #beneath = {};
  /** The logs as they were last printed. @type {Partial<Record<'save' | 'memory', Content | undefined>>} */
  #printed = {};

  /** @param {Fields} init */
  constructor({ me, servers, clients }) {
    this.me = me;
    this.peers = [...Array(servers).keys()].filter((server) => server !== me);
    this.snapshotEvery = clients?.snapshotEvery ?? Infinity;
  }

  /** The objects whose fields the page shows beside the lines. */
  get watched() {
    return [this.raft, this.store];
  }

  /** @param {Fields} line */
  step(line) {
    node = /** @type {Node} */ (this);
    [this.now, this.random, this.#out, this.#setsTimer] = [line['now'], line['random'], {}, 'timer' in line];
    this.#beneath = line['raft'] ?? this.#beneath;
    this.#handle(line);
    this.applied.push(...(line['apply'] ?? []));
    // The store runs between Raft's methods, never inside one.
    for (let item; (item = this.applied.shift());) {
      if ('snapshot' in item) this.store?.['onRestore'](item['index'], item['snapshot']);
      else if (item['command'] !== null) this.store?.['onApply'](item['index'], item['term'], decoded(item['command']));
    }
    if (this.raft === undefined) return this.#out;
    const lacks = lackOf(this.raft);
    return lacks === undefined ? { ...this.#out, ...this.#shown(this.raft) } : { lacks };
  }

  /** @type {(list: string, item: unknown) => void} */
  add = (list, item) => void (this.#out[list] ??= []).push(item);

  /** @type {(method: string, ms: number) => void} */
  setTimer = (method, ms) => {
    if (!(Number.isFinite(ms) && ms >= 0)) refuse('The time of a timer', ms, 'a number of ms');
    this.#timers.set(method, this.now + Math.ceil(ms));
    this.#setsTimer = true;
  };

  raftState() {
    return this.raft === undefined ? this.#beneath : { role: this.raft['role'], term: this.raft['currentTerm'] };
  }

  /** @param {string} command */
  start(command) {
    if (this.raft === undefined && this.#beneath['role'] === 'leader') this.add('start', command);
    const index = this.raft === undefined ? this.#out['start'] && ++this.#beneath['last'] : this.#offer(command);
    return index === undefined ? null : { index, term: this.raftState().term };
  }

  /** @type {(index: number, data: string) => void} */
  compact = (index, data) => {
    if (this.raft === undefined) this.#out['snapshot'] = { index, data };
    else this.raft['onSnapshot'](index, data);
  };

  /** @param {string} command */
  #offer(command) {
    const index = this.raft?.['onCommand'](command);
    return index ? (index < 0 ? undefined : whole('The result of onCommand', index)) : undefined;
  }

  /** @param {Fields} line */
  #handle({ init, timer, from, message, response, sent, start, snapshot, request }) {
    if (init) this.#begin(init);
    else if (request) this.store?.['onRequest'](request);
    else if (snapshot) this.compact(snapshot.index, snapshot.data);
    else if (start !== undefined) this.#out['index'] = this.#offer(start);
    else if (message) this.#out['response'] = this.raft?.[`${HANDLERS[message.kind]}`](from, message);
    else if (response) this.raft?.[`${HANDLERS[sent.kind]}Response`](from, sent, response);
    else if (timer) {
      const [method, due = Infinity] = [...this.#timers].sort(([, one], [, other]) => one - other)[0] ?? [];
      if (method === undefined || due > this.now) return;
      this.#timers.delete(method);
      this.raft?.[method]();
    }
  }

  /** @param {Fields} init */
  #begin({ saved, clients }) {
    const hasRaft = typeof Raft === 'function';
    if (clients && typeof Store === 'function' && isWritten(Store.prototype.onRequest)) this.store = new Store();
    if (this.store && saved.snapshot) this.applied.push({ index: saved.snapshot.index, snapshot: saved.snapshot.data });
    this.#out = hasRaft ? { service: this.store !== undefined } : { raft: 'ours', service: this.store !== undefined };
    if (!hasRaft) return;
    const log = new Log();
    if (saved.snapshot) log.compact(saved.snapshot);
    log.append(saved.log.map((/** @type {Fields} */ { own, ...entry }) => ({ ...entry, ...own })));
    this.raft = new Raft();
    this.raft['onStart']({ currentTerm: saved.term, votedFor: saved.vote, log });
  }

  /** The fields of an output that tell of Raft's timers, variables and disk. @param {Fields} raft */
  #shown(raft) {
    const { role, currentTerm, votedFor, commitIndex, nextIndex, matchIndex, log } = raft;
    const content = contentOf(log);
    /** @type {Fields} */
    const state = { role, term: whole('currentTerm', currentTerm) };
    if ('votedFor' in raft) state['vote'] = votedFor ?? null;
    state['commit'] = whole('commitIndex', commitIndex);
    for (const [name, list, own] of role === 'leader'
      ? [
          ['next', nextIndex, 1],
          ['match', matchIndex, 0],
        ]
      : []) {
      const indexes = [...Array(this.peers.length + 1).keys()].map((at) =>
        at === this.me ? log.lastIndex + own : list?.[at],
      );
      if (indexes.every((index) => Number.isSafeInteger(index) && index >= 0)) state[name] = indexes;
    }
    const memory = changes(this.#printed.memory, content);
    const save = { ...this.saving, ...(this.savingLog && changes(this.#printed.save, this.savingLog)) };
    const hasSaved = this.savingLog !== undefined || Object.keys(save).length > 0;
    this.#printed = { memory: content, save: this.savingLog ?? this.#printed.save };
    [this.saving, this.savingLog] = [{}, undefined];
    const due = Math.min(...this.#timers.values());
    return {
      state,
      ...('log' in memory && { memory }),
      ...(hasSaved && { save }),
      ...(this.#setsTimer && due < Infinity && { timer: Math.max(1, due - this.now) }),
    };
  }
}

// The page does this itself.
if (globalThis.process) {
  // The standard output is for the protocol.
  console.log = console.error;
  /** @type {Node} */
  let server;
  process.on('uncaughtException', (error) => {
    console.error(error);
    process.exit(1);
  });
  (await import('node:readline')).createInterface({ input: process.stdin }).on('line', (input) => {
    const line = JSON.parse(input);
    if (line.init) server = new Node(line.init);
    process.stdout.write(`${JSON.stringify({ line: line.line, ...server.step(line) })}\n`);
  });
}
