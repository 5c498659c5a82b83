/** The content of the console: commands, replies and errors, as plain data. */
import type { EngineReader } from '../engine/engine.ts';
import type { LabError } from '../engine/errors.ts';
import type { ClusterView } from '../engine/frame.ts';
import { quoted } from './command.ts';

export type Entry = { readonly id: number } & (
  | { readonly kind: 'input'; readonly line: string }
  | { readonly kind: 'done'; readonly line: string }
  | { readonly kind: 'info'; readonly text: string }
  | {
      readonly kind: 'error';
      readonly line: string;
      readonly error: LabError;
      readonly offer: string | undefined;
    }
  | { readonly kind: 'help'; readonly about?: string }
  | Request
);

/** A request passed to a client, and its reply if there is one. */
export interface Request {
  readonly kind: 'request';
  readonly client: number;
  readonly number: number;
  readonly call: number;
  /** Shown while the request waits: there was no leader, or time was paused. */
  readonly note: 'no-leader' | 'paused' | undefined;
  /** The tick at which the client gives up; undefined if it never does. */
  readonly until: number | undefined;
  readonly reply: Reply | undefined;
}

export interface Reply {
  readonly result: string;
  readonly took: number;
  readonly attempts: number;
  /** False if the client gave up: the request may or may not have been executed. */
  readonly known: boolean;
}

type New<T> = T extends unknown ? Omit<T, 'id'> : never;

/** The most lines kept. */
const KEPT = 500;

export class Transcript {
  #entries: readonly Entry[] = [];
  #next = 1;
  /** For each client, its numbers in the frame at the last reading. */
  readonly #numbersRead = new Map<number, string>();

  get entries(): readonly Entry[] {
    return this.#entries;
  }

  get waiting(): boolean {
    return this.#entries.some((entry) => entry.kind === 'request' && entry.reply === undefined);
  }

  add(entry: New<Entry>): void {
    this.#entries = [...this.#entries, { ...entry, id: this.#next++ } as Entry].slice(-KEPT);
  }

  clear(): void {
    this.#entries = [];
  }

  /**
   * After a jump in time, forgets requests that have not been sent at `now`: they may never get a reply, or a different
   * one.
   */
  abandon(now = 0): void {
    this.#entries = this.#entries.filter(
      (e) => e.kind !== 'request' || e.reply !== undefined || e.call < now,
    );
  }

  /**
   * Looks for replies, but only at clients with pending requests. Reading a call creates objects, so it happens only
   * if the client's numbers in the frame have changed, or after a jump in time.
   */
  readReplies(
    { clients, clientVersion }: Pick<ClusterView, 'clients' | 'clientVersion'>,
    timeJumpCount: number,
    engine: Pick<EngineReader, 'attempts' | 'operation'>,
  ): boolean {
    const owing = new Set<number>();
    for (const entry of this.#entries) {
      if (entry.kind === 'request' && entry.reply === undefined) owing.add(entry.client);
    }
    let changed = false;
    for (const id of owing) {
      const node = clients[id - 1];
      const numbers = `${node?.number} ${node?.waiting} ${clientVersion} ${timeJumpCount}`;
      if (this.#numbersRead.get(id) === numbers) continue;
      this.#numbersRead.set(id, numbers);
      changed = this.settle(id, engine) || changed;
    }
    return changed;
  }

  /** Fills in a client's replies. Returns whether there were any. */
  settle(client: number, engine: Pick<EngineReader, 'attempts' | 'operation'>): boolean {
    let changed = false;
    this.#entries = this.#entries.map((entry) => {
      if (entry.kind !== 'request' || entry.reply !== undefined || entry.client !== client)
        return entry;
      const operation = engine.operation(client, entry.number);
      if (operation === undefined || operation.outcome === 'pending') return entry;
      changed = true;
      const reply: Reply = {
        result: operation.result,
        took: (operation.returned ?? operation.call) - operation.call,
        attempts: engine.attempts(client, entry.number),
        known: operation.outcome === 'done',
      };
      return { ...entry, reply };
    });
    return changed;
  }
}

/** The beginning of a long input, with the number of omitted characters. */
export function excerpt(
  text: string,
  length = 160,
): { readonly text: string; readonly cut: number } {
  if (text.length <= length) return { text, cut: 0 };
  return { text: [...text.slice(0, length)].join(''), cut: text.length };
}

/** A corrected command for a value with spaces or a stray quote: `put x hello world` becomes `put x "hello world"`. */
export function quotedOffer(line: string, code: string): string | undefined {
  if (code !== 'extra-argument' && code !== 'unclosed-quote' && code !== 'bad-escape')
    return undefined;
  const match = /^\s*((?:c\d+\s+)?(?:put|append))\s+(\S+)\s+(.+?)\s*$/is.exec(line);
  const [, command, key, value] = match ?? [];
  if (command === undefined || key === undefined || value === undefined) return undefined;
  if (200 < value.length || key.includes('"')) return undefined;
  return `${command} ${key} ${quoted(value.replace(/^"|"$/g, ''))}`;
}
