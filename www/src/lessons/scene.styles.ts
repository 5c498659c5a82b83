import { css } from 'lit';

/** The pictures of a lesson. */
export const sceneStyles = css`
  .stage {
    --hue: var(--muted);
    --cell: 2.375rem;
    display: flex;
    align-items: center;
    justify-content: center;
    gap: var(--gap-2) 3rem;
  }
  /* Hues mean terms, so there is only one until terms are shown. */
  .one-hue [data-hue] {
    --hue: var(--term-0);
  }
  .picture {
    position: relative;
    flex: 3;
    align-self: stretch;
    min-height: 15rem;
  }
  .picture svg {
    position: absolute;
    width: 100%;
    height: 100%;
    overflow: visible;
    fill: none;
  }
  text {
    fill: var(--ink);
    text-anchor: middle;
    dominant-baseline: central;
  }
  .name {
    font-size: 1.25em;
  }
  .name, .store, .message {
    font-weight: 700;
  }
  .below {
    fill: var(--muted);
    stroke: var(--paper);
    stroke-width: 5;
    paint-order: stroke;
  }
  .body {
    fill: var(--surface);
    stroke: var(--hue);
    stroke-width: 2.5;
  }
  .candidate .body {
    stroke-dasharray: 7 5;
  }
  .crashed .body {
    fill: var(--hatch);
    stroke: none;
  }
  .leader :is(.body, .below) {
    fill: var(--hue);
  }
  .leader .inside {
    fill: var(--on-term);
  }
  .cover {
    fill: var(--ink);
  }
  .inside.covered {
    fill: var(--on-ink);
  }
  .timer {
    stroke: var(--ink);
    stroke-width: 4;
  }
  .link {
    stroke: var(--hatch);
    stroke-width: 1.5;
  }
  .link.cut {
    stroke-dasharray: 3 6;
  }
  .cross {
    stroke: var(--ink);
    stroke-width: 2;
  }
  .party {
    outline: none;
  }
  .dim:not(:hover), .aside .picture {
    opacity: 0.3;
  }
  .offer {
    fill: transparent;
    stroke: var(--faint);
    stroke-width: 1.5;
    stroke-dasharray: 4 5;
  }
  .party[role='button'] {
    cursor: pointer;
  }
  .party:is(:hover, :focus-visible) .offer {
    stroke: var(--ink);
    stroke-width: 2.5;
    stroke-dasharray: none;
  }
  .messages {
    pointer-events: none;
  }
  .message rect {
    fill: var(--hue);
    stroke: var(--paper);
    stroke-width: 1.5;
  }
  .message text {
    fill: var(--on-term);
  }
  .response rect {
    fill: var(--surface);
    stroke: var(--hue);
  }
  .response text {
    fill: var(--hue);
  }
  .dial {
    stroke-width: 0.45em;
  }
  .dial .face {
    fill: var(--paper);
  }
  .dial .known {
    stroke: var(--hue);
  }
  .dial .unknown {
    stroke: var(--hatch);
  }
  .dial .note {
    font-size: 0.85em;
  }
  .side {
    display: flex;
    flex: 2;
    flex-wrap: wrap;
    gap: var(--gap-4);
    min-width: 0;
  }
  .side > * {
    flex: 100%;
  }
  .side :is(caption, h3) {
    color: var(--muted);
    font-size: var(--size-2);
    font-weight: 650;
    text-align: start;
  }
  table {
    table-layout: fixed;
  }
  .logs :is(th, td) {
    padding: 3px 2px;
    text-align: center;
  }
  .logs td {
    height: calc(var(--cell) + 6px);
  }
  .logs td:not(.number) {
    background: linear-gradient(var(--hatch), var(--hatch)) center / 100% 1px no-repeat;
  }
  .logs th:first-child {
    width: 2.75rem;
    text-align: start;
  }
  .logs :is([scope='row'], td.number) {
    color: var(--ink);
    font-size: inherit;
    font-weight: 700;
  }
  .logs .number {
    width: 2.5rem;
    line-height: 1;
  }
  .logs .next {
    border-inline-start: 3px solid var(--ink);
  }
  .entry {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 0.4em;
    width: 100%;
    min-width: 0;
    height: var(--cell);
    padding: 0;
    overflow: hidden;
    border: 1.5px solid var(--hue);
    border-radius: var(--round-2);
    background: var(--surface);
    color: var(--hue);
    font-weight: 700;
    white-space: nowrap;
  }
  .entry small {
    padding-inline-end: 0.4em;
    border-inline-end: 1px solid;
    font-weight: 400;
  }
  .entry:is(.committed, .snapshot) {
    background: var(--hue);
    color: var(--on-term);
    forced-color-adjust: none;
  }
  .entry:is(.lit, [aria-pressed='true']) {
    box-shadow: 0 0 0 1px var(--paper), 0 0 0 3px var(--ink);
  }
  button.entry::before {
    content: '☐';
  }
  button.entry[aria-pressed='true']::before {
    content: '☑';
  }
  /* Texts that step back lose their colour, and stay legible. */
  :is(.quiet:not(:hover), .aside) :is(.entry.entry, th, b, td.number) {
    border-color: var(--hatch);
    color: var(--muted);
    font-weight: 400;
    --hue: var(--line);
  }
  .key {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--gap-3);
    padding-top: var(--gap-1);
    color: var(--muted);
    font-size: var(--size-1);
  }
  .key .entry {
    display: inline-block;
    width: 1rem;
    height: 0.7rem;
    margin-inline-end: var(--gap-1);
    border-radius: var(--round-1);
  }
  .members .entry {
    max-width: 16rem;
    margin-top: var(--gap-2);
    color: var(--ink);
  }
  .violation {
    padding-inline-start: var(--gap-2);
    border-inline-start: 3px solid var(--broken);
    font-size: var(--size-2);
  }
  .violation strong {
    color: var(--broken);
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
  .ballot .you {
    border: 0;
    background: var(--ink);
    color: var(--on-ink);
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
    .party {
      transition: opacity 0.36s;
    }
    .side > * {
      animation: arrive 0.5s ease-out;
    }
  }
  @keyframes arrive {
    from {
      opacity: 0;
      translate: 0 0.75rem;
    }
  }
  @media (max-width: 799px), (max-height: 500px) {
    .stage {
      --cell: 1.375rem;
      flex-direction: column;
      align-items: stretch;
      font-size: var(--size-1);
    }
    .side {
      flex: none;
      gap: var(--gap-1) var(--gap-3);
    }
    .side .list {
      flex: auto;
    }
    .logs caption {
      display: none;
    }
    .logs :is(th, td) {
      padding: 1px;
    }
    .entry {
      gap: 2px;
      border-radius: var(--round-1);
      font-weight: 500;
    }
    .entry small {
      padding-inline-end: 2px;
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
`;
