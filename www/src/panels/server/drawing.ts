/** What the layers of a server are drawn with: cards, facts and arrows. */
import { html, nothing, type TemplateResult } from 'lit';
import type { OperationView } from '../../engine/engine.ts';
import type { ClusterView } from '../../engine/frame.ts';
import type { Translate } from '../../i18n/translate.ts';
import type { Selection } from '../../ui/view-events.ts';
import { kindOf, type Arrow, type Card, type RequestPath } from './request-path.ts';
import type { ServerState } from './server-state.ts';
import type { Say } from './texts.ts';

/** A card with more rows may have to scroll, so it shows their number. */
const ROWS = 2;

/** All that `<kvraft-server>` shows. */
export interface Inside {
  readonly server: ServerState;
  /** Without it, the Clerk and the other servers are not drawn. */
  readonly view?: ClusterView;
  /** The call that the Clerk shows. */
  readonly call?: OperationView | undefined;
  readonly path?: RequestPath | undefined;
  /** Whether the arrows have the numbers of their stations. */
  readonly isNumbered?: boolean;
  /** Whether a lesson hides the store, because it asks for the value. */
  readonly isCovered?: boolean;
}

export interface Drawing extends Inside {
  readonly t: Translate;
  readonly say: Say;
  /** A name, which the inspector makes a link. */
  readonly link: (selection: Selection, text: string) => unknown;
  /** The class of a value that has just changed. */
  readonly fresh: (name: string, value: unknown) => string;
}

/** A box with its plain name, and the lab's name beside it. */
export function card(
  { path, say }: Drawing,
  part: Exclude<Card, 'clerk'>,
  labName: unknown,
  content: unknown,
  rows = 0,
): TemplateResult {
  return html`<div class="card ${part} ${path?.lit.includes(part) ? 'lit' : ''}" data-testid="server-${part}">
    <p class="name"><b>${say(part)}</b>${ROWS < rows ? ` (${rows})` : nothing} <small>${labName}</small></p>
    <div class="scroll" tabindex="0" role="group" aria-label=${say(part)}>${content}</div>
  </div>`;
}

export function fact({ fresh }: Drawing, name: string, value: string | number, shown: unknown = value): TemplateResult {
  return html`<p class="fact ${fresh(name, value)}"><span>${name}</span> <b>${shown}</b></p>`;
}

/** Dashed until the request has passed it. The headline says the same in words, so screen readers skip it. */
export function arrow(
  { path, isNumbered, view }: Drawing,
  part: Arrow,
  name: string,
  detail: unknown = nothing,
): unknown {
  if (view === undefined) return nothing;
  const station = path?.passed.get(part);
  const look = path?.lit.includes(part) ? 'passed lit' : station ? 'passed' : '';
  const isStopped = station && ['skip', 'lost'].includes(kindOf(station));
  return html`<p class="arrow ${part} ${look} ${isStopped ? 'stopped' : ''}" aria-hidden="true">
    <i></i><span><b>${isNumbered ? station?.place : nothing} ${name}</b> <small>${detail}</small></span>
  </p>`;
}

export function rangeText(first: number, last: number, say: Say): string {
  return last < first ? say('empty') : first === last ? say('entry', { first }) : say('range', { first, last });
}

export const serverName = (id: number | undefined, say: Say): string => (id ? `S${id}` : say('none'));
