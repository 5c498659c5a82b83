import { css } from 'lit';

import { figureStepperStyles, printedStyles } from './figure.styles.ts';

/** The box of a lesson in a figure. */
export const lessonViewStyles = css`
  /* The build makes the lesson's styles ask this box for the size that they ask of the page's window. */
  .lesson {
    --edge: 14px;
    flex: 1;
    min-height: 0;
    container: lesson / size;
  }
  kvraft-lesson {
    height: 100%;
    overflow: hidden auto;
    scrollbar-width: thin;
  }
  @media print {
    .lesson {
      container-type: inline-size;
    }
    kvraft-lesson {
      height: auto;
      overflow: visible;
    }
  }
`;

/** What differs from the page, inside the lesson's own shadow root. A figure has less height than a window. */
export const lessonInFigureStyles = css`
  ${figureStepperStyles}
  /* A scroll bar does not move Back and Next. */
  kvraft-stepper {
    width: 100cqw;
  }
  /* The words keep their room from step to step, unless the picture needs it. */
  @container lesson (max-width: 679px) and (min-height: 501px) {
    :host {
      grid-template-rows: minmax(min-content, 6.5rem) minmax(min-content, 2rem) 1fr auto;
    }
    .words,
    .extras,
    .answers {
      min-height: 0;
    }
  }
  /* Narrow rows need more height for an open server's store and for labels. With less, their entries would be flat. */
  @container lesson (max-width: 519px) {
    .logs.alone.opened {
      --open: 13.5rem;
    }
    .logs:not(.opened) {
      --label-lines: calc(var(--labels) * 2rem);
    }
  }
  @container lesson (max-width: 799px) {
    .logs.opened {
      --legend: 0rem;
    }
    .opened ::part(legend) {
      display: none;
    }
  }
  @container lesson (min-width: 520px) and (max-width: 679px) and (min-height: 501px) {
    .logs.alone.opened {
      --row: 1.75rem;
    }
    kvraft-ring:has(~ .no-legend) {
      min-height: 8rem;
    }
    /* Only three rows without a legend leave room for the ring above them. Other rows have the ring at their left. */
    .stage:has(kvraft-ring ~ .logs):is(.many, :has(.opened, .logs:not(.no-legend))) {
      display: grid;
      grid-template: 1fr auto auto / minmax(0, 2fr) minmax(0, 3fr);
      gap: 0 var(--gap-2);
      align-items: center;
    }
    kvraft-ring:has(~ .logs:not(.no-legend)) {
      min-height: 10rem;
    }
    .logs {
      grid-area: 1 / 2 / 3;
    }
    .side {
      grid-area: 2 / 1;
    }
  }
  @container lesson (min-width: 680px) and (min-height: 501px) {
    .stage {
      padding-top: var(--gap-1);
    }
    .logs.alone.opened {
      --open: 15rem;
    }
  }
  ${printedStyles}
  /* Paper has the words, the picture and the answers to choose from, one below the other. */
  @media print {
    :host {
      display: block;
    }
    .words {
      min-height: 0;
    }
    h2 {
      font-size: 1.25rem;
    }
    .printed > svg {
      max-height: 110mm;
    }
    .foot {
      position: static;
    }
    .printed + .stage,
    .hint,
    .extras,
    .answers > :is(form, [data-testid='lesson-confirm']) {
      display: none !important;
    }
  }
`;
