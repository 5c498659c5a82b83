/** One server's row of the logs: its name and mark, its pieces, and the signs around them. */
import { html, nothing, type TemplateResult } from 'lit';
import { named } from '../i18n/server-names.ts';
import type { ServerView } from '../engine/engine.ts';
import type { ClusterView, ServerNode } from '../engine/frame.ts';
import type { EntryView, LogView } from '../run/entry-fate.ts';
import { hueOf, lookAlike } from '../ui/tokens.ts';
import type { Named, Selection } from '../ui/view-events.ts';
import { cellOf, wordsOf, type Drawing } from './log-cell.ts';
import { placeOf } from './log-columns.ts';
import type { Piece } from './log-pieces.ts';
import type { Range } from './log-reader.ts';
import { MARKS, marksOf } from './server-marks.ts';

export type Peer = Pick<ServerView['peers'][number], 'server' | 'next_index' | 'match_index'>;

/** What a host says about the entries from `index` to `to`, or without them about a whole row. */
export interface LogMark {
  readonly kind: 'lit' | 'quiet' | 'conflict' | 'choice' | 'picked' | 'broken' | 'lost' | 'lacks' | 'removed';
  readonly server: number;
  readonly index?: number | undefined;
  readonly to?: number | undefined;
  /**
   * The entry that is missing. If it is `lost`, it is struck out as a fault; if `removed`, it is struck out beside its
   * successor; if the log `lacks` it, the row's note names it.
   */
  readonly entry?: EntryView | undefined;
}

export interface LogRow {
  readonly log: LogView;
  readonly node: ServerNode;
  readonly pieces: readonly Piece[];
  readonly marks: readonly LogMark[];
  readonly note: string;
  /** The leader's record of this server, and whether it is drawn or only spoken. */
  readonly peer: Peer | undefined;
  readonly showsPeer: boolean;
  /** The index with the keyboard cursor, if it is in this row. */
  readonly cursor: number | undefined;
}

export interface RowDrawing extends Drawing {
  readonly view: ClusterView;
  readonly selection: Selection | undefined;
  readonly isPlain: boolean;
  readonly hasLog: boolean;
}

const OUTLINED = new Set<LogMark['kind']>(['lit', 'conflict', 'broken', 'lacks']);

/** Neighbouring entries with the same mark share one outline. */
export function outlinesOf(marks: readonly LogMark[]): (Range & Pick<LogMark, 'kind'>)[] {
  const outlines: ReturnType<typeof outlinesOf> = [];
  for (const { kind, index, to } of marks) {
    if (index === undefined || !OUTLINED.has(kind)) continue;
    const last = outlines.at(-1);
    const joined = last?.kind === kind && last.to + 1 === index ? outlines.pop() : undefined;
    outlines.push({ kind, from: joined?.from ?? index, to: to ?? index });
  }
  return outlines;
}

/** `end` follows the entries. A row that `hasLabel` there has no room to say where its log ends. */
export function logRow(row: LogRow, drawing: RowDrawing, end: unknown, hasLabel: boolean): TemplateResult {
  const { log, node, marks, note, peer } = row;
  const { plan, view, partial, offset, t } = drawing;
  const name = named(`S${node.id + (view.first ?? 1) - 1}`, t);
  const states = marksOf(node, view);
  const isCopy = partial !== undefined && log.durable_index === 0 && 0 < node.lastIndex;
  const words = [
    name,
    ...states.map((state) => t(`logs.server.${state}`)),
    0 < log.commit_index ? `commitIndex ${log.commit_index + offset}` : '',
    peer?.next_index ? `nextIndex ${peer.next_index + offset}` : '',
    peer?.match_index ? `matchIndex ${peer.match_index + offset}` : '',
    plan.isBars ? '' : note,
  ];
  const looks = marks.map(({ kind, index }) => (index === undefined ? kind : `has-${kind}`));
  const sign = (look: string, from: number, to = from): TemplateResult | typeof nothing => {
    const [left, right] = [Math.max(from, plan.from), Math.min(to, plan.to + +(look === 'next'))];
    if (right < left) return nothing;
    return html`<i class=${look} .style=${placeOf({ from: left, to: right }, plan)}></i>`;
  };
  const isBehind = !hasLabel && 0 < node.lastIndex && log.last_index < plan.from;
  return html`<div
    role="row"
    class="row ${looks.join(' ')} ${isCopy ? 'copy' : ''}"
    data-log=${node.id}
  >
    <span
      role="rowheader"
      class="name ${states.join(' ')}"
      data-hue=${hueOf(node.term)}
      data-sign=${states.map((state) => MARKS[state]).join('')}
      aria-label=${words.filter((word) => word !== '').join(t('list.comma'))}
      >${name}</span
    >
    ${drawing.hasLog ? row.pieces.map((piece, i) => slot(piece, row.pieces[i - 1], row, drawing)) : nothing}
    <span class="note" aria-hidden="true">${0 < plan.notes ? note : ''}</span>
    ${end}
    <span class="signs" aria-hidden="true" ?hidden=${!drawing.hasLog}>
      ${outlinesOf(marks).map(({ kind, from, to }) => sign(`outline ${kind}`, from, to))}
      ${sign('commit', log.commit_index)}
      ${
        row.showsPeer && peer !== undefined ? [sign('next', peer.next_index), sign('match', peer.match_index)] : nothing
      }
      ${isBehind ? html`<small>‹ ${t('logs.ends', { last: log.last_index + offset })}</small>` : ''}
    </span>
  </div>`;
}

function slot(own: Piece, before: Piece | undefined, row: LogRow, drawing: RowDrawing): TemplateResult {
  const { log, cursor } = row;
  const { selection, plan, t } = drawing;
  const markOf = (...kinds: LogMark['kind'][]): LogMark | undefined =>
    row.marks.find(
      ({ kind, index = 0, to = index }) =>
        !plan.isBars && kinds.includes(kind) && includes({ from: index, to }, own.from),
    );
  const [lost, removed, choice] = [markOf('lost'), markOf('removed'), markOf('choice', 'picked')];
  const pieceOf = (gone: EntryView | undefined): Piece =>
    gone === undefined ? own : { ...own, kind: 'open', term: gone.term, entry: gone, look: undefined };
  const entry = lost?.entry;
  const piece = pieceOf(entry);
  const isSelected =
    selection?.kind === 'entry' &&
    selection.index === piece.from &&
    piece.entry !== undefined &&
    (selection.term ?? piece.term) === piece.term;
  const looks = `${lost ? 'lost' : ''} ${isSelected ? 'selected' : ''}`;
  const cell = [removed && cellOf(pieceOf(removed.entry), log, 'removed', drawing), cellOf(piece, log, looks, drawing)];
  const words =
    entry === undefined
      ? wordsOf(piece, log, drawing) +
        (removed?.entry ? t('logs.gone', { text: removed.entry.text, term: removed.entry.term }) : '')
      : t('logs.lost', { text: entry.text, index: piece.from + drawing.offset });
  return html`<span
    role=${drawing.isPlain ? 'cell' : 'gridcell'}
    class="slot ${piece.kind} ${lookAlike(piece.term, before?.term) ? 'divided' : ''}"
    id=${cursor !== undefined && includes(piece, cursor) ? idOf(log.server, cursor) : nothing}
    aria-colindex=${piece.from + 1}
    data-index=${piece.from}
    aria-label=${words}
    .style=${placeOf(piece, plan)}
    >${
      choice === undefined
        ? cell
        : html`<button
            data-pick=${piece.from}
            aria-label=${words}
            aria-pressed=${choice.kind === 'picked'}
          >
            ${cell}
          </button>`
    }</span
  >`;
}

/** The marks for a named thing in one row. */
export function litBy({ servers, term, indexes }: Named, server: number, pieces: readonly Piece[]): LogMark[] {
  const mark = { kind: 'lit', server } as const;
  if (term === undefined && indexes === undefined) return servers.includes(server) ? [mark] : [];
  if (indexes !== undefined && !servers.includes(server)) return [];
  const held = pieces.filter(({ kind, term: own }) => kind !== 'none' && kind !== 'snapshot' && (term ?? own) === own);
  const ends =
    indexes?.filter((index) => held.some((piece) => includes(piece, index))) ??
    held.flatMap(({ from, to }) => [from, to]);
  return ends.length === 0 ? [] : [{ ...mark, index: Math.min(...ends), to: Math.max(...ends) }];
}

/** The id of the cell with the keyboard cursor. Screen readers speak when it changes. */
export function idOf(server: number, index: number): string {
  return `e${index}-${server}`;
}

export function includes({ from, to }: Range, index: number): boolean {
  return from <= index && index <= to;
}
