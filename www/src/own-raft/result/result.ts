/** A file that was read: the answer for one of its runs on the screen of the laboratory, or the sum of all runs. */
import { html, LitElement, nothing, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { keyed } from 'lit/directives/keyed.js';

import type { DiagnosisView, Evidence, JudgedRun } from '../../engine/evidence.ts';
import { layoutStyles } from '../../ui/layout.styles.ts';
import { paneStyles } from '../../ui/panes.styles.ts';
import { shared } from '../../ui/shared.styles.ts';
import { ShownPanels } from '../../ui/shown-panels.ts';
import { onSignal, type Signals } from '../../ui/view-events.ts';
import { allRuns, forTeachers } from './all-runs.ts';
import { commonStyles } from '../common.styles.ts';
import { CorrectRun } from '../trace/correct-run.ts';
import { CurrentRows } from './current-rows.ts';
import { findingsOf } from '../finding/finding-list.ts';
import { inspectorStyles } from '../recorded/inspector.styles.ts';
import type { Spot } from '../intake/kept.ts';
import { screenLayout } from '../recorded/layout.ts';
import { listStyles } from './lists.styles.ts';
import { sayLive } from '../feed/texts.ts';
import { again, nextCommand, type Origin } from '../finding/next-command.ts';
import { fixedPanels, switchedPanels, usualPanels, type Panel } from '../trace/panels.ts';
import type { OpenPlace } from '../trace/place-link.ts';
import { Recording } from '../trace/recording.ts';
import { resultStyles } from './result.styles.ts';
import type { Found, Screen } from '../trace/screen.ts';
import '../finding/send.ts';
import { backToShards, shardStyles } from '../recorded/shard-strip.ts';
import { sourcePaneStyles } from '../source/source-pane.styles.ts';
import type { Speech } from '../speech.ts';
import { stallStyles } from '../finding/stall.ts';
import { hasFailed, isBroken, longest, mostUrgent } from '../trace/summary.ts';
import { testList } from '../finding/test-list.ts';
import { Player, wayOf } from '../recorded/time-line.ts';
import { accountVerdict, balance, findingVerdict, remarks, testName } from '../finding/verdict.ts';
import { viewsStyles } from '../recorded/views.styles.ts';
import { paintViews } from '../recorded/views.ts';
import { Visit } from '../trace/visit.ts';

/** The signals of these views. The laboratory behind the room must not get them. */
const SIGNALS: readonly (keyof Signals)[] = [
  'lab-event',
  'lab-seek',
  'lab-step',
  'lab-step-back',
  'lab-caption',
  'lab-next-caption',
  'lab-select',
  'lab-hold',
  'lab-play',
  'lab-wait',
];

export class KvraftOwnResult extends LitElement {
  static override properties = {
    speech: { attribute: false },
    theme: { attribute: false },
    origin: { attribute: false },
    playOn: { attribute: false },
  };
  static override styles = [
    shared,
    commonStyles,
    paneStyles,
    layoutStyles,
    resultStyles,
    listStyles,
    viewsStyles,
    inspectorStyles,
    sourcePaneStyles,
    stallStyles,
    shardStyles,
  ];

  /** Set once, before the first update. */
  declare evidence: Evidence;
  declare spot: Spot | undefined;
  declare spotted: (spot: Spot) => void;
  declare play: Screen['play'];
  declare browse: () => void;
  declare speech: Speech;
  declare theme: string;
  declare origin: Origin;
  /** Takes the run over at a time, if the program in the room has made it. */
  declare playOn: ((time: number) => void) | undefined;
  /** The open run; undefined for the sum of all runs. */
  #visit: Visit | undefined;
  #found: readonly Found[] = [];
  /** Null if the run has none. It is made when it is first shown. */
  #correct: CorrectRun | null | undefined;
  #isSimulated = false;
  #isDragged = false;
  #failed = 0;
  #screen: Screen | undefined;
  readonly #shown = new ShownPanels<Panel>(this, { fixed: [], switches: [] });
  readonly #player = new Player();

  constructor() {
    super();
    new CurrentRows(this);
    for (const name of SIGNALS) this.addEventListener(name, (event) => event.stopPropagation());
    onSignal(this, 'lab-event', ({ event }) => this.#visit?.go(event));
    onSignal(this, 'lab-seek', ({ tick }) => this.#seek(tick));
    onSignal(this, 'lab-hold', ({ holds }) => {
      this.#isDragged = holds;
      this.requestUpdate();
    });
    onSignal(this, 'lab-step', () => this.#visit?.go(this.#visit.record + 1));
    onSignal(this, 'lab-step-back', () => this.#visit?.go(this.#visit.record - 1));
    onSignal(this, 'lab-caption', ({ index }) => this.#visit?.goToStep(index));
    onSignal(this, 'lab-next-caption', ({ way }) => this.#visit?.move(way));
  }

  override connectedCallback(): void {
    super.connectedCallback();
    this.ownerDocument.addEventListener('keydown', this.#keydown);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.ownerDocument.removeEventListener('keydown', this.#keydown);
    this.#load(undefined);
  }

  override focus(): void {
    void this.updateComplete.then(() => {
      const headline = this.renderRoot.querySelector('h2');
      headline?.focus({ preventScroll: true });
      headline?.scrollIntoView({ block: 'nearest' });
    });
  }

  readonly #keydown = (event: KeyboardEvent): void => {
    const way = wayOf(event);
    if (way === undefined || this.#visit === undefined || !this.checkVisibility()) return;
    event.preventDefault();
    this.#visit.move(way);
  };

  protected override willUpdate(): void {
    if (this.hasUpdated) return;
    const { runs, style } = this.evidence;
    const { run = -1, finding, record, at } = this.spot ?? {};
    const usual = mostUrgent(runs) ?? (runs.length === 1 || style !== 'trace' ? longest(runs) : undefined);
    this.#failed = runs.filter((each) => hasFailed(each) || isBroken(each)).length;
    this.#open(runs[run] ?? usual, runs[run] && finding);
    if (runs[run] !== undefined && record !== undefined) this.#visit?.returnTo(record);
    if (runs[run] !== undefined && at !== undefined) this.#openPlace(at, record);
  }

  /** Without a subject, a run opens with the one that needs attention first. */
  readonly #open = (run?: JudgedRun, subject?: number): void => {
    if (run !== this.#visit?.recording.run) this.#load(run);
    this.#isDragged = false;
    if (subject !== undefined) this.#visit?.choose(subject);
    if (this.#visit !== undefined) this.#shown.begin(usualPanels(this.#visit));
    this.requestUpdate();
  };

  #load(run: JudgedRun | undefined): void {
    const [before, correct] = [this.#visit?.recording, this.#correct];
    // After the next update, in which the views let go of the run before.
    setTimeout(() => {
      before?.core.free();
      correct?.free();
    });
    this.#moved();
    this.#visit = run && new Visit(new Recording(this.evidence, run), this.#moved);
    this.#found = this.#visit === undefined ? [] : findingsOf(this.evidence, this.#visit.recording);
    this.#correct = undefined;
    this.#isSimulated = false;
  }

  readonly #moved = (): void => {
    this.#player.pause();
    this.requestUpdate();
  };

  async #simulate(recording: Recording): Promise<void> {
    this.#isSimulated = true;
    const correct = await CorrectRun.of(
      recording,
      this.speech.say('same.title', { test: testName(recording.run, this.speech) }),
    );
    if (recording === this.#visit?.recording) this.#correct = correct ?? null;
    else correct?.free();
    this.requestUpdate();
  }

  get #end(): number {
    const recording = this.#visit?.recording;
    const other = this.#shown.has('beside') ? this.#correct?.until : undefined;
    return Math.max(1, Math.ceil(recording?.timeOf(recording.last) ?? 0), other ?? 0);
  }

  readonly #seek = (time: number): void => this.#visit?.seek(Math.max(0, Math.min(this.#end, time)));

  #togglePlay(visit: Visit): void {
    if (this.#player.isPlaying) return this.#moved();
    if (visit.record === visit.recording.last) visit.go(0);
    this.#player.play((ms) => {
      this.#seek(visit.time + ms);
      return visit.time < this.#end && this.checkVisibility();
    });
    this.requestUpdate();
  }

  readonly #openPlace: OpenPlace = (at, record) => {
    this.#visit?.open(at, record);
    this.#shown.open('source');
  };

  /** For a button that disappears with what is shown. */
  readonly #choose = (run: JudgedRun, subject?: number): void => {
    this.#open(run, subject);
    this.focus();
  };

  readonly #visitNote = (run: JudgedRun, note?: DiagnosisView): void => {
    const { explanations } = this.evidence.file.report(run.at);
    const isIt = ({ finding, steps }: (typeof explanations)[number]): boolean =>
      finding.headline.code === note?.headline.code || steps.some(({ record }) => record === note?.record);
    this.#choose(run, explanations.some(isIt) ? explanations.findIndex(isIt) : undefined);
  };

  #tests(): unknown {
    const { speech, evidence } = this;
    const run = this.#visit?.recording.run;
    const open = (next?: JudgedRun): void => {
      // The list moves between the sum of all runs and one run, and on a phone its tab closes.
      if (run === undefined || next === undefined || this.#shown.isTabbed) this.focus();
      else this.#shown.open('tests');
      this.#open(next);
    };
    return guard([run, speech], () => testList(evidence.runs, run, open, speech, this.#openPlace));
  }

  override render(): TemplateResult {
    const { speech, evidence, origin } = this;
    const visit = this.#visit;
    this.#screen = undefined;
    if (visit === undefined) return allRuns({ evidence, origin, tests: this.#tests(), visit: this.#visitNote }, speech);
    const { recording, explanation, account } = visit;
    this.#shown.fixed = fixedPanels(visit);
    this.#shown.switches = switchedPanels(visit, evidence.runs, this.#found.length);
    this.#screen = this.#screenOf(visit);
    const next = nextCommand(evidence, recording.run, origin);
    const send = html`<kvraft-send .recording=${recording} .explanation=${explanation} .speech=${speech} .command=${next?.command}></kvraft-send>`;
    const goOn = (): void => this.playOn?.(visit.takeOverTime);
    const playOn =
      this.playOn && html`<button data-testid="own-play-on" @click=${goOn}>${sayLive(speech)('live.play-on')}</button>`;
    const verdict =
      (explanation && findingVerdict(explanation, recording, this.#openPlace, speech)) ??
      (account && accountVerdict(account, this.#openPlace, speech)) ??
      balance(evidence.runs, recording.run, speech, backToShards(this.#screen));
    return screenLayout(this.#screen, {
      verdict,
      tests: () => this.#tests(),
      failed: this.#failed,
      remarks:
        explanation === undefined ? forTeachers(evidence, origin, speech) : remarks(explanation, recording, speech),
      actions: html`${playOn} ${next && again(next, speech)} ${visit.subject === undefined ? nothing : keyed(recording, send)}`,
    });
  }

  #screenOf(visit: Visit): Screen {
    const { speech, theme, play, browse } = this;
    const shown = this.#shown;
    const moment = visit.recording.core.moment(visit.record);
    return {
      visit,
      shown,
      speech,
      theme,
      moment,
      view: visit.recording.view(visit.record, speech, moment),
      correct: this.#correct,
      runs: this.evidence.runs,
      found: this.#found,
      end: this.#end,
      isPlaying: this.#player.isPlaying,
      isMoving: this.#player.isPlaying || this.#isDragged,
      togglePlay: () => this.#togglePlay(visit),
      seek: this.#seek,
      choose: this.#choose,
      openAt: (run, time) => {
        this.#choose(run);
        if (time !== undefined) this.#seek(time);
      },
      open: this.#openPlace,
      inspect: (server) => {
        visit.server = server;
        shown.open('inspect');
      },
      goToWrite: (server, variable, upTo) => {
        visit.goToWrite(server, variable, upTo);
        shown.open('source');
      },
      browse,
      play,
    };
  }

  protected override updated(): void {
    const screen = this.#screen;
    const visit = screen?.visit;
    this.spotted({
      run: visit?.recording.run.at,
      finding: visit?.subject,
      record: visit?.record,
      at: visit?.asked?.at,
    });
    if (screen === undefined) return;
    if (this.#shown.has('beside') && !this.#isSimulated) void this.#simulate(screen.visit.recording);
    paintViews(this.renderRoot, screen);
  }
}

customElements.define('kvraft-own-result', KvraftOwnResult);
