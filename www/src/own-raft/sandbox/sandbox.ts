/**
 * Runs the reader's code in a frame, and ends it at its limits. Code that is stuck can only be ended with its frame,
 * and the trace is lost with it. But runs of nodes repeat: a second frame finds the exact line, and a third stops
 * before it, with the server's name and the trace.
 */
import * as v from 'valibot';

import { toolsGate } from '../../engine/tools-gate.ts';
import { fetchTools } from '../../engine/tools-module.ts';
import { exportsName } from '../../engine/wasm-sections.ts';
import { isScript } from '../program/dropped.ts';
import type { Program } from '../program/program.ts';
import { authors } from './author.ts';
import { openFrame, type Frame } from './frame.ts';
import { CONSOLE_MAX, LIMITS, MIB } from './limits.ts';
import type { Job, Kind, Order, Setup } from './orders.ts';
import { report, type Position } from './reports.ts';
import { trouble, type Unfinished } from './trouble.ts';

const ATTEMPTS = 3;
/** The seconds after which a frame that does not answer is given up. */
const FRAME_WAIT = 20;
/** The seconds without an answer of the frame after which the silence of the reader's code is due to a crash. */
const CRASH_WAIT = 3;
/** The most reports for one order, and their characters. JSON makes a trace longer. */
const REPORTS_MAX = 200_000;
const CHARACTERS_MAX = 2 * LIMITS.output * MIB;

export const kindOf = ({ name, bytes }: Program): Kind =>
  isScript(name) || exportsName(bytes, 'step') ? 'node' : 'module';

export interface Asking<Ended> {
  /** The shape of the result. */
  readonly shape: v.GenericSchema<unknown, Ended>;
  /** The seconds of silence after which the reader's code counts as stuck. Without them, only the whole time counts. */
  readonly wait?: number | undefined;
  readonly onPiece?: (text: string) => void;
}

export class Sandbox {
  readonly #program: Program;
  readonly #signal: AbortSignal;
  #frame: (Frame & { readonly life: AbortController; isReady: boolean }) | undefined;

  /** The signal stops the order that is under way, and ends the sandbox for good. */
  constructor(program: Program, signal: AbortSignal) {
    this.#program = program;
    this.#signal = signal;
    signal.addEventListener('abort', () => this.close());
  }

  /** One job at a time. It never rejects. After a trouble, the next job gets a new frame. */
  async ask<Ended extends { readonly kind: 'ended'; readonly printed?: string }>(
    job: Job,
    asking: Asking<Ended>,
  ): Promise<Ended | Unfinished> {
    let stuckAt: Position | undefined;
    /** The output of the step that is stuck, which the last attempt leaves out. */
    let printed = '';
    const note = (at: Position): void => void (stuckAt = at);
    for (let attempt = 1; ; attempt++) {
      const outcome = (await this.#open()) ?? (await this.#attempt({ ...job, stuckAt }, asking, note));
      if (outcome.kind === 'ended')
        return printed === '' ? outcome : { ...outcome, printed: (outcome.printed ?? '') + printed };
      this.close();
      const isStuck = outcome.kind === 'trouble' && outcome.why === 'stuck';
      if (!isStuck || stuckAt === undefined || job.job === 'live' || attempt === ATTEMPTS) return outcome;
      printed = outcome.printed ?? '';
    }
  }

  /** Gives back the frame with its memory. */
  close(): void {
    this.#frame?.life.abort();
    this.#frame = undefined;
  }

  async #open(): Promise<Unfinished | undefined> {
    if (this.#frame !== undefined) return undefined;
    const { name, bytes, text } = this.#program;
    if (LIMITS.module * MIB < bytes.length) return trouble('large');
    if (import.meta.hot) await toolsGate.wait();
    const parts = await Promise.all([import('virtual:sandbox-script'), fetchTools()]).catch(() => undefined);
    if (this.#signal.aborted) return { kind: 'stopped' };
    if (parts === undefined) return trouble('worker');
    const [{ script }, tools] = parts;
    const life = new AbortController();
    try {
      this.#frame = { ...openFrame(script, life.signal), life, isReady: false };
    } catch {
      return trouble('blocked'); // by Trusted Types
    }
    const [kind, recordsLines] = [kindOf(this.#program), authors.has(this.#program)];
    this.#frame.port.postMessage({ kind, name, bytes, text, recordsLines, tools } satisfies Setup);
    return undefined;
  }

  #attempt<Ended extends { readonly kind: 'ended' }>(
    order: Order,
    asking: Asking<Ended>,
    note: (at: Position) => void,
  ): Promise<Ended | Unfinished> {
    const frame = this.#frame;
    if (frame === undefined) return Promise.resolve({ kind: 'stopped' });
    const { shape, wait = Infinity, onPiece } = asking;
    return new Promise((resolve) => {
      const listening = new AbortController();
      const { signal } = listening;
      let [reports, characters, printed] = [0, 0, ''];
      let secondsLeft = frame.isReady ? wait : FRAME_WAIT;
      // Seconds are counted one by one, so that a page that was busy or asleep blames nobody.
      const clock = setInterval(() => {
        const unanswered = frame.ping();
        if (0 < secondsLeft-- && unanswered < FRAME_WAIT) return;
        if (!frame.isReady) end(trouble('blocked'));
        else end(unanswered < CRASH_WAIT ? trouble('stuck', String(wait)) : trouble('crashed'));
      }, 1000);
      const deadline = setTimeout(() => end(trouble('time')), LIMITS.time * 1000);
      const end = (outcome: Ended | Unfinished): void => {
        clearInterval(clock);
        clearTimeout(deadline);
        listening.abort();
        resolve(outcome.kind === 'trouble' ? { ...outcome, printed } : outcome);
      };
      const hear = ({ data }: MessageEvent<unknown>): void => {
        if (typeof data !== 'string') return end(trouble('garbled'));
        characters += data.length;
        if (REPORTS_MAX < ++reports || CHARACTERS_MAX < characters) return end(trouble('output'));
        try {
          const heard = v.parse(report, JSON.parse(data), { abortEarly: true });
          // A loop that prints is still stuck, so prints do not extend the wait.
          if (heard.kind === 'printed') return void (printed = (printed + heard.text).slice(-CONSOLE_MAX));
          if (heard.kind === 'cleared') return void (printed = '');
          frame.isReady = true;
          secondsLeft = heard.kind === 'running' ? wait : Infinity;
          if (heard.kind === 'running' && heard.at !== undefined) note(heard.at);
          else if (heard.kind === 'piece') onPiece?.(heard.text);
          else if (heard.kind === 'trouble') end(heard);
          else if (heard.kind === 'ended') end(v.parse(shape, heard, { abortEarly: true }));
        } catch {
          end(trouble('garbled'));
        }
      };
      frame.port.addEventListener('message', hear, { signal });
      frame.life.signal.addEventListener('abort', () => end({ kind: 'stopped' }), { signal });
      frame.port.postMessage(order);
    });
  }
}
