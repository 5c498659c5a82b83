/** A lesson on the whole page: the question with its answers, and the picture beside them. Fetched on demand. */
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import type { KvraftRing } from '../cluster/ring.ts';
import { termMarker } from '../glossary/term.ts';
import type { Language } from '../i18n/translate.ts';
import { BUILD } from '../ui/room-address.ts';
import { NamePointer, nameStyles } from '../panels/name-pointer.ts';
import { namesIn } from '../panels/names.ts';
import type { ActionRuns } from '../player/actions.ts';
import { Player } from '../player/player.ts';
import type { Playback } from '../run/playback.ts';
import { Controls, reducedMotion } from '../screen/controls.ts';
import '../glossary/lab-words.ts';
import '../slides/labels.ts';
import '../panels/stepper.ts';
import type { StepActions, Steps } from '../panels/stepper.ts';
import { isCommand } from '../ui/command-key.ts';
import { shared } from '../ui/shared.styles.ts';
import { Translated } from '../ui/translated.ts';
import { onSignal, type Named } from '../ui/view-events.ts';
import { FilmRun } from './film-run.ts';
import { sayIn } from './learn-texts.ts';
import { answerRow } from './lesson-answers.ts';
import { inLanguage, type LessonEntry } from './lesson-list.ts';
import { offerList, offerStyles } from './lesson-offers.ts';
import { lessonStyles } from './lesson-panel.styles.ts';
import type { LessonSession } from './lesson-session.ts';
import { cards, mistakeOf, picturedIn, stepLabels, violationIn, wordsOf } from './lesson-words.ts';
import { inline, type Plain } from './markdown.ts';
import { ballot } from './scene-ballot.ts';
import { goroutines } from './scene-goroutines.ts';
import { hasRing, labelsIn, sidePanels } from './scene-panels.ts';
import { ring, viewOf } from './scene-ring.ts';
import { sceneStyles } from './scene.styles.ts';
import type { Scene } from './scene.ts';

export interface GuideActions {
  readonly close: () => void;
  readonly open: (kind: 'lesson' | 'scenario' | 'challenge', id: string, step?: number) => void;
  readonly list: () => void;
}

export interface LessonActions {
  /** The ways to the rest of the page. A lesson in someone else's page has none. */
  readonly page?: GuideActions;
  /** Called when the step may have changed. */
  readonly moved: () => void;
  /** Opens the moment that is shown in the page. */
  readonly experiment: (session: LessonSession) => void;
}

/** The second click of a double click would press whatever has taken the button's place, and might reveal an answer. */
const ONLY_FIRST_CLICKS = {
  capture: true,
  handleEvent: (event: MouseEvent) => 1 < event.detail && event.stopPropagation(),
};

const SMALL = matchMedia('(max-width: 599px) and (max-height: 760px)');

export class KvraftLesson extends Translated {
  static override styles = [shared, nameStyles, lessonStyles, sceneStyles, offerStyles];
  static override properties = {
    session: { attribute: false },
    act: { attribute: false },
    lit: { state: true },
  };

  declare session: LessonSession;
  declare act: LessonActions;
  declare lit: Named | undefined;

  readonly #run = new FilmRun();
  readonly #controls = new Controls(this, new Player(this.#run));
  readonly #names = new NamePointer(this);
  #connected = new AbortController();
  #spoken: Language = 'en';
  /** The step at the last update, and whether the reader has answered it since it was entered. */
  #step = -1;
  #isFresh = false;
  /** The step and phase for which the focus was last placed. */
  #focused = '';
  /** Whether the reader's latest click or focus was in the lesson. */
  #isInUse = false;

  constructor() {
    super();
    onSignal(this, 'lab-point', ({ named }) => (this.lit = named));
  }

  override connectedCallback(): void {
    super.connectedCallback();
    const { signal } = (this.#connected = new AbortController());
    (this.#isEmbedded ? this : this.ownerDocument).addEventListener('keydown', this.#onKey as EventListener, { signal });
    SMALL.addEventListener('change', () => this.requestUpdate(), { signal });
    for (const type of ['pointerdown', 'focusin']) {
      const note = (event: Event): unknown => (this.#isInUse = event.composedPath().includes(this));
      this.ownerDocument.addEventListener(type, note, { signal, capture: true });
    }
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#connected.abort();
    this.#run.playback.stop();
  }

  /** The effects of the keys that a lesson shares with slides. */
  get actions(): ActionRuns {
    return { play: this.#play, ...this.#controls.find('kvraft-stepper')?.actions };
  }

  get playback(): Playback {
    return this.#run.playback;
  }

  get #isEmbedded(): boolean {
    return this.act.page === undefined;
  }

  get #phase(): Scene['phase'] {
    return this.session.chosen === undefined ? 'open' : this.#run.seen ? 'told' : 'playing';
  }

  get #scene(): Scene {
    const { session, t, lit } = this;
    return { session, t, lit, isSmall: SMALL.matches, phase: this.#phase, ...session.film.at(this.#run.now) };
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    const { session } = this;
    if (changed.has('session')) {
      this.#step = -1;
      this.#spoken = this.language;
      session.onchange = () => {
        this.requestUpdate();
        this.act.moved();
      };
    }
    if (this.language !== this.#spoken) {
      this.#spoken = this.language;
      void session.speak(this.language).catch(() => undefined);
    }
    this.#direct();
  }

  /** Starts the film that is due, and passes over moments at which there is nothing to read. */
  #direct(): void {
    const { session } = this;
    const { block, step } = session;
    if (step !== this.#step || session.chosen === undefined) [this.#step, this.#isFresh] = [step, session.chosen === undefined];
    if (block?.kind === 'run' && 0 < step && session.lesson.parts[step]?.text.length === 0) session.choose();
    const isNews = this.#isFresh || session.broken !== undefined;
    this.#run.load(session.film, isNews && block?.ballot === undefined && !reducedMotion.matches);
    const hasResult = block?.headline !== undefined || block?.question !== undefined || session.strayed;
    if (this.#phase !== 'told' || hasResult || !this.#isFresh) return;
    session.next();
    this.#direct();
  }

  override render(): TemplateResult {
    const { session } = this;
    const scene = this.#scene;
    const recalled = session.list.find(({ id }) => id === session.block?.from);
    const pictured = picturedIn(scene);
    const markTerms = termMarker();
    const plain: Plain = (text, isBold) => this.#names.mark(text, namesIn(text, pictured), (piece) => markTerms(piece, isBold));
    const [headline, words, premise] = wordsOf(scene, this.language, recalled && inLanguage(recalled.title, this.language), plain);
    const { labels, steps } = labelsIn(scene, session.block?.ballot === undefined ? undefined : false).beside;
    return html`<div class="words" tabindex="0" role="group" aria-label=${session.lesson.title} data-testid="lesson-words" data-phase=${scene.phase}>
        <div id="premise" class="text">${mistakeOf(session, this.language)}${premise}</div>
        <h2 tabindex="-1" aria-describedby="premise text">${inline(headline, plain)}</h2>
        <div id="text" class="text" aria-live="polite">${words}</div>
      </div>
      <div class="extras" @click=${ONLY_FIRST_CLICKS}>${this.#labWords(scene)} ${this.#offers()} ${violationIn(scene)}</div>
      <div class="stage ${recalled === undefined ? '' : 'aside'} ${session.block?.pick === undefined ? '' : 'picks'} ${this.#entryAtEnd?.offers ? 'below-offers' : ''} ${3 < scene.shot.servers.length ? 'many' : ''}" .style=${`--rows:${scene.shot.servers.length}`}>
        ${guard([scene.shot, scene.phase, scene.t, scene.lit, scene.isSmall, session.lesson, session.step, session.picked], () => cards(scene) ?? ballot(scene) ?? goroutines(scene) ?? [hasRing(scene) ? ring(scene) : nothing, sidePanels(scene)])}
        <kvraft-labels .labels=${labels} .steps=${steps} ?hidden=${steps.length === 0}></kvraft-labels>
      </div>
      <div class="foot">
        <div class="answers" @click=${ONLY_FIRST_CLICKS}>${answerRow(scene)}</div>
        ${this.#stepper(scene)}
      </div>`;
  }

  /** The fold waits for the explanation, because it would give the answer away. */
  #labWords({ session: { block, broken, strayed }, phase }: Scene): unknown {
    const isDue = block?.question === undefined || (phase === 'told' && broken === undefined && !strayed);
    return block?.lab !== undefined && isDue ? html`<kvraft-lab-words ?stored=${!this.#isEmbedded}>${inline(block.lab)}</kvraft-lab-words>` : nothing;
  }

  /** The lesson's entry in the list; undefined before the last step. */
  get #entryAtEnd(): LessonEntry | undefined {
    const { block, list, id } = this.session;
    return block === undefined ? list.find((each) => each.id === id) : undefined;
  }

  /** What this step offers beside Back and Next. */
  #offers(): unknown {
    const { session } = this;
    const { block } = session;
    const say = sayIn(this);
    const button = (id: string, look: string, text: string, run: () => void): TemplateResult =>
      html`<button class=${look} data-testid="lesson-${id}" @click=${run}>${text}</button>`;
    const again = button('again', 'plain', say('again'), () => session.again());
    if (block === undefined) {
      const [entry, { page }] = [this.#entryAtEnd, this.act];
      const { skipped } = session;
      const toSkipped = skipped === undefined ? nothing : button('skipped', '', say('skipped', { number: skipped + 1 }), () => session.go(skipped));
      return page && [toSkipped, entry && offerList(entry, this.language, page), again];
    }
    if (this.#phase === 'playing') return nothing;
    if (this.#phase === 'open') return session.acts.length === 0 ? nothing : button('undo', 'plain', say('undo'), () => session.undoActs());
    if (session.strayed) return again;
    const change = block.bug === undefined ? 'without' : 'fix';
    const rule = say(session.broken === undefined ? change : `${change}.back`);
    return (block.without ?? block.bug) === undefined ? nothing : button('rule', '', rule, () => session.switchRule());
  }

  /** Where the main button leads at the end: from the course to Build, otherwise to the next lesson of the list, if there is a page. */
  #onward(): { readonly text: string; readonly go: () => void } {
    const [{ list, id }, { page }] = [this.session, this.act];
    const say = sayIn(this);
    if (page === undefined) return { text: say('again'), go: () => this.session.again() };
    const at = list.findIndex((each) => each.id === id);
    if (list[at]?.track === 'final') return { text: say('build'), go: () => location.assign(BUILD) };
    const next: LessonEntry | undefined = at < 0 ? undefined : list[at + 1];
    if (next === undefined) return { text: say('others'), go: page.list };
    return { text: say('next', { title: inLanguage(next.title, this.language) || next.id }), go: () => page.open('lesson', next.id) };
  }

  #stepper(scene: Scene): TemplateResult {
    const { session, act } = this;
    const { step, block } = session;
    const { playback, isReady } = this.#run;
    const steps: Steps = {
      count: session.lesson.parts.length,
      at: step,
      labels: stepLabels(scene),
      ways: { back: 0 < step, next: block !== undefined },
      nextText: this.#nextText(),
      playback: playback.playing ? 'playing' : isReady ? 'paused' : 'empty',
    };
    const actions: StepActions = {
      go: (to) => session.go(to),
      move: (way) => (way < 0 ? session.back() : this.#forward()),
      onward: this.#onward().go,
      play: this.#play,
      experiment: () => act.experiment(session),
    };
    return html`<kvraft-stepper .steps=${steps} .act=${actions}></kvraft-stepper>`;
  }

  #nextText(): string | undefined {
    const { block } = this.session;
    const say = sayIn(this);
    if (block !== undefined) {
      if (this.#phase === 'playing') return say('skip');
      return this.#phase === 'open' && block.kind !== 'run' ? say('show') : undefined;
    }
    return this.#onward().text;
  }

  readonly #play = (): void => void this.#controls.actions.play?.(1);

  #forward(): void {
    if (this.#phase === 'told') this.session.next();
    else if (this.#phase === 'playing') this.#run.seek(Infinity);
    else this.session.choose();
  }

  /** Digits answer; not in a field or a dialog. */
  readonly #onKey = (event: KeyboardEvent): void => {
    const { session } = this;
    const answer = Number(event.key) - 1;
    if (session.block?.answers[answer] === undefined || session.block.pick !== undefined) return;
    const isElsewhere = event.composedPath().some((each) => each instanceof Element && each.matches('input, dialog, [popover]'));
    if (!isCommand(event) || isElsewhere || event.defaultPrevented || !this.checkVisibility()) return;
    session.choose(answer);
    event.preventDefault();
  };

  protected override updated(): void {
    const scene = this.#scene;
    const picture = this.renderRoot.querySelector<KvraftRing>('kvraft-ring');
    if (picture !== null) picture.still = scene.time === this.session.film.last.view.now;
    picture?.paint(viewOf(scene), scene.time);
    this.#placeFocus();
  }

  /** The pressed button is gone or has another meaning, so keyboards and screen readers continue at the new headline. */
  #placeFocus(): void {
    const { id, step, placed } = this.session;
    const place = `${id} ${step} ${placed} ${this.#phase}`;
    if (place === this.#focused) return;
    this.#focused = place;
    // Among notes, the next key would go to the page around the lesson if a button took the focus with it.
    const keepsFocus = this.#phase === 'playing' && (!this.#isEmbedded || this.renderRoot.querySelector(':focus:not(:disabled)') !== null);
    if (keepsFocus || this.#controls.find('kvraft-stepper')?.isOnTrack || (this.#isEmbedded && !this.#isInUse)) return;
    this.renderRoot.querySelector('h2')?.focus({ preventScroll: this.#isEmbedded });
  }
}

customElements.define('kvraft-lesson', KvraftLesson);
