/** More ways to share a run: a figure as a file or a code, a QR code, pictures and a film. Fetched when it is shown. */
import { css, html, nothing, svg, type PropertyValues, type TemplateResult } from 'lit';
import { texts } from '../i18n/texts.ts';
import { pageAddress } from '../simulation/url-options.ts';
import { download } from '../ui/download.ts';
import { Translated } from '../ui/translated.ts';
import { blockCode, fileCode, frameCode, markdownCode, scriptCode, tagCode, type Embedding } from './embed-codes.ts';
import { canFilm, film } from './record-video.ts';
import { grouped, type Say } from '../i18n/translate.ts';
import { share as english } from '../i18n/en/share.ts';
import { share as chinese } from '../i18n/zh-cn/share.ts';
import { groundOf, paint, standing, type Drawing } from '../cluster/export-picture.ts';
import { shared } from '../ui/shared.styles.ts';
import { sheetStyles } from '../ui/sheet.styles.ts';
import { copyText } from '../ui/copy.ts';
import { signal } from '../ui/view-events.ts';
import { loadAnswers } from '../engine/answers.ts';
import type { Ground } from '../plain/svg-text.ts';
import { PLAIN_FILE, plainEmbedding, savePlainFigure } from './share-plain.ts';

/** The version of the page, inserted by the build. */
declare const KVRAFT_VERSION: string;

export interface ShareMoreActions {
  readonly now: () => number;
  /** Whether this page is on the reader's own machine. */
  readonly isLocal: () => boolean;
  /** The run's file, if that begins with given logs. */
  readonly logs: () => string | undefined;
  /** The scenario of the lab's test that the run is, if it is one. */
  readonly test: () => string | undefined;
  /** The current drawing of the cluster, and its caption. */
  readonly drawing: () => Drawing | undefined;
  /** The servers' rows, with their logs and stores, if they are shown. */
  readonly rows: () => HTMLElement | null;
  /** The words and the picture of a scenario's step, if one is shown as a slide. */
  readonly step: () => HTMLElement | null;
  readonly told: () => string;
  readonly play: () => void;
}

const FORMS = ['tag', 'block', 'frame', 'markdown', 'json'] as const;
type Form = (typeof FORMS)[number];

/** The element as one classic script, relative to the page. */
const SCRIPT = 'embed/kvraft-lab.standalone.js';
/** The capacity of the largest QR code with the weakest error correction, in bytes. */
const QR_MOST = 2953;
/** The longest film, in seconds. */
const FILM_MOST = 60;
/** The white margin that QR readers need, in modules. */
const QUIET = 4;

const sayIn = texts(english, chinese);

export class KvraftShareMore extends Translated {
  static override properties = {
    act: { attribute: false },
    embedding: { attribute: false },
    file: { attribute: false },
    form: { state: true },
    qr: { state: true },
    seconds: { state: true },
    left: { state: true },
    filed: { state: true },
    saved: { state: true },
    said: { state: true },
    plainSaid: { state: true },
  };
  static override styles = [
    shared,
    sheetStyles,
    css`
      :host {
        display: block;
        width: auto;
        padding: 0;
        border: 0;
        background: none;
        box-shadow: none;
        overflow: visible;
      }
      fieldset {
        display: flex;
        flex-wrap: wrap;
        gap: 4px;
        margin: 0;
        padding: 0;
        border: 0;
      }
      legend {
        position: absolute;
        width: 1px;
        height: 1px;
        overflow: hidden;
        clip-path: inset(50%);
      }
      .forms label {
        display: inline-flex;
        align-items: center;
        gap: 0.375rem;
        min-height: var(--target);
        padding: 0 0.625rem;
        border: 1px solid var(--line);
        border-radius: var(--round-2);
        cursor: pointer;
      }
      .forms label:has(:checked) {
        border-color: var(--ink);
        background: var(--sunken);
        font-weight: 600;
      }
      .forms input {
        margin: 0;
      }
      .at {
        display: inline-flex;
        align-items: center;
        gap: 0.375rem;
        min-height: var(--target);
        cursor: pointer;
      }
      .seconds {
        width: 4.5rem;
      }
      textarea {
        font-size: var(--size-1);
        white-space: pre-wrap;
        overflow-wrap: anywhere;
      }
      .code {
        display: block;
        width: 12.5rem;
        padding: 0;
        border-radius: var(--round-2);
        background: #fff;
        overflow: hidden;
      }
      .code svg,
      dialog svg {
        display: block;
        width: 100%;
        height: auto;
        fill: #000;
        shape-rendering: crispEdges;
      }
      dialog {
        width: min(96vmin, 100vw);
        max-width: none;
        max-height: none;
        padding: 0;
        border: 0;
        background: #fff;
      }
      dialog::backdrop {
        background: #fff;
      }
      dialog p {
        padding: 0 1rem 0.75rem;
        color: #000;
        font-size: clamp(0.75rem, 1.6vmin, 1.25rem);
        text-align: center;
        overflow-wrap: anywhere;
      }
      dialog button {
        position: fixed;
        inset: 0.75rem 0.75rem auto auto;
        border-color: #0003;
        background: #fff;
        color: #000;
      }
    `,
  ];

  declare act: ShareMoreActions;
  declare embedding: Embedding;
  /** The run as a file, or why there is none. */
  declare file: () => string;
  declare form: Form;
  declare plainSaid: string | undefined;
  /** The modules of the QR code, or the reason why there is none. */
  declare qr: readonly (readonly boolean[])[] | string | undefined;
  /** The requested length of a film, and the remaining seconds of the current recording. */
  declare seconds: number;
  declare left: number | undefined;
  /** The results of making the HTML file, of making a picture, and of copying. */
  declare filed: string;
  declare saved: string;
  declare said: string;

  #filming = new AbortController();

  constructor() {
    super();
    this.seconds = 10;
    this.left = undefined;
    this.saved = '';
    this.form = 'tag';
    this.filed = '';
    this.qr = undefined;
    this.said = '';
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (!changed.has('embedding')) return;
    this.qr = undefined;
    this.said = '';
    this.plainSaid = '';
    this.filed = '';
    if (!this.#forms.includes(this.form)) this.form = 'tag';
  }

  /** A frame and a Markdown link need a URL. */
  get #forms(): readonly Form[] {
    return FORMS.filter((form) => this.embedding.address !== undefined || (form !== 'frame' && form !== 'markdown'));
  }

  override render(): TemplateResult {
    const say = this.#say;
    const { page, folder } = this.embedding;
    return html`
      <section aria-label=${say('embed')}>
        <h3>${say('embed')}</h3>
        <p class="muted">${say('html.note')}</p>
        <div class="row">
          <button data-testid="download-html" @click=${() => void this.#file()}>${say('html')}</button>
          <span class="said" role="status" data-testid="html-said">${this.filed}</span>
        </div>
        <p class="muted">${say('embed.note')} ${page === folder ? nothing : say('pinned', { release: folder.split('/').at(-2) ?? '' })}</p>
        ${this.#elsewhere()}
        <fieldset class="forms">
          <legend>${say('form')}</legend>
          ${this.#forms.map(
            (form) => html`<label
              ><input
                type="radio"
                name="form"
                data-testid=${`form-${form}`}
                .checked=${this.form === form}
                @change=${() => this.#choose(form)}
              />${say(`form.${form}`)}</label
            >`,
          )}
        </fieldset>
        <p class="muted" ?hidden=${this.form !== 'block'}>${say('block.note', { script: scriptCode(folder) })}</p>
        <textarea
          readonly
          rows="5"
          spellcheck="false"
          aria-label=${say('code')}
          data-testid="code"
          .value=${this.#code()}
          @focus=${(event: Event) => (event.target as HTMLTextAreaElement).select()}
        ></textarea>
        <div class="row">
          <button data-testid="copy-code" @click=${() => void this.#copy()}>${say('copy')}</button>
          <span class="said" role="status" data-testid="code-said">${this.said}</span>
        </div>
      </section>
      <section aria-label=${say('picture')}>
        <h3>${say('picture')}</h3>
        <p class="muted">${say(this.act.step() === null ? 'picture.note' : 'picture.step')} ${canFilm() ? say('film.note') : say('film.none')}</p>
        <div class="row">
          <button data-testid="picture-svg" @click=${() => void this.#picture('svg')}>${say('picture.svg')}</button>
          <button data-testid="picture-png" @click=${() => void this.#picture('png')}>${say('picture.png')}</button>
          ${canFilm() ? this.#film() : nothing}
          <button data-testid="print-handout" ?hidden=${this.act.step() === null} @click=${() => print()}>${say('handout')}</button>
        </div>
        <span class="said" role="status" data-testid="picture-said">${this.saved}</span>
      </section>
      ${this.#plain()}
      <section aria-label=${say('qr')} ?hidden=${this.embedding.address === undefined}>
        <h3>${say('qr')}</h3>
        <p class="muted">${say('qr.note')}</p>
        ${this.#qr()}
      </section>
    `;
  }

  #plain(): TemplateResult | typeof nothing {
    const file = this.act.logs();
    if (file === undefined) return nothing;
    const say = this.#say;
    const attempt = (action: () => Promise<string>) => async (): Promise<void> => {
      this.plainSaid = await action().catch(() => say('plain.failed'));
    };
    const save = (ground: Ground) => async (): Promise<string> => {
      await savePlainFigure(file, this.language, ground);
      return say('plain.saved', { name: PLAIN_FILE });
    };
    const copy = (form: 'tag' | 'block') => async (): Promise<string> => {
      const embedding = plainEmbedding(this.embedding, file, await loadAnswers(), form === 'tag' ? '; ' : '\n');
      const code = form === 'tag' ? tagCode(embedding) : blockCode(embedding);
      return (await copyText(code)) ? say(`plain.copied.${form}`) : code;
    };
    return html`<section aria-label=${say('plain')}>
      <h3>${say('plain')}</h3>
      <p class="muted">${say('plain.note')}</p>
      <div class="row">
        <button data-testid="plain-white" @click=${attempt(save('white'))}>${say('plain.white')}</button>
        <button data-testid="plain-transparent" @click=${attempt(save('transparent'))}>${say('plain.transparent')}</button>
        <button data-testid="plain-tag" @click=${attempt(copy('tag'))}>${say('plain.tag')}</button>
        <button data-testid="plain-block" @click=${attempt(copy('block'))}>${say('plain.block')}</button>
      </div>
      <span class="said" role="status" data-testid="plain-said">${this.plainSaid}</span>
    </section>`;
  }

  /** On the reader's own machine, says which page the codes name. */
  #elsewhere(): TemplateResult | typeof nothing {
    if (!this.act.isLocal()) return nothing;
    const { page } = this.embedding;
    if (page === pageAddress()) return html`<p data-testid="local">${this.#say('local')}</p>`;
    return html`<p data-testid="published">${this.#say('published', { page })}</p>`;
  }

  #film(): TemplateResult {
    const say = this.#say;
    const { left } = this;
    // A step may have no cluster to film.
    if (this.act.step() !== null) return html``;
    if (left !== undefined) {
      return html`<button data-testid="film-stop" @click=${() => this.#filming.abort()}>
        ${say('film.stop', { left })}
      </button>`;
    }
    return html`<button data-testid="film" @click=${() => void this.#record()}>${say('film')}</button>
      <label class="at"
        ><input
          type="number"
          class="seconds"
          min="1"
          max=${FILM_MOST}
          data-testid="film-seconds"
          .value=${String(this.seconds)}
          @change=${this.#setSeconds}
        />${say('film.seconds')}</label
      >`;
  }

  readonly #setSeconds = (event: Event): void => {
    const input = event.target as HTMLInputElement;
    const wanted = Math.round(input.valueAsNumber);
    if (Number.isFinite(wanted)) this.seconds = Math.max(1, Math.min(FILM_MOST, wanted));
    input.value = String(this.seconds);
  };

  async #file(): Promise<void> {
    const { embedding, language } = this;
    this.filed = this.#say('html.making');
    const response = await fetch(pageAddress() + SCRIPT).catch(() => undefined);
    // Some hosts answer with their first page if a file is missing.
    const isScript = response?.ok === true && response.headers.get('content-type')?.includes('html') !== true;
    const script = isScript ? await response.text().catch(() => undefined) : undefined;
    if (script === undefined) {
      this.filed = this.#say('html.failed', { script: SCRIPT });
      return;
    }
    const name = 'kvraft-figure.html';
    // The script lacks the lab's tests, so the file gets the run of a test, and not its name.
    const test = this.act.test();
    const attributes = embedding.attributes.map(([key, value]) => [key, (key === 'scenario' && test) || value] as const);
    download(new Blob([fileCode({ ...embedding, attributes }, script, language, KVRAFT_VERSION)], { type: 'text/html' }), name);
    this.filed = this.#say('saved', { name });
  }

  async #picture(form: 'svg' | 'png'): Promise<void> {
    await this.#made(async () => {
      const step = this.act.step();
      if (step !== null) return [await (await import('../slides/export/step-file.ts')).stepFile(step, form), form];
      const drawing = this.act.drawing();
      if (drawing === undefined) return undefined;
      const shown = this.act.rows();
      const rows = shown?.offsetWidth ? (await import('../slides/export/step-file.ts')).pictureForFile(shown) : undefined;
      if (form === 'svg') {
        return [new Blob([standing(drawing, groundOf(drawing[0]), rows)], { type: 'image/svg+xml' }), form];
      }
      const canvas = document.createElement('canvas');
      await paint(canvas, drawing, this.act.told(), rows);
      const blob = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve, 'image/png'));
      return blob === null ? undefined : [blob, form];
    });
  }

  async #record(): Promise<void> {
    this.#filming = new AbortController();
    this.left = this.seconds;
    // A film needs moving time.
    this.act.play();
    await this.#made(async () => {
      const { blob, ending } = await film(
        async (canvas) => {
          const drawing = this.act.drawing();
          if (drawing !== undefined) await paint(canvas, drawing, this.act.told());
        },
        this.seconds,
        (left) => (this.left = left),
        this.#filming.signal,
      );
      return [blob, ending];
    });
    this.left = undefined;
    if (this.checkVisibility()) signal(this, 'lab-pause', null);
  }

  /** Creates and saves a file, and reports the result. */
  async #made(make: () => Promise<readonly [Blob, string] | undefined>): Promise<void> {
    this.saved = '';
    try {
      const made = await make();
      if (made === undefined) return;
      const name = `kvraft-cluster.${made[1]}`;
      download(made[0], name);
      this.saved = this.#say('saved', { name });
    } catch (error) {
      this.saved = this.#say('film.failed', { reason: error instanceof Error ? error.message : String(error) });
    }
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#filming.abort();
  }

  #qr(): TemplateResult {
    const say = this.#say;
    const { qr } = this;
    if (qr === undefined) {
      return html`<button data-testid="qr" @click=${() => void this.#draw()}>${say('qr')}</button>`;
    }
    if (typeof qr === 'string') return html`<p role="alert" data-testid="qr-trouble">${qr}</p>`;
    const picture = pictureOf(qr, say('qr.label'));
    return html`<button
        class="code"
        aria-label=${say('qr.enlarge')}
        title=${say('qr.enlarge')}
        data-testid="qr-code"
        @click=${() => this.#dialog?.showModal()}
      >
        ${picture}
      </button>
      <dialog aria-label=${say('qr.label')} data-testid="qr-dialog">
        ${picture}
        <p>${this.embedding.address}</p>
        <button autofocus @click=${() => this.#dialog?.close()}>${say('qr.close')}</button>
      </dialog>`;
  }

  get #dialog(): HTMLDialogElement | null {
    return this.renderRoot.querySelector('dialog');
  }

  get #say(): Say<typeof english> {
    return sayIn(this);
  }

  #code(): string {
    const { embedding } = this;
    switch (this.form) {
      case 'tag':
        return tagCode(embedding);
      case 'block':
        return blockCode(embedding);
      case 'frame':
        return frameCode(embedding);
      case 'markdown':
        return markdownCode(embedding);
      case 'json':
        return this.file();
      default:
        return this.form satisfies never;
    }
  }

  #choose(form: Form): void {
    this.form = form;
    this.said = '';
  }

  async #copy(): Promise<void> {
    const code = this.#code();
    const copied = await copyText(code);
    if (!copied) this.renderRoot.querySelector('textarea')?.select();
    this.said = copied ? this.#say('copied', { count: code.length, shown: grouped(code.length) }) : this.#say('by-hand');
  }

  async #draw(): Promise<void> {
    const { address = '' } = this.embedding;
    if (QR_MOST < address.length) {
      this.qr = this.#say('qr.too-long', { count: address.length, shown: grouped(address.length), most: grouped(QR_MOST) });
      return;
    }
    try {
      const { default: encode } = await import('qr');
      this.qr = encode(address, 'raw', { ecc: 'low', border: QUIET });
    } catch (error) {
      this.qr = this.#say('qr.failed', { reason: error instanceof Error ? error.message : String(error) });
      return;
    }
    await this.updateComplete;
    this.renderRoot.querySelector('.code')?.scrollIntoView({ block: 'nearest' });
  }
}

function pictureOf(modules: readonly (readonly boolean[])[], label: string): TemplateResult {
  const size = modules.length;
  const path = modules
    .flatMap((row, y) => row.map((dark, x) => (dark ? `M${x} ${y}h1v1h-1z` : '')))
    .join('');
  return html`<svg viewBox="0 0 ${size} ${size}" role="img" aria-label=${label}>${svg`<path d=${path}></path>`}</svg>`;
}

customElements.define('kvraft-share-more', KvraftShareMore);
