import { css, unsafeCSS } from 'lit';

import { INK, MUTED } from './svg-text.ts';

/** The questions are text of the page around them, and take its font and its colour. */
export const plainStyles = css`
  :host {
    --rem: 16px;
    --size-1: 0.85em;
    --ink: currentcolor;
    --muted: color-mix(in srgb, currentcolor 80%, transparent);
    --line: color-mix(in srgb, currentcolor 30%, transparent);
    --raised: transparent;
    display: block;
    color: inherit;
    color-scheme: inherit;
    font: inherit;
  }
  .picture {
    max-width: 100%;
    overflow-x: auto;
  }
  /* A wide picture shrinks as long as it can be read, and then scrolls. */
  .picture svg {
    display: block;
    min-width: calc(0.75 * var(--width));
    max-width: 100%;
    height: auto;
  }
  /* Without a ground, all that is outside the boxes of the entries takes the colour of the text around it. */
  :host([transparent]) .picture :is(svg > g, [fill='${unsafeCSS(MUTED)}']) {
    fill: currentcolor;
  }
  :host([transparent]) .picture path[stroke='${unsafeCSS(INK)}'] {
    stroke: currentcolor;
  }
  details,
  .run,
  .notice {
    margin-top: var(--gap-2);
  }
  .notice {
    padding: var(--gap-1) var(--gap-2);
    border-inline-start: 3px solid currentcolor;
    background: var(--wash);
    font-size: var(--size-1);
    overflow-wrap: anywhere;
  }
  summary {
    width: fit-content;
    padding-block: var(--gap-1);
    font-weight: 600;
    cursor: pointer;
  }
  details > div {
    overflow-x: auto;
    padding: var(--gap-1);
    font-size: 0.93em;
  }
  .answer {
    grid-template-columns: minmax(0, 1fr);
  }
  kvraft-lab {
    margin-block: var(--gap-2) 0;
  }
  @media screen {
    .sheet,
    .watching details {
      display: none;
    }
  }
  @media print {
    :host {
      color: #000;
    }
    .question {
      break-inside: avoid;
    }
    .picture {
      overflow: visible;
    }
    .picture svg {
      min-width: 0;
    }
    summary {
      list-style: none;
    }
    details > div,
    .run,
    .notice {
      display: none;
    }
    .sheet {
      break-before: page;
      break-after: page;
    }
    .sheet :is(h2, h3) {
      margin-block: var(--gap-3) var(--gap-1);
      font-size: inherit;
      break-after: avoid;
    }
  }
`;
