/** Answers the introduction's dare to make Raft forget a key: that of the run's first request. It reads only the run, so time travel is safe. */
import type { EngineReader, OperationView, ServerView } from '../engine/engine.ts';
import type { Changes } from '../run/changes.ts';
import { isWrite } from '../run/command.ts';
import type { Simulation } from './simulation.ts';
import { valueIn, type Values } from '../run/values.ts';

/** The most entries of a log that are searched. A longer rest may contain the key. */
const SEARCHED = 1000;

/** The state of a run in which the reader has wiped a disk. */
export interface Wipes {
  /** The server whose disk the last action has wiped, if it was such an action. */
  readonly server: number | undefined;
  readonly key: string;
  /** The number of servers that still have the key; undefined unless a write of it was acknowledged, and it was not deleted. */
  readonly holders?: number;
  /** The servers whose disks were wiped, in that order. */
  readonly wiped: readonly number[];
  /** The client that has found the key missing since that write. */
  readonly reader?: number | undefined;
}

/** What the first `count` actions of a branch contain: wipes, and the positions of requests for the key. */
interface Read {
  readonly engine: EngineReader | undefined;
  readonly branch: number;
  count: number;
  key?: string | undefined;
  readonly wipes: { readonly position: number; readonly server: number }[];
  readonly asks: number[];
}

const notRead = (engine: Read['engine'], branch: number): Read => ({ engine, branch, count: 0, wipes: [], asks: [] });

export class WipeReader {
  #read = notRead(undefined, 0);
  /** The calls on the key, newest first. */
  #calls = { isComplete: false, list: [] as readonly OperationView[] };

  /** Undefined without a wipe, and in a scenario or with a bug, where a loss has other causes. */
  read({ engine, view, story, guide, bugs }: Simulation, values: Values, { jump, action }: Changes): Wipes | undefined {
    if (engine === undefined || guide !== undefined || 0 < (story?.title.size ?? 0) + bugs.length) return undefined;
    const count = engine.actionCount();
    const { wipes, asks, key = '' } = this.#follow(engine);
    const done = wipes.filter(({ position }) => position < count);
    const server = done.at(-1)?.position === count - 1 ? done.at(-1)?.server : undefined;
    const wiped = [...new Set(done.map((wipe) => wipe.server))];
    if (wiped.length === 0) return undefined;
    // The calls are not read again once all of the reader's have returned.
    if (jump || action || !this.#calls.isComplete) {
      const list = engine
        .operations()
        .filter(({ request }) => request?.key === key)
        .reverse();
      const asked = asks.filter((position) => position < count).length;
      const isIdle = view.clients.every(({ waiting }) => !waiting);
      const isComplete = isIdle || asked <= list.filter(({ outcome }) => outcome !== 'pending').length;
      this.#calls = { isComplete, list };
    }
    const calls = (...verbs: readonly string[]): readonly OperationView[] =>
      this.#calls.list.filter(({ request }) => verbs.includes(request?.verb ?? ''));
    const write = calls('put', 'append').find(({ answer }) => answer?.kind === 'ok');
    // A delete that got no reply may take effect at any time.
    const isDeleted = calls('delete').some(
      ({ outcome, returned }) => outcome !== 'done' || (write?.call ?? 0) <= (returned ?? 0),
    );
    if (write === undefined || isDeleted) return { server, wiped, key };
    const read = calls('get').find(({ call, answer }) => (write.returned ?? 0) <= call && answer?.kind === 'no-key');
    return {
      server,
      wiped,
      key,
      holders: values.servers.filter((each) => mayHaveKey(each, key, engine)).length,
      reader: read?.client,
    };
  }

  /** Reads each action of a branch once. */
  #follow(engine: EngineReader): Read {
    if (this.#read.engine !== engine || this.#read.branch !== engine.branch())
      this.#read = notRead(engine, engine.branch());
    const read = this.#read;
    for (const { verb, server, command } of read.count < engine.actionCount() ? engine.actions(read.count) : []) {
      const position = read.count++;
      if (verb === 'wipe' && server !== undefined) read.wipes.push({ position, server });
      read.key ??= command?.key;
      if (command !== undefined && command.key === read.key) read.asks.push(position);
    }
    return read;
  }
}

/** A server that is down has the store of its snapshot, and the log of its disk. */
function mayHaveKey(server: ServerView, key: string, engine: EngineReader): boolean {
  const { id, last_applied: applied, last_index: last } = server;
  if (valueIn(server, key) !== undefined || applied + SEARCHED < last) return true;
  const entries = applied < last ? engine.logs(applied + 1, last).servers[id - 1]?.entries : [];
  return entries?.some(({ command }) => command?.key === key && isWrite(command)) ?? true;
}
