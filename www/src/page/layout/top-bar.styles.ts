import { css } from 'lit';

/** The top of the screen, and its menus. */
export const topBarStyles = css`
  .bar {
    display: flex;
    flex: none;
    align-items: center;
    gap: 2px;
    min-height: 3.5rem;
  }
  h1 {
    margin: 0 var(--gap-4) 0 0;
    font-size: var(--size-4);
    letter-spacing: -0.01em;
    white-space: nowrap;
  }
  h1 button.plain {
    padding: 0;
    border: 0;
    color: inherit;
    font: inherit;
    letter-spacing: inherit;
  }
  .bar button.plain[aria-current] {
    color: var(--ink);
    text-decoration: underline;
    text-decoration-thickness: 2px;
    text-underline-offset: 0.4em;
  }
  .bar label {
    display: flex;
    align-items: center;
    gap: 0.375rem;
    color: var(--muted);
  }
  .bar > button {
    padding-inline: 0.625rem;
    font-size: var(--size-3);
  }
  .bar > .seek {
    margin-inline: auto var(--gap-2);
    color: var(--muted);
    font-size: var(--size-2);
  }
  .bar > .plain.home {
    margin-inline-end: var(--gap-4);
    padding: 0;
    border: 0;
    color: var(--ink);
    font-size: var(--size-4);
    font-weight: 700;
    letter-spacing: -0.01em;
  }
  .home svg {
    display: none;
  }
  .of-steps h1 {
    margin-inline: var(--gap-2);
    font-size: var(--size-3);
    line-height: 1.15;
    white-space: normal;
    text-wrap: balance;
    overflow-wrap: anywhere;
  }
  .of-steps > button {
    flex: none;
  }
  /* To close the menu would close its dialog, too. The menu stays visible while it has the keyboard's focus. */
  .choices.behind:not(:has(:focus-visible)) {
    opacity: 0;
    pointer-events: none;
  }
  .choices .switches {
    grid-template-columns: 1fr 1fr;
    gap: var(--gap-1);
    padding: var(--gap-2);
  }
  .choices .switches button {
    justify-content: center;
    border: 1px solid var(--line);
  }
  .choices .row {
    display: flex;
    flex-wrap: wrap;
    gap: var(--gap-2);
    padding-inline: var(--gap-2);
  }
  @media (max-width: 1099px) {
    .seek span {
      display: none;
    }
    .bar > .seek {
      margin-inline-end: 0;
      border-color: transparent;
      background: none;
    }
  }
  @media (min-width: 800px) {
    .bar .choices > button.plain.narrow {
      display: none;
    }
  }
  @media (max-width: 799px) {
    .bar {
      gap: 0;
      min-height: 2.75rem;
    }
    h1 {
      margin-inline-end: var(--gap-1);
    }
    .bar > button {
      padding-inline: 0.375rem;
      font-size: var(--size-2);
    }
    .bar > .roomy,
    .home span {
      display: none;
    }
    .bar > .plain.home {
      margin: 0;
    }
    .home svg {
      display: block;
    }
    .of-steps h1 {
      max-height: 2lh;
      margin-inline: var(--gap-1);
      overflow: hidden;
      font-size: var(--size-2);
    }
  }
  @media (max-height: 660px) {
    .bar {
      min-height: 2.75rem;
    }
  }
`;
