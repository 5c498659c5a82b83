import { css, unsafeCSS } from 'lit';
import { HUES } from '../ui/tokens.ts';
import { CHALLENGE, EXPERIMENT, OPEN_ROW, OPEN_ROW_AT_SLIDES } from './reserved-height.ts';

/** Back and Next have the same size and place in every kind of figure, whatever their texts are. */
export const figureStepperStyles = css`
  kvraft-stepper {
    padding: 0 10px 8px;
  }
  kvraft-stepper::part(next) {
    flex: none;
    width: 8.75em;
    padding: 0 4px;
  }
`;

/** The picture that takes the place of a stage on paper. */
export const printedStyles = css`
  .printed {
    display: none;
  }
  @media print {
    .printed {
      display: block;
    }
    .printed > svg {
      display: block;
      width: 100%;
      height: auto;
      max-height: 200mm;
    }
  }
`;

/** The colours that an author has chosen for dark notes would be pale on white paper. */
const OWN_COLORS = unsafeCSS(
  ['fg', 'muted', 'line', ...Array.from({ length: HUES }, (_, hue) => `term-${hue}`)]
    .map((name) => `--kvraft-${name}: initial;`)
    .join(''),
);

/** A figure in a column of text: compact, with the colour scheme of the text, and adapted to its width. */
export const embedStyles = css`
  /* Slotted content keeps the styles of the page. */
  :host {
    --rem: 16px;
    color-scheme: inherit;
    font: inherit;
    color: inherit;
  }
  .root {
    --base: var(--kvraft-font-size, 13px);
    --size-1: calc(var(--base) * 0.923);
    --size-2: var(--base);
    --size-3: calc(var(--base) * 1.077);
    --size-4: calc(var(--base) * 1.231);
    --size-5: calc(var(--base) * 1.154);
    --target: 30px;
    --target-small: 28px;
    --target-row: 24px;
    --way: 36px;
    --overscroll: auto;
    --surface: var(--kvraft-bg, light-dark(#fffefb, #161a20));
    --paper: var(--surface);
    --ink: var(--kvraft-fg, light-dark(#1b1f25, #eceef1));
    --muted: var(--kvraft-muted, light-dark(#585f69, #a7b0bb));
    --line: var(--kvraft-line, light-dark(#e1ddd2, #2b323b));
    --term-0: var(--kvraft-term-0, light-dark(oklch(0.5 0.14 255), oklch(0.78 0.11 250)));
    --term-1: var(--kvraft-term-1, light-dark(oklch(0.5 0.12 152), oklch(0.8 0.13 152)));
    --term-2: var(--kvraft-term-2, light-dark(oklch(0.5 0.17 312), oklch(0.78 0.13 312)));
    --term-3: var(--kvraft-term-3, light-dark(oklch(0.52 0.11 78), oklch(0.82 0.12 82)));
    --term-4: var(--kvraft-term-4, light-dark(oklch(0.5 0.09 205), oklch(0.8 0.1 205)));
    --term-5: var(--kvraft-term-5, light-dark(oklch(0.5 0.17 352), oklch(0.78 0.13 352)));
    --term-6: var(--kvraft-term-6, light-dark(oklch(0.5 0.11 122), oklch(0.82 0.13 122)));
    --term-7: var(--kvraft-term-7, light-dark(oklch(0.48 0.16 285), oklch(0.76 0.12 285)));
    --font: var(
      --kvraft-font,
      system-ui, -apple-system, 'Segoe UI', Roboto, 'Noto Sans', 'DejaVu Sans', 'PingFang SC', 'Hiragino Sans GB', 'Microsoft YaHei',
      'Noto Sans SC', 'Noto Sans CJK SC', sans-serif
    );
    --mono: var(
      --kvraft-mono,
      ui-monospace, 'SF Mono', 'Cascadia Mono', Menlo, Consolas, 'DejaVu Sans Mono', 'Noto Sans Mono CJK SC',
      monospace
    );
    background: var(--surface) !important;
    position: relative !important;
  }
  .face {
    display: flex;
    flex-direction: column;
    min-height: 0;
    font: 400 var(--size-2) / 1.45 var(--font);
    font-variant-numeric: tabular-nums;
    color: var(--ink);
    background: var(--surface);
  }
  .head {
    display: flex;
    align-items: baseline;
    justify-content: space-between;
    gap: 12px;
    padding: 7px 14px 0;
  }
  .head[hidden] {
    display: none;
  }
  .title {
    min-width: 0;
    overflow: hidden;
    font-size: var(--size-3);
    font-weight: 650;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .open {
    flex: none;
    margin-inline-start: auto;
    display: inline-flex;
    align-items: center;
    gap: 4px;
    color: var(--muted);
    font-size: var(--size-1);
    line-height: 24px;
    text-decoration: none;
  }
  .open:hover {
    color: var(--ink);
    text-decoration: underline;
  }
  .open svg {
    width: 11px;
    height: 11px;
    fill: none;
    stroke: currentcolor;
    stroke-width: 1.75;
  }
  .open:focus-visible {
    outline: 2px solid var(--ink);
    outline-offset: 2px;
    border-radius: var(--round-1);
  }
  .says {
    flex: none;
    height: 132px;
    padding: 2px 10px 4px 14px;
  }
  kvraft-headline {
    height: 100%;
    font-size: var(--base);
    --fixed: 100%;
    --large: clamp(var(--size-4), 2.8cqw, var(--base) * 1.8);
    --small: var(--size-3);
    --button: var(--target);
  }
  .notice {
    flex: none;
    margin: 4px 14px;
    padding: 3px 10px;
    border-inline-start: 3px solid var(--ink);
    background: var(--tint);
    font-size: var(--size-1);
    overflow-wrap: anywhere;
  }
  .notice p {
    display: inline;
  }
  .way-back {
    flex: none;
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 8px;
    margin: 2px 10px 2px 14px;
    color: var(--muted);
    font-size: var(--size-1);
  }
  .way-back button {
    flex: none;
    color: var(--ink);
  }
  .broken {
    flex: none;
    align-self: start;
    margin: 4px 14px 2px;
    padding: 0 8px 0 22px;
    border: 1.5px solid var(--ink);
    border-radius: var(--round-2);
    background:
      repeating-linear-gradient(-45deg, var(--ink) 0 5px, transparent 5px 10px) left / 14px 100% no-repeat,
      var(--tint);
    font-size: var(--size-1);
    font-weight: 600;
  }
  .stage {
    --label-size: clamp(var(--size-2), 2.2cqw, var(--base) * 1.6);
    position: relative;
    display: flex;
    flex: 1;
    flex-direction: column;
    min-height: 0;
  }
  /* The panels keep their sizes for the next step. */
  .stage > :has(~ kvraft-history-step:not([hidden])) {
    visibility: hidden;
    opacity: 0;
  }
  kvraft-labels {
    margin-inline: 14px;
  }
  .views {
    position: relative;
    flex: 1;
    min-height: 0;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    grid-template-rows: var(--rows-narrow);
    overflow: auto;
  }
  .panel {
    position: relative;
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
    overflow: hidden;
    border-block-start: 1px solid var(--line);
  }
  .panel > * {
    flex: 1;
    min-height: 0;
  }
  /* Swiping up or down scrolls the page. */
  kvraft-ring {
    flex: 1;
    min-height: 0;
    touch-action: pan-y pinch-zoom;
  }
  kvraft-logs {
    margin: 4px 10px;
  }
  kvraft-inspector {
    overflow: auto;
  }
  .rows > kvraft-lab-words {
    flex: none;
    margin: 0 10px 4px;
  }
  /* A scenario's open row makes the figure higher. */
  .root:has(.added) {
    --added: ${OPEN_ROW}px;
  }
  .root:has(.at-slides .added) {
    --added: ${OPEN_ROW_AT_SLIDES}px;
  }
  .root:has(.experiment) {
    --added: ${EXPERIMENT}px;
  }
  .root:has(.experiment .added) {
    --added: ${OPEN_ROW + EXPERIMENT}px;
  }
  ${figureStepperStyles}
  .face > kvraft-stepper {
    margin-top: 4px;
  }
  /* The goals take the place of the headline. */
  kvraft-challenge {
    flex: none;
    height: ${CHALLENGE.wide}px;
  }
  .challenge .says {
    display: none;
  }
  .at-slides .says {
    height: 96px;
  }
  .head[hidden] ~ .says {
    padding-top: 8px;
  }
  .at-slides .panel {
    border-block-start: 0;
  }
  .form {
    grid-column: 1 / -1;
  }
  kvraft-store-form,
  .corner,
  .try {
    margin: 4px 10px;
  }
  .views:has(.past) {
    --corner-top: var(--target);
  }
  .try {
    flex: none;
  }
  .bar {
    flex: none;
    display: flex;
    align-items: end;
    gap: 4px;
    padding: 4px 4px 4px 10px;
    border-block-start: 1px solid var(--line);
  }
  .bar > button {
    height: 44px;
    padding: 0;
  }
  .stop {
    position: absolute;
    inset-block-start: 8px;
    inset-inline-end: 8px;
    padding: 0 8px;
    background: var(--surface);
  }
  .moment {
    display: none;
  }
  .offstage {
    position: absolute;
    display: flex;
    width: 1000px;
    height: 500px;
    visibility: hidden;
    pointer-events: none;
  }
  @container (max-width: 463px) {
    .open span {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
    .open svg {
      width: 14px;
      height: 14px;
    }
  }
  /* A narrow figure fits a phone's window. The actions wait behind ⋯, and the stations of a call replace the time line. */
  @container (max-width: 639px) {
    .face:not(.all-controls) .try.folds,
    .stage kvraft-labels::part(room),
    .following kvraft-logs::part(legend),
    .following .bar {
      display: none;
    }
    .corner.end {
      margin: 0;
    }
    kvraft-challenge {
      height: ${CHALLENGE.narrow}px;
    }
    .following .says {
      height: 120px;
    }
  }
  @container (min-width: 640px) {
    .says {
      height: 84px;
    }
    .at-slides .says {
      height: 72px;
    }
    .views {
      grid-template: var(--rows-wide) / repeat(2, minmax(0, 1fr));
    }
    .views:has(> .right[part~='stores']) {
      grid-template-columns: max(300px, 36%) minmax(0, 1fr);
    }
    .panel {
      grid-column: 1 / -1;
    }
    /* The room beside a single panel is for its labels. */
    .alone {
      flex-direction: row;
    }
    .alone kvraft-labels {
      width: 30%;
      margin: 0;
      padding-inline: 14px;
      border-block-start: 1px solid var(--line);
    }
    .panel.left {
      grid-column: 1;
    }
    .panel.right {
      grid-column: 2;
      border-inline-start: 1px solid var(--line);
    }
  }
  @media (pointer: coarse) {
    .root {
      --target: 44px;
      --target-small: 44px;
      --target-row: 44px;
      --way: 44px;
    }
    /* Smaller than usual, with space between the buttons, so that the speed control fits beside them. */
    .bar {
      --target: 40px;
    }
  }
  /* The stage while its picture for paper is drawn. */
  .stage.pictured:not(:has(> kvraft-history-step:not([hidden]))) {
    flex: none;
  }
  .stage.pictured .views {
    flex-basis: auto;
    grid-template-rows: none;
  }
  .stage.pictured.alone .views {
    flex-basis: 0;
  }
  ${printedStyles}
  .on-paper[data-scheme='dark'] {
    ${OWN_COLORS}
  }
  .pictured :is(.form, .spacetime, .history, .console, .corner.end, kvraft-lab-words) {
    display: none;
  }
  @media print {
    .root[data-scheme='dark'] {
      ${OWN_COLORS}
    }
    .printed + .stage :is(kvraft-labels, kvraft-history-step, .panel:not(.console)) {
      display: none;
    }
    /* A grid would cut off a figure that is higher than a sheet. */
    .root,
    .face {
      display: block !important;
    }
    .title {
      white-space: normal;
    }
    .root {
      --surface: #fff;
      block-size: auto !important;
      print-color-adjust: exact;
      -webkit-print-color-adjust: exact;
    }
    .face :is(.says, kvraft-challenge) {
      height: auto;
    }
    .views {
      grid-template-rows: none;
    }
    .panel {
      height: 300px;
    }
    .open,
    .try,
    .form,
    .corner.end,
    .bar,
    .face > kvraft-stepper,
    .stop,
    .past,
    .way-back,
    .notice {
      display: none !important;
    }
    .moment {
      display: block;
      padding: 6px 14px 8px;
      font-size: var(--size-1);
      color: var(--muted);
    }
  }
`;
