/** A file that was read: the answer, the tests, the views of one run, and the advice. */
import { LitElement, html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import type { DiagnosisView, Evidence, JudgedRun, StoryView } from '../engine/evidence.ts';
import { shared } from '../ui/shared.styles.ts';
import { causes, rule, sameOnCorrect, type Comparison } from './advice.ts';
import { commandLine } from './command-line.ts';
import { commonStyles } from './common.styles.ts';
import { CorrectRun } from './correct-run.ts';
import { HUNT } from './hunt/name.ts';
import { storyStyles } from './hunt/story.styles.ts';
import { causeOf, findingList, stepList, stepsOf, storyVerdict } from './hunt/story.ts';
import { overview } from './overview.ts';
import { Recording } from './recording.ts';
import { resultStyles } from './result.styles.ts';
import { OF_ELECTIONS } from './rules.ts';
import type { Speech } from './speech.ts';
import { TAP, commandFor, firstFinding, longest, mostUrgent } from './summary.ts';
import { promiseList, testList } from './test-list.ts';
import { testName, verdict } from './verdict.ts';
import './views.ts';
import type { KvraftRecordedViews } from './views.ts';

/** The two Rafts are compared this many ms after a finding, when the messages of that moment have arrived. */
const SETTLED = 10;
/** The laboratory opens this many ms before a finding. */
const LEAD_IN = 100;

export class KvraftOwnResult extends LitElement {
  static override properties = {
    speech: { attribute: false },
    theme: { attribute: false },
    origin: { attribute: false },
    recording: { state: true },
    finding: { state: true },
    story: { state: true },
    step: { state: true },
    correct: { state: true },
  };
  static override styles = [shared, commonStyles, resultStyles, storyStyles];

  /** Set once, before the first update. */
  declare evidence: Evidence;
  declare play: (scenario: string, at: number) => void;
  declare speech: Speech;
  declare theme: string;
  /** How the next run arrives: by another drop, by itself, or from a program in the page. */
  declare origin: 'file' | 'watched' | 'program';
  /** The open run; undefined for the overview. */
  declare recording: Recording | undefined;
  declare finding: DiagnosisView | undefined;
  /** The open finding of a hunt, which `finding` explains; and the position of its step that the views show. */
  declare story: StoryView | undefined;
  declare step: number;
  /** Null if the run has none; undefined while it is being made. */
  declare correct: CorrectRun | null | undefined;

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#open();
  }

  override focus(): void {
    void this.updateComplete.then(() => {
      const headline = this.renderRoot.querySelector('h2');
      headline?.focus({ preventScroll: true });
      headline?.scrollIntoView({ block: 'nearest' });
    });
  }

  protected override willUpdate(): void {
    const { runs, style } = this.evidence;
    if (!this.hasUpdated) this.#open(mostUrgent(runs) ?? (runs.length === 1 || style !== 'trace' ? longest(runs) : undefined));
    this.toggleAttribute('story', this.story !== undefined);
  }

  /** Scrolls the list of tests to the open one, without moving the page. */
  protected override updated(changed: PropertyValues<this>): void {
    const open = this.renderRoot.querySelector<HTMLElement>('.tests .open');
    const list = open?.parentElement;
    if (!changed.has('recording') || open == null || list == null) return;
    list.scrollTop = Math.min(open.offsetTop, Math.max(list.scrollTop, open.offsetTop + open.offsetHeight - list.clientHeight));
  }

  readonly #open = (run?: JudgedRun, finding = run && firstFinding(run)): void => {
    this.#load(run);
    this.finding = finding;
    this.story = undefined;
    if (run?.stories[0] !== undefined) this.#tell(run, run.stories[0]);
  };

  readonly #tell = (run: JudgedRun, story: StoryView): void => {
    this.#load(run);
    this.story = story;
    this.finding = this.recording && causeOf(run, story, this.recording);
    this.#moved(story.record);
  };

  #load(run: JudgedRun | undefined): void {
    const { recording, correct } = this;
    if (run === recording?.run) return;
    const next = run && new Recording(this.evidence, run);
    this.recording = next;
    this.correct = undefined;
    // After the next update, in which the views let go of the run before.
    setTimeout(() => {
      recording?.core.free();
      correct?.free();
      if (next !== undefined && next === this.recording) void this.#simulate(next);
    });
  }

  readonly #goTo = (record: number): void => {
    const views = this.renderRoot.querySelector<KvraftRecordedViews>('kvraft-recorded-views');
    if (views === null) return;
    views.showRecord(record);
    // On a small screen, the views are below the steps.
    if (innerHeight / 2 < views.getBoundingClientRect().top) views.scrollIntoView({ block: 'nearest' });
  };

  readonly #moved = (record: number): void => {
    const { story } = this;
    if (story !== undefined) this.step = stepsOf(story, this.finding).filter((step) => step.record <= record).length - 1;
  };

  async #simulate(recording: Recording): Promise<void> {
    const { speech } = this;
    const correct = await CorrectRun.of(recording, speech.say('same.title', { test: testName(recording.run, speech) }));
    if (recording === this.recording) this.correct = correct ?? null;
    else correct?.free();
  }

  /** For buttons that disappear with the overview. */
  readonly #visit = (run?: JudgedRun, finding?: DiagnosisView): void => {
    this.#open(run, finding);
    this.focus();
  };

  override render(): TemplateResult {
    const { recording, finding, story, speech, evidence: { runs } } = this;
    const isOneHunt = runs.length === 1 && runs[0]?.name === HUNT;
    const hasOnlyStories = runs.every(({ stories }) => stories.length > 0);
    return html`${story && recording ? storyVerdict(story, finding, recording, speech) : verdict(runs, recording, finding, speech)} ${this.#again()}
      <div class="panel list scroll" role="group" tabindex="0" aria-label=${speech.say(story === undefined ? 'tests' : 'story')}>
        ${story && recording && stepList(stepsOf(story, finding), { recording, current: this.step, go: this.#goTo }, speech)}
        ${story && findingList(runs, story, this.#tell, speech)}
        ${isOneHunt || hasOnlyStories ? nothing : testList(runs, recording?.run, this.#open, speech)}
        ${story === undefined ? recording && promiseList(recording.run, finding, (next) => (this.finding = next), speech) : nothing}
      </div>
      ${recording === undefined ? overview(runs, this.#visit, speech) : keyed(recording, this.#views(recording))}
      <div class="panel advice scroll" role="group" tabindex="0" aria-label=${speech.say('advice')}>
        ${finding && [causes(finding, speech), rule(finding, recording?.run.is_of_nodes === true ? 'nodes' : 'go', speech)]}
        ${recording === undefined ? this.#invitation() : this.correct === undefined ? nothing : sameOnCorrect(this.#comparison(recording), speech)}
        ${
          finding === undefined && story === undefined && this.origin !== 'program' && this.evidence.style === 'trace'
            ? html`<section><h3>${speech.say('ci')}</h3><p>${speech.say('ci.note')}</p>${commandLine('kvraft-lab check raft.jsonl', speech)}</section>`
            : nothing
        }
      </div>`;
  }

  #views(recording: Recording): TemplateResult {
    if (recording.run.records + recording.run.calls === 0) {
      return html`<div class="overview"><section class="panel"><p>${this.speech.say('run.empty')}</p></section></div>`;
    }
    return html`<kvraft-recorded-views .recording=${recording} .finding=${this.finding} .correct=${this.correct ?? undefined}
      .moment=${this.story?.record} .moved=${this.#moved} .speech=${this.speech} .theme=${this.theme}></kvraft-recorded-views>`;
  }

  /** The next command to run, for tests of Go. */
  #again(): TemplateResult | typeof nothing {
    const { speech, origin, evidence: { runs, style } } = this;
    const run = this.recording?.run ?? longest(runs);
    const command = run && commandFor(run);
    if (origin === 'program' || command === undefined) return nothing;
    if (run?.name === HUNT) {
      return this.story === undefined ? nothing : html`<div class="again" data-testid="own-again"><p class="muted">${speech.say('again.hunt')}</p>${commandLine(command, speech)}</div>`;
    }
    const why = style !== 'trace' ? 'text' : mostUrgent(runs) === undefined ? 'rare' : origin;
    // A run with a seed came from virtual time, where a seed does not repeat a run exactly.
    const whole = why === 'rare' || run?.seed !== undefined ? `${this.recording === undefined ? TAP : command} -virtual -seeds 100` : command;
    const link = why === 'text' ? html`<a href="./kvraft-tap.go" download>${speech.say('door.save.link')}</a>` : nothing;
    return html`<div class="again" data-testid="own-again"><p class="muted">${speech.say(`again.${why}`)} ${link}</p>${commandLine(whole, speech)}</div>`;
  }

  #invitation(): TemplateResult | undefined {
    const { say } = this.speech;
    const run = longest(this.evidence.runs);
    return run && html`<section>
      <h3>${say('overview.look')}</h3>
      <p>${say('overview.look.note')}</p>
      <p class="buttons"><button data-testid="own-look" @click=${() => this.#visit(run)}>${say('overview.open', { test: testName(run, this.speech) })}</button></p>
    </section>`;
  }

  #comparison(recording: Recording): Comparison | undefined {
    const { correct, finding, speech } = this;
    if (correct == null) return undefined;
    const found = finding?.record ?? this.story?.record;
    const time = Math.min(correct.until, Math.floor(recording.timeOf(found ?? recording.last)) + SETTLED);
    const term = OF_ELECTIONS.includes(finding?.property ?? '') && time < correct.until ? Number(finding?.headline.facts['term']) : 0;
    return {
      time,
      election: 0 < term ? { term, yours: recording.winners(term), correct: correct.winners(term) } : undefined,
      yours: recording.view(recording.recordAt(time), speech),
      correct: correct.viewAt(time, speech),
      beside: () => this.renderRoot.querySelector<KvraftRecordedViews>('kvraft-recorded-views')?.showBeside(time),
      play: () => this.play(correct.scenario, found === undefined ? 0 : Math.max(0, time - SETTLED - LEAD_IN)),
    };
  }
}

customElements.define('kvraft-own-result', KvraftOwnResult);
