import { css } from 'lit';

export const linesStyles = css`
  :host {
    display: flex;
    flex-direction: column;
    min-height: 0;
    font-size: var(--size-1);
  }
  .proof, .all {
    flex: 1;
    min-height: 0;
    overflow-anchor: none;
  }
  .proof {
    padding: var(--gap-1);
    list-style: none;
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
  .proof .row {
    width: 100%;
    min-height: var(--target-row);
    padding: var(--gap-1);
    white-space: normal;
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
  .row:is([aria-current='true'], [aria-selected='true']) {
    background: var(--tint);
  }
  .proves {
    box-shadow: inset 3px 0 var(--ink);
    font-weight: 700;
  }
  .number {
    flex: none;
    width: 1.125rem;
    border-radius: 50%;
    background: var(--ink);
    color: var(--surface);
    font-weight: 700;
    line-height: 1.125rem;
    text-align: center;
  }
  .broken .number {
    background: var(--broken);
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
  .field {
    display: inline-block;
  }
  .clue {
    font-weight: 700;
    text-decoration: underline;
    text-underline-offset: 0.2em;
  }
  .printed {
    font-style: italic;
  }
  .shows {
    flex: 0 0 20%;
    font-weight: 600;
  }
  .skipped {
    padding-inline-start: 1.875rem;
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
