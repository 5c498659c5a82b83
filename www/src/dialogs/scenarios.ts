/**
 * The sheet of scenarios: a searchable list in groups, each with a small picture of its run. Fetched when it first
 * opens.
 */
import { css, html, nothing, svg, type TemplateResult } from 'lit';
import type { LabError } from '../engine/errors.ts';
import { texts } from '../i18n/texts.ts';
import { fetchGallery, fetchStrips, type GalleryEntry, type Strip } from '../simulation/scenario-files.ts';
import type { Say } from '../i18n/translate.ts';
import { gallery as english } from '../i18n/en/gallery.ts';
import { gallery as chinese } from '../i18n/zh-cn/gallery.ts';
import { SheetSearch, answerCard, answerStyles } from './sheet-search.ts';
import { textIn, type Story } from '../simulation/scenario.ts';
import { hueOf } from '../ui/tokens.ts';
import { Sheet } from '../ui/sheet.ts';
import { troubleText, type Trouble } from '../ui/scenario-error.ts';
import { addressOfNamed, copyButton, copyText } from '../ui/copy.ts';
import { listStyles, longSheetStyles } from '../ui/sheet.styles.ts';

export interface StoryActions {
  /** Each action resolves to the error, or to undefined. */
  readonly openId: (id: string) => Promise<LabError | undefined>;
  readonly openText: (brought: string | Uint8Array, name: string) => Promise<LabError | undefined>;
  readonly restart: () => void;
  readonly leave: () => void;
}

const sayIn = texts(english, chinese);

export class KvraftStories extends Sheet {
  static override styles = [
    ...Sheet.styles,
    longSheetStyles,
    listStyles,
    answerStyles,
    css`
      :host {
        width: min(42.5rem, calc(100vw - 1rem));
      }
      section {
        border: 0;
        gap: 0;
        margin-top: 0;
      }
      li {
        content-visibility: auto;
        contain-intrinsic-size: auto 4.75rem;
      }
      li > button.plain {
        grid-template-columns: 7.5rem minmax(0, 1fr);
        gap: 0 0.875rem;
      }
      .about {
        display: -webkit-box;
        -webkit-box-orient: vertical;
        -webkit-line-clamp: 2;
        overflow: hidden;
        line-height: 1.4;
      }
      .strip {
        width: 7.5rem;
        height: 3rem;
        border: 1px solid var(--hair);
        border-radius: var(--round-2);
        background: var(--surface);
      }
      .strip rect {
        fill: var(--hue);
        opacity: 0.34;
      }
      .strip .leads {
        opacity: 1;
      }
      .strip .stands {
        opacity: 0.7;
      }
      .strip .frozen {
        opacity: 0.15;
      }
      .strip .objects {
        stroke: var(--broken);
        stroke-width: 1.5;
        stroke-dasharray: 3 2;
      }
      .own {
        display: grid;
        gap: var(--gap-2);
        justify-items: start;
        border-top: 1px solid var(--line);
        margin-top: var(--gap-3);
        padding-top: var(--gap-3);
      }
      .current {
        display: grid;
        gap: var(--gap-2);
        padding-bottom: var(--gap-2);
      }
      .legend {
        padding-top: var(--gap-2);
        font-size: var(--size-1);
      }
      @media (max-width: 599px) {
        li > button.plain {
          grid-template-columns: 5.25rem minmax(0, 1fr);
        }
        .strip {
          width: 5.25rem;
          height: 2.75rem;
        }
      }
    `,
  ];
  static override properties = {
    story: { attribute: false },
    act: { attribute: false },
    gallery: { state: true },
    strips: { state: true },
    typed: { state: true },
    said: { state: true },
    trouble: { state: true },
  };

  declare story: Story | undefined;
  declare act: StoryActions;
  declare gallery: readonly GalleryEntry[] | undefined;
  declare strips: ReadonlyMap<string, Strip>;
  declare typed: string;
  declare said: string;
  declare trouble: Trouble | undefined;

  readonly #search = new SheetSearch(this, 'scenario');

  constructor() {
    super();
    this.gallery = undefined;
    this.strips = new Map();
    this.typed = '';
    this.said = '';
    this.trouble = undefined;
  }

  protected override opened(): void {
    this.said = '';
    if (this.gallery !== undefined) return;
    void fetchGallery().then((gallery) => (this.gallery = gallery));
    void fetchStrips().then((strips) => (this.strips = strips));
  }

  override render(): TemplateResult {
    const { t, story, gallery } = this;
    const say = sayIn(this);
    const found = this.#search.find(this.typed, gallery ?? []);
    const shown = found?.items.map((each) => ({ ...each, group: 'found' })) ?? gallery ?? [];
    const facts = { count: shown.length, all: gallery?.length ?? 0 };
    return html`
      <h2>${t('story.label')}</h2>
      ${story === undefined ? nothing : this.#current(story)}
      <div class="top">
        <div class="row">
          <input
            type="search"
            aria-label=${say('search')}
            placeholder=${say('search.hint')}
            autocomplete="off"
            spellcheck="false"
            data-testid="story-search"
            .value=${this.typed}
            @focus=${() => void this.#search.load()}
            @input=${(event: Event) => (this.typed = (event.target as HTMLInputElement).value)}
          />
          <span class="muted" role="status" data-testid="story-found"
            >${gallery === undefined ? '' : say(shown.length === 0 ? 'found.none' : 'found', facts)}</span
          >
        </div>
        <p class="said" role="status" data-testid="story-said">${this.said}</p>
      </div>
      ${answerCard(found?.answer, this.language)}
      ${gallery === undefined ? html`<p class="muted">${say('story.loading')}</p>` : this.#list(shown)}
      ${this.strips.size === 0 ? nothing : html`<p class="muted legend">${say('legend')}</p>`}
      <section class="own">
        <h3>${say('story.own')}</h3>
        <div class="row">
          <input
            id="file"
            class="hidden-text"
            type="file"
            accept=".json,.jsonl,.edn,.txt,.log,.html,application/json"
            tabindex="-1"
            aria-hidden="true"
            @change=${this.#chosen}
          />
          <button data-testid="open-file" @click=${() => this.#file?.click()}>
            ${say('story.open-file')}
          </button>
          <span class="muted">${say('story.drop')}</span>
        </div>
        <label for="paste">${say('story.paste')}</label>
        <textarea id="paste" rows="3" spellcheck="false" data-testid="paste"></textarea>
        <button data-testid="open-pasted" @click=${this.#pasted}>${say('story.open')}</button>
        <div role="alert">
          ${this.trouble === undefined ? nothing : troubleText(this.trouble, this.language, t)}
        </div>
      </section>
    `;
  }

  #current(story: Story): TemplateResult {
    const { t, act, language } = this;
    const leave = (): void => {
      this.close();
      act.leave();
    };
    const restart = (): void => {
      this.close();
      act.restart();
    };
    return html`<section class="current">
      <strong>${textIn(story.title, language) || t('story.unnamed')}</strong>
      <p>${textIn(story.caption, language)} <span class="muted">${story.source}</span></p>
      <div class="row">
        <button data-testid="story-restart" @click=${restart}>${t('story.restart')}</button>
        <button data-testid="story-leave" @click=${leave}>${sayIn(this)('story.leave')}</button>
      </div>
    </section>`;
  }

  #list(shown: readonly GalleryEntry[]): TemplateResult {
    const groups = [...new Set(shown.map((each) => each.group))];
    return html`${groups.map(
      (group) =>
        html`<section>
          <h3>${groupName(group, sayIn(this))}</h3>
          <ul data-testid="gallery">
            ${shown.filter((each) => each.group === group).map((each) => this.#entry(each))}
          </ul>
        </section>`,
    )}`;
  }

  #entry({ id, title }: GalleryEntry): TemplateResult {
    const { language } = this;
    const name = title[language] ?? title['en'] ?? id;
    const strip = this.strips.get(id);
    const about = strip?.caption[language] ?? strip?.caption['en'];
    const copy = sayIn(this)('copy', { name });
    return html`<li>
      <button
        class="plain"
        data-story=${id}
        aria-current=${this.story?.id === id ? 'true' : nothing}
        @click=${() => void this.#try(this.act.openId(id), name)}
      >
        ${strip === undefined ? html`<span class="strip"></span>` : drawn(strip, sayIn(this)('broken'))}
        <span>
          <span class="name">${name}</span>
          ${about === undefined ? nothing : html`<span class="about">${about}</span>`}
        </span>
      </button>
      ${copyButton(copy, () => void this.#copy(id))}
    </li>`;
  }

  async #copy(id: string): Promise<void> {
    const address = addressOfNamed('scenario', id);
    // If copying fails, the address is shown so that it can be copied by hand.
    this.said = (await copyText(address)) ? sayIn(this)('copied', { address }) : address;
  }

  get #file(): HTMLInputElement | null {
    return this.renderRoot.querySelector('#file');
  }

  async #chosen(): Promise<void> {
    const file = this.#file?.files?.[0];
    if (file === undefined) return;
    const bytes = new Uint8Array(await file.arrayBuffer());
    if (this.#file !== null) this.#file.value = '';
    await this.#try(this.act.openText(bytes, file.name), file.name);
  }

  #pasted(): void {
    const field = this.renderRoot.querySelector<HTMLTextAreaElement>('#paste');
    if (field === null || field.value.trim() === '') {
      field?.focus();
      return;
    }
    const name = sayIn(this)('story.pasted');
    void this.#try(this.act.openText(field.value, name), name).then((opened) => {
      if (opened) field.value = '';
    });
  }

  async #try(opening: Promise<LabError | undefined>, name: string): Promise<boolean> {
    const error = await opening;
    this.trouble = error === undefined ? undefined : { name, error };
    if (error === undefined) this.close();
    return error === undefined;
  }
}

function groupName(group: string, say: Say<typeof english>): string {
  const key = `story.group.${group}`;
  return Object.hasOwn(english, key) ? say(key as keyof typeof english) : group;
}

/** The height of a server's line for each of its states, as a fraction of its lane. */
const TALL = [0, 0.3, 0.6, 1, 0.3];
const LOOKS = ['', '', 'stands', 'leads', 'frozen'];

/** The picture of a run: 96 columns, and a lane for each server. */
function drawn({ lanes, broken }: Strip, objects: string): TemplateResult {
  const all = lanes[0]?.reduce((sum, [count]) => sum + count, 0) ?? 1;
  const tall = 40 / lanes.length;
  const rows = lanes.map((pieces, at) => {
    let x = 0;
    return pieces.map(([count, term, kind]) => {
      const from = x;
      x += count;
      const height = Math.min(tall - 1.5, 7) * (TALL[kind] ?? 0);
      if (height === 0) return nothing;
      return svg`<rect data-hue=${hueOf(term)} class=${LOOKS[kind] ?? ''} x=${from} y=${(4 + (at + 0.5) * tall - height / 2).toFixed(1)} width=${count} height=${height.toFixed(1)}></rect>`;
    });
  });
  const line =
    broken === null
      ? nothing
      : svg`<line class="objects" x1=${broken * all} x2=${broken * all} y1="2" y2="46"><title>${objects}</title></line>`;
  return html`<svg class="strip" viewBox="-3 0 ${all + 6} 48" preserveAspectRatio="none" aria-hidden="true">${rows}${line}</svg>`;
}

customElements.define('kvraft-stories', KvraftStories);
