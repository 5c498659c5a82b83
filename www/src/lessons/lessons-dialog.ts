/**
 * The sheet of lessons and challenges: lessons in their order, challenges by difficulty. Fetched when it first opens.
 */
import { css, html, nothing, type TemplateResult } from 'lit';
import type { LabError } from '../engine/errors.ts';
import { fetchChallenges, fetchLessons, type ChallengeEntry, type LessonEntry } from './lesson-list.ts';
import { isSolved, recalledLesson } from './saved-progress.ts';
import { sayIn } from './learn-texts.ts';
import { Sheet } from '../ui/sheet.ts';
import { listStyles } from '../ui/sheet.styles.ts';
import { troubleText, type Trouble } from '../ui/scenario-error.ts';
import { addressOfNamed, copyButton, copyText } from '../ui/copy.ts';

export interface LearnActions {
  /** Each action resolves to the error, or to undefined. */
  readonly open: (place: 'lesson' | 'challenge', id: string) => Promise<LabError | undefined>;
}

export class KvraftLearn extends Sheet {
  static override styles = [
    ...Sheet.styles,
    listStyles,
    css`
      :host {
        width: min(38.75rem, calc(100vw - 1rem));
        max-height: calc(100dvh - 1rem);
      }
      nav {
        display: flex;
        flex-wrap: wrap;
        gap: var(--gap-2);
        padding-bottom: var(--gap-3);
      }
      section {
        gap: var(--gap-1);
      }
      section:first-of-type {
        margin-top: 0;
        padding-top: 0;
        border-top: 0;
      }
      h2 {
        padding-bottom: 0;
      }
      li > button.plain {
        grid-template-columns: 1.625rem minmax(0, 1fr) auto;
        gap: 0 0.625rem;
      }
      .number {
        color: var(--muted);
        text-align: end;
      }
      .about {
        grid-column: 2;
      }
      .state {
        grid-row: 1;
        grid-column: 3;
        font-size: var(--size-1);
        color: var(--muted);
      }
      .level {
        padding: var(--gap-2) 0 0;
        font-size: var(--size-1);
        font-weight: 600;
        color: var(--muted);
      }
      @media (min-width: 1000px) {
        :host {
          width: min(76rem, calc(100vw - 1rem));
          /* It is too wide to begin at its button. */
          inset-inline: 0 !important;
          margin-inline: auto !important;
        }
        nav {
          display: none;
        }
        .lists {
          display: grid;
          grid-template-columns: 5fr 5fr 4fr;
          align-items: start;
          gap: var(--gap-5);
        }
        section {
          margin-top: 0;
          padding-top: 0;
          border-top: 0;
        }
      }
    `,
  ];
  static override properties = {
    act: { attribute: false },
    current: { attribute: false },
    lessons: { state: true },
    challenges: { state: true },
    said: { state: true },
    trouble: { state: true },
  };

  declare act: LearnActions;
  /** The id of the open lesson or challenge. */
  declare current: string | undefined;
  declare lessons: readonly LessonEntry[] | undefined;
  declare challenges: readonly ChallengeEntry[] | undefined;
  declare said: string;
  declare trouble: Trouble | undefined;

  constructor() {
    super();
    this.current = undefined;
    this.lessons = undefined;
    this.challenges = undefined;
    this.said = '';
    this.trouble = undefined;
  }

  protected override opened(): void {
    this.said = '';
    this.trouble = undefined;
    // Update the marks of completed items.
    this.requestUpdate();
    if ((this.lessons?.length ?? 0) === 0) void fetchLessons().then((lessons) => (this.lessons = lessons));
    if ((this.challenges?.length ?? 0) === 0) {
      void fetchChallenges().then((challenges) => (this.challenges = challenges));
    }
  }

  override render(): TemplateResult {
    const { lessons, challenges } = this;
    const say = sayIn(this);
    const none = lessons === undefined ? say('loading') : say('unreachable');
    return html`
      <nav aria-label=${this.t('learn.label')}>
        ${(['track', 'challenges'] as const).map((list) => html`<button data-testid="to-${list}" @click=${() => this.#goTo(list)}>${say(list)} ↓</button>`)}
      </nav>
      <div class="lists">
        <section>
          <h2>${say('lessons')}</h2>
          <p class="muted">${say('lessons.note')}</p>
          <div role="alert">
            ${this.trouble === undefined ? nothing : troubleText(this.trouble, this.language, this.t)}
          </div>
          ${(lessons?.length ?? 0) === 0 ? html`<p class="muted">${none}</p>` : nothing}
          <ol data-testid="lessons">${this.#lessons(false)}</ol>
        </section>
        <section id="track">
          <h2>${say('track')}</h2>
          <p class="muted">${say('track.note')}</p>
          <ol data-testid="lab-lessons">${this.#lessons(true)}</ol>
        </section>
        <section id="challenges">
          <h2>${say('challenges')}</h2>
          <p class="muted">${say('challenges.note')}</p>
          <div data-testid="challenges">
            ${([1, 2, 3] as const).map((level) => this.#level(level, challenges ?? []))}
          </div>
          <p class="said" role="status" data-testid="learn-said">${this.said}</p>
        </section>
      </div>
    `;
  }

  /** In a narrow window the lists stand below each other. */
  #goTo(list: string): void {
    const section = this.renderRoot.querySelector(`#${list}`);
    section?.scrollIntoView();
    section?.querySelector('button')?.focus({ preventScroll: true });
  }

  #lessons(ofLab: boolean): readonly TemplateResult[] {
    const entries = (this.lessons ?? []).filter(({ track }) => (track === 'lab') === ofLab);
    return entries.map((entry, at) => {
      const kept = recalledLesson(entry.id);
      const state = kept === undefined ? undefined : kept.finished ? 'lesson.done' : 'lesson.begun';
      return this.#entry('lesson', entry, String(at + 1), state, entry.about[this.language] ?? entry.about['en']);
    });
  }

  #level(level: 1 | 2 | 3, challenges: readonly ChallengeEntry[]): TemplateResult | typeof nothing {
    const say = sayIn(this);
    const entries = challenges.filter((each) => each.level === level);
    if (entries.length === 0) return nothing;
    return html`<h3 class="level">${say(`level.${level}`)}</h3>
      <ul>
        ${entries.map((entry) => this.#entry('challenge', entry, '', isSolved(entry.id) ? 'challenge.solved' : undefined, undefined))}
      </ul>`;
  }

  #entry(
    place: 'lesson' | 'challenge',
    { id, title }: LessonEntry | ChallengeEntry,
    number: string,
    state: 'lesson.begun' | 'lesson.done' | 'challenge.solved' | undefined,
    about: string | undefined,
  ): TemplateResult {
    const say = sayIn(this);
    const name = title[this.language] ?? title['en'] ?? id;
    const done = state === 'lesson.done' || state === 'challenge.solved';
    return html`<li>
      <button
        class="plain"
        data-entry=${`${place}/${id}`}
        aria-current=${this.current === id ? 'true' : nothing}
        @click=${() => void this.#open(place, id, name)}
      >
        <span class="number" aria-hidden="true">${done ? '✓' : number}</span>
        <span class="name">${name}</span>
        ${state === undefined ? nothing : html`<span class="state">${say(state)}</span>`}
        ${about === undefined ? nothing : html`<span class="about">${about}</span>`}
      </button>
      ${copyButton(say('copy.address', { name }), () => void this.#copy(place, id))}
    </li>`;
  }

  async #open(place: 'lesson' | 'challenge', id: string, name: string): Promise<void> {
    const error = await this.act.open(place, id);
    this.trouble = error === undefined ? undefined : { name, error };
    if (error === undefined) this.close();
  }

  async #copy(place: 'lesson' | 'challenge', id: string): Promise<void> {
    const address = addressOfNamed(place, id);
    // If copying fails, the address is shown so that it can be copied by hand.
    this.said = (await copyText(address)) ? sayIn(this)('copied') : address;
  }
}

customElements.define('kvraft-learn', KvraftLearn);
