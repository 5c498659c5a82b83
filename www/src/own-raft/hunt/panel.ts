/** The button Hunt, the progress of its search, and its findings. */
import { html, LitElement, nothing, type TemplateResult } from 'lit';

import { loadHuntTools } from '../../engine/hunt-tools.ts';
import { compileTools } from '../../engine/tools-module.ts';
import { hunt as en } from '../../i18n/en/hunt.ts';
import { texts } from '../../i18n/texts.ts';
import { grouped, type Say } from '../../i18n/translate.ts';
import { hunt as zhCN } from '../../i18n/zh-cn/hunt.ts';
import { shared } from '../../ui/shared.styles.ts';
import { commonStyles } from '../common.styles.ts';
import type { Program } from '../program/program.ts';
import { authors } from '../sandbox/author.ts';
import { LIMITS } from '../sandbox/limits.ts';
import type { RunName } from '../sandbox/orders.ts';
import { played as shape, type Played } from '../sandbox/reports.ts';
import { kindOf, Sandbox } from '../sandbox/sandbox.ts';
import { explain, trouble, type Reason } from '../sandbox/trouble.ts';
import type { SourceControls, SourceHost } from '../controls/source.ts';
import { type Speech } from '../speech.ts';
import { withCode } from '../../ui/with-code.ts';
import { tapLink } from '../tap-link.ts';
import { hashOf } from '../program/ticket.ts';
import { KeptFindings, type Hunted } from './kept.ts';
import { panelStyles } from './panel.styles.ts';
import { Search, type Group } from '../sandbox/hunt-search.ts';

const sayIn = texts(en, zhCN);

/** The length of a search, in seconds. */
const SECONDS = 30;

/** The last hunt of any panel. It keeps its findings only at its end, and the next hunt needs them. */
let lastHunt = Promise.resolve();

/** Such a run is shown before it is shrunk, because each try takes many seconds. */
const isStuck = ({ failure }: Played): boolean => failure?.code === 'waits';
const isSame = (one: Group, other: Group | undefined): boolean => one.kind === other?.kind && one.at === other.at;

/** Ascending numbers as `3–5` and `8`. */
function rangesOf(lines: readonly number[]): string[] {
  const lasts = lines.filter((line, at) => lines[at + 1] !== line + 1);
  const firsts = lines.filter((line, at) => lines[at - 1] !== line - 1);
  return firsts.map((first, at) => (first === lasts[at] ? `${first}` : `${first}–${lasts[at]}`));
}

export class HuntPanel extends LitElement {
  static override properties = { speech: { attribute: false } };
  static override styles = [shared, commonStyles, panelStyles];

  /** Set once, before the first update. */
  declare controls: SourceControls;
  declare host: SourceHost;
  declare speech: Speech;
  /** Stops the hunt that is under way; undefined between hunts. */
  #running: AbortController | undefined;
  #search: Search | undefined;
  #isStopped = false;
  #lacksHunt = false;
  #hasFailed = false;
  /** Whether the browser has refused the findings of the last hunt. */
  #isRefused = false;
  /** The finding in the views, and whether the reader has chosen it. */
  #shown: { readonly group: Group; readonly isChosen: boolean } | undefined;

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#running?.abort();
  }

  get #say(): Say<typeof en> {
    return sayIn(this.speech);
  }

  readonly #toggle = (): void => {
    if (this.#running === undefined) this.host.start('hunt');
    else this.#running.abort();
  };

  /** `earlier` is the build on whose finding this one was dropped. */
  start(earlier?: Hunted): void {
    if (this.#running === undefined) lastHunt = this.#hunt(lastHunt, earlier);
  }

  async #hunt(before: Promise<void>, earlier: Hunted | undefined): Promise<void> {
    const running = new AbortController();
    this.#running = running;
    this.#search = this.#shown = undefined;
    this.#hasFailed = false;
    this.#isRefused = false;
    this.requestUpdate();
    try {
      await before;
      const program = this.controls.program();
      this.#lacksHunt = program === 'none';
      if (typeof program === 'object') await this.#searchIn(program, earlier, running.signal);
    } catch {
      this.#hasFailed = true;
    }
    this.#running = undefined;
    this.#isStopped = running.signal.aborted;
    if (this.isConnected) this.#changed();
  }

  async #searchIn(program: Program, earlier: Hunted | undefined, signal: AbortSignal): Promise<void> {
    const tools = await loadHuntTools(await compileTools());
    const length = Math.max(2, navigator.hardwareConcurrency || 2);
    const sandboxes = Array.from({ length }, () => new Sandbox(program, signal));
    const asking = { shape, wait: kindOf(program) === 'node' ? LIMITS.wait : undefined };
    const players = sandboxes.map((sandbox) => ({
      ask: (run: RunName) => sandbox.ask({ job: 'hunt', ...run }, asking),
      abandon: () => sandbox.close(),
    }));
    authors.get(program)?.begin();
    const kept = new KeptFindings(program, earlier);
    const search = new Search(new tools.HuntSearch(0, kept.text, hashOf(program.bytes)), this.#changed);
    this.#search = search;
    const clock = setInterval(() => this.requestUpdate(), 250);
    try {
      const summary = await search.run(players, signal);
      this.#isRefused = !kept.keep(summary.kept);
      if (search.trouble !== undefined) authors.get(program)?.fail(search.trouble);
    } finally {
      clearInterval(clock);
      for (const sandbox of sandboxes) sandbox.close();
    }
  }

  /** Shows the worst finding that is shrunk, unless the reader has chosen one. */
  readonly #changed = (): void => {
    const isReady = ({ state, example }: Group): boolean =>
      state === 'shrunk' || this.#running === undefined || (this.#shown === undefined && isStuck(example.played));
    const isChosen = this.#shown?.isChosen === true;
    const group = this.#search?.groups.find((each) => (isChosen ? isSame(each, this.#shown?.group) : isReady(each)));
    if (group !== undefined && isReady(group) && group.example !== this.#shown?.group.example)
      this.#show(group, { isChosen });
    this.requestUpdate();
  };

  #show(group: Group, { isChosen }: { isChosen: boolean }): void {
    this.#shown = { group, isChosen };
    this.controls.showHunted(group.example);
    this.requestUpdate();
  }

  protected override render(): TemplateResult {
    const [say, search, isRunning] = [this.#say, this.#search, this.#running !== undefined];
    const runs = search?.runs ?? 0;
    const seconds = Math.max(0, Math.ceil(SECONDS - (search?.now ?? 0) / 1000));
    // The progress changes too often to be read aloud, so it is outside the status.
    return html`<button class="primary hunt" @click=${this.#toggle}>${say(isRunning ? 'hunt.stop' : 'hunt.start')}</button>
      <p role="status">${this.#status()}</p>
      ${
        isRunning && search?.isOver === false
          ? html`<progress aria-label=${say('hunt.running')} max=${SECONDS} value=${SECONDS - seconds}></progress>
              <p class="muted">${say('hunt.progress', { count: runs, runs: grouped(runs), seconds })}</p>`
          : nothing
      }
      ${search?.groups.length ? html`<ul aria-label=${say('hunt.findings')}>${this.#listed(search).map((at) => this.#finding(at))}</ul>` : nothing}
      ${search === undefined || isRunning ? nothing : this.#reach(search)} ${this.#warning()}`;
  }

  #status(): string {
    const [say, search] = [this.#say, this.#search];
    if (this.#running !== undefined)
      return say(search?.isOver === true && search.groups.length > 0 ? 'hunt.shrinking' : 'hunt.running');
    if (search === undefined) return say('hunt.invite', { seconds: SECONDS });
    const facts = {
      count: search.runs,
      runs: grouped(search.runs),
      bugs: this.#bugs(search).length,
    };
    const ifClean = search.summary?.wrong_steps.length ? 'hunt.only-deviations' : 'hunt.nothing';
    const withoutFinding = search.summary?.verdict === 'clean' ? ifClean : 'hunt.no-verdict';
    const result = facts.bugs > 0 ? 'hunt.found' : withoutFinding;
    const refusal = this.#isRefused ? say('hunt.refused') : '';
    return `${this.#isStopped ? say('hunt.stopped') : ''} ${say(result, facts)} ${refusal}`.trim();
  }

  #title({ kind, title }: Pick<Group, 'kind' | 'title'>): string {
    return title === undefined ? this.speech.judge(kind) : this.speech.tell(title);
  }

  /** The position of the first group with each cause. The causes are known only at the end. */
  #bugs({ summary, groups }: Search): readonly number[] {
    return summary?.bugs ?? [...groups.keys()];
  }

  /** The positions of all groups. Those with one cause stand together. */
  #listed(search: Search): readonly number[] {
    const all = [...search.groups.keys()];
    return this.#bugs(search).flatMap((first) => all.filter((at) => (search.summary?.reports[at] ?? at) === first));
  }

  #finding(at: number): TemplateResult | typeof nothing {
    const { groups = [], summary } = this.#search ?? {};
    const group = groups[at];
    if (group === undefined) return nothing;
    const others = groups.filter(
      (_, other) => other !== at && summary && summary.reports[other] === summary.reports[at],
    );
    const titles = others.map((other) => this.#title(other)).join(this.speech.t('list.comma'));
    const [say, { state, runs }] = [this.#say, group];
    const details = [
      group.at,
      runs === 0 ? undefined : say('hunt.times', { count: runs }),
      runs === 0 || summary?.still_there.includes(at) === true ? say('hunt.kept') : undefined,
      state === 'shrunk' ? undefined : say(`hunt.state.${state}`),
      titles === '' ? undefined : say('hunt.also', { titles }),
    ];
    return html`<li>
      <button aria-pressed=${isSame(group, this.#shown?.group)} @click=${() => this.#show(group, { isChosen: true })}>
        <b class=${group.is_damage ? 'alarm' : ''}>${this.#title(group)}</b>
        <span class="muted">${details.filter((detail) => detail !== undefined).join(' · ')}</span>
      </button>
    </li>`;
  }

  /** Whether earlier findings are fixed, what a hunt without a finding is worth, and what any hunt has left out. */
  #reach(search: Search): TemplateResult | typeof nothing {
    const { groups, runs: all, phrases, remarks, summary, unreached = [] } = search;
    if (summary === undefined) return nothing;
    const [say, { speech }] = [this.#say, this];
    const list = (title: string, names: readonly string[]) =>
      names.length === 0 ? [] : [html`<p><b>${title}</b> ${withCode(names.join(' · '))}</p>`];
    const situations = summary.situations.map(([text, runs]) => {
      return { name: speech.tell(phrases.get(text) ?? { code: '', text, facts: {} }), runs };
    });
    const reached = situations.filter(({ runs }) => runs > 0).map(({ name, runs }) => `${name} (${grouped(runs)})`);
    const missed = situations.filter(({ runs }) => runs === 0).map(({ name }) => name);
    const rules = summary.wrong_steps.map(([rule, runs]) => `${speech.tell(rule)} (${grouped(runs)})`);
    const worth = [
      ...list(say('hunt.wrong-steps'), rules),
      ...(summary.total_runs > all ? [html`<p>${say('hunt.total', { runs: grouped(summary.total_runs) })}</p>`] : []),
      ...list(say('hunt.reached'), reached),
      ...list(say('hunt.missed'), missed),
      ...list(say('hunt.unreached'), all === 0 ? [] : rangesOf(unreached)),
    ];
    const leftOut = [
      // The remarks on a node name its unwritten parts.
      ...list(say('hunt.unwritten'), search.isOfNodes ? [] : summary.unwritten),
      ...list(say('hunt.left-out'), all === 0 ? [] : summary.left_out),
      ...[...remarks.values()].map((remark) => html`<p class="muted">${withCode(speech.tell(remark))}</p>`),
    ];
    const gone = summary.unseen_bugs.flatMap(([symptoms, evidence]) => {
      const title = [...new Set(symptoms.map((one) => this.#title(one)))].join(speech.t('list.comma'));
      return list(say('hunt.gone', { title }), [speech.tell(evidence)]);
    });
    const lines = [...gone, ...(groups.length > 0 ? [] : worth), ...leftOut];
    return lines.length === 0 ? nothing : html`<div class="reach" data-testid="hunt-reach">${lines}</div>`;
  }

  #warning(): TemplateResult | typeof nothing {
    const [say, program, search] = [this.#say, this.controls.program(), this.#search];
    const tell = (why: Reason): string =>
      explain(why, typeof program === 'object' ? program.name : '', this.speech.language);
    if (this.#lacksHunt) {
      return html`<p role="alert">${withCode(say('hunt.old'))} ${tapLink(say('hunt.tap'))}</p>`;
    }
    const failure = this.#hasFailed ? trouble('worker') : search?.trouble;
    if (failure !== undefined) return html`<p role="alert">${tell(failure)}</p>`;
    const [first] = search?.unfinished ?? [];
    if (search === undefined || first === undefined || this.#running !== undefined) return nothing;
    const facts = { count: search.unfinished.size, seed: String(first[0]) };
    return html`<p role="alert">${say('hunt.unfinished', facts)} ${tell(first[1])}</p>`;
  }
}

customElements.define('kvraft-hunt', HuntPanel);
