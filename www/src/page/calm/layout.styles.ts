import { css } from 'lit';

/** The arrangement of the calm screen. */
export const layoutStyles = css`
  :host([calm]:not([own])) {
    --margin: clamp(0.75rem, 2.6vw, 2.5rem);
    display: flex;
    flex-direction: column;
    gap: 0;
    height: auto;
    min-height: 100dvh;
    padding: 0 var(--margin);
  }
  main.calm {
    flex: 1;
    display: grid;
    grid-template: auto 1fr auto / minmax(0, 1fr) clamp(18.5rem, 29vw, 30rem);
    column-gap: var(--margin);
    min-height: 0;
    padding-top: 1.2vh;
  }
  main.calm:has(#space-time, #history) {
    grid-template-columns: minmax(0, 1fr) minmax(0, 1fr);
  }
  :host([wide]:not([stage='logs'])) .scene {
    display: none;
  }
  kvraft-headline, .time, :host([wide]:not([stage='logs'])) .aside {
    grid-column: 1 / -1;
  }
  .scene, .picture, .aside, .upper, .lower {
    position: relative;
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
  }
  .picture, .picture > kvraft-ring, :is(.upper, .lower) > :last-child {
    flex: 1 1 auto;
    min-height: 0;
  }
  .scene {
    container: scene / inline-size;
  }
  .picture {
    min-height: 17rem;
  }
  .scene .key {
    flex: none;
    margin-inline: auto;
  }
  .corner {
    position: absolute;
    inset: 0 auto auto 0;
    border-radius: var(--round-pill);
  }
  button.corner {
    border-color: var(--line);
  }
  .corner.end {
    inset: 0 0 auto auto;
  }
  .calm .past {
    inset: -1.75rem 0 auto auto;
    min-height: 0;
    border: 0;
    border-radius: var(--round-2);
  }
  .calm .past ~ .corner {
    top: 1.25rem;
  }
  .actions {
    display: grid;
    grid-auto-flow: column;
    justify-content: center;
    gap: var(--gap-2);
    padding-block: var(--gap-2) var(--gap-3);
  }
  .actions button {
    gap: var(--gap-2);
    min-height: 2.875rem;
    padding: 0 var(--gap-4);
    border-color: var(--hatch);
    border-radius: var(--round-3);
    font-size: var(--size-3);
    font-weight: 650;
  }
  .actions svg {
    width: 1.0625rem;
    height: 1.0625rem;
    stroke-width: 1.5;
  }
  .actions .pending {
    border: 1px dashed var(--ink);
    background: var(--tint);
  }
  .scene button[aria-pressed='true'] {
    background: var(--ink);
    color: var(--on-ink);
  }
  @container scene (max-width: 52rem) {
    .actions button {
      gap: 0.3125rem;
      padding: 0 var(--gap-2);
      font-size: var(--size-2);
      font-weight: 500;
    }
  }
  @container scene (max-width: 36rem) {
    .actions {
      justify-content: stretch;
      gap: var(--gap-1);
      padding-block: var(--gap-1) 0;
    }
    .actions button {
      gap: 3px;
      padding: 0 var(--gap-1);
      font-size: var(--size-1);
      line-height: 1.2;
      white-space: normal;
    }
    .actions svg {
      flex: none;
      width: 0.875rem;
    }
  }
  @container scene (max-width: 22rem) {
    .actions svg {
      display: none;
    }
  }
  /* The cluster decides the height; if too many panels are open beside it, they scroll. */
  .aside {
    contain: size;
    overflow: hidden auto;
    min-height: 18rem;
    gap: var(--gap-1);
    padding-bottom: var(--gap-3);
  }
  .upper {
    flex: 0 1 auto;
    min-height: 8.75rem;
    max-height: 60%;
    margin-bottom: var(--gap-1);
  }
  /* The logs load after the cluster. The parts below them wait, so that they do not jump. */
  .scene:not(:has(.failed)) + .aside > .upper:has(> .digest:not([drawn])) ~ * {
    visibility: hidden;
  }
  .tall .upper {
    flex: 4 1 0;
    min-height: 15rem;
    max-height: none;
  }
  .tall .upper, .card {
    border: 1px solid var(--line);
    border-radius: var(--round-3);
    background: var(--surface);
    overflow: hidden;
  }
  .calm .stages, .switch {
    display: flex;
    flex: none;
    align-items: center;
    gap: 2px;
    padding: 0;
    border-bottom: 1px solid var(--line);
    font-size: var(--size-1);
  }
  .switch .tab {
    padding: 2px 0.5rem 0;
    border: 0;
    border-bottom: 2px solid transparent;
    border-radius: 0;
    background: none;
    color: var(--muted);
  }
  .switch .tab[aria-pressed='true'] {
    border-color: var(--ink);
    color: var(--ink);
    font-weight: 650;
  }
  .lower {
    flex: 1 1 0;
    min-height: min(4.75rem, 15%);
  }
  .card, .long {
    flex-grow: 3;
    min-height: min(38%, 100% - 14.75rem); /* the logs and the console keep their room */
  }
  .aside button:focus-visible {
    outline-offset: -2px;
  }
  .card .switch {
    justify-content: space-between;
    padding-inline-start: var(--gap-4);
    border: 0;
  }
  #judges {
    padding-top: var(--gap-2);
  }
  .card.alarm {
    border-color: var(--broken);
  }
  button.promises {
    flex: none;
    justify-content: start;
    padding-inline: var(--gap-2);
    font-size: var(--size-3);
  }
  .promises::before {
    content: '✓' / '';
  }
  .calm button.promises.alarm {
    color: var(--broken);
    font-weight: 650;
  }
  .promises.alarm::before {
    content: '✕' / '';
  }
  /* The console is one line. Its output opens above it while it has the focus, without moving anything. */
  .line {
    position: relative;
    flex: none;
    height: calc(var(--target) + 1rem);
  }
  .line kvraft-console {
    position: absolute;
    z-index: 3;
    inset: auto 0 0;
    border: 1px solid var(--line);
    border-radius: var(--round-3);
    background: var(--surface);
  }
  .line:not(.open, :focus-within) {
    --output: none;
    --output-line: 0;
  }
  .line.open, .line:is(.open, :focus-within) kvraft-console {
    height: clamp(8rem, 22vh, 14rem);
  }
  .time {
    display: flex;
    align-items: center;
    min-height: clamp(3.5rem, 8.5vh, 5rem);
    margin-inline: calc(-1 * var(--margin));
    padding-inline: var(--margin);
    border-top: 1px solid var(--line);
    background: var(--paper);
  }
  @media (max-height: 660px) {
    header.bar {
      min-height: 2.75rem;
    }
    :host([calm]) .strips {
      gap: 0;
      min-height: 0;
    }
    .aside {
      padding-bottom: var(--gap-1);
    }
  }
  /* An enlarged laptop screen is narrow, but not a phone. */
  @media (min-width: 760px) and (pointer: fine) {
    :host([calm]) {
      --target: 2rem;
      --target-small: 1.75rem;
      --target-row: 1.5rem;
    }
  }
  @media (max-width: 599px), (max-width: 759px) and (min-height: 501px) {
    main.calm {
      display: flex;
      flex-direction: column;
      padding-top: var(--gap-1);
    }
    .picture > kvraft-ring {
      flex: none;
      height: clamp(19rem, 100svh - 30.25rem, min(102vw, 32rem));
    }
    [scripted] + .scene kvraft-ring {
      height: clamp(17.5rem, 100svh - 34.75rem, min(102vw, 32rem));
    }
    .scene {
      margin-top: var(--gap-1);
    }
    .corner {
      padding-inline: 0.625rem;
      font-size: var(--size-1);
    }
    .calm .past {
      position: static;
      max-width: none;
    }
    .calm .past ~ .corner {
      top: 0;
    }
    .aside {
      contain: none;
      overflow: visible;
      flex: 1 0 auto;
    }
    .upper, .lower {
      flex: none;
      min-height: 0;
      max-height: 28rem;
    }
    .tall .upper, .long {
      flex: none;
      height: 26rem;
    }
    .aside * {
      scroll-margin-bottom: 4rem;
    }
    .time {
      min-height: 3.5rem;
      position: sticky;
      z-index: 4;
      bottom: 0;
    }
  }
  /* A phone in landscape: words and logs on the left, the cluster and its time on the right. */
  @media screen and (min-width: 600px) and (max-height: 500px) {
    :host([calm]:not([own])) {
      --margin: 0.75rem;
      display: grid;
      grid-template: auto auto auto minmax(0, 1fr) auto / minmax(16rem, 36%) minmax(0, 1fr);
      column-gap: var(--margin);
      height: 100dvh;
      min-height: 20rem;
    }
    header.bar {
      grid-column: 1 / -1;
    }
    :host([calm]) .strips {
      grid-area: 2 / 1;
      max-height: 5.75rem;
      overflow: auto;
      font-size: var(--size-1);
    }
    :host([calm]) .story strong {
      font-size: inherit;
    }
    :host([calm]) :is(.story .caption, .broken .note) {
      display: none;
    }
    main.calm {
      display: contents;
    }
    kvraft-headline {
      grid-area: 3 / 1;
    }
    .aside {
      grid-area: 4 / 1 / -1;
      min-height: 0;
    }
    /* A diagram needs the room of the cluster. */
    :host([calm]:not([stage='logs'])) .aside {
      grid-area: 2 / 2 / 5;
    }
    :host(:not([stage='logs'])) .scene {
      display: none;
    }
    .upper, .lower {
      flex: none;
      max-height: none;
    }
    .long {
      height: 14rem;
    }
    .tall .upper {
      min-height: max(15rem, 100%);
    }
    .scene {
      grid-area: 2 / 2 / 5;
      flex-direction: row;
    }
    .scene .key {
      position: absolute;
      bottom: -0.5rem;
    }
    .picture {
      min-height: 0;
    }
    .actions {
      flex: none;
      grid-auto-flow: row;
      grid-template-columns: 6.25rem;
      align-content: center;
    }
    .corner {
      padding-inline: 0.625rem;
      font-size: var(--size-1);
    }
    /* Only the way back has room, in place of the button in that corner. */
    .calm .past {
      inset: 0 auto auto 0;
      padding: 0;
    }
    .past span {
      position: absolute;
      clip-path: inset(50%);
    }
    .calm .past ~ .corner {
      top: 0;
    }
    .past ~ .corner:not(.end) {
      display: none;
    }
    .time {
      grid-area: 5 / 2;
      container-type: inline-size;
      min-height: 3rem;
      margin: 0;
      padding: 0;
      border: 0;
    }
  }
  @media print {
    :host([calm]:not([own])), main.calm {
      display: block;
      height: auto;
    }
    kvraft-headline, .actions, .corner, .lower, .promises, .line, .time {
      display: none;
    }
    .aside {
      contain: none;
    }
    .picture > kvraft-ring, .tall .upper {
      flex: none;
      height: 115mm;
    }
  }
`;
