import { css } from 'lit';

/** The places of the frame's parts. A panel that is switched on makes the others smaller, until they scroll. */
export const layoutStyles = css`
  .frame,
  .aside,
  .side {
    display: flex;
    flex-direction: column;
    min-width: 0;
  }
  .frame {
    --between: clamp(1rem, 2vw, 2.5rem);
    --time: clamp(3.5rem, 8.5vh, 5rem);
    flex: 1;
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
  .transport:has(> kvraft-transport:not([brief])) {
    container-type: inline-size;
  }

  /*
   * With switches, no box takes its size from its content. Such a box is laid out twice, and so is all that it holds:
   * each new digit of the clock would cost 10 ms.
   */
  .frame.switched {
    flex-basis: 0px;
    min-height: 27rem;
  }
  .switched > * {
    flex: none;
  }
  .switched .past {
    inset: auto 0 calc(100% + 2px) auto;
    width: 21rem;
    line-height: 1.2;
  }
  .switched .work {
    position: relative;
    display: flex;
    flex: 1 1 0px;
    gap: var(--between);
    min-height: 0;
    padding-bottom: var(--gap-3);
    contain: size;
  }
  .switched .middle {
    --cluster: clamp(min(20rem, 42%), 100% - 58.5rem, 33%);
    display: grid;
    grid-template: minmax(14rem, 13fr) auto / var(--cluster) minmax(0, 1fr);
    flex: 1 1 0px;
    column-gap: var(--between);
    min-width: 0;
  }
  .switched.storeless .middle {
    --cluster: 35%;
  }
  .switched .scene {
    grid-row: 1 / 3;
  }
  .switched kvraft-store-form {
    grid-area: 2 / 2;
    margin-top: var(--gap-1);
  }
  .switched.docked .middle {
    grid-template-rows: minmax(19rem, 12fr) auto minmax(14.5rem, 9fr);
  }
  .switched :is(.scene, .aside, .side, .guide) {
    contain: size;
    height: auto;
    gap: var(--gap-2);
  }
  .switched .scene .picture {
    flex-basis: 0px;
    min-height: 0;
  }
  /* The padding is for the outline of the focus. */
  .switched .middle {
    margin: -4px;
    padding: 4px;
  }
  .switched :is(.middle, .aside, .dock) {
    position: relative;
    overflow: hidden auto;
  }
  .switched #logs {
    --head: 2rem;
    flex: 0 1 calc(var(--head) + 4.25rem + var(--servers) * clamp(2.75rem, 7vh, 4rem));
    min-height: min(var(--head) + 3.75rem + min(7, var(--servers)) * 1.375rem, 100% - var(--target-small));
  }
  .switched #logs .head {
    margin-bottom: var(--gap-1);
  }
  /* In a low window, the titles Log and Store are heading enough. */
  @media screen and (max-height: 54rem) {
    .switched.with-scene:not(.storeless) #logs:not(:has(.head button)) {
      --head: 0rem;
    }
    .switched.with-scene:not(.storeless) #logs .head:not(:has(button)) {
      position: absolute;
      clip-path: inset(50%);
    }
    .switched .middle .aside {
      gap: 0;
    }
  }
  .switched #logs:has([data-open]),
  .switched.storeless #logs {
    flex-grow: 20;
  }
  .switched #so-far {
    flex: 1 1 0px;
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
    display: flex;
    grid-area: 3 / 1 / auto / -1;
    margin-top: var(--gap-2);
    flex-wrap: wrap;
    gap: var(--gap-2) var(--gap-4);
  }
  .switched .dock > .pane {
    flex: 3 1 21rem;
    min-height: 14rem;
    contain: size;
    container-type: inline-size;
  }
  /* A laptop has no room below the cluster, so the cluster keeps its height and the row moves beside it. */
  @media screen and (max-height: 54rem) {
    .switched.with-scene.docked .middle {
      grid-template-rows: min(12.375rem, 45%) auto minmax(0, 1fr);
    }
    .switched.with-scene .dock {
      margin-top: 0;
    }
    /* If the panels need a second line, its headings are in view. */
    .switched.with-scene .dock > .pane {
      min-height: max(12rem, 100% - 2.5rem);
    }
    .switched.docked .scene {
      grid-row-end: 4;
    }
    .switched.with-scene:not(.wide) .dock {
      grid-column-start: 2;
    }
  }
  .switched.wide :is(.scene, .aside, kvraft-store-form) {
    display: none;
  }
  .switched.wide .dock {
    grid-row: 1 / -1;
  }
  .switched .dock > #events {
    flex: 1 1 17.5rem;
  }
  .switched :is(.side, .guide) {
    flex: 0 0 clamp(15.5rem, 20vw, 26rem);
  }
  .switched .side > .pane {
    flex: 1 1 0px;
  }
  /* These views have a margin of their own. */
  .switched .side :is(kvraft-inspector, kvraft-judges, kvraft-console) {
    margin-inline: calc(-1 * var(--gap-4));
  }
  .switched .side > #inspect {
    flex-grow: 1.5;
  }
  /* Four columns do not fit, so the panels beside the cluster give way to those at the side. */
  @media (max-width: 1299px) {
    .switched.with-side .guide ~ .middle .aside {
      display: none;
    }
    .switched:not(.docked).with-side .guide ~ .middle .scene {
      grid-area: 1 / 1 / 2 / 3;
    }
    .switched:not(.docked).with-side .guide ~ .middle kvraft-store-form {
      grid-column: 1 / 3;
    }
  }

  /* While a call is followed, the rows have the whole width. */
  .following {
    gap: var(--gap-1);
  }
  .following > * {
    flex: none;
  }
  .following > kvraft-headline {
    --fixed: clamp(4.25rem, 10vh, 5.5rem);
  }
  .following > kvraft-logs {
    --size-1: clamp(0.75rem, min(1vw, 1.75vh), 1rem);
    --size-2: calc(1.08 * var(--size-1));
    --size-3: calc(1.25 * var(--size-1));
    flex: 1 1 0px;
    min-height: 14rem;
    font-size: var(--size-2);
  }
  @media (max-width: 599px) {
    .following > kvraft-headline {
      --fixed: 6rem;
    }
  }

  /* With tabs: one column. The cluster, the rows, the form and a line of actions fill the window, and the tabs follow. */
  .tabbed :is(.middle, .upper, .aside, .dock, .side) {
    display: contents;
  }
  .frame.tabbed {
    --time: 3.5rem;
    --widen: none;
    --row-height: clamp(1.625rem, 1.625rem + (100svh - 41.5rem) / 24, 3rem);
    --logs: calc(3.375rem + var(--servers) * var(--row-height));
    /* The header, the headline, the form, the actions and the time line. */
    --others: 23.25rem;
  }
  @media (max-height: 760px) {
    .frame.tabbed.with-scene {
      --others: 20rem;
      --time: 3.375rem;
      padding-top: 0;
    }
    .tabbed :is(kvraft-store-form, .faults) {
      --gap-1: 2px;
    }
  }
  /* Without the titles Log and Store, the actions stay clear of the time line. */
  @media (max-height: 655px) and (orientation: portrait) {
    .frame.tabbed.with-scene {
      --logs: calc(2.625rem + var(--servers) * var(--row-height));
      --time: 3.125rem;
    }
  }
  /* Whatever is scrolled into view stays clear of the time line. */
  .tabbed .work * {
    scroll-margin-bottom: var(--time);
  }
  .tabbed .work {
    display: flex;
    flex: 1;
    flex-direction: column;
  }
  /* A phone scrolls the page, so the goals, the allowed actions and the hint are shown whole. */
  .tabbed .guide {
    height: auto;
    margin-bottom: var(--gap-2);
  }
  .tabbed .scene {
    gap: var(--gap-1);
  }
  .tabbed .faults {
    margin-top: var(--gap-1);
  }
  .tabbed .scene .picture {
    flex: none;
    height: clamp(max(9.5rem, min(9, var(--servers)) * 1.75rem), 100svh - var(--others) - var(--logs), min(90vw, 32rem));
    min-height: 0;
  }
  .tabbed.with-scene .pane {
    flex: 1 0 22rem;
    order: 2;
  }
  .tabbed.with-scene .pane.tab {
    order: 1;
  }
  .tabbed #logs {
    --open: 0rem;
    flex-basis: calc(var(--logs) + var(--open));
  }
  .tabbed.with-scene #logs {
    flex: none;
    order: 0;
    min-height: var(--logs);
  }
  .tabbed.with-scene #logs kvraft-logs {
    flex: 0 0 calc(var(--logs) + var(--open));
  }
  .tabbed #logs:has([data-open]) {
    --open: 13rem;
  }
  .tabbed #so-far {
    flex-basis: calc(3.5rem + var(--servers) * 1.5rem);
  }
  .tabbed #console {
    flex-basis: 12rem;
  }
  .tabbed .time {
    flex-wrap: wrap;
    row-gap: 0;
  }
  .tabbed .past {
    position: static;
    flex: 0 0 100%;
    justify-content: space-between;
    max-width: none;
    padding-block: 0;
  }

  /* With tabs in a window that is wider than high: the cluster and the form stay at the left, and the rest scrolls. */
  @media screen and (min-width: 600px) and (orientation: landscape) {
    .tabbed.with-scene {
      position: relative;
      display: grid;
      grid-template: auto minmax(0, 1fr) auto / 46% minmax(0, 1fr);
      column-gap: var(--gap-4);
      contain: size;
      min-height: 17rem;
    }
    .tabbed > :where(kvraft-headline, .time) {
      grid-column: 1 / -1;
    }
    .tabbed.with-scene .work {
      grid-area: 2 / 2;
      overflow: auto;
    }
    .tabbed.with-scene .work * {
      scroll-margin: 0;
    }
    .tabbed :is(#cluster.scene, kvraft-store-form) {
      position: absolute;
      inset: auto 0 2px;
      grid-area: 2 / 1 / 3 / 2;
    }
    .frame.tabbed #cluster.scene {
      top: 0;
    }
    .frame.tabbed:not(.storeless) #cluster.scene {
      bottom: calc(2 * var(--target) + var(--gap-2));
    }
    .tabbed .past {
      position: absolute;
      inset: auto var(--margin) calc(100% + 2px) 48%;
    }
    .frame.tabbed .scene .picture {
      flex: 1;
      height: auto;
      min-height: 0;
    }
    /* A phone in landscape has no room for the headline above the cluster. */
    @media (max-height: 500px) {
      .frame.tabbed #cluster.scene {
        grid-row-start: 1;
      }
      .tabbed > kvraft-headline {
        grid-column: 2;
      }
    }
  }
`;
