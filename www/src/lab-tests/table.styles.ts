import { css } from 'lit';

export const tableStyles = css`
  :host {
    display: flex;
    flex: 1 1 auto;
    flex-direction: column;
    gap: var(--gap-2);
    min-width: 0;
    min-height: 0;
    padding-bottom: var(--gap-3);
  }
  .head {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--gap-2) var(--gap-4);
  }
  .words {
    flex: 1 1 28rem;
    min-width: 0;
  }
  h2 {
    font-size: clamp(1.125rem, 2cqw, 1.75rem);
    line-height: 1.2;
    letter-spacing: -0.02em;
  }
  h2:focus-visible {
    outline: none;
  }
  .words p {
    font-size: clamp(0.8125rem, 1.15cqw, 1rem);
  }
  .words button.plain {
    min-height: var(--target-row);
    padding-inline: var(--gap-1);
    color: var(--ink);
    font-weight: 650;
    text-decoration: underline;
  }
  .fields {
    display: flex;
    flex-wrap: wrap;
    gap: var(--gap-2);
    min-width: 0;
  }
  .field {
    display: flex;
    flex: 1 1 auto;
    align-items: center;
    min-width: 0;
    padding-inline-start: var(--gap-2);
    border: 1px solid var(--line);
    border-radius: var(--round-2);
    background: var(--surface);
    color: var(--muted);
    white-space: nowrap;
  }
  .field :is(select, input) {
    flex: 1 1 auto;
    min-width: 0;
    padding-inline: var(--gap-1);
    border: 0;
    font-weight: 650;
    text-overflow: ellipsis;
  }
  .field.bug select {
    width: 14rem;
  }
  .field input {
    width: 3rem;
  }
  .act {
    flex: 1 0 auto;
    min-width: 7.5rem;
    font-weight: 650;
  }
  .unknown {
    padding: var(--gap-1) var(--gap-3);
    border: 1px solid var(--faint);
    border-radius: var(--round-2);
    background: var(--tint);
    overflow-wrap: anywhere;
  }
  :host > .tests {
    flex: 0 1 auto;
    min-height: 20rem;
  }
  .ways a {
    display: inline-flex;
    align-items: center;
    min-height: var(--target-row);
    color: var(--muted);
  }
`;
