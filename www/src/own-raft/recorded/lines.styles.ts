import { css } from 'lit';

export const linesStyles = css`
  :host {
    display: flex;
    flex-direction: column;
    min-height: 0;
    font-size: var(--size-1);
  }
  .all {
    flex: 1;
    min-height: 0;
    overflow-anchor: none;
  }
  .row {
    display: flex;
    align-items: baseline;
    justify-content: start;
    gap: var(--gap-2);
    padding: 0 var(--gap-2);
    border: 0;
    background: none;
    text-align: start;
    cursor: pointer;
  }
  .rows {
    width: max-content;
    min-width: 100%;
  }
  .all .row {
    height: 1.5rem;
    line-height: 1.5rem;
    white-space: nowrap;
  }
  .row[aria-selected='true'] {
    background: var(--tint);
  }
  .proves {
    box-shadow: inset 3px 0 var(--ink);
    font-weight: 700;
  }
  .line {
    flex: none;
    min-width: 1.75rem;
    text-align: end;
  }
  .who {
    flex: none;
    min-width: 3.25rem;
    white-space: nowrap;
  }
  .what {
    flex: 1;
    font-family: var(--mono);
    overflow-wrap: anywhere;
  }
  .who:empty {
    display: none;
  }
  u {
    text-decoration-color: var(--faint);
    text-underline-offset: 0.2em;
  }
  .source button.place {
    min-height: 0;
  }
  .printed {
    font-style: italic;
  }
  .search {
    display: flex;
    align-items: center;
    gap: var(--gap-2);
    padding: var(--gap-1) var(--gap-2);
    white-space: nowrap;
  }
  .search :is(input, select) {
    min-height: var(--target-small);
  }
  .search input {
    flex: 1;
    min-width: 0;
  }
  .source {
    flex: none;
    height: 2.5rem;
    margin-bottom: var(--gap-1);
    padding: var(--gap-1) var(--gap-3) 0;
    border-top: 1px solid var(--line);
    color: var(--muted);
    word-break: break-all;
  }
`;
