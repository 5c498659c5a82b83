/**
 * Runs a WebAssembly module for WASI (preview 1) in a world that repeats: its clock counts calls, its random numbers come
 * from a seed, and it has no files and no network. `core/cli/src/command/wasi/system.rs` gives the same answers, so that a
 * seed means the same run in the command. Only the end of its Worker can stop a module that never returns.
 */
import { withMemoryLimit } from './wasm-sections.ts';

/** Why a call did not return. */
export interface Stop {
  readonly why: 'invalid' | 'exited' | 'trapped' | 'memory' | 'output' | 'files';
  /** The exit code, or the browser's words. */
  readonly detail: string;
}

export interface Setup {
  readonly arguments: readonly string[];
  /** Each variable as `NAME=value`. */
  readonly environment: readonly string[];
  readonly seed: number;
  /** The maximum number of bytes that one call writes. */
  readonly outputMax: number;
  /** Whether a read of the empty standard input ends the call. The module can then be called again. */
  readonly waitsForInput?: boolean;
  /** Takes the standard output. The bytes are valid only during the call. */
  write(bytes: Uint8Array): void;
}

export interface Compiled {
  readonly module: WebAssembly.Module;
  readonly memoryMax: number;
}

/** Compiles a module whose memory cannot grow beyond a number of bytes. */
export async function compile(bytes: Uint8Array<ArrayBuffer>, memoryMax: number): Promise<Compiled> {
  return { module: await WebAssembly.compile(withMemoryLimit(bytes, memoryMax)), memoryMax };
}

const [BAD_FILE, BAD_ADDRESS, INVALID, UNSUPPORTED] = [8, 21, 28, 52];
const CHARACTER_DEVICE = 2;
/** The maximum number of buffers or subscriptions in one call. */
const LIST_MAX = 1024;
/** The number of characters of the standard error after which no more are kept. */
const ERRORS_MAX = 2 ** 22;
/** The nanoseconds by which the clock advances when it is read. */
const RESOLUTION = 1000n;
/** The time at which the clock stops. */
const LAST = 2n ** 64n - 1n;
const earlier = (one: bigint, other: bigint): bigint => (one < other ? one : other);
const u64 = (value: bigint): bigint => BigInt.asUintN(64, value);

/** Unwinds the module's stack. Its message is the exit code. */
class Exit extends Error {}

/** Unwinds the stack of a module that waits for input. */
class Wait extends Error {}

/** A module with its memory and its streams. */
export class Process {
  /** What the last call wrote to the standard error. */
  errors = '';
  readonly #setup: Setup;
  readonly #memoryMax: number;
  readonly #exports: WebAssembly.Exports;
  readonly #decoder = new TextDecoder();
  /** The standard streams that the module has closed. */
  readonly #closed = new Set<number>();
  #input: Uint8Array = new Uint8Array();
  #room = 0;
  #wantsFiles = false;
  /** Nanoseconds since 1970. It begins in the year 2000. */
  #clock = 946_684_800_000_000_000n;
  /** The state of SplitMix64. */
  #dice: bigint;

  /** Throws if the module imports something that is not WASI. */
  constructor({ module, memoryMax }: Compiled, setup: Setup) {
    this.#setup = setup;
    this.#memoryMax = memoryMax;
    this.#dice = BigInt(setup.seed);
    const functions = WebAssembly.Module.imports(module).map(({ name }) => [name, (...given: unknown[]) => this.#serve(name, given)] as const);
    this.#exports = new WebAssembly.Instance(module, { wasi_snapshot_preview1: Object.fromEntries(functions) }).exports;
  }

  /** Calls an export that has no parameters, with `input` as the standard input. */
  call(name: string, input: Uint8Array = new Uint8Array()): Stop | undefined {
    const { [name]: exported, memory } = this.#exports;
    if (typeof exported !== 'function' || !(memory instanceof WebAssembly.Memory)) {
      return { why: 'invalid', detail: `it must export \`${name}\` and \`memory\`` };
    }
    [this.#input, this.#room, this.errors] = [input, this.#setup.outputMax, ''];
    try {
      exported();
      return undefined;
    } catch (error) {
      if (error instanceof Wait) return undefined;
      return { why: this.#explain(error), detail: error instanceof Error ? error.message : String(error) };
    }
  }

  /** A module that is refused memory or a file fails in its own way soon after; the refusal is the better explanation. */
  #explain(error: unknown): Stop['why'] {
    if (error instanceof Exit && error.message === '0') return 'exited';
    if (this.#room === 0) return 'output';
    if (this.#buffer.byteLength > (this.#memoryMax / 8) * 7 || this.errors.includes('out of memory')) return 'memory';
    if (this.#wantsFiles || this.errors.includes('Bad file number')) return 'files';
    return error instanceof Exit ? 'exited' : 'trapped';
  }

  get #buffer(): ArrayBuffer {
    return (this.#exports['memory'] as WebAssembly.Memory).buffer;
  }

  #part(at: number, length: number): Uint8Array {
    return new Uint8Array(this.#buffer, at, length);
  }

  #serve(name: string, given: readonly unknown[]): number {
    const [a = 0, b = 0, c = 0, d = 0] = given.map((value) => Number(value) >>> 0);
    const view = new DataView(this.#buffer);
    if (name.startsWith('fd_') && this.#closed.has(a)) return BAD_FILE;
    try {
      switch (name) {
        case 'proc_exit':
          throw new Exit(String(a | 0));
        case 'args_sizes_get':
        case 'environ_sizes_get':
          view.setUint32(a, this.#texts(name).length, true);
          view.setUint32(b, this.#texts(name).reduce((sum, text) => sum + text.length, 0), true);
          return 0;
        case 'args_get':
        case 'environ_get':
          return this.#putTexts(view, this.#texts(name), a, b);
        case 'clock_time_get':
          this.#clock = earlier(this.#clock + RESOLUTION, LAST);
          view.setBigUint64(c, this.#clock, true);
          return 0;
        case 'clock_res_get':
          view.setBigUint64(b, RESOLUTION, true);
          return 0;
        case 'random_get':
          this.#part(a, b).set(this.#part(a, b).map(() => this.#randomByte()));
          return 0;
        case 'fd_read':
          if (a === 0 && this.#input.length === 0 && this.#setup.waitsForInput === true) throw new Wait();
          return a === 0 ? this.#transfer(view, a, b, c, d) : BAD_FILE;
        case 'fd_write':
          return a === 1 || a === 2 ? this.#transfer(view, a, b, c, d) : BAD_FILE;
        case 'fd_fdstat_get':
          if (a > 2) return BAD_FILE;
          this.#part(b, 24).fill(0)[0] = CHARACTER_DEVICE;
          return 0;
        case 'fd_filestat_get':
          if (a > 2) return BAD_FILE;
          this.#part(b, 64).fill(0)[16] = CHARACTER_DEVICE;
          return 0;
        case 'fd_close':
          if (a > 2) return BAD_FILE;
          this.#closed.add(a);
          return 0;
        case 'poll_oneoff':
          return this.#poll(view, a, b, c, d);
        case 'sched_yield':
        case 'fd_fdstat_set_flags':
          return 0;
        default:
          this.#wantsFiles ||= name.startsWith('path_');
          return name.startsWith('fd_') ? BAD_FILE : UNSUPPORTED;
      }
    } catch (error) {
      if (error instanceof RangeError) return BAD_ADDRESS;
      throw error;
    }
  }

  #texts(name: string): Uint8Array[] {
    return this.#setup[name.startsWith('args') ? 'arguments' : 'environment'].map((text) => new TextEncoder().encode(`${text}\0`));
  }

  #putTexts(view: DataView, texts: readonly Uint8Array[], list: number, first: number): number {
    let at = first;
    for (const [place, text] of texts.entries()) {
      view.setUint32(list + 4 * place, at, true);
      this.#part(at, text.length).set(text);
      at += text.length;
    }
    return 0;
  }

  #randomByte(): number {
    this.#dice = u64(this.#dice + 0x9e3779b97f4a7c15n);
    let mixed = u64((this.#dice ^ (this.#dice >> 30n)) * 0xbf58476d1ce4e5b9n);
    mixed = u64((mixed ^ (mixed >> 27n)) * 0x94d049bb133111ebn);
    return Number((mixed ^ (mixed >> 31n)) & 0xffn);
  }

  #transfer(view: DataView, stream: number, list: number, count: number, done: number): number {
    let total = 0;
    for (let item = list; item < list + 8 * Math.min(count, LIST_MAX); item += 8) {
      const buffer = this.#part(view.getUint32(item, true), view.getUint32(item + 4, true));
      total += stream === 0 ? this.#read(buffer) : this.#write(stream, buffer.subarray(0, this.#room));
    }
    view.setUint32(done, total, true);
    return 0;
  }

  #read(buffer: Uint8Array): number {
    const next = this.#input.subarray(0, buffer.length);
    buffer.set(next);
    this.#input = this.#input.subarray(next.length);
    return next.length;
  }

  #write(stream: number, bytes: Uint8Array): number {
    if (stream === 1) this.#setup.write(bytes);
    else if (this.errors.length < ERRORS_MAX) this.errors += this.#decoder.decode(bytes, { stream: true });
    this.#room -= bytes.length;
    if (this.#room === 0) throw new Error('too much output');
    return bytes.length;
  }

  /** Never waits: streams are always ready. If there is none, the clock jumps to the end of the earliest timeout. */
  #poll(view: DataView, list: number, events: number, count: number, done: number): number {
    if (count === 0 || count > LIST_MAX) return INVALID;
    const awaited: { due: bigint; mark: bigint; kind: number; error: number }[] = [];
    for (let item = list; item < list + 48 * count; item += 48) {
      const [mark, kind] = [view.getBigUint64(item, true), view.getUint8(item + 8)];
      const [subject, time] = [view.getUint32(item + 16, true), view.getBigUint64(item + 24, true)];
      const isAbsolute = (view.getUint8(item + 40) & 1) === 1;
      if (kind > 2) return INVALID;
      const isOpen = (kind === 1 ? subject === 0 : subject === 1 || subject === 2) && !this.#closed.has(subject);
      if (kind === 0) awaited.push({ due: isAbsolute ? time : earlier(this.#clock + time, LAST), mark, kind, error: 0 });
      else awaited.push({ due: 0n, mark, kind, error: isOpen ? 0 : BAD_FILE });
    }
    const first = awaited.map(({ due }) => due).reduce(earlier);
    if (first > this.#clock) this.#clock = first;
    const occurred = awaited.filter(({ due }) => due <= this.#clock);
    for (const [place, { mark, kind, error }] of occurred.entries()) {
      const event = events + 32 * place;
      this.#part(event, 32).fill(0).set([error, 0, kind], 8);
      view.setBigUint64(event, mark, true);
    }
    view.setUint32(done, occurred.length, true);
    return 0;
  }
}
