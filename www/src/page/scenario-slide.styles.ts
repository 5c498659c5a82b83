import { css } from 'lit';

/** A step of a scenario. The words have a fixed height, so that the picture stays in its place from step to step. */
export const scenarioSlideStyles = css`
  .slide {
    grid-template: 1fr auto / minmax(0, 1fr);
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
    display: grid;
    flex: 1;
    grid-template: minmax(13rem, 1fr) / minmax(0, 1fr) auto;
    padding-block: var(--gap-2);
  }
  /* The panels keep their sizes for the next step. */
  .slide .stage > :has(~ kvraft-history-step:not([hidden])) {
    visibility: hidden;
    opacity: 0;
  }
  .slide kvraft-labels {
    width: 19vw;
    margin-left: var(--gap-5);
  }
  .slide kvraft-ring {
    min-width: 0;
    min-height: 0;
  }
  /* Beside rows, only the labels of clients need room of their own. The clients are at the bottom of the ring. */
  .slide .stage.has-rows {
    grid-template: 'rows' minmax(13rem, 1fr) 'labels' auto / minmax(0, 1fr);
  }
  .slide .stage.has-rows.has-ring {
    grid-template: 'ring rows' minmax(13rem, 1fr) 'labels rows' auto / minmax(0, 1fr) minmax(0, 1.75fr);
    column-gap: var(--gap-5);
  }
  .slide .has-rows kvraft-labels {
    grid-area: labels;
    width: auto;
    margin: 0;
  }
  .slide kvraft-logs {
    --size-1: clamp(0.75rem, min(1.05vw, 1.9vh), 1.25rem);
    --size-2: calc(1.08 * var(--size-1));
    --size-3: calc(1.25 * var(--size-1));
    --size-5: calc(1.5 * var(--size-1));
    --label-size: clamp(0.875rem, min(1.4vw, 2.6vh), 2rem);
    grid-area: rows;
    align-self: center;
    height: 100%;
    max-height: calc(var(--rows) * 6.5em + 5.5em);
    font-size: max(13px, 0.92 * var(--size-1));
  }
  .slide .inside kvraft-logs {
    max-height: calc(var(--rows) * 6.5em + 18em);
  }
  .slide kvraft-stepper {
    position: sticky;
    bottom: 0;
    z-index: 3;
    padding-inline: var(--edge);
    background: var(--paper);
  }
  @media (max-width: 999px) and (orientation: portrait) {
    .slide kvraft-headline {
      --fixed: 9rem;
    }
    .slide .stage {
      display: flex;
      flex-direction: column;
    }
    .slide kvraft-labels {
      width: auto;
      margin: 0;
    }
    .slide kvraft-ring {
      flex: 1;
      min-height: 15rem;
    }
    .slide .stage kvraft-logs {
      flex: 1 0 calc(var(--rows) * 2rem + 5rem);
      align-self: stretch;
      order: 1;
      height: auto;
    }
    .slide .inside kvraft-logs {
      flex-basis: calc(var(--rows) * 3.25rem + 20rem);
      max-height: none;
    }
  }
  /* What a phone's browser leaves of its screen: the ring is flat, and the rows are low. */
  @media (max-width: 799px) and (orientation: portrait) and (max-height: 760px) {
    .slide kvraft-headline {
      --large: var(--size-4);
      --fixed: 6.25rem;
    }
    .slide .stage {
      padding-block: 0;
    }
    .slide kvraft-ring {
      min-height: 10rem;
    }
    .slide .stage kvraft-logs {
      flex-basis: calc(var(--rows) * 1.75rem + 5rem);
    }
    .slide .inside kvraft-logs {
      flex-basis: calc(var(--rows) * 2.25rem + 20.5rem);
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
    .slide .stage {
      min-height: 24rem;
    }
  }
`;
