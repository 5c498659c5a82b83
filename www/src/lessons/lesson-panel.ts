/** A lesson on the whole page: the question with its answers, and the picture beside them. Fetched on demand. */
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import type { KvraftRing } from '../cluster/ring.ts';
import type { Language } from '../i18n/translate.ts';
import { NamePointer, nameStyles } from '../panels/name-pointer.ts';
import { namesIn } from '../panels/names.ts';
import { Player } from '../player/player.ts';
import { Controls, reducedMotion } from '../screen/controls.ts';
import '../slides/labels.ts';
import '../slides/slide.ts';
import type { KvraftSlide } from '../slides/slide.ts';
import { isCommand } from '../ui/command-key.ts';
import { shared } from '../ui/shared.styles.ts';
import { spaceAfterClick } from '../ui/space-key.ts';
import { Translated } from '../ui/translated.ts';
import { onSignal, type Named } from '../ui/view-events.ts';
import { FilmRun } from './film-run.ts';
import { sayIn } from './learn-texts.ts';
import { answerRow } from './lesson-answers.ts';
import { marksOf } from './lesson-file.ts';
import { fetchLessons, type LessonEntry } from './lesson-list.ts';
import { lessonStyles } from './lesson-panel.styles.ts';
import type { LessonSession } from './lesson-session.ts';
import { cards, picturedIn, wordsOf } from './lesson-words.ts';
import { inline } from './markdown.ts';
import { ballot } from './scene-ballot.ts';
import { goroutines } from './scene-goroutines.ts';
import { labelsIn, sidePanels } from './scene-panels.ts';
import { ring, viewOf } from './scene-ring.ts';
import { sceneStyles } from './scene.styles.ts';
import type { Scene } from './scene.ts';

export interface GuideActions {
  readonly close: () => void;
  readonly open: (kind: 'lesson' | 'challenge', id: string) => void;
  readonly list: () => void;
}

export interface LessonActions extends GuideActions {
  readonly language: () => void;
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

export class KvraftLesson extends Translated {
  static override styles = [shared, nameStyles, lessonStyles, sceneStyles];
  static override properties = {
    session: { attribute: false },
    act: { attribute: false },
    lit: { state: true },
    others: { state: true },
  };

  declare session: LessonSession;
  declare act: LessonActions;
  declare lit: Named | undefined;
  declare others: readonly LessonEntry[];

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

  constructor() {
    super();
    this.others = [];
    onSignal(this, 'lab-point', ({ named }) => (this.lit = named));
    void fetchLessons().then((others) => (this.others = others));
  }

  override connectedCallback(): void {
    super.connectedCallback();
    const { signal } = (this.#connected = new AbortController());
    this.ownerDocument.addEventListener('keydown', this.#onKey, { signal });
    spaceAfterClick(this, () => () => this.#controls.actions.play?.(1), signal);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#connected.abort();
    this.#run.playback.stop();
  }

  get #phase(): Scene['phase'] {
    return this.session.chosen === undefined ? 'open' : this.#run.seen ? 'told' : 'playing';
  }

  get #scene(): Scene {
    const { session, t, lit } = this;
    return { session, t, lit, phase: this.#phase, ...session.film.at(this.#run.now) };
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
    const recalled = this.others.find(({ id }) => id === session.block?.from);
    const pictured = picturedIn(scene);
    const plain = (text: string): unknown => this.#names.mark(text, namesIn(text, pictured));
    const [headline, words, premise] = wordsOf(scene, this.language, recalled?.title[this.language], plain);
    const { t, act } = this;
    const { parts, title } = session.lesson;
    const { labels, steps } = labelsIn(scene, session.block?.ballot === undefined ? undefined : false).beside;
    const top = { list: t('learn.label'), title, close: sayIn(this)('close'), step: session.step, steps: parts.length };
    return html`<kvraft-slide .top=${top} .act=${{ ...act, go: (step: number) => session.go(step) }}>
      <div class="words" tabindex="0" role="group" aria-label=${session.lesson.title} data-testid="lesson-words" data-phase=${scene.phase}>
        <div id="premise" class="text">${premise}</div>
        <h2 tabindex="-1" aria-describedby="premise text">${inline(headline, plain)}</h2>
        <div id="text" class="text" aria-live="polite">${words}</div>
      </div>
      <div class="stage ${recalled === undefined ? '' : 'aside'} ${session.block?.pick === undefined ? '' : 'picks'}" .style=${`--rows:${scene.shot.servers.length}`}>
        ${guard([scene.shot, scene.phase, scene.t, scene.lit, session.lesson, session.step, session.picked], () => cards(scene) ?? ballot(scene) ?? goroutines(scene) ?? [ring(scene), sidePanels(scene)])}
        <kvraft-labels .labels=${labels} .steps=${steps} ?hidden=${steps.length === 0}></kvraft-labels>
      </div>
      <div class="reply" @click=${ONLY_FIRST_CLICKS}>
        <div class="answers">${answerRow(scene)}</div>
        <div class="ways">${this.#ways()}</div>
      </div>
      ${this.#time(scene)}
    </kvraft-slide>`;
  }

  /** The buttons that lead on from here. */
  #ways(): readonly (TemplateResult | typeof nothing)[] {
    const { session, act, others } = this;
    const { block } = session;
    const say = sayIn(this);
    const button = (id: string, look: string, text: string, run: () => void): TemplateResult =>
      html`<button class=${look} data-testid="lesson-${id}" @click=${run}>${text}</button>`;
    const back = session.step === 0 ? nothing : button('back', 'plain', say('back'), () => session.back());
    const again = button('again', 'plain', say('again'), () => session.again());
    if (block === undefined) {
      const next = others[others.findIndex(({ id }) => id === session.id) + 1];
      const build = button('build', 'plain', say('build'), () => location.assign('#build'));
      if (next === undefined) return [back, again, build, button('others', 'primary', say('others'), act.list)];
      const title = next.title[this.language] ?? next.title['en'] ?? next.id;
      return [back, again, next.id.startsWith('lab-') ? build : nothing, button('next', 'primary', say('next', { title }), () => act.open('lesson', next.id))];
    }
    const go = button('go', 'primary', say('continue'), () => this.#forward());
    if (this.#phase === 'playing') return [back, nothing, button('skip', '', say('skip'), () => this.#forward())];
    const undo = session.acts.length === 0 ? nothing : button('undo', 'plain', say('undo'), () => session.undoActs());
    if (this.#phase === 'open') return [back, undo, block.kind === 'run' ? go : button('show', 'plain', say('show'), () => session.choose())];
    if (session.strayed) return [back, again, go];
    const rule = say(session.broken === undefined ? 'without' : 'without.back');
    return [back, block.without === undefined ? nothing : button('rule', '', rule, () => session.switchRule()), go];
  }

  /** The film's controls, and the marked moments so far. */
  #time({ session, shot, phase }: Scene): TemplateResult {
    const say = sayIn(this);
    const known = session.block?.kind === 'order' && phase === 'open' ? session.placed : shot.marks.length;
    return html`<div class="time">
      ${this.#controls.transport(['play'])}
      <ol class="marks">${marksOf(session.lesson.parts).map((mark, at) => html`<li class=${at < known ? 'known' : ''}>${at < known ? mark : at + 1}</li>`)}</ol>
      <button class="plain" data-testid="lesson-experiment" title=${say('experiment.note')} @click=${() => this.act.experiment(session)}>
        ${say('experiment')}
      </button>
    </div>`;
  }

  #forward(): void {
    if (this.#phase === 'told') this.session.next();
    else if (this.#phase === 'playing') this.#run.seek(Infinity);
    else if (this.session.block?.kind === 'run') this.session.choose();
  }

  /** Digits answer, Space pauses, and arrows and page keys turn the steps; not in a field or a dialog. */
  readonly #onKey = (event: KeyboardEvent): void => {
    if (!isCommand(event)) return;
    const isIn = (selector: string): boolean => event.composedPath().some((each) => each instanceof Element && each.matches(selector));
    const isElsewhere = isIn(event.key.startsWith('Page') ? '[popover]' : 'input, [popover]');
    if (isElsewhere || event.defaultPrevented || !this.checkVisibility()) return;
    const { session } = this;
    const answer = Number(event.key) - 1;
    // A presenter's remote has only the page keys, so PageDown also shows the answer to a question.
    if (event.key === 'PageDown' && this.#phase === 'open') session.choose();
    else if (event.key === 'ArrowRight' || event.key === 'PageDown') this.#forward();
    else if (event.key === 'ArrowLeft' || event.key === 'PageUp') session.back();
    else if (event.key === ' ' && !isIn('button, [role=button], a')) this.#controls.actions.play?.(1);
    else if (session.block?.answers[answer] !== undefined && session.block.pick === undefined) session.choose(answer);
    else return;
    event.preventDefault();
  };

  protected override updated(): void {
    const scene = this.#scene;
    const picture = this.renderRoot.querySelector<KvraftRing>('kvraft-ring');
    if (picture !== null) picture.still = scene.time === this.session.film.last.view.now;
    picture?.paint(viewOf(scene), scene.time);
    this.#controls.showMarks();
    this.#controls.showTime();
    this.#placeFocus();
  }

  /** The pressed button is gone or has another meaning, so keyboards and screen readers continue at the new headline. */
  #placeFocus(): void {
    const { id, step, placed } = this.session;
    const place = `${id} ${step} ${placed} ${this.#phase}`;
    if (place === this.#focused) return;
    this.#focused = place;
    const slide = this.renderRoot.querySelector<KvraftSlide>('kvraft-slide');
    // The slider of the steps keeps the focus, so that its keys go on working.
    if (this.#phase === 'playing' || slide?.shadowRoot?.activeElement?.localName === 'input') return;
    // The headline is not displayed before the frame has rendered its slot.
    void slide?.updateComplete.then(() => this.renderRoot.querySelector('h2')?.focus());
  }
}

customElements.define('kvraft-lesson', KvraftLesson);
