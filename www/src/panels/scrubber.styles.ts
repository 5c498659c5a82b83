import { css } from 'lit';

export const scrubberStyles = css`
  :host {
    display: block;
    flex: 1;
    min-width: 0;
  }
  .line {
    position: relative;
    height: 2.5rem;
    padding: 0;
    border-radius: var(--round-2);
    cursor: pointer;
    touch-action: pan-y;
    -webkit-user-select: none;
    user-select: none;
  }
  [aria-disabled='true'] {
    cursor: default;
    opacity: 0.5;
  }
  svg {
    display: block;
    width: 100%;
    height: 2.5rem;
    overflow: visible;
  }
  line {
    stroke-width: 0.375rem;
  }
  .to-come {
    stroke: var(--line);
    stroke-width: 0.09375rem;
    stroke-dasharray: 0.09375rem 0.3125rem;
  }
  .lived {
    stroke: var(--line);
  }
  .reign {
    stroke: var(--hue);
  }
  .divider {
    stroke: var(--ink);
    stroke-width: 2px;
  }
  /* A thin line above the terms that shows the elapsed time. */
  .gone {
    stroke: var(--surface);
    stroke-width: 0.09375rem;
    opacity: 0.75;
  }
  .note {
    font: 11px var(--font);
    fill: var(--muted);
  }
  .number circle {
    fill: var(--surface);
    stroke: var(--muted);
  }
  .number text {
    font: 700 11px var(--font);
    fill: var(--ink);
  }
  .number:is(.gone-by, :hover) circle {
    stroke: var(--ink);
    stroke-width: 1.5;
  }
  .current circle {
    fill: var(--ink);
    stroke: var(--ink);
  }
  .number.broken circle {
    stroke: var(--broken);
    stroke-width: 5;
    paint-order: stroke;
  }
  .current text:not(.part) {
    fill: var(--surface);
  }
  .term {
    font: 600 11px var(--font);
    font-variant-numeric: tabular-nums;
    fill: var(--hue);
  }
  path {
    fill: none;
    stroke: var(--ink);
    stroke-width: 1.75;
    stroke-linecap: round;
  }
  .bookmark {
    fill: var(--ink);
    stroke-linejoin: round;
  }
  .hit {
    fill: transparent;
  }
  [aria-disabled='false'] [data-sign] {
    cursor: pointer;
  }
  [data-sign]:hover path:not(.violation) {
    stroke: var(--ink);
    stroke-width: 2.5;
  }
  .restarted,
  .healed {
    stroke: var(--muted);
    stroke-width: 1.5;
  }
  .violation {
    fill: var(--broken);
    stroke: var(--surface);
    stroke-width: 1.5;
  }
  .thumb circle {
    fill: var(--surface);
    stroke: var(--ink);
    stroke-width: 2.5;
  }
  .line:is(:hover, :active) .thumb circle {
    fill: var(--ink);
  }
  .tip {
    position: absolute;
    z-index: 3;
    left: 0;
    bottom: 100%;
    display: grid;
    padding: 2px 8px;
    border-radius: var(--round-2);
    background: var(--ink);
    color: var(--on-ink);
    font-size: var(--size-1);
    white-space: nowrap;
    pointer-events: none;
  }
  @media (forced-colors: active) {
    .reign,
    .lived {
      stroke: CanvasText;
    }
  }
`;
