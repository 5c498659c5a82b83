import { css } from 'lit';

export const transportStyles = css`
  :host {
    flex: 1;
    min-width: 0;
    display: flex;
    align-items: center;
    gap: var(--gap-2);
  }
  .buttons {
    display: flex;
    align-items: center;
    gap: 0.25rem;
  }
  .buttons button {
    padding: 0 0.5rem;
  }
  .buttons .play {
    min-width: 6rem;
  }
  :host([beckons]) .play {
    box-shadow: 0 0 0 3px var(--hatch);
  }
  @media (prefers-reduced-motion: no-preference) {
    :host([beckons]) .play {
      animation: beckon 0.8s 3;
    }
  }
  @keyframes beckon {
    50% {
      box-shadow: 0 0 0 7px var(--hatch);
    }
  }
  .reset {
    margin-inline-end: 0.375rem;
  }
  .mirrored svg {
    transform: scaleX(-1);
  }
  .clock-place {
    font-variant-numeric: tabular-nums;
    position: relative;
  }
  .clock {
    display: inline-block;
    min-width: 5.4em;
    margin-inline-start: var(--gap-2);
    font-size: var(--size-4);
    font-weight: 600;
    white-space: nowrap;
  }
  .late {
    position: absolute;
    inset-inline-start: var(--gap-2);
    inset-block-start: 100%;
    margin-top: -6px;
    font-size: 0.625rem;
    line-height: 1.2;
    white-space: nowrap;
    color: var(--muted);
  }
  ::slotted(kvraft-scrubber) {
    margin-inline: 0.5rem 0.625rem;
  }
  .speed {
    display: flex;
    align-items: center;
    gap: 0.5rem;
    color: var(--muted);
    white-space: nowrap;
  }
  input {
    width: 5.5rem;
    min-width: 3.125rem;
    min-height: var(--target);
    margin: 0;
  }
  output {
    min-width: 3.4em;
    color: var(--ink);
    font-weight: 600;
  }
  @container (max-width: 967px) {
    :host {
      flex-wrap: wrap;
      gap: 0 0.375rem;
    }
    ::slotted(kvraft-scrubber) {
      order: -1;
      flex: 1 1 60%;
      margin-inline: 0.5rem;
    }
    ::slotted(button) {
      order: -1;
    }
    .label,
    .late {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
    .buttons button,
    .buttons .play {
      min-width: max(2.25rem, var(--target));
      padding: 0 0.375rem;
    }
    .clock {
      min-width: 4.9em;
      margin: 0;
      font-size: var(--size-2);
    }
    .reset {
      margin-inline-end: 0;
    }
    /* If there is no room beside the others, the speed gets a row of its own. */
    .speed {
      flex: 1 0 4rem;
      min-width: 4rem;
      max-width: 18rem;
      gap: 0.25rem;
    }
    input {
      flex: 1;
      width: 3.125rem;
      min-width: 0;
    }
    output {
      min-width: 3em;
      font-size: var(--size-1);
      text-align: end;
    }
  }
  /* The scrubber offers the same, and its marks can be tapped. */
  @container (max-width: 463px) {
    .rewind,
    .earlier,
    .later {
      display: none;
    }
  }
  /* With the play button alone: one row at every width. */
  :host([brief]) {
    flex-wrap: nowrap;
    gap: var(--gap-2);
  }
  :host([brief]) .play .label {
    display: none;
  }
  :host([brief]) .play {
    min-width: 2.75rem;
    min-height: 2.75rem;
    border-radius: 50%;
  }
  :host([brief]) ::slotted(*) {
    order: 0;
  }
  :host([brief]) .speed {
    flex: 0 0 auto;
  }
  :host([brief]) input {
    width: 5.5rem;
  }
  @container (max-width: 560px) {
    :host([brief]) .speed {
      display: none;
    }
  }
`;
