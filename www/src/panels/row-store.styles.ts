import { css } from 'lit';

/** The store at the end of a row, and its keys above the rows. A column's `--width` counts the plan's `--unit`. */
export const storeStyles = css`
  .store {
    position: relative;
    display: flex;
    flex: none;
    align-items: center;
    width: var(--store);
    margin-left: auto;
    padding-left: calc(4 * var(--unit) - 1px);
    border-left: 1px solid transparent;
    line-height: 1.2;
  }
  .row .store {
    border-color: var(--line);
  }
  .storeonly .row .store {
    border-color: transparent;
  }
  .store :is(.key, .others) {
    flex: none;
    width: calc(var(--width) * var(--unit));
    white-space: nowrap;
  }
  .row :is(.key, .others) {
    display: flex;
    align-items: center;
    height: min(100%, 2em);
  }
  .row .key {
    padding-left: calc(2 * var(--unit));
    font-size: calc(1.125 * var(--text));
    cursor: pointer;
  }
  .store .old {
    border-radius: var(--round-1);
    background: var(--tint);
  }
  /* A row that is tinted itself shows an old value on its own ground. */
  :is(.is-lit, .is-current):not(.is-opened) .old {
    background: var(--hatch);
  }
  .store .others {
    display: flex;
    justify-content: end;
    margin-left: auto;
  }
  .others .choice {
    gap: 2px;
    max-width: none;
  }
  .store .others select {
    left: auto;
  }
  .store .applied {
    flex: 0 0 8.5em;
    margin-left: auto;
    padding-left: var(--gap-1);
  }
  .store .others:has(+ :is(.applied, .behind)) {
    margin-left: 0;
  }
  .store .behind {
    flex: 0 0 auto;
    width: max(5.6em, 60px);
    margin-left: auto;
    font-size: var(--size-1);
    white-space: normal;
  }
  .behind b {
    font-weight: 400;
  }
  /* The button is higher than its line. It reaches down into its column, where a click does the same. */
  .key button.plain {
    display: flex;
    align-items: start;
    justify-content: start;
    width: 100%;
    min-width: 0;
    min-height: var(--target-row);
    margin-bottom: calc(1.125rem - var(--target-row));
    padding: 2px 0 0 calc(6 * var(--unit));
    border: 0;
    background: none;
    box-shadow: none;
    outline-offset: -2px;
    forced-color-adjust: auto;
  }
  .chosen,
  .chosen button.plain {
    font-weight: 650;
    color: var(--ink);
  }
  .value {
    max-height: 1lh;
    padding: 0 calc(4 * var(--unit));
    border-radius: var(--round-1);
    white-space: pre;
  }
  .key button span,
  .value,
  .unknown-store {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  mark {
    background: var(--ink);
    color: var(--on-ink);
  }
  .no-keys,
  .unknown-store {
    padding-left: calc(6 * var(--unit));
    white-space: nowrap;
    color: var(--muted);
  }
`;
