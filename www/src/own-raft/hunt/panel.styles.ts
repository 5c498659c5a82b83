import { css } from 'lit';

export const panelStyles = css`
  :host,
  ul {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--gap-2) var(--gap-3);
    min-width: 0;
  }
  .hunt {
    min-width: 5rem;
    font-weight: 700;
  }
  [role='status'] {
    max-width: calc(100% - 6rem);
  }
  progress {
    width: 6rem;
  }
  ul {
    gap: var(--gap-2);
    list-style: none;
  }
  li button {
    flex-wrap: wrap;
    justify-content: start;
    text-align: start;
    white-space: normal;
  }
  li button[aria-pressed='true'] {
    border-color: var(--ink);
  }
  .reach,
  [role='alert'] {
    flex-basis: 100%;
    overflow-wrap: anywhere;
  }
  [role='alert'] {
    font-weight: 600;
  }
`;
