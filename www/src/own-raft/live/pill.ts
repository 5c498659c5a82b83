/** The pill that says whose code runs, with its menu, and the scenarios for that code. */
import { css, html, LitElement, nothing, type TemplateResult } from 'lit';

import type { PhraseView } from '../../engine/evidence.ts';
import { loadLiveTools } from '../../engine/live-tools.ts';
import { copyText } from '../../ui/copy.ts';
import { download } from '../../ui/download.ts';
import { saveTrace } from '../save-trace.ts';
import { menuStyles } from '../../ui/menu.styles.ts';
import { shared } from '../../ui/shared.styles.ts';
import type { Speech } from '../speech.ts';
import type { LiveHost } from './host.ts';
import { ProgramFeed } from '../feed/program-feed.ts';
import { sayLive } from '../feed/texts.ts';

/** What the room does for the menu. */
export interface PillActions {
  readonly tests: () => void;
  readonly hunt: () => void;
  readonly choose: () => void;
  readonly stop: () => void;
  /** Only after a test or a hunt. */
  readonly result: (() => void) | undefined;
  /** Only for a script. */
  readonly edit: (() => void) | undefined;
}

export class KvraftLivePill extends LitElement {
  static override properties = { speech: { attribute: false }, act: { attribute: false } };
  static override styles = [
    shared,
    menuStyles,
    css`
      :host {
        display: flex;
        gap: var(--gap-2);
        min-width: 0;
      }
      .pill {
        max-width: 100%;
        border-color: var(--ink);
        border-radius: var(--round-pill);
        background: none;
      }
      .pill::before {
        content: '●';
        content: '●' / '';
      }
      [popovertarget]::after {
        content: '▾';
        content: '▾' / '';
      }
      .pill span {
        overflow: hidden;
        text-overflow: ellipsis;
      }
      .choices {
        inset: 5rem auto auto var(--margin);
        max-height: calc(100dvh - 6rem);
        width: min(24rem, 100vw - 2 * var(--margin));
      }
      .choices[popover] > :is(button.plain, label) {
        align-items: center;
        text-align: start;
        white-space: normal;
      }
      .choices p {
        padding: var(--gap-1) var(--gap-2);
        color: var(--muted);
        font-size: var(--size-1);
      }
      .choices p:empty {
        padding: 0;
      }
      @media (max-width: 599px) {
        .pill span {
          display: none;
        }
      }
    `,
  ];

  declare host: LiveHost;
  declare speech: Speech;
  declare act: PillActions;
  #scenarios: readonly { readonly id: string; readonly title: PhraseView; readonly summary: PhraseView }[] = [];
  #isCopied: boolean | undefined;

  openScenarios(): void {
    this.renderRoot.querySelector<HTMLElement>('#scenarios')?.showPopover();
  }

  readonly #opened = async (): Promise<void> => {
    this.#isCopied = undefined;
    this.requestUpdate();
    this.#scenarios = (await loadLiveTools().catch(() => undefined))?.live_scenarios() ?? [];
    this.requestUpdate();
  };

  async #copy(link: string): Promise<void> {
    const address = `${location.origin}${location.pathname}#own-raft&${link}`;
    this.#isCopied = await copyText(address);
    if (!this.#isCopied) this.host.showInAddress(address);
    this.requestUpdate();
  }

  override render(): TemplateResult | typeof nothing {
    const { feed } = this.host;
    if (feed === undefined) return nothing;
    const say = sayLive(this.speech);
    const program = feed instanceof ProgramFeed ? feed : undefined;
    const state = program === undefined ? 'servers' : feed.hasEnded ? 'stopped' : 'program';
    return html`<button class="pill" popovertarget="menu" data-testid="live-pill"><b>${say(`live.pill.${state}`)}</b> <span>${program?.program.name}</span></button>
      <div class="choices" id="menu" popover role="group" aria-label=${say(`live.pill.${state}`)} @beforetoggle=${this.#opened}>
        ${program && this.#ofProgram(program)}
        ${this.#item('trace', () => void saveTrace(feed.trace()), feed.recording === undefined)}
        <hr />
        ${this.#item(program === undefined ? 'leave' : 'stop', this.act.stop)}
      </div>
      ${program && this.#scenarioMenu()}`;
  }

  #scenarioMenu(): TemplateResult {
    const { speech, host } = this;
    const label = sayLive(speech)('live.menu.scenarios');
    const scenario = ({ id, title, summary }: { id: string; title: PhraseView; summary: PhraseView }): TemplateResult =>
      html`<button class="plain" data-scenario=${id} title=${speech.tell(summary)} @click=${this.#closing(() => host.begin({ kind: 'scenario', id }))}>${speech.tell(title)}</button>`;
    return html`<button class="plain" popovertarget="scenarios" data-testid="live-scenarios">${label}</button>
      <div class="choices" id="scenarios" popover role="group" aria-label=${label} @beforetoggle=${this.#opened}>${this.#scenarios.map(scenario)}</div>`;
  }

  #ofProgram(feed: ProgramFeed): TemplateResult {
    const { act, speech, host } = this;
    const [say, { live }, playback] = [sayLive(speech), feed, host.screen?.run.playback];
    const save = (): void => download(new Blob([live?.file() ?? '']), 'raft.live.json');
    const seed = (): string => String(crypto.getRandomValues(new Uint16Array(1))[0]);
    const copied =
      this.#isCopied === undefined
        ? nothing
        : say(this.#isCopied ? 'live.copied' : 'live.uncopied', { name: feed.program.name });
    return html`${this.#item('tests', act.tests)} ${this.#item('hunt', act.hunt)} ${act.result && this.#item('result', act.result)}
      ${act.edit && this.#item('edit', act.edit)} ${this.#item('build', act.choose)}
      <hr />
      ${this.#item('again', () => host.begin({ kind: 'fresh', seed: feed.seed || seed() }))} ${this.#item('seed', () => host.begin({ kind: 'fresh', seed: seed() }))}
      <label><input type="checkbox" .checked=${playback?.isPaced ?? true} @change=${() => playback?.togglePace()} />${speech.t('view.pace')}</label>
      <hr />
      <button class="plain" data-testid="live-menu-link" ?disabled=${live === undefined} @click=${() => this.#copy(live?.link() ?? '')}>${say('live.menu.link')}</button>
      <p role="status">${copied}</p>
      ${this.#item('save', save, live === undefined)}`;
  }

  #item(
    name: 'tests' | 'hunt' | 'result' | 'edit' | 'build' | 'again' | 'seed' | 'save' | 'trace' | 'stop' | 'leave',
    act: () => void,
    isOff = false,
  ): TemplateResult {
    return html`<button class="plain" data-testid="live-menu-${name}" ?disabled=${isOff} @click=${this.#closing(act)}>${sayLive(this.speech)(`live.menu.${name}`)}</button>`;
  }

  #closing(act: () => void): () => void {
    return () => {
      this.renderRoot.querySelector<HTMLElement>(':popover-open')?.hidePopover();
      act();
    };
  }
}

customElements.define('kvraft-live-pill', KvraftLivePill);
