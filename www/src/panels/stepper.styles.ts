import { css } from 'lit';

/** One line where there is room. Otherwise the steps have a line of their own, above the buttons. `--way` is their height. */
export const stepperStyles = css`
  :host {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--gap-2);
    padding-block: var(--gap-2);
  }
  .track {
    display: flex;
    flex: 100 1 26em;
    align-items: center;
    gap: var(--gap-2);
    min-width: 0;
  }
  ol {
    position: relative;
    display: grid;
    grid-auto-flow: column;
    grid-auto-columns: minmax(max-content, 1fr);
    flex: 1;
    overflow-x: auto;
    list-style: none;
    scrollbar-width: none;
  }
  li {
    position: relative;
    color: var(--hatch);
  }
  .passed {
    color: var(--ink);
  }
  li::before, li::after {
    content: '';
    position: absolute;
    pointer-events: none;
  }
  li::before {
    inset: 11px 0 auto;
    border-top: 2px solid;
  }
  li:has([aria-current])::before {
    border-image: linear-gradient(to right, var(--ink) 50%, var(--hatch) 50%) 1;
  }
  li:first-child::before {
    clip-path: inset(0 0 0 50%);
  }
  li:last-child::before {
    clip-path: inset(0 50% 0 0);
  }
  li::after {
    z-index: 1;
    inset: 6px auto auto calc(50% - 6px);
    border: 6px solid;
    border-radius: 50%;
  }
  li button {
    display: flex;
    width: 100%;
    min-width: 24px;
    min-height: 24px;
    padding: 0;
  }
  .labelled li button {
    min-height: var(--way, 44px);
    padding: 20px 0.6em 0;
  }
  li button.plain[aria-current] {
    color: var(--ink);
    font-weight: 700;
  }
  .place {
    min-width: 4em;
    color: var(--muted);
    font-size: var(--size-2);
    white-space: nowrap;
  }
  .ways {
    display: flex;
    flex: 1 1 auto;
    align-self: end;
    justify-content: end;
    gap: var(--gap-2);
    min-width: 0;
  }
  .ways > button {
    min-height: var(--way, 44px);
    border-radius: var(--round-3);
    font-size: var(--size-3);
  }
  .way {
    padding-inline: var(--gap-4);
    font-weight: 650;
  }
  .main {
    min-width: 8.5em;
    white-space: normal;
    line-height: 1.1;
  }
  .play {
    width: var(--way, 44px);
    height: var(--way, 44px);
    padding: 0;
    border-radius: 50%;
  }
  [aria-disabled='true'] {
    opacity: 0.45;
    cursor: default;
  }
  @media (max-width: 799px), (max-height: 500px) {
    :host {
      column-gap: var(--gap-1);
      padding-block: 0 var(--gap-1);
    }
    .place {
      display: none;
    }
    /* The names wrap before the list scrolls. */
    ol {
      grid-auto-columns: minmax(min-content, auto);
    }
    .labelled li button {
      min-height: 38px;
      padding: 18px 0.2em 0;
      font-size: var(--size-1);
      line-height: 1;
      white-space: normal;
      word-break: keep-all;
    }
    .ways {
      gap: var(--gap-1);
    }
    .ways > button {
      padding-inline: var(--gap-2);
      font-size: var(--size-2);
    }
    .main {
      min-width: 7em;
    }
  }
  @media (max-width: 599px) {
    .ways {
      flex-basis: 15em;
    }
  }
  @media print {
    :host {
      display: none;
    }
  }
`;
