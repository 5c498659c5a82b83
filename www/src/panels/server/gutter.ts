/** At the left of the rows: the Clerks, and the messages that carry or confirm the entry of a call. */
import { html, nothing, type TemplateResult } from 'lit';

import type { MessageInFlight } from '../../engine/frame.ts';
import { quotedIfNeeded, shortened, shortSignsOf } from '../../run/command.ts';
import { hueOf } from '../../ui/tokens.ts';
import { briefOf } from '../log-command.ts';
import type { ServerDrawing } from '../server-row.ts';
import type { Fate } from './exchange.ts';
import type { Clerk, Inside } from './inside.ts';
import { sayIn } from './texts.ts';

const LOOKS: Record<Fate, string> = { 'under-way': '', lost: 'doomed', arrived: 'arrived' };

/** The Clerks above the rows, if the gutter is too narrow for them. */
export function clerkLines(inside: Inside, drawing: ServerDrawing): TemplateResult | typeof nothing {
  if (inside.clerks === undefined || drawing.layout.hasWideGutter) return nothing;
  return html`<div role="row" class="clerk-lines"><div role=${drawing.role}>${inside.clerks.map((each) => clerkCard(each, inside, drawing))}</div></div>`;
}

export function gutterOf(id: number, inside: Inside, drawing: ServerDrawing): TemplateResult {
  const { carriers = [], responses = [] } = inside.entry ?? {};
  const messages = [...carriers, ...responses];
  const spans = messages.map(({ from, to }) => [Math.min(from, to), Math.max(from, to)] as const);
  const clerks = drawing.layout.hasWideGutter ? (inside.clerks ?? []).filter(({ server }) => server === id) : [];
  const own =
    carriers.find(({ to, lost }) => to === id && !lost) ??
    carriers.find(({ to }) => to === id) ??
    responses.find(({ from }) => from === id);
  const isLeader = carriers.some(({ from }) => from === id) || responses.some(({ to }) => to === id);
  const looks = [
    spans.some(([top, bottom]) => top < id && id <= bottom) ? 'up' : '',
    spans.some(([top, bottom]) => top <= id && id < bottom) ? 'down' : '',
    id === inside.server?.id ? 'of-open' : '',
    0 < clerks.length ? 'has-clerk' : '',
  ];
  return html`<div class="gutter ${looks.join(' ')}" role=${0 < clerks.length ? 'row' : nothing} data-hue=${hueOf(inside.entry?.term ?? 0)}>
    ${clerks.map((each) => html`<div role=${drawing.role} class="asks">${clerkCard(each, inside, drawing)} ${clerkArrows(each)}</div>`)}
    <div class="wires" aria-hidden="true">
      <i class="up"></i><i class="down"></i>
      ${own ? messageArrow(own, inside, drawing) : isLeader ? html`<i class="wire"></i>` : nothing}
      ${isLeader && 0 < carriers.length && drawing.layout.hasWideGutter ? html`<b class="rpc">AppendEntries</b>` : nothing}
    </div>
  </div>`;
}

function messageArrow(message: MessageInFlight, { entry }: Inside, { layout, view, t }: ServerDrawing): TemplateResult {
  const isResponse = message.kind === 'append-response';
  const { text = '', verb = '' } = entry?.content ? briefOf(entry.content) : {};
  const words = isResponse ? sayIn(t)('has-entry', { index: entry?.index ?? 0 }) : text || verb || String(entry?.index);
  const isDoomed = message.lost || view.servers[message.to - 1]?.status === 'crashed';
  const chip = html`<span class="chip ${isResponse ? 'response' : ''}" data-testid=${isResponse ? 'response' : 'carrier'}>${words}</span>`;
  return html`<i class="wire ${isResponse ? 'back' : 'forth'} ${isDoomed ? 'doomed' : ''}"></i>${layout.hasWideGutter ? chip : nothing}`;
}

function clerkCard(
  { client, server, call }: Clerk,
  { path }: Inside,
  { labels, layout, t }: ServerDrawing,
): TemplateResult {
  const say = sayIn(t);
  const isLit = path?.call.client === client && path.lit.includes('clerk');
  const waits = layout.hasWideGutter ? say('clerk.waits') : say('clerk.asks', { server });
  const state =
    call?.outcome === 'pending' ? waits : say('clerk.got', { result: quotedIfNeeded(shortened(call?.result ?? '')) });
  const own = labels.filter(({ on }) => on.servers[0] === -client);
  return html`<div class="clerk ${isLit ? 'lit' : ''}" data-testid="server-clerk" data-clerk=${client}>
    <p><b>C${client} · Clerk</b></p>
    ${call?.request ? html`<p>${shortSignsOf(call.request)}</p><p class="muted">${state}</p>` : html`<p class="muted">${say('clerk.idle')}</p>`}
    ${own.map(({ point, more }) => html`<p class="clerk-tag" data-testid="label"><b>${point}</b> <small>${more}</small></p>`)}
  </div>`;
}

/** Dashed while the request or the reply is under way. */
function clerkArrows({ exchange }: Clerk): TemplateResult {
  const { request, reply } = exchange ?? {};
  return html`<div class="calls" aria-hidden="true">
    <i class="wire forth ${request ? LOOKS[request] : 'unknown'}"></i>
    ${reply ? html`<i class="wire back ${LOOKS[reply]}" data-testid="clerk-reply"></i>` : nothing}
  </div>`;
}
