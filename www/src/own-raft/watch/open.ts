/** Real servers as a feed of the live screen. */
import { toLabError } from '../../engine/errors.ts';
import { newGrowingRun, type GrowingRun } from '../../engine/evidence.ts';
import { watch as en } from '../../i18n/en/watch.ts';
import type { Params } from '../../i18n/message.ts';
import { texts } from '../../i18n/texts.ts';
import { watch as zhCN } from '../../i18n/zh-cn/watch.ts';
import { lineOf, type Call } from '../../run/command.ts';
import { listed, type Saying } from '../trace/joining.ts';
import type { Feed } from '../feed/feed.ts';
import { Recording } from '../trace/recording.ts';
import { Connection, type Progress } from './connection.ts';
import { forgetLink, takeLink, type Link } from './link.ts';
import { CLIENTS, isRequest, notWatching, requestOf, type Request } from './request.ts';

const sayIn = texts(en, zhCN);

/** The most calls that are kept. */
const CALLS_MAX = 200;

const saying =
  (key: keyof typeof en, params: Params = {}): Saying =>
  ({ language }) =>
    sayIn({ language })(key, params);

const naming =
  (key: keyof typeof en, ids: readonly number[]): Saying =>
  (speech) =>
    saying(key, {
      servers: listed(
        ids.map((id) => `S${id}`),
        speech,
      ),
    })(speech);

class WatchFeed implements Feed {
  readonly kind = 'servers';
  readonly steering = undefined;
  readonly clients = CLIENTS;
  recording: Recording | undefined;
  calls: readonly Call[] = [];
  queued: readonly Request[] = [];
  onchange = (): void => {};

  readonly #link: Link | undefined;
  /** Undefined once there are no more lines. */
  #connection: Connection | undefined;
  #run: GrowingRun | undefined;
  #progress: Progress = { now: 0, silent: [], behind: [] };
  #failure: Saying | undefined;

  constructor(link: ReturnType<typeof takeLink>) {
    if (typeof link === 'string') {
      this.#failure = saying(`watch.${link}`);
      return;
    }
    this.#link = link;
    this.#connection = new Connection(link);
    void this.#follow(this.#connection, link);
  }

  get end(): number {
    return this.#progress.now / 1000;
  }

  get hasEnded(): boolean {
    return this.#failure !== undefined;
  }

  get trouble(): Saying | undefined {
    const { silent, behind } = this.#progress;
    if (this.#failure !== undefined) return this.#failure;
    if (0 < silent.length) return naming('watch.silent', silent);
    return 0 < behind.length ? naming('watch.behind', behind) : undefined;
  }

  allows(line: string): boolean {
    return isRequest(line);
  }

  async act(line: string): Promise<string> {
    const request = requestOf(line);
    if (this.#connection === undefined) throw notWatching();
    this.queued = [...this.queued, request];
    this.#sendQueued();
    return `c${request.client} ${lineOf(request.command)}`;
  }

  trace(): Blob {
    return new Blob([this.#run?.trace() ?? '']);
  }

  close(): void {
    const [run, recording] = [this.#run, this.recording];
    this.#connection?.close();
    [this.#connection, this.#run, this.recording, this.onchange] = [undefined, undefined, undefined, (): void => {}];
    if (this.#link !== undefined) forgetLink(this.#link);
    // After the next frame, in which the views let go of it.
    setTimeout(() => {
      recording?.core.free();
      run?.free();
    }, 1000);
  }

  async #follow(connection: Connection, { port }: Link): Promise<void> {
    try {
      const run = await newGrowingRun();
      if (this.#connection === undefined) return run.free();
      this.#run = run;
      const ending = await connection.follow((lines, progress) => this.#take(run, lines, progress));
      this.#failure = saying(`watch.${ending}`, { port: String(port), page: location.origin + location.pathname });
    } catch (thrown) {
      this.#failure = ({ error }) => error(toLabError(thrown));
    }
    connection.close();
    this.#connection = undefined;
    this.onchange();
  }

  #take(run: GrowingRun, lines: string, progress = this.#progress): void {
    const [before, after] = [this.#progress, progress].map(({ silent, behind }) => `${silent.join()} ${behind.join()}`);
    this.#progress = progress;
    if (lines !== '') {
      run.push(lines);
      if (this.recording === undefined && 0 < run.growth().servers) this.recording = Recording.following(run);
      this.recording?.follow();
    }
    if (lines !== '' || before !== after) this.onchange();
  }

  #sendQueued(): void {
    for (const next of this.queued) {
      const isWaiting = this.calls.some(({ client, returned }) => client === next.client && returned === undefined);
      if (isWaiting || this.#connection === undefined) continue;
      this.queued = this.queued.filter((each) => each !== next);
      void this.#call(this.#connection, next);
    }
  }

  async #call(connection: Connection, { client, words, command }: Request): Promise<void> {
    const [call, begun] = [{ client, command, call: this.end }, performance.now()];
    this.calls = [...this.calls, call].slice(-CALLS_MAX);
    this.onchange();
    const answer = await connection.call(words);
    const took = performance.now() - begun;
    // A run that has ended never reaches a later time.
    const returned = this.#connection === undefined ? this.end : call.call + took;
    this.calls = this.calls.map((each) => (each === call ? { ...call, returned, answer } : each));
    this.#sendQueued();
    this.onchange();
  }
}

/** Begins to watch the cluster that the address names, and takes its secret out of the address. */
export const openWatch = (hash: string): Feed => new WatchFeed(takeLink(hash));
