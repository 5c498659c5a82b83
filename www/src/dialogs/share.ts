/** The sheet that shares a run. */
import { css, html, nothing, type TemplateResult } from 'lit';
import { download } from '../ui/download.ts';
import type { TraceFormat } from '../engine/engine.ts';
import { grouped, timeText, withTexts, type Language, type Say } from '../i18n/translate.ts';
import { sharing } from '../i18n/en/sharing.ts';
import type { KvraftShareMore, ShareMoreActions } from './share-embed.ts';
import { TICK_MAX } from '../simulation/url-options.ts';
import { copyText } from '../ui/copy.ts';
import { Sheet } from '../ui/sheet.ts';

const texts = withTexts(sharing);

export interface ShareActions {
  readonly link: (atMoment: boolean) => string;
  readonly file: () => string;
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
      label input {
        accent-color: var(--ink);
      }
    `,
  ];
  static override properties = {
    t: { attribute: false },
    language: { attribute: false },
    act: { attribute: false },
    link: { state: true },
    copied: { state: true },
    said: { state: true },
    tracing: { state: true },
  };

  declare language: Language;
  declare act: ShareActions;
  declare link: string;
  /** The result of copying the link. */
  declare copied: string;
  declare said: string;
  /** Whether a trace is being exported. */
  declare tracing: boolean;

  /** The time at which the link was made, and whether the reader wants it to open there. */
  #now = 0;
  #atMoment = true;

  constructor() {
    super();
    this.language = 'en';
    this.link = '';
    this.copied = '';
    this.said = '';
    this.tracing = false;
  }

  /** Shows the link and the file of the current session. */
  protected override opened(): void {
    this.link = '';
    this.said = '';
    void import('./share-embed.ts').then(() => {
      this.renderRoot.querySelector<KvraftShareMore>('kvraft-share-more')?.renew();
    });
  }

  protected override willUpdate(): void {
    if (this.link !== '') return;
    this.#now = this.act.more.now();
    this.link = this.act.link(this.#atMoment && 0 < this.#now && this.#now <= TICK_MAX);
    this.copied = '';
  }

  get #say(): Say<typeof sharing> {
    return texts(this.t);
  }

  override render(): TemplateResult {
    const { t } = this;
    return html`
      <h2>${t('share.label')}</h2>
      <p class="muted">${this.#say('share.note')}</p>
      <div class="row">
        <input
          readonly
          aria-label=${this.#say('share.link')}
          data-testid="link"
          .value=${this.link}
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
      <div class="row">
        <button data-testid="download" @click=${this.#download}>${this.#say('share.download')}</button>
      </div>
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
      <kvraft-share-more .language=${this.language} .act=${this.act.more}></kvraft-share-more>
    `;
  }

  #moment(): TemplateResult | typeof nothing {
    if (this.#now === 0) return nothing;
    if (TICK_MAX < this.#now) return html`<span class="muted">${this.#say('share.too-late')}</span>`;
    const toggle = (): void => {
      this.#atMoment = !this.#atMoment;
      this.link = '';
    };
    return html`<label>
      <input type="checkbox" data-testid="link-at-moment" .checked=${this.#atMoment} @change=${toggle} />
      ${this.#say('share.at', { time: timeText(this.#now) })}
    </label>`;
  }

  async #copy(): Promise<void> {
    const copied = await copyText(this.link);
    if (!copied) this.renderRoot.querySelector('input')?.select();
    const count = this.link.length;
    this.copied = copied ? this.#say('share.copied', { count, shown: grouped(count) }) : this.#say('share.by-hand');
  }

  #download(): void {
    this.#save([this.act.file()], 'application/json', FILE);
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
      this.#save(parts, 'text/plain', TRACE_FILES[format]);
    } finally {
      this.tracing = false;
    }
  }

  #save(parts: string[], type: string, name: string): void {
    download(new Blob(parts, { type }), name);
    this.said = this.#say('share.downloaded', { name });
  }
}

const FILE = 'kvraft-session.json';
const TRACES: readonly TraceFormat[] = ['etcd', 'shiviz'];
const TRACE_FILES = {
  etcd: 'kvraft-trace.jsonl',
  shiviz: 'kvraft-shiviz.log',
} as const satisfies Record<TraceFormat, string>;

customElements.define('kvraft-share', KvraftShare);
