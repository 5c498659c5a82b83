import { css } from 'lit';

/** The place of a challenge's panel on the calm screen: a column of its own, or above the headline. */
export const challengeStyles = css`
  .calm .guide {
    flex: none;
    grid-area: auto / 1 / auto / -1;
    height: 13rem;
    margin-bottom: var(--gap-3);
  }
  :host([guided]) main.calm {
    grid-template-rows: auto auto 1fr auto;
  }
  :host([guided]) .calm kvraft-headline {
    grid-row: 2;
  }
  @media (max-width: 759px) and (min-height: 501px) {
    :host([guided]) .picture > kvraft-ring {
      height: clamp(17.5rem, 100svh - 34.75rem, min(102vw, 32rem));
    }
  }
  @media (min-width: 940px) and (min-height: 501px) {
    :host([guided]) main.calm {
      grid-template: auto 1fr auto / clamp(15.5rem, 21vw, 24rem) minmax(0, 1fr) clamp(18.5rem, 26vw, 30rem);
      column-gap: var(--gap-4);
    }
    :host([guided]) main.calm:has(#space-time, #history) {
      grid-template-columns: clamp(15.5rem, 21vw, 24rem) minmax(0, 1fr) minmax(0, 1fr);
    }
    .calm .guide {
      contain: size;
      grid-area: 1 / 1 / 3;
      height: auto;
    }
    :host([guided]) .calm kvraft-headline {
      grid-area: 1 / 2 / auto / -1;
    }
    :host([guided][wide]:not([stage='logs'])) .aside {
      grid-column-start: 2;
    }
  }
  @media screen and (min-width: 600px) and (max-height: 500px) {
    .calm .guide {
      grid-area: 3 / 1;
      height: 42dvh;
      margin: 0;
    }
    :host([guided]) .calm kvraft-headline {
      display: none;
    }
  }
`;
