import { css } from 'lit';

/** The words have the sizes of a slide's headline. The diagram takes the room that they leave. */
export const historyScreenStyles = css`
  :host {
    display: flex;
    flex: 1 1 0;
    flex-direction: column;
    gap: var(--gap-1);
    min-width: 0;
    padding-bottom: var(--gap-2);
    overflow-wrap: anywhere;
  }
  h2,
  h3,
  p,
  ol {
    margin: 0;
    padding: 0;
  }
  h2 {
    font-size: clamp(1.25rem, min(2.9vw, 5.2vh), 3.5rem);
    line-height: 1.2;
    letter-spacing: -0.02em;
  }
  h2:focus-visible {
    outline: none;
  }
  h2.illegal {
    color: var(--broken);
  }
  .why {
    color: var(--muted);
    font-size: clamp(0.9375rem, min(1.7vw, 2.6vh), 1.5rem);
  }
  .diagram {
    display: flex;
    flex: 1 0 15rem;
    flex-direction: column;
    min-height: 0;
    overflow: hidden auto;
    border: 1px solid var(--line);
    border-radius: var(--round-3);
    background: var(--surface);
  }
  h3 {
    padding-block: var(--gap-1);
    font-size: var(--size-3);
  }
  ol {
    max-height: max(6rem, 22vh);
    overflow: auto;
    list-style: none;
  }
  li button.plain {
    display: flex;
    flex-wrap: wrap;
    justify-content: start;
    gap: 0 var(--gap-3);
    width: 100%;
    min-height: var(--target-small);
    padding: 2px var(--gap-2);
    color: var(--ink);
    font-weight: 400;
    text-align: start;
    white-space: normal;
    outline-offset: -2px;
  }
  li button.plain[aria-current='true'] {
    border-color: var(--ink);
    background: var(--tint);
  }
  .turn {
    display: flex;
    align-items: center;
    gap: var(--gap-3);
    padding-top: var(--gap-1);
  }
  @media (max-width: 799px) {
    :host {
      flex-basis: auto;
    }
    ol {
      max-height: 50vh;
    }
  }
`;

/** What the page needs around that screen. */
export const historyPlaceStyles = css`
  kvraft-history-screen > button.plain {
    min-height: var(--target-row);
    padding-inline: var(--gap-1);
    font: inherit;
    text-decoration: underline;
  }
`;
