/** The sheet that shares a run. */
import { css, html, nothing, type TemplateResult } from 'lit';
import { texts } from '../i18n/texts.ts';
import { download } from '../ui/download.ts';
import type { TraceFormat } from '../engine/engine.ts';
import { toLabError, type LabError } from '../engine/errors.ts';
import { troubleText, type Trouble } from '../ui/scenario-error.ts';
import { fileButton } from './file-button.ts';
import { errorText, grouped, timeText, type Say } from '../i18n/translate.ts';
import { sharing } from '../i18n/en/sharing.ts';
import { sharing as chinese } from '../i18n/zh-cn/sharing.ts';
import type { Embedding } from './embed-codes.ts';
import { embeddingOf, type SeenRun } from './run-as-figure.ts';
import type { ShareMoreActions } from './share-embed.ts';
import { LINK_MAX, placeToShare, sharedAddress } from '../simulation/run-address.ts';
import { fileOf } from '../simulation/run-file.ts';
import type { Place } from '../simulation/run-record.ts';
import { choicesFor, isDropped, TICK_MAX, writeOptions } from '../simulation/url-options.ts';
import { copyText } from '../ui/copy.ts';
import { Sheet } from '../ui/sheet.ts';
import { signal } from '../ui/view-events.ts';

const sayIn = texts(sharing, chinese);

export interface ShareActions {
  readonly seen: () => SeenRun;
  /** The number of the open lesson's step; undefined without a lesson. */
  readonly lessonStep: () => number | undefined;
  readonly openText: (brought: Blob, name: string) => Promise<LabError | undefined>;
  readonly trace: (format: TraceFormat) => Iterable<string>;
  /** The actions for course notes and lectures. */
  readonly more: ShareMoreActions;
}

export class KvraftShare extends Sheet {
  static override styles = [
    ...Sheet.styles,
    css`
      .below-link {
        justify-content: space-between;
        margin-top: 0;
      }
      label {
        display: flex;
        align-items: center;
        gap: var(--gap-2);
        min-height: var(--target);
      }
      details {
        margin-top: var(--gap-3);
        border-top: 1px solid var(--line);
      }
      details > p {
        margin-bottom: var(--gap-2);
      }
      summary {
        align-content: center;
        min-height: var(--target);
        margin-top: var(--gap-1);
        font-weight: 600;
        cursor: pointer;
      }
      label input {
        accent-color: var(--ink);
      }
    `,
  ];
  static override properties = {
    act: { attribute: false },
    shared: { state: true },
    copied: { state: true },
    said: { state: true },
    filed: { state: true },
    tracing: { state: true },
  };

  declare act: ShareActions;
  /** The run as it was when the sheet opened. A film moves time, but changes nothing here. */
  declare shared: { readonly now: number; readonly link: string; readonly embedding: Embedding; readonly place: Place } | undefined;
  /** The result of copying the link. */
  declare copied: string;
  declare said: string;
  /** The result of saving or opening a file. */
  declare filed: string | Trouble | undefined;
  /** Whether a trace is being exported. */
  declare tracing: boolean;

  /** Whether link and figure open at the current moment, not at the beginning. */
  #atMoment = true;
  #waits = false;

  constructor() {
    super();
    this.copied = '';
    this.said = '';
    this.tracing = false;
    this.addEventListener('beforetoggle', (event) => {
      if (event.newState === 'closed') this.#wait(false);
    });
  }

  protected override opened(): void {
    this.#wait(true);
    this.shared = undefined;
    this.said = this.filed = '';
    void import('./share-embed.ts');
  }

  /** The run is paused while the sheet is open, so that the picture behind it shows the moment that is shared. */
  #wait(waits: boolean): void {
    if (waits !== this.#waits) signal(this, 'lab-wait', { waits });
    this.#waits = waits;
  }

  protected override willUpdate(): void {
    if (this.shared !== undefined) return;
    const { act } = this;
    const [seen, step] = [act.seen(), act.lessonStep()];
    const { run } = seen;
    const place = placeToShare(run, this.#atMoment);
    const address = step === undefined ? sharedAddress(run, place) : writeOptions('', { ...choicesFor(run.origin, run.start), step });
    const link = location.origin + location.pathname + address;
    this.shared = { now: act.more.now(), link, embedding: embeddingOf(seen, place), place };
    this.copied = '';
  }

  get #say(): Say<typeof sharing> {
    return sayIn(this.t);
  }

  override render(): TemplateResult {
    const isLesson = this.act.lessonStep() !== undefined;
    const isTooLong = LINK_MAX < (this.shared?.link.length ?? 0);
    return html`
      <h2>${this.t('share.label')}</h2>
      ${isTooLong ? html`<p data-testid="no-link">${this.#say('share.too-long', { most: grouped(LINK_MAX) })}</p>${this.#moment()}` : this.#link(isLesson)}
      ${isLesson ? nothing : this.#ofRun()}
    `;
  }

  #link(isLesson: boolean): TemplateResult {
    return html`
      <p class="muted">${this.#say(isLesson ? 'share.note.lesson' : 'share.note')}</p>
      ${isDropped(this.act.seen().run.guide?.id ?? '') ? html`<p data-testid="needs-file">${this.#say('share.note.dropped')}</p>` : nothing}
      <div class="row">
        <input
          readonly
          aria-label=${this.#say('share.link')}
          data-testid="link"
          .value=${this.shared?.link ?? ''}
          @focus=${(event: Event) => (event.target as HTMLInputElement).select()}
        />
        <button class="primary" data-testid="copy-link" @click=${() => void this.#copy()}>
          ${this.#say('share.copy')}
        </button>
      </div>
      <div class="row below-link">
        ${this.#moment()}
        <span class="said" role="status" data-testid="link-said">${this.copied}</span>
      </div>
    `;
  }

  #fileSection(): TemplateResult {
    const { filed = '' } = this;
    return html`<section aria-label=${this.#say('share.file')}>
      <h3>${this.#say('share.file')}</h3>
      <p class="muted">${this.#say('share.file-note')}</p>
      <div class="row">
        <button data-testid="download" @click=${this.#download}>${this.#say('share.download')}</button>
        ${fileButton('share-open', this.#say('share.open'), (bytes, name) => this.#open(bytes, name))}
        <span class="said" role="status" data-testid="file-said">${typeof filed === 'string' ? filed : nothing}</span>
      </div>
      ${typeof filed === 'string' ? nothing : html`<div role="alert" data-testid="file-trouble">${troubleText(filed, this.language, this.t)}</div>`}
    </section>`;
  }

  #ofRun(): TemplateResult {
    return html`
      ${this.#fileSection()}
      <kvraft-share-more .act=${this.act.more} .embedding=${this.shared?.embedding} .file=${this.#fileText}></kvraft-share-more>
      <details>
        <summary data-testid="share-tools">${this.#say('share.tools')}</summary>
        <p class="muted">${this.#say('share.trace-note')}</p>
        <div class="row">
          ${TRACES.map(
            (format) =>
              html`<button
                data-testid=${`download-${format}`}
                ?disabled=${this.tracing}
                @click=${() => void this.#trace(format)}
              >
                ${this.#say(`share.${format}`)}
              </button>`,
          )}
          <span class="said" role="status" data-testid="share-said">${this.said}</span>
        </div>
      </details>
    `;
  }

  #moment(): TemplateResult | typeof nothing {
    const now = this.shared?.now ?? 0;
    if (now === 0) return nothing;
    if (TICK_MAX < now) return html`<span class="muted">${this.#say('share.too-late')}</span>`;
    const toggle = (): void => {
      this.#atMoment = !this.#atMoment;
      this.shared = undefined;
    };
    return html`<label>
      <input type="checkbox" data-testid="link-at-moment" .checked=${this.#atMoment} @change=${toggle} />
      ${this.#say('share.at', { time: timeText(now) })}
    </label>`;
  }

  async #copy(): Promise<void> {
    const link = this.shared?.link ?? '';
    const copied = await copyText(link);
    if (!copied) this.renderRoot.querySelector('input')?.select();
    const count = link.length;
    this.copied = copied ? this.#say('share.copied', { count, shown: grouped(count) }) : this.#say('share.by-hand');
  }

  #download(): void {
    try {
      download(new Blob([fileOf(this.act.seen().run, this.shared?.place ?? {})], { type: 'application/json' }), FILE);
      this.filed = this.#say('share.downloaded', { name: FILE });
    } catch (error) {
      this.filed = this.#refusal(error);
    }
  }

  readonly #fileText = (): string => {
    try {
      return fileOf(this.act.seen().run, this.shared?.place ?? {});
    } catch (error) {
      return this.#refusal(error);
    }
  };

  #refusal(error: unknown): string {
    return `${this.#say('share.not-saved')} ${errorText(toLabError(error), this.language)}`;
  }

  async #open(file: Blob, name: string): Promise<void> {
    // Closing the sheet would let the opened run play.
    this.#wait(false);
    const error = await this.act.openText(file, name);
    if (error === undefined) return this.close();
    this.#wait(true);
    this.filed = { name, error };
  }

  /** In portions, so that the page stays responsive. */
  async #trace(format: TraceFormat): Promise<void> {
    this.tracing = true;
    this.said = this.#say('share.writing');
    try {
      const parts: string[] = [];
      for (const part of this.act.trace(format)) {
        parts.push(part);
        await new Promise((resolve) => setTimeout(resolve));
      }
      download(new Blob(parts, { type: 'text/plain' }), TRACE_FILES[format]);
      this.said = this.#say('share.downloaded', { name: TRACE_FILES[format] });
    } finally {
      this.tracing = false;
    }
  }
}

const FILE = 'kvraft-session.json';
const TRACES: readonly TraceFormat[] = ['etcd', 'shiviz'];
const TRACE_FILES = {
  etcd: 'kvraft-trace.jsonl',
  shiviz: 'kvraft-shiviz.log',
} as const satisfies Record<TraceFormat, string>;

customElements.define('kvraft-share', KvraftShare);
