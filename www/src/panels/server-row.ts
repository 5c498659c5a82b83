/** All of one server's row: its log and its store, its labels, and what an open row adds. */
import { html, nothing, type CSSResult, type TemplateResult } from 'lit';

import type { ClusterView } from '../engine/frame.ts';
import { partyName } from '../narration/message-text.ts';
import { hueOf } from '../ui/tokens.ts';
import { signal, type Named } from '../ui/view-events.ts';
import type { FollowedCall } from './column-needs.ts';
import { widthOf } from './log-columns.ts';
import type { Translate } from '../i18n/translate.ts';
import { logRow, type LogRow, type RowDrawing } from './log-row.ts';
import type { RowLayout } from './row-layout.ts';
import { storeOf, type StoreDrawing } from './row-store.ts';

/** A text about a server or some of its entries. Its `point` is its first sentence. */
export interface RowLabel {
  readonly on: Named;
  readonly point: string;
  readonly more: string;
}

/** The words before a label that is about these entries, such as "entry 2 · ". */
export function labelPrefix(indexes: readonly number[], offset: number, t: Translate): string {
  const [first, last] = [indexes[0], indexes.at(-1)];
  if (first === undefined || last === undefined) return '';
  const entries =
    first === last
      ? t('logs.entry', { index: last + offset })
      : t('logs.entries', { first: first + offset, last: last + offset });
  return `${entries} · `;
}

/** What the code of an open row adds. That code is fetched on demand, so it brings its styles. */
export interface RowInside {
  readonly styles: readonly CSSResult[];
  /** The server whose row is open. */
  readonly open: number | undefined;
  /** The number of Clerks that are drawn; undefined without a gutter. */
  readonly clerks: number | undefined;
  /** The entries of a followed call keep their columns, and each row says how far the entry has come. */
  readonly followed: FollowedCall | undefined;
  /** The index of the entry that the call has now. A retry has two entries. */
  readonly entry: number | undefined;
  readonly head: (drawing: ServerDrawing) => unknown;
  readonly partsOf: (row: LogRow, drawing: ServerDrawing) => RowParts;
}

export interface RowParts {
  readonly gutter?: unknown;
  /** The other layers of an open row, and what its Raft shows beside the log. */
  readonly layers?: unknown;
  readonly raft?: unknown;
  readonly state?: string;
  /** Whether the followed call is at this server now. */
  readonly isCurrent?: boolean;
}

export interface ServerDrawing extends RowDrawing {
  readonly layout: RowLayout;
  readonly store: StoreDrawing | undefined;
  readonly labels: readonly RowLabel[];
  readonly inside: RowInside | undefined;
  readonly role: 'cell' | 'gridcell';
  /** Whether the reader may open and close rows. */
  readonly opens: boolean;
  /** Whether the open row lists all its fields, and how the reader changes that. */
  readonly showsFields: boolean;
  readonly toggleFields: () => void;
}

export function serverRow(row: LogRow, drawing: ServerDrawing): TemplateResult {
  const { id, role, status, term } = row.node;
  const { layout, store, inside, view } = drawing;
  const parts = inside?.partsOf(row, drawing) ?? {};
  const looks = [
    status === 'up' ? role : status,
    id === inside?.open ? 'opened' : '',
    parts.isCurrent ? 'current' : '',
    row.marks.some(({ kind, index }) => kind === 'lit' && index === undefined) ? 'lit' : '',
  ];
  const labels = tags(row, parts.state, drawing);
  const hasOpener = layout.hasOpener || (drawing.opens && id === inside?.open);
  const end = [
    parts.raft,
    store && storeOf(row.log, store),
    hasOpener ? opener(id, drawing) : html`<span class="opener" ?hidden=${layout.opener === 0}></span>`,
  ];
  return html`<div class="unit ${isWallAbove(id, view) ? 'walled' : ''}" role="rowgroup" data-row=${id}>
    ${parts.gutter}
    <div class="box ${looks.map((look) => look && `is-${look}`).join(' ')}" data-hue=${hueOf(term)}>
      ${logRow(row, drawing, end, labels !== nothing && 0 < layout.labels)} ${labels} ${parts.layers}
    </div>
  </div>`;
}

/** Whether no server above this row can reach this server, or any below it. */
function isWallAbove(id: number, view: ClusterView): boolean {
  if (id === 1 || view.cuts.length === 0) return false;
  const below = view.servers.slice(id - 1);
  const isClosed = (from: number, to: number): boolean => view.cuts.some((cut) => cut.from === from && cut.to === to);
  const isApart = (one: number, other: number): boolean => isClosed(one, other) && isClosed(other, one);
  return view.servers.slice(0, id - 1).every((one) => below.every((other) => isApart(one.id, other.id)));
}

function opener(id: number, { inside, role, view, t }: ServerDrawing): TemplateResult {
  const isOpen = id === inside?.open;
  const name = t('rows.inside', { s: partyName(id, view.first) });
  const toggle = ({ target }: Event): void =>
    signal(target as Element, 'lab-open', { server: isOpen ? undefined : id });
  return html`<span role=${role} class="opener">
    <button class="plain" data-testid="open-S${id}" aria-expanded=${isOpen} aria-label=${name} title=${name} @click=${toggle}>
      <svg class="lines" viewBox="0 0 16 16" aria-hidden="true"><path d=${isOpen ? 'M4 10l4 -4l4 4' : 'M4 6l4 4l4 -4'}></path></svg>
    </button>
  </span>`;
}

/** The labels of a row. They begin after its last entry. */
function tags(row: LogRow, state: string | undefined, drawing: ServerDrawing): TemplateResult | typeof nothing {
  const { plan, role, offset, t } = drawing;
  const own = drawing.labels.filter(({ on }) => on.servers[0] === row.node.id);
  if (own.length === 0 && !state) return nothing;
  const drawn = [...row.pieces.filter(({ kind }) => kind !== 'none'), ...row.marks.filter(({ entry }) => entry)];
  const last = Math.max(plan.from - 1, ...drawn.map((each) => ('from' in each ? each.to : (each.index ?? 0))));
  const label = ({ on: { indexes = [] }, point, more }: RowLabel): TemplateResult => {
    const [first, end = 0] = [indexes[0], indexes.at(-1)];
    const term = row.pieces.find(({ from, to }) => from <= end && end <= to)?.term;
    // A label right after its entry need not name it. Below the entries, a label starts at the first column.
    const isAtEntry = end === last && own.length === 1 && (0 < drawing.layout.labels || first === plan.from);
    const name =
      first === undefined
        ? nothing
        : html`<span class=${isAtEntry ? 'hidden-text' : 'muted'}>${labelPrefix(indexes, offset, t)}</span>`;
    return html`<p role=${role} class="tag" data-testid="label" data-hue=${term ? hueOf(term) : nothing}>${name}<b>${point}</b> <small>${more}</small></p>`;
  };
  const left =
    row.note === ''
      ? widthOf({ from: plan.from, to: Math.min(last, plan.to) }, plan)
      : widthOf(plan, plan) + plan.notes;
  return html`<div role="row" class="tags" .style=${`--at:${drawing.layout.logs.width < 60 ? 0 : left / plan.column}`}>
    ${own.map(label)} ${state ? html`<p role=${role} class="state" data-testid="entry-state">${state}</p>` : nothing}
  </div>`;
}
