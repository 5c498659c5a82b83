/** The requests in a live run of a program, as its trace tells them. Only new records are read. */
import { quoted } from '../../cluster/menu-items.ts';
import type { GrowingRun, HappeningView } from '../../engine/evidence.ts';
import { wordsIn } from '../../simulation/values.ts';
import { spelled } from '../trace/line-text.ts';
import type { FeedCall } from './feed.ts';

/** The most calls that are kept. */
export const KEPT = 200;

export class Calls {
  all: readonly FeedCall[] = [];
  /** The commands that `Start` has accepted and no server has applied, with their indexes. */
  readonly #open = new Map<FeedCall, number | undefined>();
  #read = { edition: 0, records: 0, time: -1 };

  /** A service has clients of its own. Without one, a request is a command, and its end is when a server applies it. */
  follow(run: GrowingRun, hasService: boolean): void {
    const { edition, records, end, first } = run.growth();
    const before = this.#read;
    if (edition === before.edition && records === before.records) return;
    this.#read = { edition, records, time: end };
    if (hasService) return this.#ofClients(run, records - 1);
    const isSame = edition === before.edition;
    for (const each of run.happenings(isSame ? before.records : 0)) {
      if (!isSame && each.time <= before.time) continue;
      if (each.kind === 'proposed') this.#begin(each);
      if (each.kind === 'applied') this.#end(each, run, first);
    }
  }

  #ofClients(run: GrowingRun, last: number): void {
    for (const { client, op, key, value = '', begun_at, ended_at, answer } of run.scene(last).calls) {
      const known = this.all.find((each) => each.client === client && each.call === begun_at);
      if (known !== undefined && known.returned === ended_at) continue;
      const command = [op, ...(op === 'get' ? [key] : [key, value]).map(quoted)].join(' ');
      const result = ended_at === undefined ? undefined : op === 'get' ? answer : answer || 'OK';
      this.#put(known, { client, command, call: begun_at, returned: ended_at, result });
    }
  }

  #begin({ text = '', time, index }: HappeningView): void {
    const call = { client: 1, command: spelled(text), call: time };
    if (!/^(put|append|get) /.test(text)) return;
    this.#open.set(call, index);
    this.#put(undefined, call);
  }

  #end({ text = '', time, index, record, server = 0 }: HappeningView, run: GrowingRun, first: number): void {
    for (const [call] of [...this.#open].filter(([, at]) => at === index)) {
      const [verb, key] = wordsIn(call.command);
      let result = spelled(text) === call.command ? 'OK' : undefined;
      if (result !== undefined && verb === 'get') {
        const store = run.scene(record).stores[server - first];
        result =
          store?.values.find(([name]) => name === key)?.[1] ?? (store?.is_whole === true ? 'ErrNoKey' : undefined);
      }
      this.#open.delete(call);
      this.#put(call, { ...call, returned: time, result });
    }
  }

  #put(old: FeedCall | undefined, call: FeedCall): void {
    this.all =
      old === undefined ? [...this.all, call].slice(-KEPT) : this.all.map((each) => (each === old ? call : each));
  }
}
