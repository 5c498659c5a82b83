/**
 * The live cluster in a module of the tap: orders go in, and lines of trace come out. `core/cli/src/command/wasi/live.rs`
 * gives the same answers, to the byte.
 */
import { Process, type Compiled, type Setup, type Stop } from './wasi.ts';
import { exportsName } from './wasm-sections.ts';

/** The export that does each order but the first. */
const OBEY = 'kvraft_order';

/** False for a module of an older tap, and for a lab that has no hunt. */
export const hasLiveCluster = (bytes: Uint8Array<ArrayBuffer>): boolean => exportsName(bytes, OBEY);

/** The setup for a first order, which is that of a run of its test; or else why it is refused. */
function settingsOf(order: string): Pick<Setup, 'seed' | 'arguments' | 'environment'> | 'bad-order' | 'no-such-run' {
  let members: Record<string, unknown>;
  try {
    members = { ...(JSON.parse(order) as object) };
  } catch {
    return 'bad-order';
  }
  const { seed } = members;
  const [test, only, faults] = [
    members['test'] ?? 'Hunt',
    members['only'] ?? undefined,
    members['faults'] ?? undefined,
  ];
  const isText = (value: unknown): value is string => typeof value === 'string';
  if (members['do'] !== 'begin' || typeof seed !== 'number' || !Number.isSafeInteger(seed) || seed < 0)
    return 'bad-order';
  if (only !== undefined && !(Array.isArray(only) && only.every(isText))) return 'bad-order';
  if (faults !== undefined && !isText(faults)) return 'bad-order';
  if (!isText(test) || !/^[\p{L}\p{N}_]+$/u.test(test)) return 'no-such-run';
  const environment = [`KVRAFT_SEED=${seed}`, `KVRAFT_OFF=${only === undefined ? '' : `!${only.join(',')}`}`];
  if (faults !== undefined) environment.push(`KVRAFT_FAULTS=${faults}`);
  return { seed, arguments: ['raft.test', `-test.run=^${test === 'Hunt' ? 'TestKvrafttapHunt' : test}$`], environment };
}

const isTime = (value: unknown): value is number => Number.isInteger(value) && Number(value) >= 0;
const lastLine = (lines: string): string => lines.slice(lines.lastIndexOf('\n', lines.length - 2) + 1);

/** A line that is no JSON has none. */
function fieldsOf(line: string): Partial<Record<'t' | 'e' | 'now' | 'refused', unknown>> {
  try {
    return { ...(JSON.parse(line) as object) };
  } catch {
    return {};
  }
}

/** One live run. The module runs only during an order. */
export class LiveModule {
  /** Why the run has ended, if its trace does not tell. */
  stop: Stop | undefined;
  readonly #compiled: Compiled;
  readonly #outputMax: number;
  readonly #decoder = new TextDecoder();
  #process: Process | undefined;
  #output = '';
  /** The time of the last line, in microseconds. */
  #now = 0;
  #hasEnded = false;

  /** `outputMax` is the number of bytes that one order may cause. */
  constructor(compiled: Compiled, outputMax: number) {
    this.#compiled = compiled;
    this.#outputMax = outputMax;
  }

  /** Returns the lines of trace that an order causes, and a last line that begins with `{"now":`. */
  order(text: string): string {
    if (this.#hasEnded) return this.#end('');
    return this.#process === undefined ? this.#begin(text) : this.#call(this.#process, OBEY, text);
  }

  #begin(text: string): string {
    const settings = settingsOf(text);
    if (typeof settings === 'string') return this.#refuse(settings);
    try {
      this.#process = new Process(this.#compiled, {
        ...settings,
        outputMax: this.#outputMax,
        waitsForInput: true,
        write: (bytes) => (this.#output += this.#decoder.decode(bytes, { stream: true })),
      });
    } catch (error) {
      this.stop = { why: 'invalid', detail: String(error) };
      return this.#end('');
    }
    const answer = this.#call(this.#process, '_start', text);
    const [first, last] = [fieldsOf(answer.slice(0, answer.indexOf('\n'))), fieldsOf(lastLine(answer))];
    if (last.now === 0 && typeof last.refused === 'string') return this.#refuse(last.refused);
    // Go finds no test of that name, and is content.
    if (this.stop?.why === 'exited' && this.stop.detail === '0' && isTime(first.now))
      return this.#refuse('no-such-run');
    // The module cannot write this itself: a run that is taken over must do just what it did when it was found.
    return isTime(first.t) ? `{"live":true,${answer.slice(1)}` : answer;
  }

  /** Another first order may follow. */
  #refuse(why: string): string {
    [this.#process, this.#now, this.#hasEnded, this.stop] = [undefined, 0, false, undefined];
    return `${JSON.stringify({ now: 0, refused: why })}\n`;
  }

  #call(process: Process, name: string, order: string): string {
    const stop = process.call(name, new TextEncoder().encode(`${order.replaceAll('\n', ' ')}\n`));
    // The limit of the output can cut a line.
    const lines = this.#output.slice(0, this.#output.lastIndexOf('\n') + 1);
    this.#output = '';
    const last = fieldsOf(lastLine(lines));
    this.#now = Math.max(this.#now, [last.now, last.t].find(isTime) ?? 0);
    if (stop === undefined && isTime(last.now)) return lines;
    const isTold = last.e === 'test';
    const panic = !isTold && stop?.why === 'exited' ? panicLines(process.errors) : '';
    if (!isTold && panic === '') this.stop = stop ?? { why: 'exited', detail: '0' };
    return this.#end(lines + panic);
  }

  #end(lines: string): string {
    [this.#hasEnded, this.#process] = [true, undefined];
    return `${lines}{"now":${this.#now},"ended":true}\n`;
  }
}

/** The end of the trace of a program that has panicked, from Go's last words. */
export function panicLines(errors: string): string {
  const lines = errors.split('\n');
  const first = lines.findIndex((line) => /^(panic|fatal error): /.test(line));
  const text = lines[first]?.replace(/^.*?: /, '');
  if (text === undefined) return '';
  const isOwn = (line: string): boolean =>
    /^\t.*\.go:/.test(line) && !/[\t/](runtime|testing|sync|reflect|internal|labrpc)\//.test(line);
  const at = lines.slice(first).find(isOwn)?.split(/[\t/]/).at(-1)?.split(' ')[0] ?? '';
  return `${JSON.stringify({ e: 'stall', why: 'panic', text, at })}\n${JSON.stringify({ e: 'test', ok: false, text })}\n`;
}
