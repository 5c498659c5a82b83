/** One server, opened into its three layers, with the Clerk and the other servers beside it. */
import { html, nothing, type TemplateResult } from 'lit';
import type { ClusterView } from '../../engine/frame.ts';
import { commandText, quotedIfNeeded, shortened } from '../../run/command.ts';
import { isCut, reachesMajority } from '../../run/majority.ts';
import { shared } from '../../ui/shared.styles.ts';
import { hueOf } from '../../ui/tokens.ts';
import { Translated } from '../../ui/translated.ts';
import { arrowStyles } from './arrows.styles.ts';
import { arrow, type Drawing, type Inside } from './drawing.ts';
import { layerStyles } from './layers.styles.ts';
import { persisterLayer } from './persister-layer.ts';
import { raftLayer } from './raft-layer.ts';
import { kindOf } from './request-path.ts';
import { serverStyles } from './server.styles.ts';
import { serviceLayer } from './service-layer.ts';
import { sayIn } from './texts.ts';

export class KvraftServer extends Translated {
  static override properties = { inside: { attribute: false }, bare: { type: Boolean } };
  static override styles = [shared, layerStyles, arrowStyles, serverStyles];

  declare inside: Inside | undefined;
  /** Leaves out the Clerk and the other servers, for a host that shows the ring. */
  declare bare: boolean;
  declare open: ((server: number) => void) | undefined;
  link: Drawing['link'] = (_, text) => text;
  fresh: Drawing['fresh'] = () => '';

  /** The card that was last scrolled into sight. */
  #lit: Element | null = null;

  override render(): TemplateResult | typeof nothing {
    const { inside, t, link, fresh } = this;
    if (inside === undefined) return nothing;
    const [drawing, { server, view }] = [{ ...inside, t, say: sayIn(t), link, fresh }, inside];
    return html`<div class="all ${view ? '' : 'alone'}">
      ${!view || this.bare ? nothing : html`<div class="outside">${view.clients.length === 0 ? nothing : clerk(drawing)} ${this.#servers(drawing, view)}</div>`}
      <div class="machine ${server.status} ${server.role}" data-hue=${hueOf(server.status === 'crashed' ? 0 : server.current_term)}>
        ${serviceLayer(drawing)} ${raftLayer(drawing)} ${persisterLayer(drawing)}
      </div>
    </div>`;
  }

  /** On a phone the layers scroll. The page around a figure must not. */
  protected override updated(): void {
    const lit = this.renderRoot.querySelector('.card.lit');
    if (lit !== null && lit !== this.#lit) {
      const [own, its] = [this.getBoundingClientRect(), (lit.closest('.layer') ?? lit).getBoundingClientRect()];
      this.scrollTop += Math.min(its.top - own.top, its.bottom - own.bottom);
    }
    this.#lit = lit;
  }

  #servers({ server, say, t }: Drawing, view: ClusterView): TemplateResult {
    const buttons = view.servers.map((node) => {
      const { id, status, role, term } = node;
      const isAway =
        status === 'up' &&
        !reachesMajority(node, view) &&
        view.servers.some((other) => isCut(view, id, other.id) || isCut(view, other.id, id));
      return html`<button class="${status} ${role} ${isAway ? 'away' : ''}" data-hue=${hueOf(term)} data-testid="open-S${id}" aria-current=${id === server.id} @click=${() => this.open?.(id)}>
        <b>S${id}</b> <small>${t(status === 'up' ? `role.${role}` : `status.${status}`)}</small> ${isAway ? html`<small>${say('cut-off')}</small>` : nothing}
      </button>`;
    });
    return html`<div class="servers" role="group" aria-label=${say('servers')}>${buttons}<small aria-hidden="true">${say('servers')}</small></div>`;
  }
}

function clerk(drawing: Drawing): TemplateResult {
  const { call, path, view, say } = drawing;
  const [request, reply] = [path?.passed.get('request'), path?.passed.get('reply')];
  const asked = view?.clients[(call?.client ?? 0) - 1]?.target ?? 0;
  const state =
    call?.outcome === 'pending'
      ? say('clerk.waits', { server: asked })
      : say('clerk.got', { result: quotedIfNeeded(shortened(call?.result ?? '')) });
  const sent = request && kindOf(request) === 'timeout' ? 'retry' : request ? kindOf(request) : 'request';
  return html`<div class="card clerk ${path?.lit.includes('clerk') ? 'lit' : ''}" data-testid="server-clerk">
      <p class="name"><b>${call && `C${call.client} · `}Clerk</b> <small>${call ? say('request', call) : say('clerk.idle')}</small></p>
      ${call?.request && html`<p class="row">${commandText(call.request)}</p><p class="muted">${state}</p>`}
    </div>
    <div class="wires">
      ${arrow(drawing, 'request', say(`station.${sent}`))}
      ${arrow(drawing, 'reply', reply?.answer?.kind === 'ok' ? 'OK' : say(`station.${reply && !reply.answer ? kindOf(reply) : 'reply'}`))}
    </div>`;
}

customElements.define('kvraft-server', KvraftServer);
