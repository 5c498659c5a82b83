import { css } from 'lit';

/** The store at the end of a row, and its keys above the rows. */
export const storeStyles = css`
  .store {
    position: relative;
    display: flex;
    flex: none;
    align-items: center;
    gap: var(--gap-1);
    width: var(--store);
    margin-left: auto;
    padding-left: var(--gap-2);
    line-height: 1.2;
  }
  .row .store {
    border-left: 1px solid var(--line);
  }
  .storeonly .row .store {
    border: 0;
  }
  .store.lags {
    border-radius: 0 var(--round-2) var(--round-2) 0;
    background: var(--tint);
  }
  .store .key {
    flex: 1 1 0;
    min-width: 0;
    white-space: nowrap;
  }
  .row .key {
    font-size: calc(1.2 * var(--text));
    cursor: pointer;
  }
  .store .others {
    flex: 0 0 2.75em;
  }
  .store .others select {
    left: auto;
  }
  .store .applied {
    flex: 0 0 8.5em;
  }
  .store .behind {
    flex: 0 0 auto;
    width: max(5.6em, 60px);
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
    padding: 0;
    border: 0;
    background: none;
    box-shadow: none;
    outline-offset: -2px;
    forced-color-adjust: auto;
  }
  .chosen,
  .chosen button.plain {
    font-weight: 700;
    color: var(--ink);
  }
  .value {
    display: flex;
    width: fit-content;
    max-width: 100%;
    white-space: pre;
  }
  .key button span,
  .value :first-child,
  .unknown-store {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .value span {
    max-height: 1lh;
  }
  mark {
    padding: 0 var(--gap-1);
    border-radius: var(--round-1);
    background: var(--ink);
    color: var(--on-ink);
  }
  .unknown-store {
    color: var(--muted);
  }
`;
