import { css } from 'lit';

export const helpStyles = css`
  dialog {
    width: min(44rem, calc(100vw - 1.5rem));
    max-height: calc(100dvh - 1.5rem);
  }
  .top {
    position: sticky;
    top: 0;
    z-index: 1;
    display: flex;
    align-items: center;
    justify-content: space-between;
    padding: var(--gap-3) var(--gap-5);
    border-bottom: 1px solid var(--line);
    background: var(--surface);
  }
  h2 {
    font-size: var(--size-4);
  }
  .first {
    margin: var(--gap-4) var(--gap-5);
    padding-inline-start: var(--gap-5);
    font-size: var(--size-3);
  }
  .first li {
    margin-block: var(--gap-3);
  }
  .first li::marker {
    color: var(--muted);
    font-weight: 700;
  }
  h3 {
    font-size: inherit;
  }
  p {
    color: var(--muted);
  }
  .guides {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 var(--gap-4);
    padding: var(--gap-3) var(--gap-5);
    border-top: 1px solid var(--line);
  }
  .guides a {
    display: inline-flex;
    align-items: center;
    min-height: var(--target-row);
    color: inherit;
  }
  details {
    border-top: 1px solid var(--line);
  }
  summary {
    padding: var(--gap-3) var(--gap-5);
    font-weight: 700;
    cursor: pointer;
  }
  summary:focus-visible {
    outline-offset: -2px;
  }
  details > :is(dl, p) {
    padding: 0 var(--gap-5) var(--gap-3);
  }
  dl div {
    display: grid;
    grid-template-columns: minmax(0, 1.1fr) minmax(0, 1fr);
    gap: 0.75rem;
    padding: 2px 0;
  }
  dl.keys div,
  dl.signs div {
    grid-template-columns: 5.75rem 1fr;
    align-items: center;
  }
  dl.signs div {
    min-height: 2.125rem;
  }
  dt.mono {
    font-size: var(--size-1);
    line-height: 1.6;
  }
  dd {
    color: var(--muted);
  }
  dl.signs svg {
    display: block;
    width: 5.25rem;
    height: 1.875rem;
    --hue: var(--term-0);
  }
`;
