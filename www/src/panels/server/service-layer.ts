/** The KVServer of a server: its waiting table, its session table and its store. */
import { html, nothing, type TemplateResult } from 'lit';
import type { SnapshotView } from '../../engine/engine.ts';
import { grouped } from '../../i18n/translate.ts';
import { valueText } from '../../run/values.ts';
import { arrow, card, type Drawing } from './drawing.ts';
import { kindOf } from './request-path.ts';

export function serviceLayer(drawing: Drawing): TemplateResult {
  const { server, path, say, t, view, isCovered } = drawing;
  const [start, applied, executed] = (['start', 'apply', 'execute'] as const).map((part) => path?.passed.get(part));
  const isRead = start && kindOf(start) === 'check';
  const isDown = server.status === 'crashed';
  const role = t(server.status === 'up' ? `role.${server.role}` : `status.${server.status}`);
  const title = [`S${server.id}`, role, ...(isDown ? [] : [t('ring.term', { term: server.current_term })])].join(' · ');
  return html`<div class="layer service" role="group" aria-label="KVServer">
    <p class="label"><b>KVServer</b> <small>${say(isDown ? 'lost' : 'memory')}</small>
      ${view && html`<strong data-testid="server-title">${title}</strong>`}</p>
    ${card(drawing, 'waiting', 'waitApplyCh', waitingRows(drawing), server.waiting.length + (server.reads?.length ?? 0))}
    ${arrow(drawing, 'wake', say('wake'))}
    ${card(drawing, 'sessions', say('sessions.lab'), sessionRows(drawing, server), server.sessions.length)}
    ${arrow(drawing, 'execute', say(`station.${executed ? kindOf(executed) : 'execute'}`))}
    ${card(drawing, 'store', 'kvDB', isCovered ? '?' : storeRows(drawing, server), server.store_keys)}
    ${
      isRead
        ? arrow(drawing, 'start', start.code === 'lease-held' ? 'Lease' : 'ReadIndex')
        : arrow(drawing, 'start', 'Start()', start && say('arrow.start', { index: start.facts['index'] ?? 0 }))
    }
    ${arrow(drawing, 'apply', 'applyCh', applied && say('entry', { first: applied.facts['index'] ?? 0 }))}
  </div>`;
}

/** The rows of the followed call come first, so that they are in sight in a long table. */
function rows<Row>(
  { say }: Drawing,
  all: readonly Row[],
  isOwn: (row: Row) => boolean,
  draw: (row: Row) => unknown,
): unknown {
  if (all.length === 0) return html`<p class="muted">${say('empty')}</p>`;
  return [...all.filter(isOwn), ...all.filter((row) => !isOwn(row))].map(
    (row) => html`<p class="row ${isOwn(row) ? 'own' : ''}">${draw(row)}</p>`,
  );
}

function waitingRows(drawing: Drawing): unknown {
  const { server, path, say, link, t } = drawing;
  return rows(
    drawing,
    [...server.waiting, ...(server.reads ?? [])],
    ({ client }) => client === path?.call.client,
    ({
      index,
      term,
      client,
      number,
    }) => html`<b>${term === 0 ? say('read') : link({ kind: 'entry', index, term }, String(index))}</b> →
      ${link({ kind: 'client', id: client }, say('call', { client, number }))} <small>${term === 0 ? nothing : t('ring.term', { term })}</small>`,
  );
}

export function sessionRows(drawing: Drawing, { sessions }: SnapshotView): unknown {
  const { path, say, link, fresh } = drawing;
  return rows(
    drawing,
    sessions,
    ({ client }) => client === path?.call.client,
    ({ client, number, result }) => html`<b>${link({ kind: 'client', id: client }, `C${client}`)}</b> →
      <span class=${fresh(`C${client}`, number)}>${say('session', { number, result: valueText(result) })}</span>`,
  );
}

export function storeRows(drawing: Drawing, { store, store_keys: count }: SnapshotView): unknown {
  const { path, say, fresh } = drawing;
  return [
    rows(
      drawing,
      store,
      ({ key }) => key === path?.call.request?.key,
      ({ key, value }) => html`<b>${key}</b> = <span class=${fresh(`key ${key}`, value)}>${valueText(value)}</span>`,
    ),
    store.length < count
      ? html`<p class="muted">${say('store.part', { shown: store.length, all: grouped(count) })}</p>`
      : nothing,
  ];
}
