/** Styles of the form for requests: one row, or two in a narrow box. */
import { css } from 'lit';

export const storeFormStyles = css`
  :host {
    display: block;
    flex: none;
    container-type: inline-size;
  }
  .form {
    position: relative;
    display: flex;
    gap: var(--gap-2);
    min-height: 2.25rem;
  }
  .form > button {
    border-color: var(--hatch);
    font-size: var(--size-3);
    font-weight: 600;
  }
  .form > .follow {
    border-color: var(--ink);
  }
  [aria-disabled='true'] {
    opacity: 0.5;
  }
  .clients {
    visibility: var(--later);
  }
  div.clients {
    display: flex;
    border-radius: var(--round-2);
    background: var(--hair);
  }
  .clients button {
    padding: 0 var(--gap-2);
    font-size: var(--size-3);
  }
  .clients [aria-pressed='false'] {
    border-color: transparent;
    background: none;
    color: var(--muted);
  }
  @media (forced-colors: none) {
    .clients [aria-pressed='true'] {
      border-color: var(--ink);
      background: var(--raised);
      font-weight: 700;
    }
  }
  .field {
    display: flex;
    flex: 1;
    align-items: center;
    min-width: 0;
    padding-left: var(--gap-2);
    border-radius: var(--round-2);
    outline: 1px solid var(--hatch);
    outline-offset: -1px;
    background: var(--raised);
    font-size: var(--size-1);
    color: var(--muted);
    white-space: nowrap;
    cursor: text;
  }
  .field:focus-within {
    outline: 2px solid var(--ink);
  }
  input,
  input:focus-visible {
    width: 100%;
    border: 0;
    outline: 0;
    background: none;
    font: var(--size-3) var(--mono);
  }
  /* Phones zoom in on a field with smaller letters. */
  @media (pointer: coarse) {
    input,
    input:focus-visible {
      font-size: 1rem;
    }
  }
  /* The note lies above the form, so that nothing moves. */
  p {
    position: absolute;
    inset: auto 0 calc(100% + 1px);
    z-index: 2;
    display: flex;
    justify-content: center;
    pointer-events: none;
  }
  p span {
    padding: var(--gap-1) var(--gap-3);
    border: 1px solid var(--ink);
    border-radius: var(--round-2);
    background: var(--raised);
  }
  @container (width < 680px) {
    .form {
      gap: var(--gap-1);
    }
    .form > button {
      padding: 0 var(--gap-2);
      font-size: var(--size-2);
    }
  }
  @container (width < 500px) {
    .form {
      flex-wrap: wrap;
    }
    .field {
      flex-basis: 45%;
      order: -1;
    }
    .form > button {
      flex: auto;
    }
    p span {
      padding: 0 var(--gap-2);
      font-size: var(--size-1);
    }
  }
  /* A third line would cover the cluster of a phone in landscape. */
  @container (width < 340px) {
    .form {
      column-gap: 2px;
    }
    .form > button {
      padding: 0 2px;
      font-size: var(--size-1);
    }
  }
`;
