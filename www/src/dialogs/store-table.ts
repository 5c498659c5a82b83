/** The values of a cluster's stores, with those marked that differ in another run. */
import { html, type TemplateResult } from 'lit';
import type { ServerView } from '../engine/engine.ts';
import type { beside } from '../i18n/en/beside.ts';
import type { Say } from '../i18n/translate.ts';

type Stores = readonly Pick<ServerView, 'id' | 'store'>[];

/** The number of keys shown. */
const KEYS = 3;

const valueOf = (server: Stores[number] | undefined, key: string): string | undefined =>
  server?.store.find((pair) => pair.key === key)?.value;

/** The keys to show for two runs, sorted. If there are too many, keys with different values are preferred. */
export function keysToCompare(own: Stores, other: Stores): readonly string[] {
  const keys = [...new Set([...own, ...other].flatMap(({ store }) => store.map(({ key }) => key)))].sort();
  const different = keys.filter((key) => own.some((server, i) => valueOf(server, key) !== valueOf(other[i], key)));
  return [...new Set([...different, ...keys])].slice(0, KEYS).sort();
}

export function storeTable(own: Stores, other: Stores, say: Say<typeof beside>): TemplateResult {
  const keys = keysToCompare(own, other);
  if (keys.length === 0) return html`<p class="muted">${say('stores.empty')}</p>`;
  const cell = (key: string, i: number): TemplateResult => {
    const value = valueOf(own[i], key);
    const shown = value ?? '–';
    const differs = value !== valueOf(other[i], key);
    return html`<td title=${shown}>${differs ? html`<mark>${shown}</mark>` : shown}</td>`;
  };
  return html`<table>
    <thead>
      <tr><th scope="col">${say('stores')}</th>${own.map(({ id }) => html`<th scope="col">S${id}</th>`)}</tr>
    </thead>
    <tbody class="mono">
      ${keys.map((key) => html`<tr><th scope="row">${key}</th>${own.map((_, i) => cell(key, i))}</tr>`)}
    </tbody>
  </table>`;
}
