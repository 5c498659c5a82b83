/**
 * The sheet of the museum: for each bug its effect, its origin, a switch and a scenario. Fetched when it first opens.
 */
import { css, html, nothing, type TemplateResult } from 'lit';
import type { LabError } from '../engine/errors.ts';
import { texts } from '../i18n/texts.ts';
import { isTextKey } from '../i18n/translate.ts';
import { museum as english } from '../i18n/en/museum.ts';
import { museum as chinese } from '../i18n/zh-cn/museum.ts';
import { bugName, fetchExhibits, storyId, type Exhibit } from './bug-catalog.ts';
import { FAMOUS, GROUPS, type BugId, type Group } from './bug-groups.ts';
import { SheetSearch, answerCard, answerStyles } from './sheet-search.ts';
import { Sheet } from '../ui/sheet.ts';
import { troubleText, type Trouble } from '../ui/scenario-error.ts';
import { listStyles, longSheetStyles } from '../ui/sheet.styles.ts';

export interface MuseumActions {
  /** Starts a new run with these bugs. Resolves to the error, or to undefined. */
  readonly breakOn: (bugs: readonly string[]) => Promise<LabError | undefined>;
  /** Plays a scenario. */
  readonly openId: (id: string) => Promise<LabError | undefined>;
  /** Shows a bug's scenario beside the same one without the bug. */
  readonly beside: (bug: string) => Promise<LabError | undefined>;
  /** Opens the search for bugs in random runs. */
  readonly hunt: () => void;
}

const sayIn = texts(english, chinese);

type Section = readonly [name: Group | 'famous' | 'found', bugs: readonly BugId[]];

/** Each bug once: the famous ones, then the others by what they break. */
const SECTIONS: readonly Section[] = [
  ['famous', FAMOUS],
  ...(Object.entries(GROUPS) as [Group, readonly BugId[]][]).map(
    ([group, bugs]): Section => [group, bugs.filter((bug) => !isFamous(bug))],
  ),
];

function isFamous(bug: BugId): bug is (typeof FAMOUS)[number] {
  return FAMOUS.some((each) => each === bug);
}

export class KvraftMuseum extends Sheet {
  static override styles = [
    ...Sheet.styles,
    longSheetStyles,
    listStyles,
    answerStyles,
    css`
      :host {
        width: min(38.75rem, calc(100vw - 1rem));
      }
      .head {
        display: flex;
        flex-wrap: wrap;
        align-items: baseline;
        justify-content: space-between;
        padding-bottom: var(--gap-1);
      }
      section {
        border: 0;
        margin-top: var(--gap-2);
        padding-top: var(--gap-2);
        gap: 0;
      }
      li {
        gap: 2px 0.75rem;
        padding: 0.625rem 0.75rem;
        content-visibility: auto;
        contain-intrinsic-size: auto 8.125rem;
      }
      li + li {
        border-top: 1px solid var(--hair);
      }
      li.on {
        background: var(--sunken);
        box-shadow: inset 3px 0 0 var(--ink);
      }
      h4 {
        margin: 0;
        font-size: var(--size-3);
        font-weight: 650;
      }
      li > p,
      li > dl {
        grid-column: 1 / -1;
        max-width: 76ch;
      }
      .caption {
        font-size: var(--size-1);
        color: var(--muted);
      }
      dl {
        display: flex;
        flex-wrap: wrap;
        gap: 0 1rem;
        font-size: var(--size-1);
      }
      dl div {
        padding: 0;
      }
      dt,
      dd {
        display: inline;
        font-weight: 400;
        color: var(--muted);
      }
      dd {
        color: var(--ink);
      }
      .deeds {
        grid-column: 1 / -1;
        display: flex;
        flex-wrap: wrap;
        align-items: center;
        gap: 4px;
        margin-top: 4px;
      }
      @media (min-width: 600px) {
        li > dl {
          grid-column: 1;
          align-self: center;
        }
        .deeds {
          grid-column: 2;
          margin-top: 0;
        }
      }
      .switch {
        display: flex;
        align-items: center;
        justify-content: end;
        gap: 0.375rem;
        min-width: var(--target);
        min-height: var(--target);
        margin-block: -4px;
        cursor: pointer;
      }
      .switch input {
        appearance: none;
        flex: none;
        width: 2.25rem;
        height: 1.25rem;
        margin: 0;
        padding: 0;
        border: 1.5px solid var(--muted);
        border-radius: var(--round-pill);
        background: var(--surface);
        cursor: pointer;
      }
      .switch input::before {
        content: '';
        display: block;
        width: 0.6875rem;
        height: 0.6875rem;
        margin: 3px;
        border-radius: 50%;
        background: var(--muted);
      }
      .switch input:checked {
        border-color: var(--ink);
        background: var(--ink);
      }
      .switch input:checked::before {
        margin-inline-start: 1.1875rem;
        background: var(--on-ink);
      }
      @media (forced-colors: active) {
        .switch input::before {
          background: ButtonText;
        }
        .switch input:checked::before {
          background: Highlight;
        }
      }
      .state {
        width: 2em;
        font-size: var(--size-1);
        color: var(--muted);
      }
      .said:empty {
        display: none;
      }
    `,
  ];
  static override properties = {
    bugs: { attribute: false },
    act: { attribute: false },
    exhibits: { state: true },
    typed: { state: true },
    said: { state: true },
    trouble: { state: true },
  };

  /** The bugs that are switched on. */
  declare bugs: readonly string[];
  declare act: MuseumActions;
  /** Undefined while they are being fetched. */
  declare exhibits: ReadonlyMap<string, Exhibit> | undefined;
  declare typed: string;
  declare said: string;
  declare trouble: Trouble | undefined;

  readonly #search = new SheetSearch(this, 'bug');

  constructor() {
    super();
    this.bugs = [];
    this.exhibits = undefined;
    this.typed = '';
    this.said = '';
    this.trouble = undefined;
  }

  protected override opened(): void {
    this.said = '';
    if (this.exhibits !== undefined && 0 < this.exhibits.size) return;
    void fetchExhibits().then((exhibits) => (this.exhibits = exhibits));
  }

  override render(): TemplateResult {
    const { exhibits } = this;
    const listed = SECTIONS.flatMap(([, bugs]) => bugs).map((id) => ({ id, title: exhibits?.get(id)?.title ?? {} }));
    const found = this.#search.find(this.typed, listed);
    const all = listed.length;
    const count = found?.items.length ?? all;
    const matches: readonly Section[] = count === 0 ? [] : [['found', found?.items.map(({ id }) => id) ?? []]];
    const shown = found === undefined ? SECTIONS : matches;
    return html`
      <div class="head">
        <h2>${sayIn(this)('label')}</h2>
        <button data-testid="museum-hunt" title=${sayIn(this)('hunt.label')} @click=${() => this.act.hunt()}>${sayIn(this)('hunt')}</button>
      </div>
      <p class="muted">${sayIn(this)('note')}</p>
      <div class="top">
        <div class="row">
          <input
            type="search"
            aria-label=${sayIn(this)('search')}
            placeholder=${sayIn(this)('search.hint')}
            autocomplete="off"
            spellcheck="false"
            data-testid="museum-search"
            .value=${this.typed}
            @focus=${() => void this.#search.load()}
            @input=${(event: Event) => (this.typed = (event.target as HTMLInputElement).value)}
          />
          <span class="muted" role="status" data-testid="museum-found"
            >${count === 0 ? sayIn(this)('found.none') : sayIn(this)('found', { count, all })}</span
          >
          ${
            this.bugs.length === 0
              ? nothing
              : html`<button data-testid="museum-off" @click=${() => void this.#break([], undefined)}>
                  ${sayIn(this)('switch.off')}
                </button>`
          }
        </div>
        <p class="said" role="status" data-testid="museum-said">${this.said}</p>
        <div role="alert">
          ${this.trouble === undefined ? nothing : troubleText(this.trouble, this.language, this.t)}
          ${exhibits?.size === 0 ? html`<p>${sayIn(this)('unreachable')}</p>` : nothing}
        </div>
      </div>
      ${answerCard(found?.answer, this.language)}
      ${shown.map(
        ([group, bugs]) =>
          html`<section aria-labelledby=${`group-${group}`}>
            <h3 id=${`group-${group}`}>${sayIn(this)(`group.${group}`)}</h3>
            <ul>
              ${bugs.map((bug) => this.#bug(bug, group === 'famous'))}
            </ul>
          </section>`,
      )}
    `;
  }

  #judge(id: string): string {
    const key = `judge.${id}`;
    return isTextKey(key) ? this.t(key) : id;
  }

  /** A `brief` bug has its consequence in place of its description and its scenario. */
  #bug(bug: BugId, brief: boolean): TemplateResult {
    const { language, exhibits } = this;
    const exhibit = exhibits?.get(bug);
    const name = bugName(bug, exhibits ?? new Map(), language);
    const on = this.bugs.includes(bug);
    const toggle = (): void => {
      const others = this.bugs.filter((each) => each !== bug);
      void this.#break(on ? others : [...others, bug], name);
    };
    return html`<li class=${on ? 'on' : ''} data-bug=${bug}>
      <h4>${name}</h4>
      <label class="switch">
        <span class="state" aria-hidden="true">${sayIn(this)(on ? 'on' : 'off')}</span>
        <input
          type="checkbox"
          role="switch"
          aria-label=${sayIn(this)('switch', { name })}
          .checked=${on}
          @change=${toggle}
        />
      </label>
      <p>${sayIn(this)(brief && isFamous(bug) ? `famous.${bug}` : `bug.${bug}`)}</p>
      ${
        exhibit === undefined
          ? nothing
          : html`<p class="caption" ?hidden=${brief}>
                ${sayIn(this)('story')} ${exhibit.caption[language] ?? exhibit.caption['en']}
              </p>
              <dl>
                <div>
                  <dt>${sayIn(this)('source')}:</dt>
                  <dd>${exhibit.source}</dd>
                </div>
                <div>
                  <dt>${sayIn(this)('judge')}:</dt>
                  <dd>${this.#judge(exhibit.judge)}</dd>
                </div>
              </dl>`
      }
      <div class="deeds">
        <button
          class=${brief ? 'primary' : ''}
          data-testid=${`beside-${bug}`}
          aria-label=${sayIn(this)('beside.label', { name })}
          @click=${() => void this.#beside(bug, name)}
        >
          ${sayIn(this)('beside')}
        </button>
        <button class="plain bite" aria-label=${sayIn(this)('bite.label', { name })} @click=${() => void this.#bite(bug, name)}>
          ${sayIn(this)('bite')}
        </button>
      </div>
    </li>`;
  }

  async #break(bugs: readonly string[], name: string | undefined): Promise<void> {
    const more = this.bugs.length < bugs.length;
    const error = await this.act.breakOn(bugs);
    this.trouble = error === undefined ? undefined : { name: name ?? '', error };
    const key = bugs.length === 0 ? 'started.none' : more ? 'started.on' : 'started.off';
    this.said = error === undefined ? sayIn(this)(key, { name: name ?? '' }) : '';
    // Resets a switch whose change was refused.
    this.requestUpdate();
  }

  async #beside(bug: BugId, name: string): Promise<void> {
    const error = await this.act.beside(bug);
    this.trouble = error === undefined ? undefined : { name, error };
  }

  async #bite(bug: BugId, name: string): Promise<void> {
    const error = await this.act.openId(storyId(bug));
    this.trouble = error === undefined ? undefined : { name, error };
    if (error === undefined) this.close();
  }
}

customElements.define('kvraft-museum', KvraftMuseum);
