/** The two ways to send a finding or a failed test to a TA: as text, and as one small file. */
import { LitElement, css, html, nothing, type PropertyValues, type TemplateResult } from 'lit';

import type { ExcerptView, ExplanationView } from '../../engine/evidence.ts';
import { copyText } from '../../ui/copy.ts';
import { download } from '../../ui/download.ts';
import { shared } from '../../ui/shared.styles.ts';
import { CONFIRMED } from '../command-line.ts';
import { commonStyles } from '../common.styles.ts';
import { listed, type Saying } from '../trace/joining.ts';
import type { Recording } from '../trace/recording.ts';
import { accountText, fileNameOf, findingText } from './send-text.ts';
import { type Speech } from '../speech.ts';
import { withCode } from '../../ui/with-code.ts';

const ICONS = { copy: 'M6 6h8v8H6zM3.5 10H2V2h8v1.5', save: 'M8 2v8M4.5 7L8 10.5L11.5 7M2.5 14h11' };
type Way = keyof typeof ICONS;

export class KvraftSend extends LitElement {
  static override properties = {
    recording: { attribute: false },
    explanation: { attribute: false },
    speech: { attribute: false },
    command: { attribute: false },
    done: { state: true },
    trouble: { state: true },
  };
  static override styles = [
    shared,
    commonStyles,
    css`
      :host {
        position: relative;
        display: grid;
        gap: 0.125rem;
      }
      /* Both labels share one place, so that nothing moves when a press is confirmed. */
      button span {
        display: flex;
        grid-area: 1 / 1;
        align-items: center;
        justify-content: center;
        gap: 0.375rem;
      }
      button:not(.done) span + span,
      .done span:first-child {
        opacity: 0;
      }
      button {
        display: grid;
        flex: auto;
        min-height: max(var(--target), 2.25rem);
        font-weight: 700;
      }
      .note {
        /* The buttons alone decide the width. */
        contain: inline-size;
        font-size: var(--size-1);
        overflow-wrap: anywhere;
      }
      textarea {
        min-height: 8rem;
        font-size: var(--size-1);
      }
    `,
  ];

  declare recording: Recording;
  /** Without it, the account is sent. */
  declare explanation: ExplanationView | undefined;
  declare speech: Speech;
  declare command: string | undefined;
  /** The button that confirms its press. */
  declare done: Way | undefined;
  /** Why the last press has failed, and the text if the browser has refused to copy it. */
  declare trouble: { readonly saying: Saying; readonly text?: string } | undefined;
  #excerpts: readonly ExcerptView[] = [];
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** The position of the explanation in the report; -1 for the account. */
  get #position(): number {
    return this.explanation === undefined ? -1 : this.recording.report.explanations.indexOf(this.explanation);
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (!changed.has('recording') && !changed.has('explanation')) return;
    this.#excerpts = this.recording.core.excerptsToSend(this.#position);
    this.done = this.trouble = undefined;
  }

  #confirm(way: Way): void {
    [this.done, this.trouble] = [way, undefined];
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => (this.done = undefined), CONFIRMED);
  }

  async #copy(): Promise<void> {
    const { recording, explanation, command, speech } = this;
    const { account } = recording.report;
    const text = explanation
      ? findingText(explanation, recording, command, speech)
      : account && accountText(account, recording, command, speech);
    if (text === undefined) return;
    if (await copyText(text)) return this.#confirm('copy');
    this.trouble = { saying: ({ say }) => say('send.uncopied'), text };
    await this.updateComplete;
    const field = this.renderRoot.querySelector('textarea');
    field?.focus();
    field?.select();
  }

  async #save(): Promise<void> {
    const { core, run } = this.recording;
    const { trace, why } = core.forSending(this.#position);
    this.trouble = why && { saying: ({ tell }) => tell(why) };
    if (trace === undefined) return;
    const packed = await new Response(new Blob([trace]).stream().pipeThrough(new CompressionStream('gzip'))).blob();
    download(new Blob([packed], { type: 'application/gzip' }), fileNameOf(run));
    this.#confirm('save');
  }

  override render(): TemplateResult {
    const { speech, done, trouble } = this;
    const { say } = speech;
    // Only a trace can be saved as a file.
    const { isText } = this.recording;
    const count = this.#excerpts.reduce((sum, { lines }) => sum + lines.length, 0);
    const names = listed([...new Set(this.#excerpts.map(({ file }) => file))], speech);
    const excerpts = count === 0 ? nothing : say(isText ? 'send.excerpts.text' : 'send.excerpts', { count });
    const button = (way: Way, act: () => Promise<void>): TemplateResult =>
      html`<button class=${done === way ? 'done' : ''} data-testid="own-${way}" aria-describedby="contents" @click=${act}>
        <span><svg viewBox="0 0 16 16" class="lines" aria-hidden="true"><path d=${ICONS[way]}></path></svg>${say(`send.${way}`)}</span>
        <span aria-hidden="true">✓ ${say(`send.${way}.done`)}</span>
      </button>`;
    return html`<p class="buttons">${button('copy', () => this.#copy())} ${isText ? nothing : button('save', () => this.#save())}</p>
      <p class="note muted" id="contents" data-testid="own-contents" title=${names}>${excerpts} ${isText ? nothing : say('send.prints')}</p>
      <p class=${trouble ? 'note' : 'hidden-text'} role="status" data-testid="own-sent">
        ${trouble ? withCode(trouble.saying(speech)) : done && say(`send.${done}.done`)}
      </p>
      ${trouble?.text && html`<textarea class="mono" readonly wrap="off" aria-label=${say('send.copy')} .value=${trouble.text}></textarea>`}`;
  }
}

customElements.define('kvraft-send', KvraftSend);
