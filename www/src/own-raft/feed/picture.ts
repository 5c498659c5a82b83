/** A moment of a run that grows, in the shapes that the views of a simulated run read. Its time is in ms. No DOM. */
import type { LogsView, ServerView } from '../../engine/engine.ts';
import { GRANTED } from '../../engine/event-codes.ts';
import type { MomentView, SceneView } from '../../engine/evidence.ts';
import {
  EMPTY_VIEW,
  MESSAGE_KINDS,
  bitsOf,
  type ClientNode,
  type ClusterView,
  type MessageInFlight,
  type ServerNode,
} from '../../engine/frame.ts';
import type { Command, Call } from '../../run/command.ts';
import { NO_VALUES, readValues, type Values } from '../../run/values.ts';
import type { Recording } from '../trace/recording.ts';
import type { StoreChange } from '../sandbox/reports.ts';
import type { Speech } from '../speech.ts';
import { ownStores } from './own-stores.ts';

type Flight = SceneView['messages'][number];

/** The ms for which a message is drawn on its way if the trace does not tell when it is due. */
const UNTOLD = 10;

/** The calls that have begun at a time, as they were then. */
export function callsAt(calls: readonly Call[], now: number): readonly Call[] {
  const begun = calls.filter(({ call }) => Math.floor(call) <= now);
  return begun.map((each) =>
    Math.floor(each.returned ?? 0) <= now ? each : { client: each.client, command: each.command, call: each.call },
  );
}

/** What a crashed server has on its disk is unknown until it starts again. */
function withoutCrashed(logs: LogsView | undefined, { servers }: ClusterView): LogsView | undefined {
  const known = (log: LogsView['servers'][number]): LogsView['servers'][number] =>
    servers[log.server - 1]?.status === 'crashed' ? { ...log, commit_index: 0, last_applied: 0, entries: [] } : log;
  return logs && { ...logs, servers: logs.servers.map(known) };
}

export class Picture {
  view = EMPTY_VIEW;
  values: Values = NO_VALUES;
  moment: MomentView | undefined;
  logs: ReturnType<Recording['logs']> | undefined;
  /** The latest call of each client. */
  latest: readonly (Call | undefined)[] = [];
  /** Whether the trace tells what is in the stores. That of a reader's own service does not. */
  hasStores = true;
  /** Whether the stores are the `data` of the reader's own class. */
  hasOwnStores = false;

  readonly #recording: Recording;
  #scene: SceneView | undefined;
  #key = '';
  #logs = '';
  #shift = 0;

  constructor(recording: Recording) {
    this.#recording = recording;
  }

  /** Makes `view` that of a record, at a time up to the next one. */
  follow(
    record: number,
    time: number,
    latest: readonly (Call | undefined)[],
    speech: Speech,
    changes?: readonly StoreChange[],
  ): void {
    const recording = this.#recording;
    const key = `${record} ${speech.language} ${latest.map((call) => `${call?.call} ${call?.returned}`).join()}`;
    const now = Math.floor(time);
    if (key === this.#key && !this.view.messages.some(({ held }) => held)) {
      if (now !== this.view.now) this.view = { ...this.view, now };
      return;
    }
    if (key !== this.#key || this.#scene === undefined || this.moment === undefined) {
      [this.#key, this.latest] = [key, latest];
      this.moment = recording.core.moment(record);
      const derived = recording.growing?.scene(record);
      const stores = changes && ownStores(changes, this.moment.servers.length, recording.timeOf(record));
      this.#scene = derived && { ...derived, stores: stores ?? derived.stores };
      this.hasOwnStores = stores !== undefined;
    }
    const [moment, scene] = [this.moment, this.#scene];
    if (scene === undefined) return;
    const known = recording.view(record, speech, { ...moment, messages: [] });
    const messages = scene.messages.map((flight) => this.#message(flight, now, speech));
    const servers = known.servers.map((node) => this.#server(node, known, moment, scene));
    const clients = latest.map((call, at) => clientOf(at + 1, call, messages));
    const logs = JSON.stringify(
      moment.servers.map(({ term, role, last, reach, base, commit, applied }) => [
        term,
        role,
        last,
        reach,
        base,
        commit,
        applied,
      ]),
    );
    const logsVersion = this.view.logsVersion + Number(logs !== this.#logs);
    const clientVersion = latest.reduce((sum, call) => sum + (call ? 1 + call.call + (call.returned ?? 0) : 0), 0);
    this.#logs = logs;
    this.view = { ...known, now, eventCount: record + 1, logsVersion, clientVersion, servers, clients, messages };
  }

  /** Reads the logs and the stores of the current view, which takes too long for each frame at high speed. */
  read(key: string | undefined, speech: Speech, name?: (text: string) => string): void {
    const [recording, { view }, stores] = [this.#recording, this, this.#scene?.stores ?? []];
    const logs = recording.logs(view.eventCount - 1, speech, this.moment && { ...this.moment, messages: [] }, name);
    this.#shift = 1 - (logs.partial?.firstIndex ?? 1);
    this.logs = { ...logs, read: (from, to) => withoutCrashed(logs.read(from, to), view) };
    this.hasStores = stores.every(({ is_whole, values }) => is_whole || values.length > 0);
    const inspect = (id: number): ServerView =>
      serverView(view.servers[id - 1], stores[id - 1], logs.leader?.id === id ? logs.leader.peers : []);
    const read = (from: number, to: number) => logs.read(from, to) ?? NO_VALUES.window;
    const command = (id: number): Command | undefined => this.latest[id - 1]?.command;
    this.values = readValues({ logs: read, inspect, command }, view, key);
  }

  #server(node: ServerNode, { servers }: ClusterView, moment: MomentView, scene: SceneView): ServerNode {
    const [recording, shift] = [this.#recording, this.#shift];
    const { server = 0, vote, applied } = moment.servers[node.id - 1] ?? {};
    const bits = (numbers: readonly number[]): number => bitsOf(numbers.map((each) => recording.idOf(each)));
    const voters = scene.voters === undefined ? bitsOf(servers.map(({ id }) => id)) : bits(scene.voters);
    return {
      ...node,
      status: node.status === 'up' && scene.paused.includes(server) ? 'paused' : node.status,
      votedFor: vote === undefined || vote[0] < recording.run.first ? 0 : recording.idOf(vote[0]),
      leader: servers.find(({ role, term }) => role === 'leader' && term === node.term)?.id ?? 0,
      commitIndex: node.commitIndex + shift,
      lastIndex: node.lastIndex + shift,
      lastApplied: (applied?.[0] ?? 0) + shift,
      storeKeys: node.status === 'crashed' ? 0 : (scene.stores[node.id - 1]?.values.length ?? 0),
      voters,
      learners: bits(scene.learners),
      majorities: [voters],
    };
  }

  #message(flight: Flight, now: number, speech: Speech): MessageInFlight {
    const { m, kind: code, from, to, client = 0, term = 0, count = 0, prev = 0, is_response, sent_at } = flight;
    const party = (server: number | undefined): number =>
      server === undefined ? -client : this.#recording.idOf(server);
    const isOfClient = from === undefined || to === undefined;
    const named = MESSAGE_KINDS[code % GRANTED] ?? 'other';
    const kind = isOfClient ? (is_response ? 'client-reply' : 'client-request') : named;
    // A held message keeps its place on its way.
    const delay = flight.held_at === undefined ? 0 : now - flight.held_at;
    const before = prev + this.#shift;
    const numbers: Partial<Record<MessageInFlight['kind'], readonly [number, number]>> = {
      'append-entries': [count, before],
      'append-response': [Number(GRANTED <= code), count === 0 ? 0 : before + count],
      'client-request': [1, 0],
      'client-reply': [1, 1],
    };
    const [a, b] = numbers[kind] ?? [Number(GRANTED <= code), 0];
    return {
      id: m,
      kind,
      from: party(from),
      to: party(to),
      term,
      sent: sent_at + delay,
      due: (flight.due_at ?? sent_at + UNTOLD) + delay,
      a,
      b,
      lost: flight.is_lost,
      duplicate: false,
      held: flight.held_at !== undefined,
      describe: () => `m${m} · ${this.#recording.words(flight.sent, speech)?.whole ?? ''}`,
    };
  }
}

function clientOf(id: number, call: Call | undefined, messages: readonly MessageInFlight[]): ClientNode {
  const waiting = call !== undefined && call.returned === undefined;
  const way = messages.find(({ from, to }) => from === -id || to === -id);
  const target = way === undefined ? 0 : Math.max(way.from, way.to);
  return { id, waiting, target, number: 1, since: call?.call ?? 0, attempts: 1 };
}

/** What the ring and the table of stores read of a server. A trace does not tell the rest. */
function serverView(
  node: ServerNode | undefined,
  known: SceneView['stores'][number] | undefined,
  peers: readonly Pick<ServerView['peers'][number], 'server' | 'match_index'>[],
): ServerView {
  const isDown = node?.status === 'crashed';
  const store = isDown ? [] : (known?.values ?? []).map(([key, value]) => ({ key, value }));
  const view = {
    id: node?.id ?? 0,
    status: node?.status ?? 'up',
    role: node?.role ?? 'follower',
    commit_index: node?.commitIndex ?? 0,
    last_applied: node?.lastApplied ?? 0,
    store,
    // One more than it lists makes a missing key unknown.
    store_keys: store.length + Number(!isDown && known?.is_whole === false),
    disk: { last_index: 1 },
    peers,
  };
  return view as ServerView;
}
