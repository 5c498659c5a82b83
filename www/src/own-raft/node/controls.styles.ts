import { css } from 'lit';

export const styles = css`
  select {
    width: 14rem;
    min-width: 0;
  }
  input[type='number'] {
    width: 5rem;
  }
  .run {
    min-width: 4rem;
  }
  p,
  pre {
    overflow-wrap: anywhere;
  }
  [role='alert'],
  details {
    flex-basis: 100%;
    min-width: 0;
  }
  [role='alert'] {
    font-weight: 600;
  }
  .tests {
    grid-template-rows: minmax(0, 1fr);
    height: min(17rem, 45vh);
    margin-bottom: 0.5rem;
  }
  .welcome {
    flex-basis: 100%;
    padding-block: 4rem;
    text-align: center;
  }
  summary {
    padding-block: 0.25rem;
    cursor: pointer;
  }
  pre {
    max-height: 8rem;
    margin: 0 0 0.5rem;
    padding: 0.5rem;
    border: 1px solid var(--line);
    border-radius: var(--round-2);
    word-break: break-all;
    overflow: auto;
    white-space: pre-wrap;
  }
`;
