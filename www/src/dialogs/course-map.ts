/** The head of Learn: the numbered lessons with the reader's progress, and what belongs to one of them. */
import { html, nothing, type TemplateResult } from 'lit';

import type { Language } from '../i18n/language.ts';
import { courseOf, HALVES, inLanguage } from '../lessons/lesson-list.ts';
import { linkTo, offerList, offersOf, type OfferActions } from '../lessons/lesson-offers.ts';
import { sayIn } from './contents-texts.ts';
import { nameOf, progressOf, type LessonItem } from './topics.ts';

export interface CourseState {
  readonly lessons: readonly LessonItem[];
  readonly language: Language;
  /** The id of the lesson that is open behind the sheet. */
  readonly open: string | undefined;
  /** The id of the lesson whose offers the reader has asked for; empty if the reader has closed them. */
  readonly chosen: string | undefined;
}

export interface CourseActions extends OfferActions {
  readonly choose: (id: string) => void;
}

const isFinal = ({ track }: LessonItem): boolean => track === 'final';

/** The lesson at which the reader goes on; undefined if all are done. A teacher's list may have no course. */
export function nextLesson(lessons: readonly LessonItem[]): LessonItem | undefined {
  const course = [...courseOf(lessons), ...lessons.filter(isFinal)];
  return (course.length === 0 ? lessons : course).find((each) => progressOf(each) !== 'done');
}

export function courseMap(state: CourseState, act: CourseActions): TemplateResult | typeof nothing {
  const { lessons } = state;
  const say = sayIn(state);
  const course = courseOf(lessons);
  if (course.length === 0) return nothing;
  const finals = lessons.filter(isFinal);
  const next = nextLesson(lessons);
  const open = [...course, ...finals].find(({ id }) => id === state.open);
  const chosen = state.chosen ?? (open ?? next ?? finals[0])?.id;
  const cards = (some: readonly LessonItem[]): readonly TemplateResult[] =>
    some.map((lesson) =>
      card(
        lesson,
        { number: course.indexOf(lesson) + 1, isNext: lesson === next, isChosen: lesson.id === chosen },
        state,
        act,
      ),
    );
  return html`<div class="course" data-testid="course">
    ${HALVES.map((half) => html`<div><h3>${say(`half.${half}`)}</h3><ol>${cards(course.filter(({ track }) => track === half))}</ol></div>`)}
    ${finals.length === 0 ? nothing : html`<ol class="final">${cards(finals)}</ol>`}
  </div>`;
}

interface CardFacts {
  /** 0 for the end of the course. */
  readonly number: number;
  readonly isNext: boolean;
  readonly isChosen: boolean;
}

function card(
  lesson: LessonItem,
  { number, isNext, isChosen }: CardFacts,
  { language, open }: CourseState,
  act: CourseActions,
): TemplateResult {
  const { id } = lesson;
  const say = sayIn({ language });
  const [name, progress] = [nameOf(lesson, language), progressOf(lesson)];
  const hasOffers = 0 < offersOf(lesson, language).length;
  const more = say('more', { name });
  return html`<li class="${isNext ? 'next' : ''} ${isChosen && hasOffers ? 'chosen' : ''}">
    <div class="card">
      <button class="plain lesson" data-lesson=${id} aria-current=${id === open ? 'page' : nothing} @click=${() => act.open('lesson', id)}>
        <span class="number" aria-hidden=${progress === 'done' || number === 0}>${progress === 'done' ? '✓' : number || '?'}</span>
        <span class="words"><span class="name">${name}</span> <span class="asks">${inLanguage(lesson.asks ?? lesson.about, language)}</span></span>
        ${progress && html`<span class=${progress === 'done' ? 'hidden-text' : 'about'}>${say(progress)}</span>`}
      </button>
      <button class="plain unfolds" data-more=${id} ?hidden=${!hasOffers} aria-expanded=${isChosen} aria-label=${more} title=${more} @click=${() => act.choose(isChosen ? '' : id)}>
        <svg class="lines" viewBox="0 0 16 16" aria-hidden="true"><path d="M6 4l4 4l-4 4"></path></svg>
      </button>
    </div>
    ${isChosen && hasOffers ? html`<div class="offered"><h4>${more}</h4>${offerList(lesson, language, act)}</div>` : nothing}
  </li>`;
}

/** The lessons outside the course, as two lines of links. */
export function deeperLessons({ lessons, language }: CourseState, act: OfferActions): readonly unknown[] {
  const say = sayIn({ language });
  const others = lessons.filter((each) => !isFinal(each) && !courseOf(lessons).includes(each));
  const line = (heading: string, some: readonly LessonItem[]): unknown => {
    const link = (lesson: LessonItem): TemplateResult =>
      html`<li>${linkTo(lesson, `${progressOf(lesson) === 'done' ? '✓ ' : ''}${nameOf(lesson, language)}`, act)}</li>`;
    return some.length === 0 ? nothing : html`<div class="deeper"><h3>${heading}</h3><ul>${some.map(link)}</ul></div>`;
  };
  return [
    line(
      say('deeper'),
      others.filter(({ track }) => track !== 'lab'),
    ),
    line(
      say('deeper.lab'),
      others.filter(({ track }) => track === 'lab'),
    ),
  ];
}
