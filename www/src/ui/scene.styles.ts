import { css } from 'lit';

/** The cluster's part of the screen: the picture, the buttons in its corners, and the actions below it. */
export const sceneStyles = css`
  .scene,
  .picture {
    position: relative;
    display: flex;
    flex-direction: column;
    min-width: 0;
  }
  .scene {
    container: scene / inline-size;
    gap: var(--gap-2);
  }
  .picture,
  .picture > kvraft-ring {
    flex: 1 1 auto;
    min-height: 0;
  }
  .picture {
    min-height: 15rem;
  }
  .corner {
    position: absolute;
    inset: var(--corner-top, 0) auto auto 0;
    display: flex;
    gap: var(--gap-1);
  }
  .corner.end {
    inset: var(--corner-top, 0) 0 auto auto;
  }
  .corner > button {
    border-color: var(--line);
    border-radius: var(--round-pill);
  }
  .key {
    display: flex;
    flex-wrap: wrap;
    justify-content: center;
    gap: 0 0.625rem;
    color: var(--muted);
    font-size: var(--size-1);
  }
  .key span {
    display: inline-flex;
    align-items: center;
    gap: 0.25rem;
  }
  .key kvraft-sample {
    width: 1.375rem;
    height: 1rem;
  }
  .actions {
    display: grid;
    grid-auto-flow: column;
    gap: var(--gap-2);
  }
  .faults .actions {
    display: flex;
    flex-wrap: wrap;
  }
  .faults button {
    flex: 1 1 min(30%, 7rem);
  }
  .actions button {
    gap: var(--gap-2);
    min-height: 2.75rem;
    padding: 0 var(--gap-2);
    border-color: var(--hatch);
    border-radius: var(--round-3);
    font-size: var(--size-3);
    font-weight: 650;
  }
  .actions svg {
    width: 1.0625rem;
    height: 1.0625rem;
    stroke-width: 1.5;
  }
  .actions .pending {
    border: 1px dashed var(--ink);
    background: var(--tint);
  }
  .scene button[aria-pressed='true'] {
    background: var(--ink);
    color: var(--on-ink);
  }
  @container scene (max-width: 48rem) {
    .actions {
      gap: var(--gap-1);
    }
    .actions button {
      gap: 0.3125rem;
      min-height: max(2.25rem, var(--target));
      padding: 0 var(--gap-1);
      font-size: var(--size-2);
      font-weight: 500;
      line-height: 1.2;
      white-space: normal;
    }
    .actions svg {
      width: 0.875rem;
    }
  }
  /* A corner has room for one button, and repairing is the more urgent. */
  @container scene (max-width: 44rem) {
    .corner > :has(+ :not([hidden])) {
      display: none;
    }
  }
  @container scene (max-width: 36rem) {
    .actions button,
    .corner > button {
      font-size: var(--size-1);
    }
    .corner > button {
      min-height: var(--target-small);
      padding-inline: var(--gap-2);
    }
  }
  @container scene (max-width: 23.5rem) {
    .actions svg {
      display: none;
    }
  }
`;
