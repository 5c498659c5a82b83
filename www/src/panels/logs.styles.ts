import { css } from 'lit';

/** `--names`, `--column`, `--notes` and `--row` come from the plan; `--at` and `--n` count mean columns. */
export const logsStyles = css`
  :host {
    display: flex;
    flex-direction: column;
    position: relative;
    min-height: 0;
    container-type: size;
    contain-intrinsic-size: 20rem calc(var(--rows, 5) * 2.75rem + 3.5rem);
  }
  .grid {
    --gap: 4px;
    --over: 0px;
    --under: 7px;
    --indent: 2px;
    --text: var(--size-1);
    flex: 1 1 0;
    overflow-x: hidden;
    overscroll-behavior: auto;
    touch-action: pan-y pinch-zoom;
    -webkit-user-select: none;
    user-select: none;
    font-size: var(--text);
  }
  .low {
    --under: min(7px, var(--row) / 4);
  }
  .large {
    --gap: 9px;
    --under: 18px;
    --text: var(--size-3);
  }
  .large .cell {
    border-width: 2px;
  }
  /* Until the box and the servers are known, whatever is drawn would move. */
  .unsettled > * {
    visibility: hidden;
  }
  .tight {
    --gap: 3px;
  }
  .bars {
    --gap: 1px;
  }
  .indexes {
    position: relative;
    flex: 1;
    height: 1.375rem;
  }
  .indexes span {
    position: absolute;
    left: calc(var(--names) + (var(--at) + var(--n) / 2) * var(--column));
    translate: -50%;
    line-height: 1.1875rem;
  }
  .indexes .word {
    left: var(--indent);
    translate: none;
  }
  .indexes .splits {
    color: var(--ink);
    font-weight: 700;
  }
  .row {
    display: flex;
    position: relative;
    isolation: isolate;
    height: var(--row);
    padding-block: var(--over) var(--under);
    white-space: nowrap;
  }
  .row.quiet .slot {
    filter: grayscale(1);
  }
  .name,
  .note {
    flex: none;
    align-self: center;
    line-height: 1;
  }
  .name {
    width: var(--names);
    padding-left: var(--indent);
    font-weight: 650;
  }
  .large .name {
    font-size: var(--size-5);
  }
  .name::after {
    content: attr(data-sign);
    margin-left: 0.25em;
    color: var(--ink);
  }
  .name.leader::after {
    color: var(--hue);
  }
  .name.crashed,
  .quiet .name,
  .note {
    color: var(--muted);
  }
  .note {
    width: var(--notes);
    text-indent: 0.625em;
  }
  :is(.has-lost, .has-lacks, .has-broken) .note {
    color: var(--broken);
    font-weight: 650;
  }
  .slot {
    flex: none;
    display: flex;
    justify-content: center;
    width: calc(var(--n) * var(--column));
  }
  .divided {
    box-shadow:
      -1px 0 var(--ink),
      inset 1px 0 var(--ink);
  }
  .slot button {
    flex: 1;
    align-items: stretch;
    min-width: 0;
    min-height: 0;
    padding: 0;
    border: 0;
    background: none;
  }
  .cell {
    flex: none;
    display: grid;
    place-content: center;
    width: max(2px, 100% - var(--gap));
    overflow: hidden;
    border: 1.5px solid var(--hue);
    border-radius: min(var(--round-2), var(--row) / 5);
    background: var(--hue);
    color: var(--on-term);
    font-size: clamp(var(--size-1), min(var(--row) * 0.36, var(--n) * var(--column) * 0.45), 1.625rem);
    line-height: 1.2;
  }
  [role='grid'] .cell {
    cursor: pointer;
  }
  .cell[data-hue='-1'] {
    --hue: var(--muted);
  }
  .cell b {
    overflow: hidden;
    text-overflow: ellipsis;
    font-weight: 650;
  }
  /* The letters may reach into the border of a low cell. */
  .low .cell,
  .low .cell b {
    min-width: 0;
    overflow: clip visible;
  }
  /* The verb and the term share the first line, and the rest has the second. */
  .command {
    grid-template: 'verb term' auto 'text text' auto / minmax(0, 1fr) auto;
    place-content: center stretch;
    padding: 0 0.3em 0 0.4em;
    font-size: var(--text);
    text-align: start;
  }
  .command::before {
    content: attr(data-verb);
    content: attr(data-verb) / '';
    grid-area: verb;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .command::after {
    content: attr(data-term);
    content: attr(data-term) / '';
    grid-area: term;
    padding-left: 1px;
    font-size: 0.85em;
  }
  .command b {
    grid-area: text;
  }
  .low .command,
  .command.single {
    grid-template: 'text term' auto / minmax(0, 1fr) auto;
  }
  :is(.low .command, .command.single)::before {
    content: none;
  }
  .idle b,
  .cell.snapshot b {
    font-weight: 400;
  }
  .cell.snapshot {
    font-size: var(--text);
  }
  .cell.committed.idle,
  .legend .idle {
    border-width: 1px;
    background: color-mix(in oklab, var(--hue) 20%, var(--surface));
    color: var(--ink);
  }
  .skipped b {
    text-decoration: line-through;
    text-decoration-thickness: 2px;
  }
  .legend .skipped {
    background-image: linear-gradient(transparent 42%, var(--ink) 0 58%, transparent 0);
  }
  .cell.open,
  .legend .open {
    border-style: dashed;
    background: color-mix(in oklab, var(--hue) 6%, var(--surface));
    color: var(--hue);
  }
  .cell.members {
    border-radius: min(var(--round-3), var(--row) / 2);
  }
  .command.members:not(.single) {
    padding-inline: 0.55em;
  }
  .cell.unknown,
  .legend :is(.unknown, .copy),
  .row.copy .slot:not(.none, .unknown) {
    border-color: var(--hatch);
    background: repeating-linear-gradient(-45deg, var(--hatch) 0 2px, transparent 2px 6px);
  }
  /* What only messages tell of a log lies on hatched ground. */
  .row.copy .slot:not(.unknown) {
    padding-block: 0 min(6px, var(--row) / 6);
  }
  .legend .copy {
    border-width: 0.375rem 0 0;
    border-color: var(--hue);
  }
  .cell.lost {
    --hue: var(--broken);
    border: 2px solid var(--broken);
  }
  .lost b {
    text-decoration: line-through;
  }
  .cell.selected,
  [aria-pressed='true'] .cell {
    box-shadow:
      0 0 0 1px var(--surface),
      0 0 0 3px var(--ink);
  }
  .slot [aria-pressed] b::before {
    content: '☐ ';
    content: '☐ ' / '';
  }
  .slot [aria-pressed='true'] b::before {
    content: '☑ ';
    content: '☑ ' / '';
  }
  .tight .slot [aria-pressed] b::before {
    content: none;
  }
  .row:not(.has-lit) [aria-pressed='false'] .cell {
    box-shadow: 0 0 0 3px var(--tint);
  }
  .grid:focus-visible .slot[id] {
    outline: 2px solid var(--ink);
    outline-offset: 1px;
    border-radius: var(--round-1);
  }
  .signs {
    position: absolute;
    inset: var(--over) 0 var(--under) var(--names);
    pointer-events: none;
  }
  .signs > * {
    --left: calc(var(--at, 0) * var(--column));
    position: absolute;
    left: var(--left);
  }
  .signs small {
    top: 50%;
    translate: 0 -50%;
    padding: 0 0.375em;
    color: var(--muted);
    font-size: inherit;
  }
  .outline {
    --around: clamp(3px, var(--under) / 2, 5px);
    z-index: -1;
    inset-block: calc(-1 * var(--around));
    width: calc(var(--n) * var(--column) - var(--gap) + 2 * var(--around));
    margin-left: calc(var(--gap) / 2 - var(--around));
    border-radius: min(var(--round-3), var(--row) / 3);
    background: var(--tint);
  }
  .outline,
  .legend .conflict {
    border: 2px solid var(--ink);
  }
  .outline.lit {
    border-color: var(--muted);
  }
  .outline.lacks {
    border-color: var(--broken);
  }
  .outline.broken {
    border-color: var(--broken);
    background: var(--broken);
  }
  i:is(.commit, .next, .match) {
    width: 0.625rem;
    height: 0.375rem;
    border: 0;
    border-radius: 0;
    background: var(--ink);
    clip-path: polygon(50% 0, 100% 100%, 0 100%);
  }
  i.next {
    width: 0.4375rem;
    height: 0.625rem;
    clip-path: polygon(0 0, 100% 50%, 0 100%);
  }
  i.match {
    width: 0.5rem;
    height: 0.5rem;
    border: 1px solid var(--surface);
    border-radius: 50%;
    clip-path: none;
  }
  .signs .commit {
    /* It overlaps its entry, so that it does not seem to belong to the row below. */
    top: calc(100% - 2px);
    left: calc(var(--left) + var(--n) * var(--column) / 2 - 0.3125rem);
    max-height: calc(var(--under) + 3px);
  }
  :host([plain]) .large .signs .commit {
    scale: 1.7;
    transform-origin: bottom;
  }
  .signs .next {
    top: calc(50% - 0.3125rem);
    margin-left: -0.1875rem;
  }
  .signs .match {
    bottom: -0.125rem;
    left: calc(var(--left) + var(--n) * var(--column) - var(--gap) / 2 - 0.375rem);
  }
  footer {
    flex: none;
    display: flex;
    align-items: center;
    gap: var(--gap-2);
    min-height: 2lh;
    font-size: var(--size-1);
    line-height: calc(4 / 3);
  }
  /* Its height is a whole number of lines, so a sign that does not fit is left out whole. */
  .legend {
    flex: 1;
    display: flex;
    flex-wrap: wrap;
    column-gap: var(--gap-3);
    min-width: 0;
    max-height: 2lh;
    overflow: hidden;
    color: var(--muted);
    /* The first line stays in its place when a second one is added. */
    align-self: start;
  }
  .legend span {
    display: flex;
    align-items: center;
    gap: 0.3125rem;
    height: 1lh;
    white-space: nowrap;
  }
  :where(.legend i) {
    flex: none;
    width: 1rem;
    height: 0.6875rem;
    border: 1.5px solid var(--hue);
    border-radius: var(--round-1);
    background: var(--hue);
  }
  .legend .conflict {
    background: var(--tint);
  }
  .tools {
    display: flex;
    align-self: start;
    margin-top: -0.25rem;
    margin-left: auto;
  }
  .tools :is(button, input) {
    min-width: var(--target-row);
    min-height: var(--target-row);
    padding: 0 0.375rem;
    gap: 0.25rem;
  }
  .tools input {
    width: 4.5em;
  }
  @container (max-width: 520px) {
    .tools button span {
      display: none;
    }
  }
  @container (max-width: 420px) {
    .legend:has(+ .tools > :nth-child(4)) {
      display: none;
    }
  }
  @container (max-height: 230px) {
    footer {
      height: 1.25lh;
      min-height: 0;
    }
    /* The buttons are higher than their line, and reach up into the rows. */
    .tools {
      z-index: 1;
      align-self: end;
      align-items: end;
    }
    .tools button.plain {
      align-items: end;
      padding-bottom: 1px;
      box-shadow: none;
    }
    /* A field for a finger would cover the last row. */
    @media (max-width: 999px), (pointer: coarse) {
      .tools form {
        display: none;
      }
    }
    .legend {
      align-self: center;
      max-height: 1lh;
    }
  }
  .over {
    position: absolute;
    inset: auto 0 0;
    z-index: 3;
    padding: var(--gap-1) var(--gap-2);
    border: 1px solid var(--line);
    border-radius: var(--round-2);
    background: var(--raised);
    box-shadow: 0 2px 8px var(--shadow);
    font-size: var(--size-1);
    line-height: 1.35;
    overflow-wrap: anywhere;
  }
  .over.above {
    inset: 0 0 auto;
  }
  @media (hover: hover) {
    [role='grid'] .cell:hover {
      box-shadow: inset 0 0 0 9rem var(--wash);
    }
    .over {
      pointer-events: none;
    }
  }
  .card .term {
    font-weight: 600;
    color: var(--hue);
  }
  .card p > * {
    margin-right: 0.25rem;
  }
  .card .alarm {
    color: var(--broken);
    font-weight: 600;
  }
  /* Here fill and colour carry information. */
  @media (forced-colors: active) {
    .grid,
    .legend {
      forced-color-adjust: none;
    }
  }
  @media print {
    .tools {
      display: none;
    }
  }
`;
