/** The sheet Learn: the course, and a fold with everything by topic. Fetched when it first opens. */
import { html, nothing, type TemplateResult } from 'lit';
import type { LabError } from '../engine/errors.ts';
import { levelText } from '../lessons/learn-texts.ts';
import { inLanguage } from '../lessons/lesson-list.ts';
import { offerStyles } from '../lessons/lesson-offers.ts';
import { firstSentence } from '../simulation/captions.ts';
import { textIn, type Story } from '../simulation/scenario.ts';
import { addressOfNamed, copyButton, copyText } from '../ui/copy.ts';
import { TESTS } from '../ui/room-address.ts';
import { troubleText, type Trouble } from '../ui/scenario-error.ts';
import { longSheetStyles } from '../ui/sheet.styles.ts';
import { Sheet } from '../ui/sheet.ts';
import { storyId } from '../simulation/bug-catalog.ts';
import { isFamous } from '../simulation/bug-groups.ts';
import { bugRow, bugStyles } from './bug-row.ts';
import { contentsStyles } from './contents.styles.ts';
import { sayIn } from './contents-texts.ts';
import { courseStyles } from './course-map.styles.ts';
import { courseMap, deeperLessons, nextLesson, type CourseActions } from './course-map.ts';
import { guideOf } from './guide-address.ts';
import { ownScenario } from './own-scenario.ts';
import { runStrip, stripStyles } from './run-strip.ts';
import { PARTS, TOPICS, fetchItems, itemsOf, nameOf, partOf, progressOf } from './topics.ts';
import type { BugItem, Item, LessonItem, TopicId } from './topics.ts';
import { signal } from '../ui/view-events.ts';

/** Resolves to the error, or to undefined. */
type Outcome = Promise<LabError | undefined>;

export interface ContentsActions {
  readonly open: (kind: 'lesson' | 'scenario' | 'challenge', id: string, step?: number) => Outcome;
  readonly openText: (brought: string | Blob, name: string) => Outcome;
  /** Starts a new run with these bugs. */
  readonly breakOn: (bugs: readonly string[]) => Outcome;
  /** Shows a bug's scenario beside the same scenario without the bug. */
  readonly beside: (bug: string) => Outcome;
  readonly restart: () => void;
  readonly leave: () => void;
}

export class KvraftLearn extends Sheet {
  static override styles = [
    ...Sheet.styles,
    longSheetStyles,
    contentsStyles,
    offerStyles,
    courseStyles,
    bugStyles,
    stripStyles,
  ];
  static override properties = {
    act: { attribute: false },
    guide: { attribute: false },
    story: { attribute: false },
    bugs: { attribute: false },
    fetched: { state: true },
    chosen: { state: true },
    said: { state: true },
    trouble: { state: true },
  };

  declare act: ContentsActions;
  /** The open lesson or challenge. */
  declare guide: Pick<Item, 'kind' | 'id'> | undefined;
  declare story: Story | undefined;
  /** The bugs that are switched on. */
  declare bugs: readonly string[];
  declare fetched: Awaited<ReturnType<typeof fetchItems>> | undefined;
  /** The lesson whose offers the reader has asked for. */
  declare chosen: string | undefined;
  declare said: string | undefined;
  declare trouble: Trouble | undefined;

  #hasJustOpened = false;
  /** The part of the topics at which it opens. */
  #part: string | undefined;

  protected override opened(): void {
    this.said = this.trouble = this.chosen = this.#part = undefined;
    this.#hasJustOpened = true;
    // The saved progress may have changed.
    this.requestUpdate();
    if (!this.fetched?.isComplete) void fetchItems().then((fetched) => (this.fetched = fetched));
  }

  /** Unfolds all topics, and focuses one of the `PARTS` of the first. */
  reveal(part: string): void {
    this.#part = part;
    this.#hasJustOpened = true;
    this.requestUpdate();
  }

  /** At first only the topic of the open item is unfolded, or else the topics of the bugs that are switched on. A lesson has its place above the fold. */
  protected override updated(): void {
    if (!this.#hasJustOpened || this.fetched === undefined) return;
    this.#hasJustOpened = false;
    const current = '[aria-current]:not([data-entry^="lesson/"])';
    const part = this.#part && `[data-part=${this.#part}]`;
    const wanted = part ?? (this.renderRoot.querySelector(`details ${current}`) ? current : '.bug.on');
    for (const fold of this.renderRoot.querySelectorAll('details')) fold.open = fold.querySelector(wanted) !== null;
    this.scrollTop = 0;
    const heading = part && this.renderRoot.querySelector<HTMLElement>(part);
    if (!heading) return;
    heading.focus();
    heading.scrollIntoView();
  }

  override render(): TemplateResult {
    const { t, fetched } = this;
    const say = sayIn(this);
    return html`
      ${this.story && !this.guide ? this.#current(this.story) : nothing}
      <div class="head">
        <h2>${say('heading')}</h2>
        <button class="plain close" aria-label=${t('calm.close', { panel: t('learn.label') })} @click=${() => this.close()}>✕</button>
        <p class="muted">${say('heading.more')}</p>
        ${this.#begin()}
      </div>
      <div class="top">
        <div class="row">
          <button class="search" data-testid="learn-search" aria-haspopup="dialog" @click=${() => this.#leaveTo('palette')}>${say('search')}</button>
          <button data-testid="learn-follow" @click=${() => this.#leaveTo('follow')}>${t('step.follow')}</button>
          <button data-testid="learn-tests" @click=${() => this.#leaveToTests('')}>${say('tests')}</button>
          <a href=${guideOf('glossary', this.language)} data-testid="learn-glossary">${say('glossary')}</a>
          <button ?hidden=${this.bugs.length === 0} @click=${() => void this.#break([], '')}>${say('bugs.off')}</button>
        </div>
        <div class="said" role="status" data-testid="learn-said">${fetched ? this.said : say('loading')}</div>
        <div role="alert">
          ${this.trouble && troubleText(this.trouble, this.language, t)}
          ${fetched?.isComplete === false ? html`<p>${say('unreachable')}</p>` : nothing}
        </div>
      </div>
      ${fetched && this.#contents(fetched.items)}
    `;
  }

  #leaveTo(id: 'follow' | 'build' | 'palette'): void {
    this.close();
    signal(this, 'lab-action', { id });
  }

  #leaveToTests(choice: string): void {
    this.close();
    signal(this, 'lab-tests', TESTS + choice);
  }

  #current({ title, caption, source }: Story): TemplateResult {
    const { t, language } = this;
    const closeAnd = (action: 'restart' | 'leave') => (): void => {
      this.close();
      this.act[action]();
    };
    return html`<section class="current">
      <strong>${textIn(title, language) || t('story.unnamed')}</strong>
      <p>${textIn(caption, language)} <span class="muted">${source}</span></p>
      <div class="row">
        <button data-testid="story-restart" @click=${closeAnd('restart')}>${t('story.restart')}</button>
        <button data-testid="story-leave" @click=${closeAnd('leave')}>${sayIn(this)('leave')}</button>
      </div>
    </section>`;
  }

  get #lessons(): readonly LessonItem[] {
    return this.fetched?.items.filter((item) => item.kind === 'lesson') ?? [];
  }

  /** The one button that leads on: through the course, and then to Build. */
  #begin(): TemplateResult | typeof nothing {
    const lessons = this.#lessons;
    if (lessons.length === 0) return nothing;
    const say = sayIn(this);
    const next = nextLesson(lessons);
    const text = next && say(lessons.some(progressOf) ? 'continue' : 'begin', { name: nameOf(next, this.language) });
    const go = (): void => (next === undefined ? this.#leaveTo('build') : this.#open(next));
    return html`<button class="primary begin" data-testid="begin" @click=${go}>${text ?? this.t('header.build')} →</button>`;
  }

  #contents(items: readonly Item[]): TemplateResult {
    const say = sayIn(this);
    const { language, chosen, guide } = this;
    const state = { lessons: this.#lessons, language, chosen, open: guide?.kind === 'lesson' ? guide.id : undefined };
    const act: CourseActions = {
      open: (kind, id, step) => void this.#leaveFor(this.act.open(kind, id, step), id),
      leave: () => this.close(),
      choose: (id) => (this.chosen = id),
    };
    return html`${courseMap(state, act)} ${deeperLessons(state, act)}
      <details class="all">
        <summary data-testid="learn-all"><span class="name">${say('all')}</span></summary>
        ${TOPICS.map((topic) => this.#topic(topic, itemsOf(topic, items)))}
        ${ownScenario(this.renderRoot, (brought, name) => this.#leaveFor(this.act.openText(brought, name), name), say)}
      </details>`;
  }

  #topic(topic: TopicId, items: readonly Item[]): TemplateResult {
    const say = sayIn(this);
    const tasks = items.filter(({ kind }) => kind === 'lesson' || kind === 'challenge');
    const done = tasks.map(progressOf).filter((state) => state === 'done' || state === 'solved').length;
    const folded = items.filter((item) => item.kind === 'bug' && !isFamous(item.id));
    const after = {
      lesson: items.some((item) => item.kind === 'lesson' && item.track === 'lab')
        ? html`<p class="about">${say('labs')}</p>`
        : nothing,
      watch: html`<p class="about">${say('legend')}</p>`,
      break: html`<details><summary>${say('bugs.more', { count: folded.length })}</summary>${this.#list(folded)}</details>`,
      challenge: nothing,
    };
    return html`<details data-topic=${topic}>
      <summary>
        ${words(say(topic), say(`${topic}.about`))}
        <span class="about">${done === 0 ? nothing : say('progress', { done, all: tasks.length })}</span>
      </summary>
      ${PARTS.map((part) => {
        const listed = items.filter((item) => partOf(item) === part && !folded.includes(item));
        return html`<h3 data-part=${part} tabindex="-1">${say(`part.${part}`)}</h3>${this.#list(listed)} ${after[part]}`;
      })}
    </details>`;
  }

  #list(items: readonly Item[]): TemplateResult {
    return html`<ul>${items.map((item) => (item.kind === 'bug' ? this.#bug(item) : this.#row(item)))}</ul>`;
  }

  #row(item: Exclude<Item, BugItem>): TemplateResult {
    const { kind, id } = item;
    const { language, guide: current = { kind: 'scenario', id: this.story?.id } } = this;
    const [say, name, progress] = [sayIn(this), nameOf(item, language), progressOf(item)];
    const copy = async (): Promise<void> => {
      const address = addressOfNamed(kind, id);
      // If copying fails, the URL is shown so that it can be copied by hand.
      this.said = (await copyText(address)) ? say('copied', { address }) : address;
    };
    return html`<li>
      <button class="plain" data-entry="${kind}/${id}" aria-current=${current.kind === kind && current.id === id ? 'true' : nothing} @click=${() => this.#open(item)}>
        ${words(name, this.#about(item))}
        ${progress && html`<span class="about">${say(progress)}</span>`}
        ${kind === 'scenario' && item.strip ? runStrip(item.strip, say('violation')) : nothing}
      </button>
      ${kind === 'lesson' && item.slides !== undefined ? this.#slides(item.slides, name) : nothing}
      ${copyButton(say('copy', { name }), () => void copy())}
    </li>`;
  }

  #slides(id: string, name: string): TemplateResult {
    const say = sayIn(this);
    const isOpen = this.guide === undefined && this.story?.id === id;
    return html`<button class="slides" data-slides=${id} aria-label=${say('slides.of', { name })} aria-current=${isOpen ? 'true' : nothing}
      @click=${() => void this.#leaveFor(this.act.open('scenario', id, 1), name)}>${say('slides')}</button>`;
  }

  #about(item: Exclude<Item, BugItem>): string {
    if (item.kind === 'scenario') return firstSentence(item.strip?.opening[this.language] ?? '')[0];
    return item.kind === 'lesson' ? inLanguage(item.about, this.language) : levelText(item.level, this);
  }

  #bug(bug: BugItem): TemplateResult {
    const [name, isOn] = [nameOf(bug, this.language), this.bugs.includes(bug.id)];
    const act = {
      toggle: () => void this.#break(isOn ? this.bugs.filter((id) => id !== bug.id) : [...this.bugs, bug.id], name),
      beside: () => void this.#try(this.act.beside(bug.id), name),
      watch: () => this.#open(bug),
      test: () => this.#leaveToTests(`&bugs=${bug.id}`),
    };
    return bugRow(bug, isOn, act, this.t);
  }

  #open(item: Item): void {
    const opening =
      item.kind === 'bug' ? this.act.open('scenario', storyId(item.id)) : this.act.open(item.kind, item.id);
    void this.#leaveFor(opening, nameOf(item, this.language));
  }

  async #break(bugs: readonly string[], name: string): Promise<void> {
    const key = bugs.length === 0 ? 'started.none' : this.bugs.length < bugs.length ? 'started.on' : 'started.off';
    this.said = (await this.#try(this.act.breakOn(bugs), name)) ? sayIn(this)(key, { name }) : '';
  }

  async #leaveFor(opening: Outcome, name: string): Promise<boolean> {
    const hasOpened = await this.#try(opening, name);
    if (hasOpened) this.close();
    return hasOpened;
  }

  async #try(outcome: Outcome, name: string): Promise<boolean> {
    const error = await outcome;
    this.trouble = error && { name, error };
    return error === undefined;
  }
}

function words(name: string, about: string): TemplateResult {
  return html`<span class="words"><span class="name">${name}</span> <span class="about">${about}</span></span>`;
}

customElements.define('kvraft-learn', KvraftLearn);
