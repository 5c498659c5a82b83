import { css } from 'lit';

/** The page as a whole, and what it shows above the screen or in its place. */
export const appStyles = css`
  :host {
    --margin: clamp(0.75rem, 2.6vw, 2.5rem);
    display: flex;
    flex-direction: column;
    box-sizing: border-box;
    /* The views adapt to the width of this container, like those in an embedded figure. */
    container-type: inline-size;
    min-height: 100dvh;
    padding: 0 var(--margin);
    background: var(--paper);
  }
  main {
    display: contents;
  }
  .frame {
    padding-top: var(--gap-1);
  }
  @media screen and (min-width: 1000px) and (min-height: 501px) {
    :host {
      height: 100dvh;
    }
    .frame {
      padding-top: 1.2vh;
    }
  }
  /* A lesson may be longer than the window. */
  :host([guided='lesson']:not([own])) {
    height: auto;
  }
  /* A lesson and a slide have their own margins. */
  .lesson,
  .slide {
    --edge: max(var(--margin), 50vw - 50rem);
    display: grid;
    flex: 1;
    min-width: 0;
    margin-inline: calc(-1 * var(--margin));
    font-size: var(--size-3);
  }
  :host([own]) > main {
    display: none;
  }
  /* An enlarged laptop screen is narrow, but not a phone. */
  @media (min-width: 760px) and (pointer: fine) {
    :host(:not([own], [guided='lesson'])),
    .bar {
      --target: 2rem;
      --target-small: 1.75rem;
      --target-row: 1.5rem;
    }
  }
  .frame button[popovertarget='election'] {
    padding-inline: var(--gap-2);
  }
  kvraft-help,
  kvraft-palette {
    position: absolute;
  }
  .strips {
    display: grid;
    gap: var(--gap-2);
    min-width: 0;
  }
  .broken,
  .notice {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--gap-3);
    min-width: 0;
    border-radius: var(--round-3);
    overflow-wrap: anywhere;
  }
  /* The stripes are a warning; the text says the same. */
  .broken {
    padding-inline: 1.625rem 0.375rem;
    border: 1.5px solid var(--ink);
    background:
      repeating-linear-gradient(-45deg, var(--ink) 0 0.375rem, transparent 0.375rem 0.75rem) left / 0.875rem 100%
        no-repeat,
      var(--tint);
  }
  .broken .note {
    margin-inline-start: var(--gap-2);
  }
  .broken .plain {
    flex: none;
    color: var(--ink);
  }
  .broken .trigger {
    margin-inline-start: auto;
    font-weight: 650;
  }
  .notice {
    flex-wrap: wrap;
    justify-content: end;
    row-gap: 0;
    padding: 0.25rem 0.375rem 0.25rem 0.875rem;
    border: 1px solid var(--faint);
    background: var(--tint);
  }
  .notice p,
  .notice > div {
    flex: 1 1 12rem;
  }
  .notice button {
    flex: none;
  }
  .notice a {
    color: inherit;
  }
  .notice div {
    max-height: 5.8em;
    overflow: auto;
  }
  .drop {
    position: fixed;
    inset: 0.75rem;
    z-index: 9;
    display: grid;
    place-items: center;
    border: 3px dashed var(--ink);
    border-radius: var(--round-3);
    background: color-mix(in srgb, var(--paper) 88%, transparent);
    font-size: var(--size-5);
    font-weight: 600;
    pointer-events: none;
  }
  .failed,
  .waiting {
    flex: 1;
    display: grid;
    align-content: center;
    justify-items: start;
    gap: var(--gap-3);
    max-width: 52ch;
    margin: auto;
    padding: var(--gap-5);
  }
  .waiting {
    position: absolute;
    inset: 0;
    justify-items: center;
  }
  .waiting ~ * {
    visibility: hidden;
  }
  .failed strong {
    font-size: var(--size-4);
  }
  .failed code {
    font-weight: 400;
    font-size: var(--size-1);
    color: var(--muted);
    overflow-wrap: anywhere;
  }
`;
