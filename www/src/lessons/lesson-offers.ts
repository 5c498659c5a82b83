/** The links to what belongs to a lesson, at its end and in Learn. */
import { css, html, type TemplateResult } from 'lit';

import type { Language } from '../i18n/language.ts';
import { ADDRESS, BUILD, TESTS } from '../ui/room-address.ts';
import { addressOfNamed } from '../ui/copy.ts';
import { signal } from '../ui/view-events.ts';
import { sayIn } from './learn-texts.ts';
import { inLanguage, type LessonEntry, type Offer } from './lesson-list.ts';

export interface OfferActions {
  /** Opens something in this page, which keeps the reader's run. */
  readonly open: (kind: 'lesson' | 'scenario' | 'challenge', id: string, step?: number) => void;
  /** Called before the browser follows a link to Build, to the hunt or to the lab's tests. */
  readonly leave?: () => void;
}

export const offerStyles = css`
  .offer-list {
    display: grid;
    gap: var(--gap-2);
    padding: 0;
    list-style: none;
  }
  .offer-list small {
    display: block;
    color: var(--muted);
    font-size: var(--size-1);
  }
  .offer-list a {
    display: inline-block;
    min-height: 24px;
    color: var(--ink);
    font-size: var(--size-3);
    text-decoration-color: var(--faint);
    text-underline-offset: 0.2em;
  }
  @media (pointer: coarse) {
    .offer-list a {
      min-width: var(--target);
      min-height: var(--target);
    }
    .offer-list {
      gap: 0;
    }
  }
`;

export function offersOf({ offers = [], slides }: LessonEntry, language: Language): readonly Offer[] {
  if (slides === undefined) return offers;
  return [
    ...offers,
    { use: 'slides', kind: 'scenario', id: slides, text: { en: sayIn({ language })('offer.as-slides') } },
  ];
}

/** A link, so that it can also be copied or opened in a new tab. */
export function linkTo(
  { kind, id, use }: Pick<Offer, 'kind' | 'id'> & Partial<Offer>,
  text: string,
  act: OfferActions,
): TemplateResult {
  if (kind === 'stage' || kind === 'hunt') {
    return html`<a href=${kind === 'hunt' ? ADDRESS : `${BUILD}&stage=${id}`} data-offer="${kind}/${id}" @click=${act.leave}>${text}</a>`;
  }
  const address = kind === 'tests' ? [TESTS, id].filter(Boolean).join('&') : addressOfNamed(kind, id);
  const open = (event: MouseEvent): void => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    // Slides wait at their first step, while a scenario to watch plays.
    if (kind !== 'tests') return act.open(kind, id, use === 'slides' ? 1 : undefined);
    signal(event.currentTarget as Element, 'lab-tests', address);
    act.leave?.();
  };
  return html`<a href=${address} data-offer="${kind}/${id}" @click=${open}>${text}</a>`;
}

export function offerList(lesson: LessonEntry, language: Language, act: OfferActions): TemplateResult {
  const say = sayIn({ language });
  const item = (offer: Offer): TemplateResult =>
    html`<li><small>${say(`offer.${offer.use}`)}</small>${linkTo(offer, inLanguage(offer.text, language), act)}</li>`;
  return html`<ul class="offer-list" data-testid="offers">${offersOf(lesson, language).map(item)}</ul>`;
}
