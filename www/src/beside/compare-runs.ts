/** Shows a scenario with a bug beside the same scenario without it: two clusters, one clock. Fetched on demand. */
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import '../cluster/ring.ts';
import type { KvraftRing } from '../cluster/ring.ts';
import { loadCore, type Engine } from '../engine/engine.ts';
import { beside as english } from '../i18n/en/beside.ts';
import { texts } from '../i18n/texts.ts';
import { beside as chinese } from '../i18n/zh-cn/beside.ts';
import { isTextKey, timeText, type Say } from '../i18n/translate.ts';
import { namedIn } from '../narration/violation-text.ts';
import '../panels/logs.ts';
import type { LogMark } from '../panels/logs.ts';
import { fill, filled } from '../ui/fill.ts';
import type { KvraftLogs } from '../panels/logs.ts';
import '../panels/stepper.ts';
import type { StepActions, Steps } from '../panels/stepper.ts';
import { Player } from '../player/player.ts';
import { Playback, SPEED_DEFAULT, type Moment } from '../run/playback.ts';
import { Controls, reducedMotion } from '../screen/controls.ts';
import { onPageKey } from '../screen/keyboard.ts';
import { fetchScenario } from '../simulation/scenario-files.ts';
import { storyOf, textIn, type Texts } from '../simulation/scenario.ts';
import { NO_VALUES, readValues, callsOf, type Values } from '../run/values.ts';
import { dialogStyles } from '../ui/dialog.styles.ts';
import { FitText } from '../ui/fit-text.ts';
import { shared } from '../ui/shared.styles.ts';
import { briefOf } from '../panels/log-command.ts';
import { Translated } from '../ui/translated.ts';
import { signal } from '../ui/view-events.ts';
import { storyId } from '../simulation/bug-catalog.ts';
import { besideStyles } from './compare-runs.styles.ts';
import { marksOf } from './lost-entry.ts';
import { momentsOf, type PairMoment } from './pair-moments.ts';
import { PairRun } from './pair-run.ts';
import { Pair, corrected } from './paired-runs.ts';

const sayIn = texts(english, chinese);

const SIDES = ['broken', 'correct'] as const;

/** Real ms per frame for simulating ahead; and between updates of the texts. */
const SPENT = 8;
const REFRESH = 125;
/** The least number of indexes in view. */
const COLUMNS = 4;

export interface BesideWish {
  readonly bug: string;
  /** The tick at which it opens, paused. Without one, the dialog plays from the start. */
  readonly at: number | undefined;
  /** It is one of these two: a dialog of the page, or a figure in notes. */
  readonly dialog?: {
    readonly name: string;
    /** Called with the tick at which time has come to rest, and without one when it runs again. */
    readonly onrest: (tick: number | undefined) => void;
    readonly onclosed: () => void;
  };
  readonly figure?: {
    /** The number of the step at which it opens, from 1. */
    readonly slide: number | undefined;
    readonly controls: 'steps' | 'full' | 'playback' | 'none';
  };
}

/** The two runs begin when the view is connected. Throws a `LabError` if the scenario cannot be fetched. */
export async function besideView(wish: BesideWish): Promise<KvraftBeside> {
  const [core, json] = await Promise.all([loadCore(), fetchScenario(storyId(wish.bug))]);
  const broken = core.play(json);
  const story = storyOf(broken);
  const view = new KvraftBeside(new Pair(broken, core.play(corrected(json)), story?.until ?? 0), wish);
  view.about = story?.caption;
  view.speed = story?.pace ?? SPEED_DEFAULT;
  return view;
}

export class KvraftBeside extends Translated {
  static override properties = {
    ready: { state: true },
    version: { state: true },
    experiments: { state: true },
  };
  static override styles = [shared, dialogStyles, besideStyles];

  /** Whether both runs have been simulated to their end and compared. */
  declare ready: boolean;
  declare version: number;
  /** Whether the reader of a figure has left its steps. */
  declare experiments: boolean | undefined;

  /** What the bug does, in one sentence. */
  about: Texts | undefined;
  readonly pair: Pair;
  readonly #wish: BesideWish;
  readonly #run: PairRun;
  readonly #playback: Playback;
  readonly #controls: Controls;
  #values: readonly Values[] = [];
  /** The tick that the address names. */
  #rest: number | undefined;
  #refreshed = Number.NEGATIVE_INFINITY;
  #timer: ReturnType<typeof setTimeout> | undefined;
  readonly #listening = new AbortController();

  constructor(pair: Pair, wish: BesideWish) {
    super();
    this.#wish = wish;
    this.pair = pair;
    new FitText(this, '.words');
    this.ready = false;
    this.version = 0;
    this.#run = new PairRun(pair);
    this.#playback = this.#run.playback;
    this.#controls = new Controls(this, new Player(this.#run));
    this.#controls.player.onframe = (moment) => this.#frame(moment);
    this.#controls.ownActions = { reset: () => this.#run.seek(0) };
  }

  set speed(speed: number) {
    this.#playback.speed = speed;
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    // Notes may move a figure to another place.
    setTimeout(() => this.isConnected || this.#free());
  }

  #free(): void {
    if (this.#listening.signal.aborted) return;
    this.#listening.abort();
    clearTimeout(this.#timer);
    this.#playback.stop();
    this.#playback.attach(undefined);
    this.#playback.stop();
    this.pair.free();
  }

  protected override firstUpdated(): void {
    if (this.#wish.dialog === undefined) addEventListener('beforeprint', this.#print, this.#listening);
    // Pauses the page's own run.
    else signal(this, 'lab-wait', { waits: true });
    this.renderRoot.querySelector('dialog')?.showModal();
    queueMicrotask(() => this.#prepare());
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('t') && this.ready) this.#run.moments = momentsOf(this.pair, this.#say, this.t);
  }

  /** At its start, a figure has two equal halves. So paper gets the last moment. */
  readonly #print = (): void => {
    if (!this.ready || 0 < this.pair.now) return;
    const show = (step: number): void => {
      this.#run.captions.go(step);
      this.#frame({ fraction: 0, realTime: performance.now(), playing: false, hasJumped: true });
      this.performUpdate();
    };
    show(this.#run.moments.length - 1);
    addEventListener('afterprint', () => show(-1), { once: true, signal: this.#listening.signal });
  };

  #prepare(): void {
    if (this.pair.prepare(SPENT)) {
      this.version += 1;
      this.#timer = setTimeout(() => this.#prepare());
      return;
    }
    this.#run.moments = momentsOf(this.pair, this.#say, this.t);
    this.ready = true;
    const { at, figure } = this.#wish;
    this.#run.seek(at ?? this.#run.moments[(figure?.slide ?? 1) - 2]?.tick ?? 0);
    if (figure !== undefined) return;
    void this.updateComplete.then(async () => {
      if (!reducedMotion.matches && this.#wish.at === undefined) this.#playback.play();
      const bar = this.#controls.find('kvraft-transport');
      await bar?.updateComplete;
      return bar?.renderRoot.querySelector<HTMLElement>('.play')?.focus();
    });
  }

  readonly #closed = (): void => {
    signal(this, 'lab-wait', { waits: false });
    this.remove();
    this.#wish.dialog?.onclosed();
  };

  close(): void {
    this.renderRoot.querySelector('dialog')?.close();
  }

  get #say(): Say<typeof english> {
    return sayIn(this);
  }

  #frame({
    fraction,
    realTime,
    playing,
    hasJumped,
  }: Pick<Moment, 'fraction' | 'realTime' | 'playing' | 'hasJumped'>): void {
    if (!this.ready) return;
    const { pair } = this;
    const due = !playing || REFRESH <= realTime - this.#refreshed;
    if (due) {
      this.#refreshed = realTime;
      this.#values = pair.runs.map((run) => readValues(run, run.view()));
      this.version += 1;
    }
    for (const [i, run] of pair.runs.entries()) {
      const ring = this.renderRoot.querySelector<KvraftRing>(`[data-side=${SIDES[i]}] kvraft-ring`);
      const view = run.view();
      if (ring === null) continue;
      ring.still = !playing;
      ring.calm = reducedMotion.matches;
      if (hasJumped) ring.arrive();
      ring.values = this.#values[i] ?? NO_VALUES;
      if (due) fill(ring, { calls: callsOf(run, view), accused: namedIn(run.violations()[0]) });
      ring.paint(
        view,
        view.now + (pair.now < pair.until ? fraction : 0),
        playing ? this.#playback.speed : 0,
        realTime,
        due,
      );
    }
    const rest = playing ? undefined : pair.now;
    if (rest !== this.#rest) this.#wish.dialog?.onrest(rest);
    this.#rest = rest;
  }

  readonly #keydown = (event: KeyboardEvent): void => {
    const { actions } = this.#controls;
    const { back, next } = this.#steps.ways;
    // Slides around a figure get these keys before its first step and after its last.
    const { 'previous-caption': previous, 'next-caption': onward, ...others } = actions;
    const own = {
      ...others,
      ...(back && previous && { 'previous-caption': previous }),
      ...(next && onward && { 'next-caption': onward }),
    };
    if (this.ready) onPageKey(event, this, own);
    // The page behind the dialog has keys of its own.
    if (this.#wish.dialog !== undefined && event.key !== 'Escape') event.stopPropagation();
  };

  protected override updated(): void {
    if (!this.isConnected) return;
    this.#controls.showMarks();
    this.#controls.showTime();
  }

  override render(): TemplateResult {
    const { pair, ready } = this;
    const say = this.#say;
    const moment = this.#run.moments.filter(({ tick }) => tick <= pair.now).at(-1);
    const marks = ready ? marksOf(pair.broken, pair.violation, pair.lost) : [];
    const { dialog } = this.#wish;
    const content = html`<div class="words" role="status" tabindex="0">
        <p class="large ${moment === undefined || moment.name === 'parting' ? '' : 'broken'}" data-testid="beside-says">${moment?.title ?? say('same')}</p>
        <p data-testid="beside-more">${moment?.more ?? say('about', { text: this.about ? textIn(this.about, this.language) : '' })}</p>
      </div>
      ${
        ready
          ? html`<div class="pair">${this.#side(0, pair.broken, marks)} ${this.#side(1, pair.correct, litAt(marks, pair.correct))}</div>
              ${this.#foot(moment)}`
          : html`<p class="preparing muted" role="status">${say('preparing', { percent: Math.floor(100 * pair.progress) })}</p>`
      }`;
    if (dialog === undefined)
      return html`<div class="box" data-testid="beside" @keydown=${this.#keydown}>${content}</div>`;
    return html`<dialog class="box" aria-labelledby="title" data-testid="beside" @keydown=${this.#keydown} @close=${this.#closed}>
      <div class="top">
        <h2 id="title">${say('label', { name: dialog.name })}${moment && html` <span>· ${timeText(moment.tick)}</span>`}</h2>
        <button data-testid="beside-close" @click=${() => this.close()}>${say('close')}</button>
      </div>
      ${content}
    </dialog>`;
  }

  /** The first step is the start, and the others are the moments. */
  get #steps(): Steps {
    const { list, index } = this.#run.captions;
    return { count: list.length + 1, at: index + 1, ways: { back: 0 < this.pair.now, next: index + 1 < list.length } };
  }

  readonly #stepActions: StepActions = {
    go: (step) => this.#run.captions.go(step - 1),
    move: (way) => this.#run.captions.step(way, false),
    experiment: () => {
      this.experiments = true;
      void this.updateComplete.then(() =>
        this.renderRoot.querySelector<HTMLElement>('.moments button')?.focus({ preventScroll: true }),
      );
    },
  };

  #foot(moment: PairMoment | undefined): TemplateResult | typeof nothing {
    const { controls = 'full' } = this.#wish.figure ?? {};
    if (controls === 'none') return nothing;
    if (controls !== 'steps' || this.experiments) return this.#bar(moment);
    return html`<kvraft-stepper .steps=${this.#steps} .act=${this.#stepActions}></kvraft-stepper>`;
  }

  #side(i: 0 | 1, run: Engine, marks: readonly LogMark[]): TemplateResult {
    const { t } = this;
    const side = SIDES[i];
    const view = run.view();
    const judge = run.violations()[0]?.judge;
    const key = `judge.${judge}`;
    const verdict =
      judge === undefined
        ? this.#say('verdict.well')
        : this.#say('verdict.broken', { judge: isTextKey(key) ? t(key) : judge });
    // Both sides show the same indexes.
    const last = Math.max(COLUMNS, ...this.#values.flatMap(({ servers }) => servers.map((each) => each.last_index)));
    const hasStore = 0 < view.clients.length;
    const rows: Partial<KvraftLogs> = {
      view,
      marks,
      parts: hasStore ? ['log', 'stores'] : ['log'],
      stores: { servers: this.#values[i]?.servers ?? [], other: this.#values[1 - i]?.servers },
      range: { from: 1, to: last },
      notes: this.#notesOf(marks),
      read: (from, to) => (this.isConnected ? run.logs(from, to) : undefined),
    };
    return html`<section aria-label=${this.#say(side)} data-side=${side} .style=${`--servers: ${view.servers.length}`}>
      <div class="head">
        <h3>${this.#say(side)}</h3>
        <span class="verdict ${judge === undefined ? '' : 'broken'}" data-testid=${`verdict-${side}`}>${verdict}</span>
      </div>
      <div class="state" data-label=${this.#say(side)}>
        <kvraft-ring .acts=${false} .hides=${hasStore ? ['values'] : []}></kvraft-ring>
      </div>
      <kvraft-logs plain ${filled<KvraftLogs>(rows)}></kvraft-logs>
    </section>`;
  }

  #notesOf(marks: readonly LogMark[]): ReadonlyMap<number, string> {
    const lacking = marks.filter(({ kind }) => kind === 'lacks');
    return new Map(
      lacking.map(({ server, entry }) => [
        server,
        this.#say('lacks', { command: entry ? briefOf(entry).text || entry.text : '' }),
      ]),
    );
  }

  #bar(current: PairMoment | undefined): TemplateResult {
    return html`<div class="bar" role="group" aria-label=${this.#say('time')}>
      ${this.#controls.transport(['reset', 'back', 'play', 'step'])}
      <div class="moments">
        ${this.#run.moments.map(
          (
            { name, tick },
            i,
          ) => html`<button data-testid=${`go-${name}`} aria-current=${name === current?.name} title=${timeText(tick)} @click=${() => this.#run.captions.go(i)}>
            ${i + 1}. ${this.#say(`moment.${name}`)}
          </button>`,
        )}
      </div>
    </div>`;
  }
}

/** Tints in the correct run the places that are marked in the other, where it has an entry. */
function litAt(marks: readonly LogMark[], correct: Engine): readonly LogMark[] {
  const { servers } = correct.view();
  return marks.flatMap(({ server, index = 0 }) =>
    index <= (servers[server - 1]?.lastIndex ?? 0) ? [{ kind: 'lit', server, index }] : [],
  );
}

customElements.define('kvraft-beside', KvraftBeside);
