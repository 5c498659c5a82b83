/** The layers of an open row: KVServer above the log, and Persister below it. They draw only what matters at this moment. */
import { html, nothing, type TemplateResult } from 'lit';

import { valueText } from '../../run/values.ts';
import { placeOf } from '../log-columns.ts';
import type { ServerDrawing } from '../server-row.ts';
import { rangeText, serverFields } from './fields.ts';
import { ROWS_MAX } from '../row-layout.ts';
import type { Inside } from './inside.ts';
import type { Arrow } from './request-path.ts';
import { kindOf } from './route.ts';
import type { ServerState } from './server-state.ts';
import { sayIn } from './texts.ts';

export function layersOf(server: ServerState, inside: Inside, drawing: ServerDrawing): TemplateResult {
  const { role, showsFields, toggleFields, isPlain, t } = drawing;
  const say = sayIn(t);
  const { scrollsTables } = drawing.layout;
  const fields = { t, isCovered: inside.isCovered, hidesLongTimer: isPlain };
  return html`<div role="row" class="layer service" aria-label="KVServer">
      <div role=${role} class="tables">
        ${layerName(say('layer.service'), 'KVServer')}
        <div class="cards ${scrollsTables ? 'scrolls' : ''}" tabindex=${scrollsTables ? 0 : nothing}>
          ${server.status === 'crashed' ? nothing : [waitingCard, sessionCard, storeCard].map((each) => each(server, inside, drawing))}
        </div>
      </div>
      <div class="arrows" aria-hidden="true">${upperArrows(inside, drawing)}</div>
    </div>
    <div role="row" class="layer persister ${inside.hidden?.has('persister') ? 'unexplained' : ''}" aria-label="Persister">
      <div class="arrows" aria-hidden="true">${persistArrow(server, inside, drawing)}</div>
      <div role=${role} class="disk ${inside.path?.lit.includes('state') ? 'lit' : ''}" data-testid="server-disk">
        ${layerName(say('layer.disk'), 'Persister')}
        <p>${diskText(server, drawing)}</p>
        <button class="plain" data-testid="all-fields" aria-expanded=${showsFields} @click=${toggleFields}>${say('fields')}</button>
      </div>
      ${showsFields ? html`<div role=${role}>${serverFields(server, fields)}</div>` : nothing}
    </div>`;
}

/** The plain word, and the lab's name. */
function layerName(word: string, name: string): TemplateResult {
  return html`<span class="layer-name">${word} <code>${name}</code></span>`;
}

/** The store has moved up into KVServer, so its place is free for these. */
export function raftFacts(server: ServerState, { entry, path }: Inside, { role, t }: ServerDrawing): TemplateResult {
  const say = sayIn(t);
  const isOpen = entry !== undefined && !entry.isCommitted && !entry.isReplaced;
  const counted = isOpen && entry.counted?.leader === server.id ? entry.counted : undefined;
  const { status } = server;
  const usual = html`${t(status === 'up' ? `role.${server.role}` : `status.${status}`)}<br />${status === 'crashed' ? nothing : t('ring.term', { term: server.current_term })}`;
  const waits = isOpen && entry.heir === server.id;
  const uncounted = waits
    ? html`<b>${say('inherited')}</b><br />${say('inherited.waits', { term: server.current_term })}`
    : usual;
  return html`<b class="layer-name raft-name" aria-hidden="true">Raft</b>
    <p role=${role} class="raft-facts ${path?.lit.includes('store') ? 'lights-store' : ''}" data-testid="server-raft">
      <span>${counted ? html`<b>${say('counted', { ...counted })}</b><br />${say('needed', { ...counted })}` : uncounted}</span>
    </p>`;
}

interface CardRow {
  /** Whether it belongs to the call that the picture is about. */
  readonly isOwn: boolean;
  readonly text: string;
}

interface Card {
  readonly part: 'waiting' | 'sessions' | 'stored';
  readonly name: string;
  readonly rows: readonly CardRow[];
  /** The number of all rows, if `rows` has only the first. */
  readonly count?: number;
  readonly isLit: boolean;
}

/** "All fields" has the rows that do not fit. */
function card({ part, name, rows, count = rows.length, isLit }: Card, { layout, t }: ServerDrawing): TemplateResult {
  const say = sayIn(t);
  const most = part === 'stored' ? ROWS_MAX : layout.lines;
  const wanted = [...rows.filter(({ isOwn }) => isOwn), ...rows.filter(({ isOwn }) => !isOwn)].slice(0, most);
  // The call's own row must be visible without scrolling.
  const shown = layout.scrollsTables ? wanted : rows.filter((row) => wanted.includes(row));
  const more = count - shown.length;
  return html`<div class="table ${part} ${isLit ? 'lit' : ''}" data-testid="server-${part}">
    <small><span>${name}</span>${more === 0 ? nothing : html` <b>${say('more', { count: more })}</b>`}</small>
    ${shown.length === 0 ? html`<p class="muted">${say('empty')}</p>` : shown.map(({ isOwn, text }) => html`<p class=${isOwn ? 'own' : ''} title=${text}>${text}</p>`)}
  </div>`;
}

/** An empty table is left out only where the picture is about something else: a lesson's step, or the way of a call. */
function tableCard(
  part: 'waiting' | 'sessions',
  name: string,
  rows: readonly CardRow[],
  inside: Inside,
  drawing: ServerDrawing,
): unknown {
  const { path, isAboutSessions, hidden } = inside;
  const isLit = path?.lit.includes(part) === true;
  const isSubject = isLit || (part === 'sessions' && isAboutSessions) || (path ?? hidden) === undefined;
  return hidden?.has(part) || (rows.length === 0 && !isSubject) ? nothing : card({ part, name, rows, isLit }, drawing);
}

function waitingCard({ waiting, reads = [] }: ServerState, inside: Inside, drawing: ServerDrawing): unknown {
  const say = sayIn(drawing.t);
  const rows = [...waiting, ...reads].map(({ index, term, client, number }) => ({
    isOwn: client === inside.call?.client,
    text: `${term === 0 ? say('read') : index} → ${say('call', { client, number })}`,
  }));
  return tableCard('waiting', `${say('waiting.short')} · waitApplyCh`, rows, inside, drawing);
}

function sessionCard({ sessions }: ServerState, inside: Inside, drawing: ServerDrawing): unknown {
  const say = sayIn(drawing.t);
  const rows = sessions.map(({ client, number, result }) => ({
    isOwn: client === inside.call?.client,
    text: `C${client} → ${say('session', { number, result: valueText(result) })}`,
  }));
  return tableCard('sessions', say('sessions'), rows, inside, drawing);
}

function storeCard(
  { store, store_keys: count }: ServerState,
  { call, path, isCovered }: Inside,
  drawing: ServerDrawing,
): unknown {
  if (isCovered || count === 0 || !drawing.layout.hasStoreTable) return nothing;
  const chosen = call?.request?.key ?? drawing.store?.chosen;
  const rows = store.map(({ key, value }) => ({ isOwn: key === chosen, text: `${key} → ${valueText(value)}` }));
  const isLit = path?.lit.includes('store') === true;
  return card({ part: 'stored', name: sayIn(drawing.t)('stored'), rows, count, isLit }, drawing);
}

/** An arrow at the column of the call's entry. It is drawn once the call has reached it. */
function arrow(part: Arrow, name: string, { path, entry }: Inside, { plan }: ServerDrawing, look = ''): unknown {
  if (path === undefined || (!path.passed.has(part) && look === '')) return nothing;
  const at = Math.max(plan.from, Math.min(plan.to, entry?.index ?? plan.from + 1));
  return html`<p class="arrow ${part} ${path.lit.includes(part) ? 'lit' : ''} ${look}" data-testid="arrow-${part}" .style=${placeOf({ from: at, to: at }, plan)}><i></i><span>${name}</span></p>`;
}

function upperArrows(inside: Inside, drawing: ServerDrawing): unknown {
  const start = inside.path?.passed.get('start');
  const name = { check: 'ReadIndex', lease: 'Lease' }[start ? (kindOf(start) as string) : ''] ?? 'Start()';
  return [
    inside.hidden?.has('start') ? nothing : arrow('start', name, inside, drawing),
    inside.hidden?.has('applyCh') ? nothing : arrow('apply', 'applyCh', inside, drawing),
  ];
}

function persistArrow({ id }: ServerState, inside: Inside, drawing: ServerDrawing): unknown {
  const isWriting = inside.entry?.progress[id - 1] === 'memory';
  return arrow('persist', 'persist()', inside, drawing, isWriting ? 'under-way' : '');
}

function diskText({ disk, saved }: ServerState, { t }: ServerDrawing): string {
  const say = sayIn(t);
  const [last = 0] = disk.snapshot ?? [];
  const parts = [
    t('ring.term', { term: disk.current_term }),
    last === 0
      ? ''
      : say('disk.snapshot', { last, keys: saved?.store_keys ?? 0, sessions: saved?.sessions.length ?? 0 }),
    disk.last_index <= last ? '' : rangeText(last + 1, disk.last_index, say),
    disk.claimed === 0 ? '' : say('disk.claimed', { count: disk.claimed }),
  ];
  return parts.filter((part) => part !== '').join(' · ');
}
