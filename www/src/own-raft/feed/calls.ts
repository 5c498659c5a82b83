/** The requests in a live run of a program, as its trace tells them. Only new records are read. */
import type { GrowingRun, HappeningView } from '../../engine/evidence.ts';
import { quoted, type Answer, type Call } from '../../run/command.ts';
import { commandIn, answerIn, spelled } from '../trace/commands.ts';

/** The most calls that are kept. */
export const KEPT = 200;

export class Calls {
  all: readonly Call[] = [];
  /** The commands that `Start` has accepted and no server has applied, with their entries. */
  readonly #open = new Map<Call, Pick<HappeningView, 'index' | 'text'>>();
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
    for (const { client, op, key, value = '', begun_at, ended_at, answer, is_value } of run.scene(last).calls) {
      const known = this.all.find((each) => each.client === client && each.call === begun_at);
      if (known !== undefined && known.returned === ended_at) continue;
      const command = commandIn([op, quoted(key), quoted(value)].join(' '));
      const result = ended_at === undefined ? undefined : op === 'get' ? answer : (answer ?? '');
      const typed = result === undefined ? undefined : answerIn(result, is_value === true);
      if (command) this.#put(known, { client, command, call: begun_at, returned: ended_at, answer: typed });
    }
  }

  #begin({ text = '', time, index }: HappeningView): void {
    const command = commandIn(spelled(text));
    if (command === undefined) return;
    const call = { client: 1, command, call: time };
    this.#open.set(call, { index, text });
    this.#put(undefined, call);
  }

  #end({ text = '', time, index, record, server = 0 }: HappeningView, run: GrowingRun, first: number): void {
    for (const [call, proposed] of [...this.#open].filter(([, entry]) => entry.index === index)) {
      let answer: Answer | undefined = text === proposed.text ? { kind: 'ok' } : undefined;
      if (answer !== undefined && call.command.verb === 'get') {
        const store = run.scene(record).stores[server - first];
        const value = store?.values.find(([name]) => name === call.command.key)?.[1];
        if (value !== undefined) answer = { kind: 'value', value };
        else answer = store?.is_whole === true ? { kind: 'no-key' } : undefined;
      }
      this.#open.delete(call);
      this.#put(call, { ...call, returned: time, answer });
    }
  }

  #put(old: Call | undefined, call: Call): void {
    this.all =
      old === undefined ? [...this.all, call].slice(-KEPT) : this.all.map((each) => (each === old ? call : each));
  }
}
