import { css } from 'lit';

/** A step of a scenario. The words have a fixed height, so that the picture stays in its place from step to step. */
export const scenarioSlideStyles = css`
  .slide {
    grid-template: auto 1fr auto / minmax(0, 1fr);
    flex: 1;
    min-height: 0;
    margin-inline: calc(-1 * var(--margin));
  }
  .slide .sheet {
    display: flex;
    flex-direction: column;
    padding-inline: var(--edge);
    background: var(--paper);
  }
  .slide kvraft-headline {
    --large: clamp(1.25rem, min(2.9vw, 5.2vh), 3.5rem);
    --small: clamp(0.9375rem, min(1.7vw, 3vh), 2rem);
    --fixed: calc(2.5 * var(--large) + 1.5 * var(--small) + 0.5rem);
  }
  .slide .stage {
    position: relative;
    display: flex;
    flex: 1;
    column-gap: var(--gap-5);
    padding-block: var(--gap-2);
  }
  .slide .views {
    display: flex;
    flex: 1;
    gap: var(--gap-5);
    min-width: 0;
    min-height: 13rem;
  }
  .slide kvraft-labels {
    width: 20%;
  }
  .slide kvraft-ring {
    flex: 1;
    min-width: 0;
  }
  .slide .tables {
    display: flex;
    flex: 1.1;
    flex-direction: column;
    justify-content: center;
    min-width: 0;
    --size-1: clamp(0.75rem, min(1.05vw, 1.9vh), 1.25rem);
    --size-2: calc(1.08 * var(--size-1));
    --size-3: calc(1.25 * var(--size-1));
    --size-5: calc(1.5 * var(--size-1));
    font-size: max(13px, 0.92 * var(--size-1));
  }
  .slide kvraft-logs {
    flex: 3 1 0;
    max-height: calc(var(--rows) * 6em + 4.5em);
  }
  .slide kvraft-stores {
    flex: 2 1 0;
    max-height: 24rem;
  }
  .slide h3 {
    align-self: start;
    color: var(--muted);
    font-size: var(--size-3);
  }
  .slide .ways {
    position: sticky;
    bottom: 0;
    display: flex;
    align-items: center;
    gap: var(--gap-2);
    min-height: 4rem;
    padding-inline: var(--edge);
    background: var(--paper);
  }
  .slide .ways button {
    min-height: 2.75rem;
    border-radius: var(--round-3);
  }
  .slide .ways .play {
    width: 2.75rem;
    margin-inline-end: auto;
    padding: 0;
    border-radius: 50%;
  }
  .slide :is(.previous-caption, .next-caption) {
    padding-inline: var(--gap-4);
    font-weight: 650;
  }
  .slide [aria-disabled='true'] {
    opacity: 0.45;
    cursor: default;
  }
  @media (max-width: 999px) and (orientation: portrait) {
    .slide kvraft-headline {
      --fixed: 11rem;
    }
    .slide kvraft-labels {
      width: auto;
    }
    .slide :is(.stage, .views) {
      flex-direction: column;
      gap: 0;
      min-height: auto;
    }
    .slide kvraft-ring {
      min-height: 15rem;
    }
    .slide .views > .tables {
      flex: 1 0 11rem;
    }
    .slide kvraft-logs {
      min-height: 11rem;
      max-height: calc(var(--rows) * 3.5rem + 3.5rem);
    }
    .slide kvraft-stores {
      min-height: 10rem;
    }
    .slide .ways {
      gap: var(--gap-1);
      font-size: var(--size-2);
    }
    .slide .ways button {
      padding-inline: var(--gap-2);
      white-space: normal;
      line-height: 1.1;
    }
  }
  /* An open server has the right of the stage. Where that is too narrow, it is between the ring and the logs. */
  .slide .stage.inside {
    flex-direction: column;
  }
  .slide .inside kvraft-labels {
    width: auto;
  }
  .slide kvraft-server {
    flex: none;
    order: 1;
  }
  @media (max-width: 999px) and (orientation: portrait) {
    .slide .inside .views {
      display: contents;
    }
    .slide .inside .tables {
      order: 2;
    }
  }
  @media (min-width: 1000px) {
    .slide .stage.inside {
      display: grid;
      grid-template: 1fr auto / minmax(0, 1fr) minmax(38rem, 1.7fr);
      column-gap: var(--gap-3);
      padding: 0;
    }
    .slide .inside .views {
      flex-direction: column;
      gap: 0;
    }
    .slide .inside kvraft-ring {
      flex: 1.6;
      min-height: 0;
    }
    .slide kvraft-server {
      order: 0;
    }
    .slide .inside > :is(kvraft-labels, [hidden] + *) {
      grid-column: 1 / -1;
    }
  }
  @media (max-height: 500px) {
    .slide .ways {
      min-height: 3rem;
    }
  }
  /* Only until the code of the handout has arrived. */
  @media print {
    .slide {
      margin: 0;
    }
    .slide kvraft-headline {
      display: block !important;
    }
    .slide .ways {
      display: none;
    }
    .slide .views {
      min-height: 24rem;
    }
  }
`;
