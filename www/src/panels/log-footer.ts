/** Below the logs: the legend of the signs in view, and the ways to other indexes. */
import { html, nothing, type TemplateResult } from 'lit';
import { hueOf } from '../ui/tokens.ts';
import { showsCommand, type Drawing } from './log-cell.ts';
import { countOf } from './log-columns.ts';
import { briefOf } from './log-command.ts';
import type { Piece } from './log-pieces.ts';
import { NEWEST, type Place } from './log-plan.ts';
import type { LogReader } from './log-reader.ts';
import type { LogRow, RowDrawing } from './log-row.ts';
import { MARKS, marksOf } from './server-marks.ts';

/** With more entries than this, an index can be typed. */
const LONG = 40;

export function logLegend(rows: readonly LogRow[], { plan, partial, view, isPlain, t }: RowDrawing): TemplateResult {
  const entries = rows.flatMap(({ pieces }) => pieces).filter(({ term }) => 0 < term);
  const newestTerm = (pieces: readonly Piece[]): number => Math.max(0, ...pieces.map(({ term }) => term));
  /** A sign has the hue of the newest entry that it explains. */
  const sign = (look: string, text: string, isShown = true, of = entries): TemplateResult | typeof nothing => {
    const term = newestTerm(of) || newestTerm(entries) || Math.max(1, ...view.servers.map((server) => server.term));
    return isShown ? html`<span><i class=${look} data-hue=${hueOf(term)}></i>${text}</span>` : nothing;
  };
  const ofKind = (kind: Piece['kind']): Piece[] => entries.filter((piece) => piece.kind === kind);
  const hasConflict = rows.some(({ marks }) => marks.some(({ kind }) => kind === 'conflict'));
  const hasUnknown = rows.some(({ pieces }) => pieces.some(({ kind }) => kind === 'unknown'));
  const hasCopy = rows.some(({ log, node }) => log.durable_index === 0 && 0 < node.lastIndex);
  const idle = ofKind('committed').filter(
    (piece) => piece.entry && briefOf(piece.entry).isIdle && showsCommand(piece, plan),
  );
  const skipped = plan.isBars ? [] : entries.filter(({ entry }) => entry?.is_skipped);
  const hasTerms =
    plan.label === 'term' || (plan.label === 'command' && entries.some((piece) => !showsCommand(piece, plan)));
  const hasCommit = rows.some(({ log }) => 0 < log.commit_index);
  const peers = rows.flatMap(({ peer, showsPeer }) => (showsPeer ? (peer ?? []) : []));
  const hasMatch = peers.some((peer) => 0 < peer.match_index);
  // Elsewhere the cluster beside the logs explains these.
  const marks = new Set(isPlain ? rows.flatMap(({ node }) => marksOf(node, view)) : []);
  return html`<p class="legend" aria-hidden="true">
    ${sign('committed', t('logs.committed'), true, ofKind('committed'))} ${sign('open', t('logs.open'), true, ofKind('open'))}
    ${sign('unknown', partial?.unknown ?? '', hasUnknown)} ${sign('idle skipped', t('logs.skipped'), 0 < skipped.length, skipped)}
    ${sign('commit', 'commitIndex', hasCommit)} ${sign('conflict', t('logs.foreign'), hasConflict)}
    ${hasTerms ? html`<span>${t('logs.terms')}</span>` : nothing}
    ${sign('copy', partial?.copy ?? '', hasCopy && partial !== undefined)}
    ${sign('next', 'nextIndex', 0 < peers.length)} ${sign('match', 'matchIndex', hasMatch)} ${sign('idle', t('logs.idle'), 0 < idle.length, idle)}
    ${[...marks].map((mark) => html`<span>${MARKS[mark]} ${t(`logs.server.${mark}`)}</span>`)}
  </p>`;
}

export interface Ways {
  readonly place: Place | undefined;
  go(place: Place | undefined): void;
  /** Goes to a typed index. */
  jump(index: number): void;
}

export function logTools(logs: LogReader, { plan, offset, t }: Drawing, ways: Ways): TemplateResult | typeof nothing {
  const [earlier, later] = [plan.from - logs.first, logs.last - plan.to];
  const isWhole = earlier <= 0 && later <= 0;
  if (isWhole && ways.place === undefined && !plan.isBars) return nothing;
  const button = (name: string, label: string, text: unknown, to?: Place): TemplateResult =>
    html`<button
      class="plain"
      data-testid="log-${name}"
      aria-label=${label}
      @click=${() => ways.go(to)}
    >
      ${text}
    </button>`;
  const [before, after] = [t('logs.earlier', { n: earlier }), t('logs.later', { n: later })];
  const back = { index: plan.from - 1, at: 1 };
  const on = later <= countOf(plan) ? NEWEST : { index: plan.to + 1, at: 0 };
  const range = t('logs.jump.range', { first: logs.first + offset, last: logs.last + offset });
  const submit = (event: Event): void => {
    event.preventDefault();
    const input = (event.target as HTMLFormElement).elements[0] as HTMLInputElement;
    const typed = input.value.trim();
    input.setCustomValidity(/^\d*$/.test(typed) ? '' : range);
    if (!input.reportValidity() || typed === '') return;
    const index = Math.max(logs.first, Math.min(logs.last, Number(typed) - offset));
    input.value = String(index + offset);
    ways.jump(index);
  };
  return html`<div class="tools">
    ${0 < earlier ? button('earlier', before, html`‹ <span>${before}</span>`, back) : nothing}
    ${0 < later ? button('later', after, html`<span>${after}</span> ›`, on) : nothing}
    ${isWhole ? nothing : button('whole', t('logs.whole.label'), t('logs.whole'), 'whole')}
    ${
      0 < later || isWhole || (ways.place !== undefined && ways.place !== NEWEST)
        ? button('follow', t('logs.newest'), t('logs.newest'), NEWEST)
        : nothing
    }
    <form novalidate ?hidden=${logs.last - logs.first < LONG} @submit=${submit}>
      <input
        placeholder=${t('logs.jump')}
        inputmode="numeric"
        autocomplete="off"
        data-testid="log-jump"
        aria-label=${t('logs.jump.label')}
        title=${range}
        @input=${(event: Event) => (event.target as HTMLInputElement).setCustomValidity('')}
      />
    </form>
  </div>`;
}
