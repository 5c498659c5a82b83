/** The sheet with the questions about the logs. For "Who can be elected?" it has each vote, and plays an election. */
import { css, html, nothing, type TemplateResult } from 'lit';
import { named } from '../i18n/server-names.ts';
import type { EngineReader, LogsView } from '../engine/engine.ts';
import { election as english } from '../i18n/en/election.ts';
import { texts } from '../i18n/texts.ts';
import { election as chinese } from '../i18n/zh-cn/election.ts';
import '../panels/logs.ts';
import type { KvraftLogs, LogMark } from '../panels/logs.ts';
import type { ClusterScreen } from '../screen/cluster-screen.ts';
import { reducedMotion } from '../screen/controls.ts';
import { candidacies, playElection, type Candidacy, type Election } from '../simulation/election.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import { removedBetween, styleRemoved } from '../slides/removed-entries.ts';
import { Sheet } from '../ui/sheet.ts';
import { fill } from '../ui/fill.ts';
import { loadAnswers } from '../engine/answers.ts';
import { sayIn as askIn, futurePremises } from '../plain/answer-texts.ts';
import { answerStyles, type Watch } from '../plain/answer-views.ts';
import { LogQuestions } from './log-questions.ts';

const sayIn = texts(english, chinese);

type Question = 'election' | 'fates' | 'arise';

const NO_PREMISES = { is_size_stated: true, omitted: [], empty_columns: [], first_values: [], unused: [] };

/** The indexes that the core gives at once. */
const PORTION = 64;

interface Played extends Election {
  readonly engine: EngineReader;
  readonly removed: readonly LogMark[];
  /** The caption at the moment of the question, if the run had captions. */
  readonly caption: { readonly index: number; readonly isChosen: boolean } | undefined;
}

export class KvraftElection extends Sheet {
  static override properties = { played: { state: true }, asked: { state: true }, questions: { state: true } };
  static override styles = [
    ...Sheet.styles,
    answerStyles,
    css`
      :host {
        /* It leaves the cluster in view, wherever its button is. */
        inset: 3.5rem 0.5rem auto auto !important;
        width: min(38rem, 100vw - 1rem);
        max-height: calc(100dvh - 4rem) !important;
        margin: 0;
        --paper: var(--raised);
        --surface: var(--raised);
      }
      kvraft-logs {
        height: calc(var(--rows) * 1.9rem + 3.5rem);
        margin-block: var(--gap-2);
      }
      .questions {
        margin-bottom: var(--gap-2);
      }
      .questions [aria-pressed='true'] {
        border-color: var(--ink);
        background: var(--sunken);
        font-weight: 600;
      }
      :is([data-testid='answer'], #outcome, summary) b {
        font-size: var(--size-3);
      }
      li:has(details) {
        display: grid;
        grid-template-columns: 1fr auto;
        align-items: start;
        gap: var(--gap-2);
        padding-block: var(--gap-1);
        border-top: 1px solid var(--line);
      }
      summary {
        align-content: center;
        min-height: var(--target);
        cursor: pointer;
      }
      details p {
        padding-inline-start: var(--gap-4);
      }
    `,
  ];

  declare screen: ClusterScreen<SimulatedRun>;
  declare watch: Watch;
  declare played: Played | undefined;
  declare asked: Question | undefined;
  declare questions: LogQuestions | 'missing' | undefined;
  /** Whether the run is on its way to the end of that election. */
  #isPlaying = false;

  protected override opened(): void {
    this.screen.run.playback.pause();
    [this.played, this.#isPlaying] = [undefined, false];
    if (this.questions === 'missing') this.questions = undefined;
    this.requestUpdate();
  }

  async #load(): Promise<void> {
    const answers = await loadAnswers().catch(() => undefined);
    this.questions ??= answers === undefined ? 'missing' : new LogQuestions(answers);
  }

  protected override firstUpdated(): void {
    this.screen.eachFrame.push(({ events, jump }) => {
      const [{ run }, { played }] = [this.screen, this];
      if (played?.engine !== run.identity || played?.branch !== run.branch) this.played = undefined;
      else if (this.#isPlaying && played.end <= run.now) this.#finish();
      if ((events || jump) && this.matches(':popover-open')) this.requestUpdate();
    });
  }

  override render(): TemplateResult {
    const [{ engine, guide, story }, { played }] = [this.screen.run, this];
    const title = html`<h2>${this.t('calm.election')}</h2>`;
    if (engine === undefined) return title;
    if (guide?.place === 'challenge') return html`${title}<p>${sayIn(this)('challenge')}</p>`;
    if (played) return html`${title} ${this.#outcome(played)}`;
    const all: readonly Question[] = story?.logs ? ['election', 'fates', 'arise'] : ['election', 'fates'];
    const asked = all.find((each) => each === this.asked) ?? 'election';
    if (this.questions === undefined && (asked !== 'election' || story?.logs)) void this.#load();
    const button = (question: Question): TemplateResult =>
      html`<button aria-pressed=${question === asked} @click=${() => (this.asked = question)}>${askIn(this)(`ask.${question}`)}</button>`;
    return html`${title}
      <div class="row questions">${all.map(button)}</div>
      ${asked !== 'arise' && typeof this.questions === 'object' ? this.questions.warning(this.screen.run) : nothing}
      ${asked === 'election' ? this.#question(candidacies(engine)) : this.#answer(asked)}`;
  }

  #answer(question: 'fates' | 'arise'): TemplateResult {
    const { questions } = this;
    const { run } = this.screen;
    if (typeof questions !== 'object') return html`<p role="status">${sayIn(this)(questions ?? 'loading')}</p>`;
    const watch: Watch = (scenario) => {
      this.close();
      this.watch(scenario);
    };
    if (question === 'arise') return questions.arising(run, watch);
    return html`<kvraft-logs plain></kvraft-logs> ${questions.fates(run, watch)}`;
  }

  protected override updated(): void {
    const [{ run }, { played }, logs] = [this.screen, this, this.renderRoot.querySelector<KvraftLogs>('kvraft-logs')];
    if (logs === null) return;
    styleRemoved(logs);
    const marks = played && played.end <= run.now ? played.removed : [];
    fill(logs, { ...run.logs(), marks, label: 'term', hidesPeers: true });
  }

  #question(all: readonly Candidacy[]): TemplateResult {
    const [say, winners] = [sayIn(this), all.filter(({ verdict }) => verdict === 'wins').map(({ id }) => id)];
    return html`<p data-testid="answer"><b>${winners.length === 0 ? say('nobody') : say('answer', { servers: this.#names(winners) })}</b></p>
      <p class="muted">${say('rule')} ${this.screen.run.bugs.length === 0 ? nothing : say('bugs')}</p>
      <kvraft-logs plain></kvraft-logs>
      <ul>${all.map((each) => this.#candidacy(each, all))}</ul>
      <p class="muted" data-testid="premises">${this.#premises(all).join(' ')}</p>`;
  }

  /** Given logs add what their reader has assumed. */
  #premises(all: readonly Candidacy[]): readonly string[] {
    const given = typeof this.questions === 'object' ? this.questions.premises(this.screen.run) : undefined;
    const down = all.filter(({ verdict }) => verdict === 'down').map(({ id }) => id);
    const premises = { ...(given ?? { ...NO_PREMISES, servers: all.length }), down };
    return futurePremises({ premises, names: all.map(({ id }) => named(`S${id}`, this)) }, 'election', this.language);
  }

  #candidacy({ id, last, verdict, answers }: Candidacy, all: readonly Candidacy[]): TemplateResult {
    const say = sayIn(this);
    const votes = answers.filter(({ grants, isAbsent }) => grants && !(isAbsent && verdict === 'wins'));
    const servers = this.#names([id, ...votes.map(({ voter }) => voter)].sort((a, b) => a - b));
    const reasons = answers.map(({ voter, grants, isAbsent }) => {
      const theirs = all[voter - 1]?.last ?? last;
      const part = theirs.term === last.term ? 'index' : 'term';
      const facts = { voter: `S${voter}`, candidate: `S${id}`, theirs: theirs[part], own: last[part] };
      return html`<p>${say(grants ? 'grants' : 'refuses', facts)} ${say(part, facts)} ${isAbsent ? say('absent') : nothing}</p>`;
    });
    return html`<li data-testid="candidate">
      <details><summary class=${verdict === 'wins' ? '' : 'muted'}><b>${named(`S${id}`, this)}</b> ${say(verdict, { servers })}</summary>${reasons}</details>
      <button aria-label=${say('play.label', { server: `S${id}` })} ?hidden=${verdict === 'no-voter' || verdict === 'down'} @click=${() => this.#play(id)}>${say('play')}</button>
    </li>`;
  }

  #outcome({ candidate, term, isWon, hasRestarted, removed, from, caption }: Played): TemplateResult {
    const [{ t }, say] = [this, sayIn(this)];
    const losses = [...new Set(removed.map(({ server }) => server))].map((server) => {
      const own = removed.filter((mark) => mark.server === server);
      const [first = 0, last = 0] = [own[0]?.index, own.at(-1)?.index];
      const entries = first === last ? t('logs.entry', { index: last }) : t('logs.entries', { first, last });
      return say('removed', { server: `S${server}`, entries });
    });
    return html`<p id="outcome" data-testid="outcome"><b>${say(isWon ? 'won' : 'lost', { server: `S${candidate}`, term })}</b> ${losses.join(' ') || say('none-removed')}</p>
      ${hasRestarted ? html`<p class="muted">${say('restarted')}</p>` : nothing}
      <kvraft-logs plain></kvraft-logs>
      <div class="row">
        <button aria-describedby="outcome" @click=${() => this.#return(from, caption)}>${say('back')}</button>
        <button class="primary" @click=${this.#stay}>${say('stay')}</button>
      </div>`;
  }

  #names(servers: readonly number[]): string {
    return new Intl.ListFormat(this.language).format(servers.map((id) => `S${id}`));
  }

  #play(candidate: number): void {
    const { run } = this.screen;
    const { list, index, isChosen } = run.captions;
    const caption = list.length === 0 ? undefined : { index, isChosen };
    const before = run.engine ? uncommitted(run.engine) : [];
    const [election, { engine }] = [playElection(run, candidate), run];
    if (election === undefined || engine === undefined) return;
    const removed = before.flatMap((logs) => removedBetween(logs, engine.logs(logs.from, logs.to)));
    this.#show({ ...election, engine, removed, caption });
    this.#isPlaying = !reducedMotion.matches;
    if (!this.#isPlaying) return;
    run.travel.jumpTo(election.from.tick);
    run.playback.play();
  }

  #finish(): void {
    if (this.#isPlaying && this.played) void this.screen.run.reach(this.played.end);
    this.#isPlaying = false;
  }

  readonly #stay = (): void => {
    this.#finish();
    this.close();
  };

  #return({ branch, tick, events }: Election['from'], caption: Played['caption']): void {
    const { run } = this.screen;
    run.playback.pause();
    // A run with actions has no captions on any branch.
    if (caption) run.restart();
    else run.travel.switchTo(branch);
    if (caption?.isChosen) run.captions.go(caption.index);
    else run.travel.moved((engine) => engine.goTo(tick, events));
    this.#show(undefined);
  }

  /** The pressed button disappears, and the focus must not. */
  #show(played: Played | undefined): void {
    this.played = played;
    void this.updateComplete.then(() =>
      this.renderRoot.querySelector<HTMLElement>('button:not([aria-pressed])')?.focus(),
    );
  }
}

/** The entries that some server does not know to be committed, in portions. */
function uncommitted(engine: EngineReader): readonly LogsView[] {
  const [{ servers }, portions] = [engine.view(), [] as LogsView[]];
  const last = Math.max(...servers.map(({ lastIndex }) => lastIndex));
  for (let from = 1 + Math.min(...servers.map(({ commitIndex }) => commitIndex)); from <= last; from += PORTION)
    portions.push(engine.logs(from, from + PORTION - 1));
  return portions;
}

customElements.define('kvraft-election', KvraftElection);
