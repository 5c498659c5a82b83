/** A lesson, or its experiment, in the frame of a figure. It renders into the element's shadow root. */
import { ContextProvider } from '@lit/context';
import { css, html, LitElement, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';

import type { Translate } from '../i18n/translate.ts';
import '../lessons/lesson-panel.ts';
import type { KvraftLesson, LessonActions } from '../lessons/lesson-panel.ts';
import type { LessonSession } from '../lessons/lesson-session.ts';
import { isTyping, onPageKey } from '../screen/keyboard.ts';
import { textsContext } from '../ui/translated.ts';
import type { Problem } from './attributes.ts';
import { focusWayBack, hasPage, pageLink, problemNotice, wayBack } from './figure-frame.ts';
import { nestedFigure } from './nested-figure.ts';

export const lessonViewStyles = css`
  /* The build makes the lesson's styles ask this box for the size that they ask of the page's window. */
  .lesson {
    --edge: 14px;
    display: grid;
    flex: 1;
    min-height: 0;
    overflow: hidden auto;
    container: lesson / size;
  }
  @media print {
    .lesson {
      container-type: inline-size;
      print-color-adjust: exact;
      -webkit-print-color-adjust: exact;
      overflow: visible;
    }
  }
`;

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
  /** Whether the lesson is a teacher's file, which the page does not have. */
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

  protected override createRenderRoot(): HTMLElement {
    return this;
  }

  get #lesson(): KvraftLesson | null {
    return this.querySelector<KvraftLesson>('kvraft-lesson');
  }

  #moved(): void {
    const { step = 0, block } = this.session ?? {};
    if (step !== this.#step) this.querySelector('.lesson')?.scrollTo(0, 0);
    this.#step = step;
    // The language may have changed, and with it the title.
    this.requestUpdate();
    if (step === 0) this.#isFinished = false;
    if (block !== undefined || this.#isFinished) return;
    this.#isFinished = true;
    this.finish();
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    this.#provider.setValue(this.t);
    if (changed.has('session')) [this.experiment, this.#isFinished] = [undefined, false];
  }

  protected override render(): TemplateResult | typeof nothing {
    const { session, experiment, t, scheme } = this;
    if (session === undefined) return nothing;
    const [{ language }, page] = [t, this.page()];
    const address = (): string => this.#inPage(`?lesson=${session.id}&step=${session.step + 1}`);
    // The lesson stays, so that it returns as it was.
    return html`<div class="face">
      ${experiment ? wayBack(t('experiment.lesson'), t('experiment.back.lesson'), this.#back) : nothing}
      <div class="head" part="head" ?hidden=${experiment !== undefined}>
        <strong class="title" part="title" data-testid="title">${session.lesson.title}</strong>
        ${hasPage(page) && !this.isFile ? pageLink(page, address, language) : nothing}
      </div>
      ${problemNotice(this.problems, language)}
      <div class="lesson" ?hidden=${experiment !== undefined} @keydown=${this.#onKey} @keyup=${keepTyping} @keypress=${keepTyping}>
        ${keyed(session, html`<kvraft-lesson .session=${session} .act=${this.#actions} .t=${t}></kvraft-lesson>`)}
      </div>
      ${experiment && nestedFigure({ scenario: `#r=${experiment}`, view: 'ring log', controls: 'full', language, scheme, page })}
    </div>`;
  }

  protected override updated(changed: PropertyValues<this>): void {
    if (changed.has('session')) this.#lesson?.addController({ hostUpdated: () => this.#aimLinks() });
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
    if (isTyping(event) || event.defaultPrevented || event.key === ' ') event.stopPropagation();
  };
}

const keepTyping = (event: Event): unknown => isTyping(event) && event.stopPropagation();

customElements.define('kvraft-lesson-figure', LessonView);
