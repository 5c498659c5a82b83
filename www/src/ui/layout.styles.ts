import { css } from 'lit';

/** The places of the screen's parts. A panel that is switched on makes the others smaller. In the room, it is an `article`. */
export const layoutStyles = css`
  :is(main, article),
  .middle,
  .aside,
  .side {
    display: flex;
    flex-direction: column;
    min-width: 0;
  }
  :is(main, article) {
    --between: clamp(1rem, 2vw, 2.5rem);
    --time: clamp(3.5rem, 8.5vh, 5rem);
    flex: 1;
    padding-top: 1.2vh;
  }
  :is(main, article) :is(.dock, .side):not(:has(.pane)),
  :is(main, article).wide.switched .upper {
    display: none;
  }
  .guide {
    display: flex;
    flex-direction: column;
    flex: none;
    height: 13rem;
    border: 1px solid var(--line);
    border-radius: var(--round-3);
    background: var(--surface);
    overflow: hidden;
  }
  .transport {
    display: flex;
    flex: 1;
    min-width: 0;
  }
  /* With all its controls, the time line gets a row of its own where the switches leave too little room. */
  .transport:not(:has([brief])) {
    container-type: inline-size;
  }
  /* Whatever is scrolled into view stays clear of the time line. */
  .work * {
    scroll-margin-bottom: var(--time);
  }

  /* With switches: the cluster and the panels beside it, a row of panels below them, and a column at the side. */
  .switched :is(.work, .upper, .dock) {
    display: flex;
    gap: var(--between);
  }
  .switched .past {
    inset: auto 0 calc(100% + 2px) auto;
    width: 21rem;
    line-height: 1.2;
  }
  .switched .work {
    position: relative;
    flex: 1;
    padding-bottom: var(--gap-3);
  }
  .switched .middle {
    flex: 1;
    gap: var(--gap-2);
  }
  .switched .upper {
    flex: 13 1 0;
  }
  .switched .scene {
    flex: 11 1 0;
    min-height: 22rem;
  }
  /* The cluster decides the height. */
  .switched :is(.aside, .side, .guide) {
    contain: size;
    height: auto;
    gap: var(--gap-2);
  }
  .switched .aside {
    flex: 8 1 0;
  }
  .switched.storeless .aside {
    flex-grow: 20;
  }
  .switched #stores {
    flex: 0 1 calc(3.5rem + var(--servers) * clamp(1.25rem, 3.3vh, 1.875rem));
    min-height: calc(3rem + min(5, var(--servers)) * 1.25rem);
  }
  .switched #logs {
    flex: 0 1 calc(5.25rem + var(--servers) * clamp(1.75rem, 4.4vh, 3.5rem));
  }
  .switched.storeless #logs {
    flex-grow: 20;
  }
  .switched #so-far {
    flex: 1 1 0;
    min-height: var(--target-small);
    container-type: size;
  }
  /* Without room for a line of its list, only the promises stay. */
  @container (max-height: 3.5rem) {
    #so-far h2 {
      visibility: hidden;
    }
    #so-far .head {
      border: 0;
    }
  }
  .switched .dock {
    flex: 8 1 0;
    flex-wrap: wrap;
    gap: var(--gap-2) var(--gap-4);
  }
  .switched .dock > .pane {
    flex: 3 1 21rem;
    min-height: 13rem;
    contain: size;
    container-type: inline-size;
  }
  .switched .dock > #events {
    flex: 1 1 17.5rem;
  }
  .switched :is(.side, .guide) {
    flex: 0 0 clamp(15.5rem, 20vw, 26rem);
  }
  .switched .side > .pane {
    flex: 1 1 0;
  }
  /* These views have a margin of their own. */
  .switched .side > .pane > :not(.head) {
    margin-inline: calc(-1 * var(--gap-4));
  }
  .switched .side > #inspect {
    flex-grow: 1.5;
  }
  /* In a window that scrolls, the console stays in sight. */
  .switched #console {
    position: sticky;
    bottom: var(--time);
    background: var(--paper);
  }
  /* Four columns do not fit, so the panels beside the cluster give way to those at the side. */
  @media (max-width: 1299px) {
    .switched .work:has(> .guide):has(> .side > .pane) .aside {
      display: none;
    }
  }

  /* With tabs: one column, in which the chosen panel follows the cluster. */
  .tabbed :is(.middle, .upper, .aside, .dock, .side) {
    display: contents;
  }
  :is(main, article).tabbed {
    --time: 3.5rem;
    --widen: none;
    padding-top: var(--gap-1);
  }
  .tabbed .work {
    display: flex;
    flex: 1;
    flex-direction: column;
  }
  .tabbed .guide {
    margin-bottom: var(--gap-2);
  }
  .tabbed .scene {
    gap: var(--gap-1);
  }
  .tabbed .picture {
    flex: none;
    height: clamp(18.125rem, 100svh - 35.25rem, min(90vw, 32rem));
  }
  /* Without a store, the logs are the subject. */
  .tabbed.storeless .picture {
    height: clamp(15rem, 100svh - 38rem, min(90vw, 32rem));
  }
  .tabbed .pane {
    flex: 1 0 22rem;
    order: 2;
  }
  .tabbed .pane.tab {
    order: 1;
  }
  .tabbed kvraft-store-form {
    margin-top: var(--gap-1);
  }
  .tabbed #stores {
    flex-basis: calc((1 + var(--servers)) * 1.25rem);
  }
  .tabbed :is(#logs, #so-far) {
    flex-basis: calc(3.5rem + var(--servers) * 1.5rem);
  }
  .tabbed #console {
    flex-basis: 12rem;
  }
  .tabbed .past {
    inset: auto 0 0;
  }

  /* With tabs in a window that is wider than high: the cluster stays at the left, and the panel scrolls beside it. */
  @media screen and (min-width: 600px) and (orientation: landscape) {
    :is(main, article).tabbed {
      position: relative;
      display: grid;
      grid-template: auto minmax(0, 1fr) auto / 56% minmax(0, 1fr);
      column-gap: var(--gap-4);
      contain: size;
      min-height: 17rem;
    }
    .tabbed > :where(kvraft-headline, .time) {
      grid-column: 1 / -1;
    }
    .tabbed .work {
      grid-area: 2 / 2;
      overflow: auto;
    }
    .tabbed .work * {
      scroll-margin: 0;
    }
    .tabbed .scene {
      position: absolute;
      inset: 0 0 var(--gap-1);
      grid-area: 2 / 1 / 3 / 2;
    }
    :is(main, article).tabbed .scene .picture {
      flex: 1;
      height: auto;
      min-height: 0;
    }
    /* A phone in landscape has no room for the headline above the cluster. */
    @media (max-height: 500px) {
      .tabbed .scene {
        grid-row-start: 1;
      }
      .tabbed > kvraft-headline {
        grid-column: 2;
      }
    }
  }
`;
