/** Keeps the run of a figure that has the attribute `session`, for the next visit to its page. */
import { parseKeptRun, type KeptRun } from '../simulation/kept-run.ts';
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
   * Restores this tab's run, or else the newest. The run of another tab becomes a piece of its own at the first change.
   * A run that cannot be restored stays in the browser.
   */
  async restore(): Promise<'none' | 'restored' | 'failed'> {
    const all = this.#keeper.all().filter(({ address }) => address === this.#address);
    const kept = all.find(({ id }) => id === this.#keeper.openId) ?? all[0];
    if (kept === undefined) return 'none';
    if ((await this.#run.earlier.restore(kept)) !== 'restored') return 'failed';
    if (kept.id === this.#keeper.openId) this.#piece = new OpenPiece(this.#keeper, kept.id, kept);
    else this.#borrowed = this.#run.identity;
    return 'restored';
  }

  keep(): void {
    const moment = this.#run.earlier.present()?.moment;
    // A tab in which the reader has only watched must not hide what another tab has done.
    const hasReset = this.#borrowed !== undefined && this.#borrowed !== this.#run.identity;
    const hasActed = hasReset || this.#acted !== this.#run.acted;
    const isBehind = this.#piece === undefined ? this.#hasOthers() : this.#piece.isOutdated;
    if (moment === undefined || (isBehind && !hasActed)) return;
    this.#acted = this.#run.acted;
    this.#borrowed = undefined;
    this.#piece ??= new OpenPiece(this.#keeper);
    this.#piece.write({ moment, playing: false, address: this.#address });
    // The page around the figure is not ours.
    this.#piece.allowLeaving();
  }

  #hasOthers(): boolean {
    return this.#keeper.all().some(({ address }) => address === this.#address);
  }
}
