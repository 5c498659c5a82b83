/** A lesson, or its experiment, in the frame of a figure. It renders into the element's shadow root. */
import { ContextProvider } from '@lit/context';
import { html, LitElement, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';

import type { Translate } from '../i18n/translate.ts';
import { sayIn } from '../lessons/learn-texts.ts';
import '../lessons/lesson-panel.ts';
import type { KvraftLesson, LessonActions } from '../lessons/lesson-panel.ts';
import type { LessonSession } from '../lessons/lesson-session.ts';
import { onPageKey } from '../screen/keyboard.ts';
import { showNow } from '../slides/export/still-views.ts';
import { textsContext } from '../ui/translated.ts';
import type { Problem } from './attributes.ts';
import { focusWayBack, hasPage, problemNotice, wayBack } from './figure-frame.ts';
import { lessonInFigureStyles } from './lesson-view.styles.ts';
import { nestedFigure } from './nested-figure.ts';
import { addPrintedPicture, printing, removePrintedPicture } from './printed-picture.ts';

export class LessonView extends LitElement {
  static override properties = Object.fromEntries(
    ['session', 't', 'scheme', 'problems', 'experiment'].map((name) => [name, { state: true }]),
  );

  declare session: LessonSession | undefined;
  declare t: Translate;
  declare scheme: 'light' | 'dark';
  declare problems: readonly Problem[];
  /** It takes the place of the lesson. */
  /** The link of the open experiment. */
  declare experiment: string | undefined;
  /** Whether the lesson is a teacher's file. Only then is its title the author's. */
  declare isFile: boolean;
  declare page: () => string;
  /** Called when the reader reaches the last step, once for each pass through the lesson. */
  declare finish: () => void;

  readonly #provider = new ContextProvider(this, { context: textsContext });
  #isFinished = false;
  #step = 0;

  readonly #actions: LessonActions = {
    moved: () => this.#moved(),
    experiment: (session) => {
      this.experiment = session.experiment();
      void focusWayBack(this);
    },
  };

  override connectedCallback(): void {
    super.connectedCallback();
    printing.addEventListener('beforeprint', this.#print);
    addEventListener('afterprint', this.#endPrint);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    printing.removeEventListener('beforeprint', this.#print);
    removeEventListener('afterprint', this.#endPrint);
  }

  protected override createRenderRoot(): HTMLElement {
    return this;
  }

  get #lesson(): KvraftLesson | null {
    return this.querySelector<KvraftLesson>('kvraft-lesson');
  }

  #moved(): void {
    const { step = 0, block, isVisiting } = this.session ?? {};
    if (step !== this.#step) this.#lesson?.scrollTo(0, 0);
    this.#step = step;
    // The language may have changed, and with it the title.
    this.requestUpdate();
    if (step === 0) this.#isFinished = false;
    if (block !== undefined || this.#isFinished || isVisiting) return;
    this.#isFinished = true;
    this.finish();
  }

  /** The first step has little to see until it is answered, so paper gets the last step, with the lesson's conclusion. */
  readonly #print = (): void => {
    this.performUpdate();
    const [{ session }, lesson, root] = [this, this.#lesson, this.closest<HTMLElement>('.root')];
    if (session === undefined || lesson === null || root === null || this.experiment !== undefined) return;
    const { step, chosen, acts, picked } = session;
    if (step === 0 && chosen === undefined && acts.length + picked.length === 0)
      session.preview(session.lesson.parts.length - 1);
    // That step may have other views, which must be drawn before they can be measured.
    showNow(root, lesson.playback);
    addPrintedPicture(root, lesson.playback, lesson.renderRoot);
  };

  readonly #endPrint = (): void => {
    if (this.#lesson !== null) removePrintedPicture(this.#lesson.renderRoot);
    if (this.session?.isVisiting) this.session.preview(0);
  };

  protected override willUpdate(changed: PropertyValues<this>): void {
    this.#provider.setValue(this.t);
    if (changed.has('session')) [this.experiment, this.#isFinished] = [undefined, false];
  }

  protected override render(): TemplateResult | typeof nothing {
    const { session, experiment, t, scheme } = this;
    if (session === undefined) return nothing;
    const [{ language }, page] = [t, this.page()];
    const place = { title: session.lesson.title, number: session.step + 1, all: session.lesson.parts.length };
    // The lesson stays, so that it returns as it was.
    return html`<div class="face">
      ${experiment ? wayBack(t('experiment.lesson'), t('experiment.back.lesson'), this.#back) : nothing}
      <div class="head" part="head" ?hidden=${experiment !== undefined || !this.isFile}>
        <strong class="title" part="title" data-testid="title">${session.lesson.title}</strong>
      </div>
      ${problemNotice(this.problems, language)}
      <div class="lesson" ?hidden=${experiment !== undefined} @keydown=${this.#onKey}>
        ${keyed(session, html`<kvraft-lesson .session=${session} .act=${this.#actions} .t=${t}></kvraft-lesson>`)}
      </div>
      ${experiment && nestedFigure({ scenario: `#r=${experiment}`, view: 'ring log', controls: 'full', language, scheme, page })}
      <p class="moment" aria-hidden="true">${sayIn(t)('printed', place)}</p>
    </div>`;
  }

  protected override updated(changed: PropertyValues<this>): void {
    if (!changed.has('session')) return;
    this.#lesson?.addController({ hostUpdated: () => this.#aimLinks() });
    const { styleSheet } = lessonInFigureStyles;
    if (styleSheet !== undefined) this.#lesson?.shadowRoot?.adoptedStyleSheets.push(styleSheet);
  }

  readonly #back = (): void => {
    this.experiment = undefined;
    void this.updateComplete.then(() => this.#lesson?.renderRoot.querySelector('h2')?.focus({ preventScroll: true }));
  };

  #inPage(link: string): string {
    const url = new URL(link, new URL(this.page(), this.baseURI));
    url.searchParams.set('lang', this.t.language);
    return url.href;
  }

  /** A link of the lesson opens a new tab. One that leads to KVRaft Lab stays text if no such page is known. */
  #aimLinks(): void {
    for (const link of this.#lesson?.renderRoot.querySelectorAll('a') ?? []) {
      Object.assign(link, { target: '_blank', rel: 'noopener' });
      const href = link.getAttribute('href') ?? '';
      if (!/^[?#]/.test(href)) continue;
      if (hasPage(this.page())) link.href = this.#inPage(href);
      else link.removeAttribute('href');
    }
  }

  /** Slides around a lesson have the same keys, and get them before the first step and after the last. */
  readonly #onKey = (event: KeyboardEvent): void => {
    const actions = { ...this.#lesson?.actions };
    if (this.session?.step === 0) delete actions['previous-caption'];
    if (this.session?.block === undefined) delete actions['next-caption'];
    onPageKey(event, this, actions);
  };
}

customElements.define('kvraft-lesson-figure', LessonView);
