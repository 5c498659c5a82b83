/** The store at the end of each server's row: a column for each key that has room. */
import { html, nothing, type TemplateResult } from 'lit';

import type { ServerView } from '../engine/engine.ts';
import type { Translate } from '../i18n/translate.ts';
import { keysIn, valueIn, valueText } from '../run/values.ts';
import { columnsOf, lagOf } from './store-columns.ts';
import { keySelect } from './store-key.ts';

export interface Stores {
  readonly servers: readonly ServerView[];
  /** The servers of another run. Values that differ from theirs are marked. */
  readonly other?: readonly ServerView[] | undefined;
  /** The servers whose values are hidden. */
  readonly covered?: readonly number[];
}

export interface StoreDrawing extends Stores {
  /** The keys with a column, the chosen one, and the number of the others. */
  readonly keys: readonly string[];
  readonly chosen: string | undefined;
  readonly more: number;
  /** What the last column says: each server's lastApplied, or only by how much a store is behind. */
  readonly progress: 'applied' | 'behind' | 'none';
  readonly choose: (key: string) => void;
  readonly role: 'cell' | 'gridcell';
  readonly t: Translate;
}

/** In px: the least width of a key's column, and the widths of the list of other keys and of the last column. */
const COLUMN = 56;
const OTHERS = 40;
const APPLIED = 104;
const BEHIND = 64;
/** The last letters of a long value stay in view, because Append changes them. */
const TAIL = 3;

/** Chooses the columns for a store that is `width` wide. */
export function storeColumns(
  { servers, other = [] }: Stores,
  chosen: string | undefined,
  width: number,
  hasLog: boolean,
): Pick<StoreDrawing, 'keys' | 'chosen' | 'more' | 'progress'> {
  const all = keysIn([...servers, ...other]);
  const count = Math.max(new Set([...all, chosen ?? all].flat()).size, ...servers.map((each) => each.store_keys));
  const room = hasLog ? width : width - APPLIED;
  const fits = count * COLUMN <= room ? count : Math.floor((room - OTHERS) / COLUMN);
  const keys = columnsOf(servers, other, chosen, Math.max(hasLog ? 1 : 2, fits));
  const isRoomy = count === keys.length && count * 1.25 * COLUMN + BEHIND <= room;
  return { keys, chosen, more: count - keys.length, progress: !hasLog ? 'applied' : isRoomy ? 'behind' : 'none' };
}

export function storeHead(drawing: StoreDrawing): TemplateResult {
  const { servers, other = [], keys, chosen, more, progress, choose, t } = drawing;
  const head = (key: string): TemplateResult =>
    html`<span role="columnheader" class="key ${key === chosen ? 'chosen' : ''}">
      <button class="plain" title=${key} aria-pressed=${key === chosen} @click=${() => choose(key)}><span>${key}</span></button>
    </span>`;
  const others = (): TemplateResult =>
    html`<span role="columnheader" class="others"><label class="choice"><span aria-hidden="true">+${more}</span>
      ${keySelect(t('stores.more', { count: more }), [...servers, ...other], undefined, choose, t)}</label></span>`;
  return html`<div class="store" data-testid="store-keys">
    ${keys.length === 0 ? html`<span role="columnheader" class="key">${t('stores.none')}</span>` : keys.map(head)}
    ${more === 0 ? nothing : others()}
    ${progress === 'applied' ? html`<span role="columnheader" class="applied">${t('stores.applied')}</span>` : nothing}
    ${progress === 'behind' ? html`<span class="behind"></span>` : nothing}
  </div>`;
}

export function storeOf(id: number, drawing: StoreDrawing): TemplateResult | typeof nothing {
  const { servers, covered, keys, more, progress, role, t } = drawing;
  const server = servers[id - 1];
  if (server === undefined) return nothing;
  const isCovered = covered?.includes(id) ?? false;
  if (isCovered || server.status === 'crashed') {
    const whole = t(server.disk.last_index === 0 ? 'stores.no-disk' : 'stores.lost');
    const note = isCovered ? '?' : progress === 'applied' ? whole : t('stores.gone');
    return html`<div class="store" data-store=${id}><span role=${role} class="unknown-store" title=${isCovered ? nothing : whole}>${note}</span></div>`;
  }
  const lag = lagOf(server, servers);
  const behind = 0 < lag ? html`<b>${t('stores.behind', { count: lag })}</b>` : nothing;
  const last = {
    applied: html`<span role=${role} class="applied">${server.last_applied} ${behind}</span>`,
    behind: html`<span role=${0 < lag ? role : nothing} class="behind">${behind}</span>`,
    none: 0 < lag ? html`<span role=${role} class="hidden-text">${behind}</span>` : nothing,
  };
  return html`<div class="store ${0 < lag ? 'lags' : ''}" data-store=${id}>
    ${keys.length === 0 ? html`<span class="key"></span>` : keys.map((key) => valueCell(key, server, drawing))}
    ${more === 0 ? nothing : html`<span class="others"></span>`} ${last[progress]}
  </div>`;
}

function valueCell(key: string, server: ServerView, { other, chosen, choose, role, t }: StoreDrawing): TemplateResult {
  const value = valueIn(server, key);
  const letters = Array.from(valueText(value));
  const title = value === null ? t('stores.unlisted', { count: server.store.length }) : (value ?? t('stores.missing'));
  const cut = letters.length < 2 * TAIL ? letters.length : -TAIL;
  const text = html`<span>${letters.slice(0, cut).join('')}</span><span>${letters.slice(cut).join('')}</span>`;
  const twin = other?.[server.id - 1];
  const isOther = twin !== undefined && value !== valueIn(twin, key);
  return html`<span role=${role} class="key ${key === chosen ? 'chosen' : ''}" title=${title} aria-label=${`${key}: ${title}`} @click=${() => choose(key)}>
    ${isOther ? html`<mark class="value">${text}</mark>` : html`<span class="value">${text}</span>`}
  </span>`;
}
