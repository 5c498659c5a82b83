/** The button Hunt, the progress of its search, and its findings. */
import { html, LitElement, nothing, type TemplateResult } from 'lit';

import { loadHuntTools } from '../../engine/hunt-tools.ts';
import { compileTools } from '../../engine/tools-module.ts';
import { hunt as en } from '../../i18n/en/hunt.ts';
import { catalog, grouped, type Say } from '../../i18n/translate.ts';
import { hunt as zhCN } from '../../i18n/zh-cn/hunt.ts';
import { shared } from '../../ui/shared.styles.ts';
import { commonStyles } from '../common.styles.ts';
import type { Program } from '../program.ts';
import { authors } from '../sandbox/author.ts';
import { LIMITS } from '../sandbox/limits.ts';
import type { RunName } from '../sandbox/orders.ts';
import { played as shape, type Played } from '../sandbox/reports.ts';
import { kindOf, Sandbox } from '../sandbox/sandbox.ts';
import { explain, trouble, type Reason } from '../sandbox/trouble.ts';
import type { SourceControls } from '../source.ts';
import { withCode, type Speech } from '../speech.ts';
import { panelStyles } from './panel.styles.ts';
import { Search, type Example, type Group } from './search.ts';

/** The length of a search, in seconds. */
const SECONDS = 30;
/** The maximum number of runs for shrinking one finding. */
const TRIES = 300;

/** Such a run is not shrunk, because each try would take many seconds. */
const isStuck = ({ failure }: Played): boolean => failure?.code === 'waits';

export class HuntPanel extends LitElement {
  static override properties = { speech: { attribute: false } };
  static override styles = [shared, commonStyles, panelStyles];

  /** Set once, before the first update. */
  declare controls: SourceControls;
  declare speech: Speech;
  /** Stops the hunt that is under way; undefined between hunts. */
  #running: AbortController | undefined;
  #search: Search | undefined;
  /** The first seed of the next hunt, which repeats no run of an earlier one. */
  #seed = 0;
  #secondsLeft = 0;
  #isStopped = false;
  #lacksHunt = false;
  #hasFailed = false;
  /** The finding in the views, and whether the reader has chosen it. */
  #shown: { readonly group: Group; readonly example: Example; readonly isChosen: boolean } | undefined;

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#running?.abort();
  }

  get #say(): Say<typeof en> {
    const { language } = this.speech;
    return catalog<typeof en>(language, language === 'en' ? en : zhCN).say;
  }

  readonly #toggle = (): void => {
    const program = this.controls.quarry();
    if (this.#running !== undefined) this.#running.abort();
    else if (typeof program !== 'object' || authors.get(program)?.runsNewer('hunt') !== true) this.start();
  };

  start(): void {
    if (this.#running === undefined) void this.#hunt();
  }

  async #hunt(): Promise<void> {
    const running = new AbortController();
    this.#running = running;
    this.#search = this.#shown = undefined;
    this.#hasFailed = false;
    this.requestUpdate();
    try {
      const quarry = this.controls.quarry();
      this.#lacksHunt = quarry === 'none';
      if (typeof quarry === 'object') await this.#searchIn(quarry, running.signal);
    } catch {
      this.#hasFailed = true;
    }
    this.#running = undefined;
    this.#isStopped = running.signal.aborted;
    if (this.isConnected) this.#changed();
  }

  async #searchIn(program: Program, signal: AbortSignal): Promise<void> {
    const tools = await loadHuntTools(await compileTools());
    const length = Math.max(2, navigator.hardwareConcurrency || 2);
    const sandboxes = Array.from({ length }, () => new Sandbox(program, signal));
    const asking = { shape, wait: kindOf(program) === 'node' ? LIMITS.wait : undefined };
    const players = sandboxes.map((sandbox) => ({
      ask: (run: RunName) => sandbox.ask({ job: 'hunt', ...run }, asking),
    }));
    authors.get(program)?.begin();
    const shrinking = ({ played }: Example) => tools.shrinking(played.trace, isStuck(played) ? 0 : TRIES);
    const search = new Search(shrinking, this.#changed);
    [this.#search, this.#secondsLeft] = [search, SECONDS];
    search.seed = this.#seed;
    const end = performance.now() + SECONDS * 1000;
    const clock = setInterval(() => {
      this.#secondsLeft = Math.max(0, Math.ceil((end - performance.now()) / 1000));
      if (this.#secondsLeft <= SECONDS / 2) search.widen();
      if (this.#secondsLeft === 0) search.finish();
      this.requestUpdate();
    }, 250);
    try {
      await search.run(players);
      if (search.trouble !== undefined) authors.get(program)?.fail(search.trouble);
    } finally {
      this.#seed = search.seed;
      clearInterval(clock);
      for (const sandbox of sandboxes) sandbox.close();
    }
  }

  /** Shows the worst finding that is shrunk, unless the reader has chosen one. */
  readonly #changed = (): void => {
    const isReady = ({ state }: Group): boolean => state === 'shrunk' || this.#running === undefined;
    const isChosen = this.#shown?.isChosen === true;
    const group = isChosen ? this.#shown?.group : this.#search?.groups.find(isReady);
    if (group !== undefined && isReady(group) && group.example !== this.#shown?.example)
      this.#show(group, { isChosen });
    this.requestUpdate();
  };

  #show(group: Group, { isChosen }: { isChosen: boolean }): void {
    this.#shown = { group, example: group.example, isChosen };
    this.controls.showHunted(group.example);
    this.requestUpdate();
  }

  protected override render(): TemplateResult {
    const [say, search, isRunning] = [this.#say, this.#search, this.#running !== undefined];
    const runs = search?.runs ?? 0;
    // The progress changes too often to be read aloud, so it is outside the status.
    return html`<button class="primary hunt" @click=${this.#toggle}>${say(isRunning ? 'hunt.stop' : 'hunt.start')}</button>
      <p role="status">${this.#status()}</p>
      ${
        isRunning && search?.isOver === false
          ? html`<progress aria-label=${say('hunt.running')} max=${SECONDS} value=${SECONDS - this.#secondsLeft}></progress>
              <p class="muted">${say('hunt.progress', { count: runs, runs: grouped(runs), seconds: this.#secondsLeft })}</p>`
          : nothing
      }
      ${search?.groups.length ? html`<ul aria-label=${say('hunt.findings')}>${search.groups.map((group) => this.#finding(group))}</ul>` : nothing}
      ${search === undefined || isRunning ? nothing : this.#reach(search)} ${this.#warning()}`;
  }

  #status(): string {
    const [say, search] = [this.#say, this.#search];
    if (this.#running !== undefined)
      return say(search?.isOver === true && search.groups.length > 0 ? 'hunt.shrinking' : 'hunt.running');
    if (search === undefined) return say('hunt.invite', { seconds: SECONDS });
    const facts = { count: search.runs, runs: grouped(search.runs), kinds: search.groups.length };
    const result = facts.kinds > 0 ? 'hunt.found' : facts.count > 0 ? 'hunt.nothing' : 'hunt.no-run';
    return `${this.#isStopped ? say('hunt.stopped') : ''} ${say(result, facts)}`.trim();
  }

  #finding(group: Group): TemplateResult {
    const [say, { example, runs }] = [this.#say, group];
    const state = isStuck(example.played) ? 'found' : group.state;
    const { found } = example;
    const details = [
      found.at,
      say('hunt.times', { count: runs }),
      state === 'shrunk' ? undefined : say(`hunt.state.${state}`),
    ];
    return html`<li>
      <button aria-pressed=${group === this.#shown?.group} @click=${() => this.#show(group, { isChosen: true })}>
        <b class=${found.is_damage ? 'alarm' : ''}>${found.title === undefined ? this.speech.judge(found.kind) : this.speech.tell(found.title)}</b>
        <span class="muted">${details.filter((detail) => detail !== undefined).join(' · ')}</span>
      </button>
    </li>`;
  }

  /** What a hunt without a finding is worth. */
  #reach({ groups, situations, remarks }: Search): TemplateResult | typeof nothing {
    if (groups.length > 0 || situations.size + remarks.length === 0) return nothing;
    const [say, { speech }, all] = [this.#say, this, [...situations.values()]];
    const list = (title: string, names: readonly string[]) =>
      names.length === 0 ? nothing : html`<p><b>${title}</b> ${names.join(' · ')}</p>`;
    const reached = all
      .filter(({ runs }) => runs > 0)
      .map(({ phrase, runs }) => `${speech.tell(phrase)} (${grouped(runs)})`);
    const missed = all.filter(({ runs }) => runs === 0).map(({ phrase }) => speech.tell(phrase));
    return html`<div class="reach" data-testid="hunt-reach">
      ${list(say('hunt.reached'), reached)} ${list(say('hunt.missed'), missed)}
      ${remarks.map((remark) => html`<p class="muted">${withCode(speech.tell(remark))}</p>`)}
    </div>`;
  }

  #warning(): TemplateResult | typeof nothing {
    const [say, program, search] = [this.#say, this.controls.quarry(), this.#search];
    const tell = (why: Reason): string =>
      explain(why, typeof program === 'object' ? program.name : '', this.speech.language);
    if (this.#lacksHunt) {
      return html`<p role="alert">${withCode(say('hunt.old'))} <a href="./kvraft-tap.go" download>${say('hunt.tap')}</a></p>`;
    }
    const failure = this.#hasFailed ? trouble('worker') : search?.trouble;
    if (failure !== undefined) return html`<p role="alert">${tell(failure)}</p>`;
    const [first] = search?.unfinished ?? [];
    if (search === undefined || first === undefined || this.#running !== undefined) return nothing;
    const facts = { count: search.unfinished.length, seed: String(first.seed) };
    return html`<p role="alert">${say('hunt.unfinished', facts)} ${tell(first.why)}</p>`;
  }
}

customElements.define('kvraft-hunt', HuntPanel);
