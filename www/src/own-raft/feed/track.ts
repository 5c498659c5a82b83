/** One branch of a program's live run: passes the driver's orders to the cluster, and its lines to the judges. */
import { LabError } from '../../engine/errors.ts';
import type { GrowingRun } from '../../engine/evidence.ts';
import type { Live, LiveView } from '../../engine/live-tools.ts';
import { Recording } from '../trace/recording.ts';
import type { Cluster } from '../sandbox/cluster.ts';
import { Calls } from './calls.ts';

/** The code with which a cluster refuses a second call of a client. */
const BUSY = 'live-busy';

export class Track {
  readonly live: Live;
  readonly run: GrowingRun;
  readonly recording: Recording;
  readonly calls = new Calls();
  view: LiveView;
  stores: Cluster['stores'];
  /** The first error in a line of the trace. That line is left out. */
  error: unknown;
  /** Whether the run has ended with neither a failure nor a finding, as it does at a limit. */
  isGivenUp = false;
  /** The calls that wait for their client, oldest first. Each becomes an action when it is sent. */
  queued: readonly { readonly client: number; readonly line: string }[] = [];
  readonly #cluster: Cluster;

  /** The driver's first order begins the cluster again, so no other track can go on after it. */
  constructor(live: Live, run: GrowingRun, cluster: Cluster) {
    [this.live, this.run, this.#cluster] = [live, run, cluster];
    this.recording = Recording.following(run);
    this.view = live.view();
  }

  /** Executes or queues a line, and returns it as it was understood. Throws a `LabError` if it is refused. */
  async act(typed: string): Promise<string> {
    const { refused, line = typed, client = 1 } = (await this.#attempt(typed)) ?? {};
    if (refused?.code === BUSY) this.queued = [...this.queued, { client, line }];
    else if (refused !== undefined) throw new LabError(refused, refused.text);
    else await this.#sendQueued();
    return line;
  }

  /** Runs until the driver has reached its goal. */
  async pump(): Promise<void> {
    await this.#executeOrders();
    await this.#sendQueued();
  }

  async #sendQueued(): Promise<void> {
    for (const next of this.queued) {
      const isWaiting = this.calls.all.some(({ client, returned }) => client === next.client && returned === undefined);
      if (isWaiting || this.view.ended) continue;
      if ((await this.#attempt(next.line))?.refused?.code !== BUSY)
        this.queued = this.queued.filter((each) => each !== next);
    }
  }

  async #attempt(line: string): Promise<LiveView['actions'][number] | undefined> {
    this.live.act(line, this.run);
    await this.#executeOrders();
    return this.view.actions.at(-1);
  }

  async #executeOrders(): Promise<void> {
    const { live, run } = this;
    let hasCalls = false;
    /** The last record before the last answer. */
    let before: number | undefined;
    for (let order = live.next(run); order !== undefined; order = live.next(run)) {
      const lines = live.answer(await this.#cluster.order(order));
      this.stores = this.#cluster.stores;
      hasCalls ||= /"e":"call/.test(lines);
      before = this.recording.last;
      try {
        run.push(lines);
      } catch (error) {
        this.error ??= error;
      }
      this.recording.follow();
    }
    this.view = live.view();
    if (this.view.ended && before !== undefined) {
      const hasFinding = run.happenings(before).some(({ kind }) => kind === 'found' || kind === 'stalled');
      this.isGivenUp = !hasFinding && run.test().passed !== false;
    }
    // The calls of a service are read at the end of the run, which takes the core's picture away from the screen's moment.
    if (hasCalls || !this.view.service) this.calls.follow(run, this.view.service);
  }

  get isBroken(): boolean {
    this.recording.judge();
    return this.recording.run.promises.some(({ standing }) => standing === 'broken');
  }

  /** The driver stays, because it has the actions of the branch. */
  free(): void {
    // After the next frame, in which the views let go of it.
    setTimeout(() => {
      this.recording.core.free();
      this.run.free();
    }, 1000);
  }
}
