import { css } from 'lit';

export const stationStyles = css`
  :host {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--gap-1) var(--gap-3);
  }
  ol {
    position: relative;
    display: grid;
    grid-auto-flow: column;
    grid-auto-columns: minmax(max-content, 1fr);
    flex: 1 1 calc(100% - 16em);
    overflow-x: auto;
    list-style: none;
  }
  li {
    position: relative;
    border-right: 2px dashed transparent;
    color: var(--hatch);
  }
  .passed {
    color: var(--ink);
  }
  .step {
    background: var(--tint);
  }
  .boundary {
    border-color: var(--ink);
  }
  li::before, li::after {
    content: '';
    position: absolute;
    pointer-events: none;
  }
  li::before {
    inset: 11px -2px auto 0;
    border-top: 2px solid;
  }
  li:first-child::before {
    left: 50%;
  }
  li:last-child::before {
    right: 50%;
  }
  li::after {
    z-index: 1;
    inset: 6px auto auto calc(50% - 6px);
    border: 6px solid;
    border-radius: 50%;
  }
  li button {
    width: 100%;
    min-height: 44px;
    padding: 20px 0.6em 0;
  }
  li button.plain[aria-current] {
    color: var(--ink);
    font-weight: 700;
  }
  .ways, slot {
    display: flex;
    flex-wrap: wrap;
    gap: var(--gap-1);
  }
  .ways button {
    min-height: 44px;
    font-size: var(--size-3);
    font-weight: 650;
  }
  [aria-disabled='true'] {
    opacity: 0.45;
    cursor: default;
  }
  p {
    display: flex;
    flex: 1 1 17em;
    align-items: center;
    min-height: 2.5em;
    padding-left: 0.6em;
    border-left: 2px dashed var(--ink);
    color: var(--muted);
    font-size: var(--size-1);
    line-height: 1.25;
  }
`;
