import { css } from 'lit';

/** In a narrow container the details stand below their row, and in a wide one beside the table. */
export const testListStyles = css`
  .tests {
    position: relative;
    display: grid;
    min-width: 0;
    min-height: 0;
    container: tests / inline-size;
    font-size: var(--size-2);
  }
  .rows {
    overflow: hidden auto;
    padding: var(--gap-1) var(--gap-2) var(--gap-2);
    border: 1px solid var(--line);
    border-radius: var(--round-3);
    background: var(--surface);
  }
  .tests ol {
    list-style: none;
  }
  .tests .test,
  .tests button.test {
    position: relative;
    display: grid;
    grid-template-columns: 1rem 1fr auto;
    align-items: center;
    gap: var(--gap-2);
    width: 100%;
    min-height: var(--target-row);
    padding: 2px var(--gap-2);
    border: 0;
    color: var(--ink);
    text-align: start;
    white-space: normal;
  }
  .tests .test.columns {
    display: none;
    color: var(--muted);
    font-size: var(--size-1);
    font-weight: 600;
  }
  .test .count {
    display: none;
    color: var(--muted);
    font-variant-numeric: tabular-nums;
    text-align: end;
  }
  .test .state {
    max-width: 6.5rem;
    color: var(--muted);
    text-align: end;
  }
  .test .sign {
    font-weight: 700;
    text-align: center;
  }
  .test .hidden-text {
    inset: 0 auto auto 0;
  }
  .tests button.test[aria-expanded='true'] {
    background: var(--tint);
    font-weight: 650;
  }
  .tests [data-state='waiting'] .name {
    color: var(--muted);
  }
  .tests :is([data-state='failed'], [data-state='violated']) > .test > :is(.sign, .state) {
    color: var(--broken);
  }
  .details {
    display: flex;
    flex-direction: column;
    gap: var(--gap-2);
    padding: var(--gap-2) var(--gap-2) var(--gap-4);
    overflow-wrap: anywhere;
  }
  .details .title {
    display: none;
    font-weight: 700;
    font-size: var(--size-4);
    line-height: 1.25;
  }
  .details .part {
    margin: var(--gap-1) 0 calc(-1 * var(--gap-1));
    font-weight: 700;
  }
  .go-name {
    color: var(--muted);
    font-size: var(--size-1);
  }
  .details .ways {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--gap-1) var(--gap-2);
    margin-top: auto;
    padding-top: var(--gap-2);
  }
  .details .ways button {
    white-space: normal;
  }
  .details .ways .primary {
    padding: var(--gap-2) var(--gap-4);
    font-weight: 650;
  }
  @container tests (min-width: 44rem) {
    .rows {
      width: 60%;
    }
    .tests .test,
    .tests button.test {
      min-height: max(var(--target-row), 1.625rem);
    }
    .details {
      position: absolute;
      inset: 0 0 0 calc(60% + var(--gap-3));
      overflow: auto;
      padding: var(--gap-4);
      border: 1px solid var(--line);
      border-radius: var(--round-3);
      background: var(--surface);
    }
    .test .state {
      max-width: none;
    }
    .details .ways {
      position: sticky;
      bottom: calc(-1 * var(--gap-4));
      margin-bottom: calc(-1 * var(--gap-4));
      padding-bottom: var(--gap-3);
      background: var(--surface);
    }
    .details .title {
      display: block;
      margin-bottom: calc(-1 * var(--gap-1));
    }
  }
  @container tests (min-width: 64rem) {
    .rows,
    .details {
      font-size: 0.875rem;
    }
    .tests .test,
    .tests .test.columns,
    .tests button.test {
      display: grid;
      grid-template-columns: 1rem 1fr 3rem 3.5rem 10.5rem;
    }
    .test .count {
      display: block;
    }
    .details {
      padding: var(--gap-4) var(--gap-5);
      font-size: var(--size-3);
    }
  }
  @media (forced-colors: active) {
    .tests button.test[aria-expanded='true'] {
      background: Highlight;
    }
    .tests button.test[aria-expanded='true'] > span {
      color: HighlightText;
    }
  }
`;
