/** The turning points of a run that grows, as marks of the time line. Only new records are read. */
import type { MarkView } from '../../engine/engine.ts';
import type { HappeningView } from '../../engine/evidence.ts';

/** The most marks that are kept. */
const KEPT = 600;
const KINDS: Partial<Record<HappeningView['kind'], string>> = {
  elected: 'leader',
  crashed: 'crashed',
  restarted: 'restarted',
};

export class Turns {
  /** Oldest first; another array after each change. */
  marks: readonly MarkView[] = [];
  readonly #cuts = new Set<string>();

  add(happenings: readonly HappeningView[]): void {
    let marks: MarkView[] | undefined;
    for (const { kind: happened, time, record, server, peer, term } of happenings) {
      if (happened === 'cut') this.#cuts.add(`${server} ${peer}`);
      if (happened === 'mended') this.#cuts.delete(`${server} ${peer}`);
      const isHealed = happened === 'mended' && this.#cuts.size === 0;
      const kind = isHealed ? 'healed' : happened === 'cut' ? 'cut' : KINDS[happened];
      if (kind === undefined) continue;
      marks ??= [...this.marks];
      const [tick, last] = [Math.floor(time), marks.at(-1)];
      // A partition is many cuts, and may begin by mending those of the one before.
      if (kind === 'cut' && last?.tick === tick && (last.kind === 'cut' || last.kind === 'healed')) marks.pop();
      const who = server === undefined || kind === 'cut' || kind === 'healed' ? {} : { server };
      marks.push({ tick, event: record, kind, ...who, ...(kind === 'leader' && term !== undefined && { term }) });
    }
    if (marks !== undefined) this.marks = marks.slice(-KEPT);
  }
}
