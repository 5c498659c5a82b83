import { css } from 'lit';

/** An arrow is a line `i` with a head, and a label. It points down, unless its class or its layout turns it. */
export const arrowStyles = css`
  .arrow {
    --stroke: 2px dashed;
    position: relative;
    display: flex;
    align-items: center;
    gap: 0.7em;
    min-width: 0;
    min-height: 2.1em;
    color: var(--muted);
    font-size: max(0.85em, 11px);
    white-space: nowrap;
  }
  .arrow b {
    font-weight: 400;
  }
  .arrow small {
    color: inherit;
    font-size: inherit;
  }
  .passed {
    --stroke: 2px solid;
    color: var(--ink);
  }
  .passed b {
    font-weight: 650;
  }
  .arrow.lit {
    --stroke: 4px solid;
  }
  .arrow.lit span {
    padding: 0 0.35em;
    border-radius: var(--round-1);
    background: var(--ink);
    color: var(--on-ink);
  }
  i {
    position: relative;
    align-self: stretch;
    border-left: var(--stroke);
  }
  .arrow:not(.passed) i {
    opacity: 0.45;
  }
  i::after, .save i::before {
    --head: polygon(0 0, 100% 0, 50% 100%);
    content: '';
    position: absolute;
    inset: auto auto -2px -7px;
    width: 12px;
    height: 12px;
    background: currentcolor;
    clip-path: var(--head);
    forced-color-adjust: none;
  }
  .save i::before {
    top: -2px;
    rotate: 180deg;
  }
  .lit i::after {
    margin: -1px;
  }
  .stopped i::after {
    --head: inset(60% 0 0);
    scale: 1.8 1;
  }
  :is(.apply, .reply) i {
    rotate: 180deg;
  }
  .arrow:is(.wake, .execute, .commit) {
    flex-direction: column-reverse;
    justify-content: center;
    gap: 0.35em;
  }
  :is(.wake, .execute, .commit) i {
    border-top: var(--stroke);
    border-left: 0;
  }
  :is(.wake, .execute, .commit) i::after {
    inset: -7px -2px auto auto;
    rotate: -90deg;
  }
  :is(.wake, .leader .commit) i {
    rotate: 180deg;
  }
  @container (width >= 900px) {
    .arrow:is(.request, .reply) {
      flex-direction: column-reverse;
      justify-content: center;
      gap: 0.35em;
    }
    :is(.request, .reply) i {
      border-top: var(--stroke);
      border-left: 0;
    }
    :is(.request, .reply) i::after {
      inset: -7px -2px auto auto;
      rotate: -90deg;
    }
  }
`;
