import { css } from 'lit';

/** The pictures of a lesson. */
export const sceneStyles = css`
  .stage {
    --hue: var(--muted);
    --label-size: clamp(0.875rem, min(1.3vw, 2.4vh), 1.5rem);
    --side: clamp(14rem, 20vw, 20rem);
    position: relative;
    display: grid;
    grid-template: minmax(min-content, 1fr) / minmax(0, 1fr);
    align-items: center;
  }
  kvraft-ring {
    flex: 1;
    align-self: stretch;
    min-height: 15rem;
    touch-action: auto;
  }
  kvraft-labels {
    grid-column: 1 / -1;
  }
  /* Cards, ballots and goroutines replace the whole picture, and need its room. */
  kvraft-labels:not(.side + *)::part(room) {
    display: none;
  }
  @media (min-width: 1000px) and (min-height: 501px) {
    .side + kvraft-labels {
      grid-area: var(--labels-row, 1) / 2;
      align-self: var(--labels-place, stretch);
      width: var(--side);
      padding-inline-start: var(--gap-3);
    }
    .stage:has(.side > :not([hidden])) {
      --labels-place: end;
    }
    .stage:has(.side > :not([hidden])):not(:has(.logs)) {
      --labels-row: 2;
    }
  }
  .logs.opened {
    --open: 12.5rem;
  }
  .no-legend {
    --legend: 0rem;
  }
  .no-legend ::part(legend) {
    display: none;
  }
  /* Without the ring, the rows have all the room, and the Clerks are above them. */
  .logs.alone {
    --around: calc(12rem + var(--clerks) * 2rem);
    --head: calc(2.75rem + var(--clerks) * 2rem);
    grid-row: 1;
  }
  .alone + .side {
    grid-area: 2 / 1 / 3 / 3;
    width: auto;
    padding: 0 0 var(--gap-2);
  }
  kvraft-ring:has(~ .opened) {
    min-height: 10rem;
  }
  /* A quiz is not about the picture. */
  .aside > * {
    filter: grayscale(1);
  }
  .aside kvraft-ring {
    opacity: 0.3;
  }
  .side {
    display: flex;
    grid-area: 1 / 2;
    flex-wrap: wrap;
    gap: var(--gap-3);
    width: var(--side);
    padding-inline-start: var(--gap-3);
  }
  .side:not(:has(> :not([hidden]))) {
    display: none;
  }
  .side > * {
    flex: 100%;
    min-width: 0;
  }
  /* The logs have the whole width, and the height that a legible ring leaves. */
  .logs {
    --beside-rows: calc(var(--head, 2.75rem) + var(--legend, 2rem) + var(--open, 0rem) + var(--label-lines, 0rem));
    grid-area: 2 / 1 / 3 / 3;
    padding-block: var(--gap-1);
  }
  .side h3 {
    color: var(--muted);
    font-size: var(--size-2);
    font-weight: 650;
  }
  kvraft-logs {
    --usual: clamp(1.75rem, (100dvh - var(--around, 30rem) - var(--legend, 2rem) - var(--open, 0rem)) / var(--rows), 4.5rem);
    height: calc(var(--rows) * var(--row, var(--usual)) + var(--beside-rows));
  }
  .members p {
    max-width: 16rem;
    margin-top: var(--gap-2);
    padding: var(--gap-1);
    border: 1.5px solid var(--faint);
    border-radius: var(--round-pill);
    font-weight: 700;
    text-align: center;
  }
  .said {
    display: inline-block;
    padding: 0 var(--gap-2);
    border-radius: var(--round-1);
    background: var(--ink);
    color: var(--on-ink);
    font: 650 var(--size-2) / 1.6 var(--font);
    white-space: nowrap;
  }
  .ballot {
    max-width: 64rem;
    table-layout: fixed;
  }
  .ballot :is(th, td) {
    padding: var(--gap-4);
    font-size: inherit;
  }
  .ballot tr > :first-child {
    width: 14%;
  }
  .ballot tr + tr {
    border-top: 1px solid var(--hatch);
  }
  .ballot .decides {
    background: var(--surface);
    outline: 2px solid var(--ink);
  }
  .ballot :is(b, del) {
    font-size: 1.6em;
  }
  .ballot del {
    margin-inline-end: var(--gap-2);
  }
  .ballot :is(p, small, del) {
    color: var(--muted);
  }
  .ballot .face {
    display: inline-grid;
    place-items: center;
    width: 3.2em;
    height: 3.2em;
    margin-inline-end: var(--gap-2);
    border: 2.5px dashed var(--hue);
    border-radius: 50%;
    background: var(--surface);
    color: var(--ink);
    font-size: 1.4em;
    font-weight: 700;
  }
  .ballot [data-lit] {
    box-shadow: 0 0 0 8px var(--tint);
    outline: 1.5px solid var(--muted);
    outline-offset: 8px;
  }
  .ballot .you {
    border-style: solid;
  }
  .ballot :is(td:has(ol), [scope='col']) {
    vertical-align: top;
  }
  .ballot ol {
    display: flex;
    gap: var(--gap-1);
    padding-bottom: var(--gap-2);
    list-style: none;
    text-align: center;
  }
  .ballot li {
    flex: 0 1 3.25rem;
  }
  .entry {
    display: block;
    border: 1.5px dashed var(--hue);
    border-radius: var(--round-2);
    color: var(--hue);
    font-weight: 700;
    line-height: 2.3;
  }
  .entry.committed {
    background: var(--hue);
    color: var(--on-term);
    forced-color-adjust: none;
  }
  .entry.unknown {
    border-color: transparent;
    background: repeating-linear-gradient(135deg, var(--hatch) 0 2px, transparent 0 6px);
  }
  .lit .entry {
    outline: 2px solid var(--ink);
    outline-offset: 1px;
  }
  .goroutines {
    display: grid;
    gap: var(--gap-2);
    width: min(100%, 70rem);
  }
  .cards {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(16rem, 1fr));
    gap: var(--gap-3);
    width: 100%;
  }
  .card {
    display: grid;
    align-content: start;
    gap: var(--gap-3);
    padding: var(--gap-5);
    border: 1px solid var(--line);
    border-radius: var(--round-3);
    background: var(--surface);
  }
  .notes {
    grid-template-columns: 5fr 4fr;
    line-height: 1.6;
  }
  .notes > :first-child {
    grid-row: span 2;
  }
  .goroutines li {
    display: flex;
    align-items: center;
    justify-content: space-between;
    padding: 0.4em;
    border-radius: var(--round-1);
    font-family: var(--mono);
  }
  .goroutines [aria-current] {
    outline: 2px solid var(--ink);
  }
  @media (prefers-reduced-motion: no-preference) {
    .side > *, .logs {
      animation: arrive 0.5s ease-out;
    }
  }
  @keyframes arrive {
    from {
      opacity: 0;
      translate: 0 0.75rem;
    }
  }
  @media (max-width: 999px), (max-height: 500px) {
    .side {
      grid-area: 3 / 1;
      gap: var(--gap-1) var(--gap-3);
      width: auto;
      padding: 0;
    }
    .side .list {
      flex: auto;
    }
  }
  @media (max-width: 799px), (max-height: 500px) {
    .stage {
      --row: 1.75rem;
      display: flex;
      flex-direction: column;
      justify-content: center;
      gap: var(--gap-1);
      align-items: stretch;
      font-size: var(--size-1);
    }
    /* A label has a line of its own, and must not flatten the entries. */
    .logs {
      --label-lines: calc(var(--labels) * 1.25rem);
      /* The rows get lower before the page scrolls. With room, they reach their full height before the ring grows. */
      display: flex;
      flex: 1000 0 calc(var(--rows) * var(--least-row, 1.375rem) + var(--beside-rows));
      flex-direction: column;
      /* In a figure, the stage may be a grid, which ignores the basis. */
      height: calc(var(--rows) * var(--row) + var(--beside-rows));
      max-height: calc(var(--rows) * var(--row) + var(--beside-rows) + 2 * var(--gap-1));
      padding: 0;
    }
    kvraft-logs {
      flex: 1 1 0px;
      height: auto;
      min-height: 0;
    }
    kvraft-ring {
      min-height: 12rem;
    }
    kvraft-ring:has(~ .logs) {
      min-height: 8.5rem;
    }
    .logs.alone {
      --row: 2.25rem;
    }
    .logs.alone.opened {
      --row: 2rem;
      --open: 10.25rem;
    }
    /* Entries to pick need room for a finger. */
    .stage.picks .logs {
      --row: 2.75rem;
      --least-row: 2.75rem;
    }
    .ballot :is(th, td) {
      padding: var(--gap-3) var(--gap-1);
    }
    .ballot .face {
      display: grid;
    }
    .ballot li {
      flex-basis: 1.75rem;
    }
    .notes {
      grid-template-columns: minmax(0, 1fr);
      font-size: var(--size-2);
    }
    .card {
      gap: var(--gap-1);
      padding: var(--gap-2) var(--gap-3);
    }
    .goroutines li {
      padding-block: 0.15em;
    }
  }
  @media (max-width: 599px) and (max-height: 760px) {
    .logs {
      --legend: 0rem;
    }
    .logs ::part(legend) {
      display: none;
    }
    .ballot :is(th, td) {
      padding-block: var(--gap-1);
    }
  }
`;
