/** Keeps the run of a figure that has the attribute `session`, for the next visit to its page. */
import { LabError } from '../engine/errors.ts';
import { isEarlier, parseKeptRun, type KeptRun } from '../simulation/kept-run.ts';
import { hasWork, type RunRecord } from '../simulation/run-record.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import { fieldsIn, inBrowser, type Fields } from '../storage/browser.ts';
import { Keeper, OpenPiece, type Standing } from '../storage/keeper.ts';
import type { FigureOptions } from './attributes.ts';

/** A run is restored only in a figure with the same `address`: the same scenario, seed and size. */
type FigureRun = KeptRun & { readonly address: string };

function parse(fields: Fields): FigureRun | undefined {
  const { address } = fields;
  const run = parseKeptRun(fields);
  return run !== undefined && typeof address === 'string' ? { ...run, address } : undefined;
}

export class KeptSession {
  readonly #run: SimulatedRun;
  readonly #address: string;
  readonly #keeper: Keeper<FigureRun>;
  #piece: OpenPiece<FigureRun> | undefined;
  /** The number of the run's actions when it was last kept. */
  #acted: number;
  /** The identity of a restored run that another tab has kept. */
  #borrowed: unknown;

  constructor(run: SimulatedRun, { session, source, seed, revision, servers }: FigureOptions) {
    const name = `${location.pathname}#${session}`;
    this.#run = run;
    this.#acted = run.acted;
    this.#address = JSON.stringify([source, seed ?? '', servers, ...(revision === undefined ? [] : [revision])]);
    // With the quotes, the name of one session is never the start of another.
    this.#keeper = new Keeper(`figure-run.${JSON.stringify(name)}`, parse);
    // Up to release 0.1.5, all tabs shared one key.
    const old = parse(fieldsIn(inBrowser.read(`run.${name}`)));
    if (old !== undefined) this.#keeper.takeOver(`run.${name}`, old);
  }

  get standing(): Standing | undefined {
    return this.#piece?.standing;
  }

  /**
   * Opens this tab's run, or else the newest, in place of the figure's `own`. The run of another tab becomes a piece of
   * its own at the first change. A run that cannot be restored stays in the browser.
   */
  async restore(own: RunRecord): Promise<'none' | 'restored' | 'failed'> {
    const all = this.#keeper.all().filter(({ address }) => address === this.#address);
    const kept = all.find(({ id }) => id === this.#keeper.openId) ?? all[0];
    try {
      const record = kept && (await this.#recordOf(kept, own));
      if (kept === undefined || record === undefined || !(await this.#run.open.record(record))) return 'none';
    } catch (error) {
      if (error instanceof LabError) return 'failed';
      throw error;
    }
    if (kept.id === this.#keeper.openId) this.#piece = new OpenPiece(this.#keeper, kept.id, kept);
    else this.#borrowed = this.#run.identity;
    return 'restored';
  }

  /** The author may have changed the scenario since. Its old form stays only where the reader's work needs it. */
  async #recordOf(kept: KeptRun, own: RunRecord): Promise<RunRecord | undefined> {
    const { open } = this.#run;
    if (isEarlier(kept)) return (await import('../simulation/earlier-format.ts')).earlierRecord(open.core, kept, own);
    const [before, now] = [kept.origin, own.origin];
    if (before.kind !== 'file' || now.kind !== 'file' || before.json === now.json) return kept;
    const today = { ...kept, origin: now };
    return (await open.differs(today)) ? (hasWork(kept) ? kept : undefined) : today;
  }

  keep(): void {
    // A tab in which the reader has only watched must not hide what another tab has done.
    const hasReset = this.#borrowed !== undefined && this.#borrowed !== this.#run.identity;
    const hasActed = hasReset || this.#acted !== this.#run.acted;
    const isBehind = this.#piece === undefined ? this.#hasOthers() : this.#piece.isOutdated;
    if (this.#run.engine === undefined || (isBehind && !hasActed)) return;
    this.#acted = this.#run.acted;
    this.#borrowed = undefined;
    this.#piece ??= new OpenPiece(this.#keeper);
    this.#piece.write({ ...this.#run.record(), playing: false, address: this.#address });
    // The page around the figure is not ours.
    this.#piece.allowLeaving();
  }

  #hasOthers(): boolean {
    return this.#keeper.all().some(({ address }) => address === this.#address);
  }
}
