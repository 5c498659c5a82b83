/** The page's connection to `kvraft-lab cluster` on this machine. */
import type { Answer } from '../../run/command.ts';
import { answerIn } from '../trace/commands.ts';
import type { Link } from './link.ts';

/** The line after each piece of the trace. */
export interface Progress {
  /** The time up to which the run is known, in µs. */
  readonly now: number;
  /** The servers that have told nothing lately, and those whose lines were dropped lately. */
  readonly silent: readonly number[];
  readonly behind: readonly number[];
}

/** Why there are no more lines. */
export type Ending = 'unreachable' | 'refused' | 'busy' | 'ended';

const PROGRESS = /^\{"now":.*\n/gm;
const REFUSALS: Readonly<Record<number, Ending>> = { 403: 'refused', 503: 'busy' };
/** After work of more ms than this, the page rests as long, so that it can draw. The servers do not wait for it. */
const WORK_MAX = 8;

export class Connection {
  readonly #link: Link;
  readonly #life = new AbortController();

  constructor(link: Link) {
    this.#link = link;
  }

  /** Passes on whole lines of the trace until there are no more. */
  async follow(take: (lines: string, progress: Progress | undefined) => void): Promise<Ending> {
    const response = await this.#fetch('run').catch(() => undefined);
    if (response?.ok !== true || response.body === null) return REFUSALS[response?.status ?? 0] ?? 'unreachable';
    const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
    for (let rest = ''; ;) {
      const piece = await reader.read().catch(() => undefined);
      if (piece?.value === undefined || this.#life.signal.aborted) return 'ended';
      const [text, begun] = [rest + piece.value, performance.now()];
      const whole = text.slice(0, text.lastIndexOf('\n') + 1);
      rest = text.slice(whole.length);
      const progress = whole.match(PROGRESS)?.at(-1);
      take(whole.replace(PROGRESS, ''), progress === undefined ? undefined : (JSON.parse(progress) as Progress));
      const work = performance.now() - begun;
      if (WORK_MAX < work) await new Promise((resolve) => void setTimeout(resolve, work));
    }
  }

  /** The result of a request; undefined if nobody knows whether it took effect. */
  async call(words: readonly string[]): Promise<Answer | undefined> {
    try {
      const response = await this.#fetch('call', { method: 'POST', body: JSON.stringify(words) });
      // Only a request that was never passed on to the servers is refused.
      if (!response.ok) return { kind: 'error', value: 'ErrRefused' };
      const { result, is_value: isValue } = (await response.json()) as {
        readonly result?: unknown;
        readonly is_value?: boolean;
      };
      if (typeof result !== 'string') return undefined;
      // Before 0.1.5, the command did not say whether a result is a value.
      return answerIn(result, isValue ?? (words[0] === 'get' && !/^Err(NoKey|NoLeader|Refused)$/.test(result)));
    } catch {
      return undefined;
    }
  }

  close(): void {
    this.#life.abort();
  }

  /** With this header, the browser first asks the port whether it admits this page. */
  #fetch(path: string, init: RequestInit = {}): Promise<Response> {
    const { port, secret } = this.#link;
    return fetch(`http://127.0.0.1:${port}/${path}`, {
      ...init,
      headers: { Authorization: `Bearer ${secret}` },
      signal: this.#life.signal,
      cache: 'no-store',
      credentials: 'omit',
      redirect: 'error',
    });
  }
}
