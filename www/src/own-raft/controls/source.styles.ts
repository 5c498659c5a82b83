import { css } from 'lit';

/** The row of controls of a program that makes runs. */
export const sourceStyles = css`
  :host,
  form,
  label,
  .together {
    display: flex;
    align-items: center;
    gap: 0.5rem;
    min-width: 0;
  }
  :host,
  form {
    flex-wrap: wrap;
    column-gap: 1rem;
  }
  label {
    color: var(--muted);
    white-space: nowrap;
  }
`;
