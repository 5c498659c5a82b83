/** Prints a scenario's slides as a handout, with a picture of each step. Fetched after the first slide. */
import { css, html, render, type LitElement } from 'lit';

import type { SimulatedRun } from '../simulation/simulated-run.ts';
import { plainSvg } from '../slides/export/plain-svg.ts';
import { showNow, whiten } from '../slides/export/still-views.ts';

const handoutStyles = css`
  .handout {
    display: none;
  }
  @media print {
    .handout {
      display: block;
    }
    .handout ~ *,
    .strips button {
      display: none !important;
    }
    .handout figure {
      margin: 0;
      padding-block: 2mm;
      break-inside: avoid;
    }
    .handout figcaption {
      margin-bottom: 2mm;
      border-bottom: 1px solid var(--line);
      color: var(--muted);
      font-size: 9pt;
    }
    .handout figure > svg {
      display: block;
      width: 100%;
      height: auto;
      max-height: 160mm;
    }
  }
`;

/** From now on, printing the page while it shows a slide gives the handout. */
export function printAsHandout(page: LitElement, run: SimulatedRun): void {
  const { styleSheet } = handoutStyles;
  if (styleSheet !== undefined) page.shadowRoot?.adoptedStyleSheets.push(styleSheet);
  const remove = (): void => page.renderRoot.querySelector('.handout')?.remove();
  addEventListener('afterprint', remove);
  addEventListener('beforeprint', () => {
    remove();
    const slide = page.renderRoot.querySelector<HTMLElement>('[data-testid=slide]');
    if (slide === null) return;
    const figures = picturesOfSteps(page, slide, run).map((picture, i, { length: all }) => {
      const place = run.t('scenario.place', { number: i + 1, all });
      return html`<figure><figcaption><b>${run.title || run.t('story.unnamed')}</b> · ${place}</figcaption>${picture}</figure>`;
    });
    const handout = Object.assign(document.createElement('div'), { className: 'handout' });
    render(figures, handout);
    slide.closest('main')?.before(handout);
  });
}

/** Shows each step on the slide, and returns to the reader's moment before the screen is painted again. */
function picturesOfSteps(page: HTMLElement, slide: HTMLElement, run: SimulatedRun): SVGSVGElement[] {
  const { captions, playback, view } = run;
  const [{ index, isChosen }, { now, eventCount }] = [captions, view];
  const pictures: SVGSVGElement[] = [];
  const undo = whiten(page);
  try {
    while (captions.go(pictures.length)) {
      showNow(slide, playback);
      pictures.push(plainSvg(slide));
    }
    return pictures;
  } finally {
    undo();
    if (isChosen) captions.go(index);
    else {
      run.travel.moved((engine) => {
        engine.seek(now);
        if (engine.view().eventCount !== eventCount) engine.seekEvent(eventCount);
      });
    }
    showNow(slide, playback);
  }
}
