/** An open server on the whole page, with the form, and with the stations of a call or the time line. Fetched on demand. */
import { html, nothing, type TemplateResult } from 'lit';
import type { OperationView } from '../engine/engine.ts';
import { sayIn, type Say } from '../panels/server/texts.ts';
import { commandText, type CallId, type Command } from '../run/command.ts';
import type { ClusterScreen } from '../screen/cluster-screen.ts';
import { OpenServer } from '../screen/open-server.ts';
import { branchButton, storeForm } from '../screen/templates.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import type { PageState } from './page-state.ts';
import { serverScreenStyles } from './server-screen.styles.ts';

const READ_MODES = ['log', 'index', 'lease'] as const;
/** The number of latest calls in the list. The inspector of an entry follows any other. */
const CALLS = 200;

export class ServerScreen {
  readonly panel: OpenServer;

  readonly #page: PageState;
  readonly #screen: ClusterScreen<SimulatedRun>;
  /** The reader's choices for the next request: a position in `READ_MODES`, and a server or 0. */
  #via = 0;
  #first = 0;
  #calls: readonly OperationView[] = [];

  constructor(page: PageState, screen: ClusterScreen<SimulatedRun>) {
    [this.#page, this.#screen, this.panel] = [page, screen, new OpenServer(page, screen)];
    const { styleSheet } = serverScreenStyles;
    if (styleSheet !== undefined) page.shadowRoot?.adoptedStyleSheets.push(styleSheet);
  }

  follow(call: CallId): void {
    this.#readCalls();
    this.panel.follow(call);
  }

  render(close: () => void): TemplateResult {
    const [screen, { panel }] = [this.#screen, this];
    const [{ run, player }, say] = [screen, sayIn(screen.run.t)];
    return html`<div class="opened" data-testid="opened">
      <h1 class="hidden-text">${say('inside')}</h1>
      <div class="top">
        ${this.#callChoice(say)}
        <button data-testid="close-server" @click=${close}>${say('close')}</button>
      </div>
      <kvraft-headline bare role="region" aria-label=${run.t('narrator.label')}></kvraft-headline>
      <kvraft-server role="region" aria-label=${say('inside')}></kvraft-server>
      ${
        panel.bar() ??
        html`<div class="tools">${storeForm(player, () => run.callToFollow(), this.#send)} ${run.clients === 0 ? nothing : this.#choices(say)}</div>
          <div class="tools"><div class="transport">${screen.transport(['back', 'play', 'step'], branchButton(run))}</div>${panel.faults()}</div>`
      }
    </div>`;
  }

  #callChoice(say: Say): TemplateResult {
    const followed = this.panel.following?.call;
    const textOf = ({ request }: OperationView): string => (request ? commandText(request) : '');
    const own = this.#calls.find(({ client, number }) => client === followed?.client && number === followed.number);
    const choose = ({ target }: Event): void => {
      const call = this.#calls[(target as HTMLSelectElement).selectedIndex - 1];
      (target as HTMLSelectElement).selectedIndex = 0;
      if (call !== undefined) this.panel.follow(call);
    };
    return html`<select data-testid="calls" aria-label=${say('calls')} @focus=${this.#readCalls} @change=${choose}>
      <option>${followed ? say('following', { ...followed, command: own ? textOf(own) : '…' }) : say('calls')}</option>
      ${this.#calls.map((call) => html`<option>${say('call', call)} · ${textOf(call)}</option>`)}
    </select>`;
  }

  /** Following goes back in time, and the later calls stay in the list. */
  readonly #readCalls = (): void => {
    const { engine } = this.#screen.run;
    if (!this.panel.following || !engine?.inPast()) this.#calls = engine?.operations().slice(-CALLS).reverse() ?? [];
    this.#page.requestUpdate();
  };

  #choices(say: Say): unknown {
    const choice = (
      name: 'via' | 'first',
      options: readonly string[],
      at: number,
      set: (at: number) => unknown,
    ): TemplateResult =>
      html`<label>${say(name)} <select data-testid="request-${name}" @change=${({ target }: Event) => set((target as HTMLSelectElement).selectedIndex)}>
        ${options.map((text, i) => html`<option .selected=${i === at}>${text}</option>`)}
      </select></label>`;
    const servers = this.#screen.run.view.servers.map(({ id }) => `S${id}`);
    return [
      choice(
        'via',
        READ_MODES.map((mode) => say(`via.${mode}`)),
        this.#via,
        (at) => (this.#via = at),
      ),
      choice('first', [say('first.any'), ...servers], this.#first, (at) => (this.#first = at)),
    ];
  }

  readonly #send = (client: number, command: Command): unknown => {
    const { player, run } = this.#screen;
    const via = command.verb === 'get' && 0 < this.#via ? READ_MODES[this.#via] : undefined;
    return player.send(client, { ...command, ...(via && { via }) }, run.view.servers[this.#first - 1]?.id);
  };
}
