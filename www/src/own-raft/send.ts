/** The two ways to send a finding or a failed test to a TA: as text, and as one small file. */
import { LitElement, css, html, nothing, type PropertyValues, type TemplateResult } from 'lit';

import type { ExcerptView, ExplanationView } from '../engine/evidence.ts';
import { copyText } from '../ui/copy.ts';
import { download } from '../ui/download.ts';
import { shared } from '../ui/shared.styles.ts';
import { commonStyles } from './common.styles.ts';
import { listed, type Saying } from './joining.ts';
import type { Recording } from './recording.ts';
import { accountText, fileNameOf, findingText } from './send-text.ts';
import { withCode, type Speech } from './speech.ts';

const ICONS = { copy: 'M6 6h8v8H6zM3.5 10H2V2h8v1.5', save: 'M8 2v8M4.5 7L8 10.5L11.5 7M2.5 14h11' };

export class KvraftSend extends LitElement {
  static override properties = {
    recording: { attribute: false },
    explanation: { attribute: false },
    speech: { attribute: false },
    command: { attribute: false },
    said: { state: true },
    uncopied: { state: true },
  };
  static override styles = [
    shared,
    commonStyles,
    css`
      :host {
        display: grid;
        gap: 0.125rem;
      }
      button {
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
  /** What the last press has done. */
  declare said: Saying | undefined;
  /** The text, if the browser has refused to copy it. */
  declare uncopied: string | undefined;
  /** The position of the explanation in the report; -1 for the account. */
  #position = -1;
  #excerpts: readonly ExcerptView[] = [];

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (!changed.has('recording') && !changed.has('explanation')) return;
    const {
      recording: { core },
      explanation,
    } = this;
    const isSame = (other: ExplanationView): boolean =>
      other.kind === explanation?.kind && other.finding.record === explanation.finding.record;
    this.#position = explanation === undefined ? -1 : core.report().explanations.findIndex(isSame);
    this.#excerpts = core.excerptsToSend(this.#position);
    this.said = this.uncopied = undefined;
  }

  async #copy(): Promise<void> {
    const { recording, explanation, command, speech } = this;
    const { account, explanations } = recording.core.report();
    const text = explanation
      ? findingText(explanation, recording, command, speech)
      : account && accountText(account, explanations, recording, command, speech);
    if (text === undefined) return;
    const isCopied = await copyText(text);
    this.uncopied = isCopied ? undefined : text;
    this.said = ({ say }) => say(isCopied ? 'send.copied' : 'send.uncopied');
    await this.updateComplete;
    const field = this.renderRoot.querySelector('textarea');
    field?.focus();
    field?.select();
  }

  async #save(): Promise<void> {
    const { core, run } = this.recording;
    const { trace, why } = core.forSending(this.#position);
    this.uncopied = undefined;
    if (trace === undefined) {
      this.said = why && (({ tell }) => tell(why));
      return;
    }
    const packed = await new Response(new Blob([trace]).stream().pipeThrough(new CompressionStream('gzip'))).blob();
    const name = fileNameOf(run);
    download(new Blob([packed], { type: 'application/gzip' }), name);
    this.said = ({ say }) => say('send.saved', { name, size: Math.ceil(packed.size / 1000) });
  }

  override render(): TemplateResult {
    const { speech, said, uncopied } = this;
    const { say } = speech;
    const count = this.#excerpts.reduce((sum, { lines }) => sum + lines.length, 0);
    const names = listed([...new Set(this.#excerpts.map(({ file }) => file))], speech);
    const button = (name: keyof typeof ICONS, act: () => Promise<void>): TemplateResult =>
      html`<button data-testid="own-${name}" aria-describedby="contents" @click=${act}>
        <svg viewBox="0 0 16 16" class="lines" aria-hidden="true"><path d=${ICONS[name]}></path></svg>${say(`send.${name}`)}
      </button>`;
    return html`<p class="buttons">${button('copy', () => this.#copy())} ${button('save', () => this.#save())}</p>
      <p class="note muted" data-testid="own-sent">
        <b role="status">${said && withCode(said(speech))}</b>
        <span id="contents">${count === 0 ? nothing : say('send.excerpts', { count, names })}</span>
      </p>
      ${uncopied === undefined ? nothing : html`<textarea class="mono" readonly wrap="off" aria-label=${say('send.copy')} .value=${uncopied}></textarea>`}`;
  }
}

customElements.define('kvraft-send', KvraftSend);
