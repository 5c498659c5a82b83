import { css } from 'lit';

export const commonStyles = css`
  /* Above a result of code that the reader has changed since. */
  .stale {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--gap-2);
    padding: var(--gap-1) var(--gap-3);
    border: 1.5px dashed var(--ink);
    border-radius: var(--round-2);
  }
  .panel {
    min-width: 0;
    min-height: 0;
    border: 1px solid var(--line);
    border-radius: var(--round-3);
    background: var(--surface);
  }
  h3, h4 {
    margin: 0;
    font-size: inherit;
  }
  h3 .muted {
    font-size: var(--size-2);
    font-weight: 400;
    white-space: nowrap;
  }
  /* Headings get the focus only so that they are read aloud. */
  :is(h2, h3):focus-visible {
    outline: none;
  }
  a, button.link {
    color: inherit;
    text-decoration: underline;
    text-decoration-color: var(--faint);
    text-underline-offset: 0.2em;
  }
  button.link {
    min-height: var(--target-row);
    padding: 0 0.25rem;
    border: 0;
    background: none;
  }
  button.place {
    min-width: 0;
    min-height: var(--target-row);
    padding: 0;
    border: 0;
    border-radius: var(--round-1);
    background: none;
    font-family: var(--mono);
    font-size: 0.95em;
    text-align: start;
    text-decoration: underline;
    text-decoration-color: var(--faint);
    text-underline-offset: 0.2em;
    white-space: normal;
    overflow-wrap: anywhere;
  }
  .alarm {
    color: var(--broken);
    font-weight: 700;
  }
  .buttons {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--gap-2);
  }
  .unknown {
    display: inline-block;
    flex: none;
    width: 1.375rem;
    height: 0.75rem;
    border: 1px dashed var(--faint);
    border-radius: var(--round-1);
    background: repeating-linear-gradient(-45deg, var(--hatch) 0 1.5px, transparent 1.5px 5px);
    vertical-align: -0.1em;
  }
  .command {
    display: flex;
    align-items: center;
    gap: var(--gap-1);
    padding-inline-start: var(--gap-3);
    border: 1px solid var(--line);
    border-radius: var(--round-2);
    background: var(--surface);
  }
  .command code {
    flex: 1;
    padding-block: var(--gap-1);
    font-weight: 400;
    overflow-wrap: anywhere;
  }
  /* A line must not break after the hyphen of a flag. */
  .command code span {
    display: inline-block;
  }
  .command button {
    padding: 0;
  }
`;
