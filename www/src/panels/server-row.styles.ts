import { css } from 'lit';

/** The box of a server's row. `--gutter`, `--store`, `--opener`, `--above` and `--below` come from the layout. */
export const serverRowStyles = css`
  .grid {
    --edge: 0px;
  }
  .framed,
  .has-open {
    --edge: 5px;
  }
  .heading-row {
    position: sticky;
    top: 0;
    z-index: 2;
    display: flex;
    align-items: end;
    padding: 0 calc(var(--edge) + var(--opener)) 0 calc(var(--edge) + var(--gutter));
    /* The outlines of the first row reach into it. */
    background: linear-gradient(var(--paper) calc(100% - 5px), transparent 0);
    color: var(--muted);
  }
  .heading-row .store {
    height: 1.375rem;
    padding-bottom: 3px;
  }
  .titled .heading-row {
    padding-top: 1em;
  }
  .titles {
    position: absolute;
    inset: 0 calc(var(--edge) + var(--opener)) auto calc(var(--edge) + var(--gutter) + var(--names));
    display: flex;
    justify-content: space-between;
    font-weight: 650;
    line-height: 1;
  }
  .titles > :last-child {
    width: var(--store);
    padding-left: calc(10 * var(--unit));
  }
  .unit {
    position: relative;
    display: grid;
    grid-template-columns: var(--gutter) minmax(0, 1fr);
    scroll-margin-top: 2.5rem;
  }
  .box {
    display: grid;
    grid-area: 1 / 2;
    grid-template: 'above' auto 'row' auto 'tags' auto 'below' auto / minmax(0, 1fr);
    align-content: center;
    padding-inline: var(--edge);
    border-radius: var(--round-1);
  }
  .row {
    grid-area: row;
    align-self: center;
  }
  .framed .box,
  .box.is-opened {
    margin-bottom: 4px;
    padding: 0 4px;
    border: 1px solid var(--line);
    border-radius: var(--round-3);
    background: var(--surface);
  }
  .grid.framed {
    --over: var(--under);
    --under: 5px;
    --indent: 0.4em;
  }
  .grid.framed.large {
    --under: 11px;
  }
  .grid.framed.compact {
    --under: clamp(2px, (var(--row) - 18px) / 3, 4px);
  }
  .framed.compact .box:not(.is-opened) {
    margin-bottom: 2px;
    border-radius: var(--round-2);
  }
  /* A label may be a little higher than planned, and this margin alone must not bring a scroll bar. */
  :host([plain]) .grid.framed:not(.followed) .unit:last-child .box {
    margin-bottom: 0;
  }
  .framed .box.is-leader,
  .box.is-opened.is-leader {
    border-color: var(--hue);
  }
  .framed .box.is-crashed {
    border-style: dashed;
    background: none;
  }
  .grid .box:is(.is-lit, .is-current):not(.is-opened) {
    --line: var(--hatch);
    background: var(--tint);
  }
  /* The reader's own colours have no tint. */
  @media (forced-colors: active) {
    .box:is(.is-lit, .is-current),
    .store .old {
      outline: 2px solid Highlight;
      outline-offset: -2px;
    }
  }
  .framed .walled::before {
    content: '';
    position: absolute;
    z-index: 1;
    inset: -3.5px 0 auto var(--gutter);
    border-top: 3px solid var(--ink);
  }
  .opener {
    display: flex;
    flex: none;
    align-items: center;
    width: var(--opener);
    visibility: var(--later);
  }
  .opener:not(.store + *) {
    margin-left: auto;
  }
  .row .opener button {
    min-width: 24px;
    min-height: 24px;
    width: 100%;
    height: 100%;
    padding: 0;
    border-color: transparent;
    background: none;
    outline-offset: -2px;
    forced-color-adjust: auto;
  }
  .grid.narrow .box .row > .opener {
    position: absolute;
    top: 50%;
    left: -4px;
    width: 44px;
    height: min(44px, var(--row) + 6px * var(--is-framed, 0));
    translate: 0 -50%;
  }
  .framed {
    --is-framed: 1;
  }
  .grid.narrow .box.is-opened .row > .opener {
    top: calc(-1 * var(--above));
    width: calc(var(--names) + 11em);
    height: 44px;
    translate: none;
  }
  .narrow .row .opener button {
    align-items: end;
    justify-content: start;
    padding-left: 8px;
  }
  /* The tables begin below the name, so the arrow follows the word KVServer. */
  .narrow .is-opened .row .opener button {
    align-items: start;
    justify-content: end;
    padding-top: 0.85em;
  }
  .narrow.compact .box:not(.is-opened) .opener svg {
    display: none;
  }
  .tags {
    z-index: 1;
    display: grid;
    grid-area: row;
    align-content: center;
    margin: 0 calc(var(--store) + var(--opener) + 4px) 0 calc(var(--names) + var(--at) * var(--column) + 0.6em);
    padding-bottom: calc(var(--under) - var(--over));
    line-height: 1.15;
    overflow-wrap: anywhere;
    pointer-events: none;
  }
  .tags-below .tags {
    grid-area: tags;
    margin: 0 0 0 var(--names);
    padding: 0 0 4px;
  }
  .tag {
    pointer-events: auto;
    color: var(--hue);
    font-size: min(var(--label-size, 1.1em), max(1.1em, var(--row) * 0.36));
  }
  .box[data-hue='-1'] .tag:not([data-hue]) {
    color: var(--ink);
  }
  .tag :is(small, .muted),
  .state {
    color: var(--muted);
    font-size: max(0.75rem, 0.8em);
  }
  .state {
    /* A second line must not make the row higher. */
    align-self: center;
    margin-block: -1lh;
    font-size: inherit;
  }
  .low .state {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .narrow.low .state {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    overflow-wrap: normal;
    font-size: 0.6875rem;
    line-height: 1.1;
    white-space: normal;
  }
  .is-current .state {
    color: var(--ink);
    font-weight: 650;
  }
  @media print {
    .opener {
      visibility: hidden;
    }
  }
`;
