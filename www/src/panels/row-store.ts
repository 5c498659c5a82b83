/** The store at the end of each server's row: a column for each key that has room. */
import { html, nothing, type TemplateResult } from 'lit';

import type { ServerView } from '../engine/engine.ts';
import type { Translate } from '../i18n/translate.ts';
import type { LogView } from '../run/entry-fate.ts';
import { valueIn, valueText } from '../run/values.ts';
import { cutMiddle, type Measure } from '../run/cut-text.ts';
import { lagOf, mostAdvanced, OTHERS, PADDING } from './store-columns.ts';
import type { KeyColumn, StoreColumns, Stores } from './store-columns.ts';
import { keySelect } from './store-key.ts';

export interface StoreDrawing extends Stores, StoreColumns {
  readonly chosen: string | undefined;
  readonly choose: (key: string) => void;
  /** The width of a value. */
  readonly measure: Measure;
  readonly role: 'cell' | 'gridcell';
  readonly t: Translate;
}

const sized = (width: number): string => `--width:${width}`;

export function storeHead(drawing: StoreDrawing): TemplateResult {
  const { servers, other = [], columns, chosen, more, progress, choose, t } = drawing;
  const head = ({ key, width }: KeyColumn): TemplateResult =>
    html`<span role="columnheader" class="key ${key === chosen ? 'chosen' : ''}" .style=${sized(width)}>
      <button class="plain" title=${key} aria-pressed=${key === chosen} @click=${() => choose(key)}><span>${key}</span></button>
    </span>`;
  const others = (): TemplateResult =>
    html`<span role="columnheader" class="others" .style=${sized(OTHERS)}><label class="choice"><span aria-hidden="true">+${more}</span>
      ${keySelect(t('stores.more', { count: more }), [...servers, ...other], undefined, choose, t)}</label></span>`;
  return html`<div class="store" data-testid="store-keys">
    ${columns.length === 0 ? html`<span role="columnheader" class="no-keys">${t('stores.none')}</span>` : columns.map(head)}
    ${more === 0 ? nothing : others()}
    ${progress === 'applied' ? html`<span role="columnheader" class="applied">${t('stores.applied')}</span>` : nothing}
    ${progress === 'behind' ? html`<span class="behind"></span>` : nothing}
  </div>`;
}

export function storeOf(log: LogView, drawing: StoreDrawing): TemplateResult | typeof nothing {
  const id = log.server;
  const { servers, covered, columns, more, progress, role, t } = drawing;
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
  const ahead = 0 < lag ? mostAdvanced(servers) : undefined;
  const isOld = ({ key }: KeyColumn): boolean => ahead !== undefined && valueIn(server, key) !== valueIn(ahead, key);
  const hidesOld = 0 < lag && !columns.some(isOld);
  return html`<div class="store ${0 < lag ? 'lags' : ''}" data-store=${id}>
    ${columns.map((column) => valueCell(column, isOld(column), server, log, drawing))}
    ${more === 0 ? nothing : html`<span class="others ${hidesOld ? 'old' : ''}" .style=${sized(OTHERS)}></span>`} ${last[progress]}
  </div>`;
}

function valueCell(
  { key, width }: KeyColumn,
  isOld: boolean,
  server: ServerView,
  log: LogView,
  drawing: StoreDrawing,
): TemplateResult {
  const { other, chosen, choose, measure, role, t } = drawing;
  const value = valueIn(server, key);
  const title = value === null ? t('stores.unlisted', { count: server.store.length }) : (value ?? t('stores.missing'));
  const text = cutMiddle(valueText(value), width - PADDING, measure, appendedTo(key, value ?? '', log));
  const [name, isCut] = [`${key}: ${title}`, text !== valueText(value)];
  const twin = other?.[server.id - 1];
  const isOther = twin !== undefined && value !== valueIn(twin, key);
  return html`<span role=${role} class="key ${key === chosen ? 'chosen' : ''} ${isOld ? 'old' : ''}" .style=${sized(width)} title=${title} aria-label=${isCut ? nothing : name} @click=${() => choose(key)}>
    ${isOther ? html`<mark class="value" aria-hidden=${isCut}>${text}</mark>` : html`<span class="value" aria-hidden=${isCut}>${text}</span>`}
    ${isCut ? html`<span class="hidden-text">${name}</span>` : nothing}
  </span>`;
}

/** The end of a value, if one of the newest entries has appended it. */
function appendedTo(key: string, value: string, { entries }: LogView): string | undefined {
  return entries
    .flatMap(({ command }) => (command?.verb === 'append' && command.key === key ? (command.value ?? []) : []))
    .filter((added) => value.endsWith(added))
    .at(-1);
}
