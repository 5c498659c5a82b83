/** A plain figure with its questions. An answer is hidden until the reader opens it, and prints on a sheet of its own. */
import { html, LitElement, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';

import { shared } from '../ui/shared.styles.ts';
import { tokens } from '../ui/tokens.ts';
import { sayIn } from './answer-texts.ts';
import { answerStyles, pictureView } from './answer-views.ts';
import { plainStyles } from './plain-view.styles.ts';
import type { Question, Subject } from './subject.ts';
import type { Look } from './svg-text.ts';
import { unusedText } from './unused-texts.ts';

export class KvraftPlain extends LitElement {
  static override properties = Object.fromEntries(
    ['subject', 'questions', 'look', 'notices', 'player', 'watched'].map((name) => [name, { state: true }]),
  );
  static override styles = [shared, tokens, answerStyles, plainStyles];

  declare subject: Subject | undefined;
  declare questions: readonly Question[];
  declare look: Look;
  /** Warnings for the author. */
  declare notices: readonly string[];
  /** Draws the run of a scenario file. */
  declare player: (scenario: string) => TemplateResult;
  /** Reads the figure's caption; empty if it has none. */
  declare caption: () => string;
  /** The scenario file that plays in place of the questions. */
  declare watched: string | undefined;

  /** The button that began the run. It gets the focus back. */
  #opener: Element | null | undefined;
  #opened: readonly Question[] = [];

  renderNow(): void {
    this.requestUpdate();
    this.performUpdate();
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('subject')) this.watched = undefined;
    this.toggleAttribute('transparent', this.subject !== undefined && this.look.ground === 'transparent');
    // The event `toggle` comes a task late, for which printing does not wait.
    const all = changed.has('subject') ? [] : this.renderRoot.querySelectorAll<HTMLElement>('details[open]');
    this.#opened = [...all].map(({ dataset }) => dataset['question'] as Question);
  }

  protected override render(): unknown {
    const { subject, look, watched } = this;
    if (subject === undefined) return nothing;
    const say = sayIn(look);
    const unused = unusedText(subject.premises, look.language);
    const advice =
      subject.premises.unused.length === 0
        ? []
        : [say(subject.premises.servers === 0 ? 'advice.history' : 'advice.logs')];
    const notices = [...this.notices, ...(unused.length === 0 ? [] : [[...unused, ...advice].join(' ')])];
    const opened = this.questions.filter((question) => this.#opened.includes(question));
    const answer = (question: Question): TemplateResult => subject.answer(question, look, this.#watch);
    const asked = (
      question: Question,
    ): TemplateResult => html`<details data-question=${question} @toggle=${() => this.requestUpdate()}>
      <summary>${say(`ask.${question}`)}</summary>
      <div>${opened.includes(question) ? answer(question) : nothing}</div>
    </details>`;
    const printed = (question: Question): TemplateResult => html`<h3>${say(`ask.${question}`)}</h3>${answer(question)}`;
    return html`<div class="question ${watched === undefined ? '' : 'watching'}">
        ${pictureView(subject.picture(look), look.language)}
        <slot></slot>
        ${notices.map((notice) => html`<p class="notice" role="alert" data-testid="notice">${notice}</p>`)}
        ${keyed(subject, this.questions.map(asked))}
      </div>
      ${watched === undefined ? nothing : this.#run(watched)}
      ${opened.length === 0 ? nothing : html`<div class="sheet">${this.#sheetHead(subject)}${opened.map(printed)}</div>`}`;
  }

  /** A sheet of answers names its figure by the caption, or else by the picture. */
  #sheetHead(subject: Subject): TemplateResult {
    const [{ look }, name] = [this, this.caption()];
    if (name !== '') return html`<h2>${sayIn(look)('sheet', { name })}</h2>`;
    return html`<h2>${sayIn(look)('sheet.unnamed')}</h2>${pictureView(subject.picture(look), look.language)}`;
  }

  #run(scenario: string): TemplateResult {
    return html`<div class="run">
      <button type="button" class="back" @click=${this.#back}>← ${sayIn(this.look)('back')}</button>
      ${this.player(scenario)}
    </div>`;
  }

  readonly #watch = (scenario: string): void => {
    this.#opener = this.shadowRoot?.activeElement;
    this.watched = scenario;
    this.renderNow();
    this.renderRoot.querySelector<HTMLElement>('.back')?.focus();
  };

  readonly #back = (): void => {
    this.watched = undefined;
    this.renderNow();
    if (this.#opener instanceof HTMLElement) this.#opener.focus();
  };
}

customElements.define('kvraft-plain', KvraftPlain);
