import { css } from 'lit';

/** What a recorded run has besides the parts of the frame. */
export const resultStyles = css`
  :host {
    --between: clamp(1rem, 2.2vw, 2.5rem);
    --large: clamp(1.375rem, min(2.4vw, 4.2vh), 2.125rem);
    display: flex;
    flex: 1 0 auto;
    flex-direction: column;
    gap: var(--gap-2);
    min-width: 0;
  }
  .verdict {
    overflow-wrap: anywhere;
  }
  .verdict h2 {
    font-size: var(--large);
    line-height: 1.25;
    letter-spacing: -0.02em;
    /* Room for the header above it. */
    scroll-margin-top: 12rem;
  }
  .verdict h2.long {
    font-size: max(1.1875rem, 0.78 * var(--large));
  }
  .verdict h2::first-letter,
  .kind::first-letter {
    text-transform: uppercase;
  }
  .kind b:not(.alarm),
  .second .place {
    color: var(--ink);
  }
  .second {
    margin-top: 0.125rem;
    color: var(--muted);
    font-size: clamp(0.875rem, min(1.2vw, 2.4vh), 1.0625rem);
    line-height: 1.4;
  }
  p button.place,
  h2 button.place {
    min-height: 0;
  }
  .frame {
    gap: var(--gap-2);
  }
  .foot * {
    scroll-margin-bottom: var(--time);
  }
  #account > .head {
    display: none;
  }
  #account > kvraft-account {
    flex: 1 0 auto;
    min-height: min-content;
  }
  [slot='cluster'],
  [slot='logs'],
  [slot='source'] {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    height: 100%;
  }
  [slot='actions'] {
    display: grid;
    gap: var(--gap-2);
  }
  .foot {
    display: flex;
    flex-wrap: wrap;
    align-items: start;
    justify-content: end;
    gap: var(--gap-2) var(--gap-4);
  }
  .remarks {
    display: grid;
    flex: 1 1 14rem;
  }
  .remarks b {
    font-size: var(--size-3);
    line-height: 1.3;
  }
  .again {
    display: grid;
    gap: 0.125rem;
    font-size: var(--size-1);
  }
  .foot .again {
    flex: 3 1 14rem;
    max-width: max-content;
  }
  /* Like the note below the buttons beside it. */
  .foot .again > p {
    order: 1;
  }
  .again .command {
    min-height: 2.25rem;
  }
  kvraft-transport::part(speed) {
    display: none;
  }
  [slot='clock'] {
    display: block;
    min-width: 6rem;
    margin-inline-start: var(--gap-2);
    color: var(--muted);
    font-size: var(--size-1);
    line-height: 1;
    white-space: nowrap;
  }

  /* With switches: the story, the cluster and the source, a row of panels below them, and a column at the side. */
  .frame.switched {
    min-height: 33rem;
  }
  .frame.switched .work {
    padding: 0;
  }
  .frame.switched .middle {
    display: flex;
    flex-direction: column;
  }
  .switched .upper {
    display: flex;
    flex: 2 0 auto;
    gap: var(--between);
  }
  .switched .upper > .pane:not(#account) {
    flex: 8 1 0;
    min-height: 18rem;
    contain: size;
  }
  .switched .upper > #cluster.pane {
    flex-grow: 9;
  }
  .switched .upper > #source.pane {
    flex-grow: 17;
  }
  .switched #account {
    flex: 1;
  }
  .switched #source > .head {
    border: 0;
  }
  .switched .dock {
    flex: 1 0 auto;
  }
  .switched .dock > .pane {
    flex: 1 1 19rem;
  }
  .switched .dock > :is(#whole, #history, #lines) {
    flex: 2 1 28rem;
  }
  .switched .dock > :is(#space-time, #beside) {
    flex: 3 1 42rem;
    min-height: clamp(14rem, 7rem + 1.75rem * var(--servers), 28rem);
  }
  /* A row of panels leaves no room for the logs below the cluster, so they move beside it. */
  @media screen and (max-height: 62rem) {
    .switched.docked .upper > #cluster.pane:has(.logs) {
      flex-grow: 15;
    }
    .switched.docked #cluster .picture:not(.stalled) {
      flex-direction: row;
      gap: var(--gap-2);
    }
    .switched.docked #cluster .picture:not(.stalled) > .logs {
      flex: 1 1 0;
      max-height: none;
    }
  }
  /* Where the subject, one row of panels and the time line fill the window, the remarks follow below it. */
  @media screen and (min-height: 48rem) and (max-height: 55rem) {
    .frame.switched.docked {
      position: relative;
    }
    .switched.docked .upper > .pane:not(#account) {
      min-height: 16rem;
    }
    .switched.docked .foot {
      position: absolute;
      inset: 100% 0 auto;
      padding-block: var(--gap-2) var(--gap-4);
    }
  }

  /* With tabs: one panel at a time. Drawings have a height, and lists have their own. */
  @media (min-width: 1000px) {
    .tabs {
      flex-wrap: wrap;
    }
    .tabs button {
      flex-grow: 0;
    }
  }
  .tabbed .pane {
    flex: 1;
  }
  .tabbed .pane.tab > :not(.head) {
    flex: 1 0 auto;
  }
  .tabbed .tab > .head {
    white-space: normal;
  }
  .tabbed .tab > .head .about {
    display: block;
  }
  .tabbed .tab > :is(kvraft-history, kvraft-recorded-lines) {
    height: 22rem;
  }
  /* The story scrolls by itself, so that its current step and the headline are both in sight. */
  .tabbed .story {
    max-height: max(14rem, 45svh);
    overscroll-behavior: auto;
  }
  .current-step {
    min-height: 2.9em;
    overflow-wrap: anywhere;
  }
  @media (max-width: 999px), (max-height: 500px) {
    .foot > *,
    .foot .again {
      flex: 1 1 20rem;
      max-width: none;
    }
  }
  @media (max-width: 599px) {
    kvraft-transport {
      flex-wrap: wrap;
      justify-content: space-between;
      gap: 0;
    }
    kvraft-scrubber {
      order: -1;
      flex-basis: 90%;
    }
    .frame.tabbed {
      --time: 5.75rem;
    }
  }
`;
