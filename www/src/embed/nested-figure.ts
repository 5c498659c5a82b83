/** A run inside another figure: the proof of an answer, the experiment of a lesson, or a test. */
import { css, html, nothing, type TemplateResult } from 'lit';

import type { Language } from '../i18n/language.ts';
import type { KvraftControls } from './api.ts';

export interface Nested {
  readonly scenario: string;
  readonly controls: KvraftControls;
  readonly language: Language;
  readonly scheme: 'light' | 'dark';
  readonly page: string;
  readonly autoplay?: boolean;
  readonly at?: number;
  readonly view?: string;
  readonly height?: string;
}

/** A run that fills the rest of the frame. */
export const nestedStyles = css`
  .face > kvraft-lab {
    flex: 1;
    min-height: 0;
    margin: 0;
    --kvraft-height: 100%;
    --kvraft-radius: 0;
  }
  .face > kvraft-lab::part(figure) {
    border-width: 1px 0 0;
  }
`;

/** Its events are not those of the element around it. */
const stop = (event: Event): void => event.stopPropagation();

export function nestedFigure({
  scenario,
  controls,
  language,
  scheme,
  page,
  autoplay,
  at,
  view,
  height,
}: Nested): TemplateResult {
  return html`<kvraft-lab scenario=${scenario} controls=${controls} ?autoplay=${autoplay} at=${at ?? nothing}
    view=${view ?? nothing} height=${height ?? nothing} loading="eager" lang=${language} theme=${scheme} page=${page}
    @kvraft-ready=${stop} @kvraft-event=${stop} @kvraft-violation=${stop} @kvraft-time=${stop}></kvraft-lab>`;
}
