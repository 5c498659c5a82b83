/** A file that was read: the answer for one of its runs on the screen of the laboratory, or the sum of all runs. */
import { html, LitElement, nothing, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { keyed } from 'lit/directives/keyed.js';

import type { DiagnosisView, Evidence, JudgedRun } from '../../engine/evidence.ts';
import { Player } from '../../player/player.ts';
import { Controls } from '../../screen/controls.ts';
import { onPageKey } from '../../screen/keyboard.ts';
import { isCommand } from '../../ui/command-key.ts';
import { layoutStyles } from '../../ui/layout.styles.ts';
import { paneStyles } from '../../ui/panes.styles.ts';
import { shared } from '../../ui/shared.styles.ts';
import { ShownPanels } from '../../ui/shown-panels.ts';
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
import { RecordedRun } from '../recorded/recorded-run.ts';
import { accountVerdict, balance, findingVerdict, remarks, testName } from '../finding/verdict.ts';
import { viewsStyles } from '../recorded/views.styles.ts';
import { paintViews } from '../recorded/views.ts';
import { Visit } from '../trace/visit.ts';

const isInDialog = (event: Event): boolean =>
  event.composedPath().some((each) => each instanceof Element && each.matches('dialog, [popover]'));

/** The way in which an arrow key moves through the run; undefined if the key is meant for something else. */
function wayOf(event: KeyboardEvent): 1 | -1 | undefined {
  const { key, shiftKey, defaultPrevented } = event;
  const [target] = event.composedPath();
  if (defaultPrevented || !isCommand(event) || shiftKey || !(target instanceof Element)) return undefined;
  if (
    isInDialog(event) ||
    target.matches('input, select, textarea') ||
    (target.matches('.scroll') && target.clientWidth < target.scrollWidth)
  )
    return undefined;
  return key === 'ArrowRight' ? 1 : key === 'ArrowLeft' ? -1 : undefined;
}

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
  #found: readonly Found[] = [];
  /** Null if the run has none. It is made when it is first shown. */
  #correct: CorrectRun | null | undefined;
  #isSimulated = false;
  #failed = 0;
  #screen: Screen | undefined;
  readonly #shown = new ShownPanels<Panel>(this, { fixed: [], switches: [] });
  readonly #run = new RecordedRun();
  readonly controls: Controls = new Controls(this, new Player(this.#run));

  constructor() {
    super();
    new CurrentRows(this);
    this.addEventListener('lab-select', (event) => event.stopPropagation());
    this.controls.player.onframe = () => this.checkVisibility() || this.#run.playback.pause();
  }

  /** The open run; undefined for the sum of all runs. */
  get #visit(): Visit | undefined {
    return this.#run.visit;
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
    if (this.#visit === undefined || !this.checkVisibility()) return;
    const [way, { 'previous-caption': _back, 'next-caption': _next, ...others }] = [
      wayOf(event),
      this.controls.actions,
    ];
    if (way === undefined) return isInDialog(event) ? undefined : onPageKey(event, this, others);
    event.preventDefault();
    this.#visit.move(way);
  };

  protected override willUpdate(): void {
    this.#run.speech = this.speech;
    this.#run.otherEnd = (this.#shown.has('beside') && this.#correct?.until) || 0;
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
    this.controls.player.drag(false);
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
    this.#run.open(run && new Recording(this.evidence, run));
    this.#found = this.#visit === undefined ? [] : findingsOf(this.evidence, this.#visit.recording);
    this.#correct = undefined;
    this.#isSimulated = false;
  }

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
    const place = { step: visit.step + 1, steps: visit.steps.length };
    const count =
      visit.step < 0
        ? nothing
        : html`<small slot="clock" data-testid="own-count">${speech.say('story.count', place)}</small>`;
    const by = visit.explanation === undefined ? 'line' : 'step';
    const labels = { 'previous-caption': speech.say(`go.back.${by}`), 'next-caption': speech.say(`go.next.${by}`) };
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
      end: this.#run.end,
      isMoving: this.#run.playback.playing || this.controls.player.isDragged,
      transport: html`<div class="transport">${this.controls.transport(['previous-caption', 'play', 'next-caption'], count, labels)}</div>`,
      seek: this.#run.seek,
      choose: this.#choose,
      openAt: (run, time) => {
        this.#choose(run);
        if (time !== undefined) this.#run.seek(time);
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
    this.controls.showMarks({ cause: visit?.explanation?.class === 'broken-promise' ? visit.firstStep : undefined });
    this.controls.showTime();
  }
}

customElements.define('kvraft-own-result', KvraftOwnResult);
