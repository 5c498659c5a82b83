import { css } from 'lit';

/** An open row. Its layers have fixed heights, so that nothing moves from one station to the next. */
export const layerStyles = css`
  .box.is-opened {
    position: relative;
    --arrows: 1.6em;
    --first-line: calc(var(--above) - var(--arrows) - 4px);
    border-color: var(--ink);
  }
  .narrow .box.is-opened {
    --first-line: 2.2em;
  }
  .service {
    display: flex;
    flex-direction: column;
    grid-area: above;
    height: var(--above);
    padding-top: 4px;
  }
  .persister {
    grid-area: below;
    min-height: var(--below);
    margin-inline: -4px;
  }
  /* The name, the store and the button belong to the top layer. */
  .is-opened .row > :is(.name, .store, .opener) {
    position: relative;
    top: calc(4px - var(--above) - var(--over));
    display: flex;
    align-items: center;
    align-self: start;
    height: var(--first-line);
  }
  .lights-store + .store .chosen .value {
    outline: 2px solid var(--ink);
    background: var(--tint);
  }
  .layer-name {
    font-weight: 650;
    white-space: nowrap;
  }
  .layer-name code {
    color: var(--muted);
    font-size: var(--size-1);
    font-weight: 400;
  }
  .grid:not(.narrow) .service .layer-name code {
    display: block;
  }
  .unexplained {
    visibility: hidden;
  }
  .raft-name,
  .raft-facts {
    position: absolute;
    inset-block: var(--over) var(--under);
    display: flex;
    align-items: center;
  }
  .raft-name {
    left: var(--indent);
  }
  .raft-facts {
    right: 0;
    width: calc(var(--store) + var(--opener));
    padding-left: calc(var(--gap-2) + 1px);
    color: var(--muted);
    line-height: 1.15;
    white-space: normal;
  }
  .raft-facts b {
    color: var(--ink);
  }
  .tables {
    display: grid;
    flex: 1;
    grid-template: minmax(0, 1fr) / auto minmax(0, 15em) minmax(0, 18em);
    align-items: center;
    justify-content: start;
    gap: 0 0.6em;
    min-height: 0;
    margin: 0 calc(var(--store) + var(--opener) + 6px) 0 var(--names);
  }
  .narrow .tables {
    grid-template: var(--first-line) minmax(0, 1fr) / minmax(0, 1fr);
    margin: 0;
  }
  .narrow .tables .layer-name {
    grid-column: 1 / -1;
    padding-left: var(--names);
  }
  .cards {
    display: contents;
  }
  .narrow .cards {
    display: grid;
    grid-area: 2 / 1 / auto / -1;
    grid-template: minmax(0, 1fr) / repeat(2, minmax(0, 1fr));
    align-self: stretch;
    gap: 0 4px;
  }
  .narrow .cards.scrolls {
    grid-template-rows: max-content max-content;
    overflow-y: auto;
    border-bottom: 1px dashed var(--muted);
    scrollbar-width: thin;
  }
  .table {
    align-self: stretch;
    grid-column: 2;
    min-width: 0;
    padding: 0.2em 0.5em;
    overflow: hidden;
    border: 1px solid var(--hatch);
    border-radius: var(--round-2);
    background: var(--raised);
    line-height: 1.3;
  }
  .table.sessions {
    grid-column: 3;
  }
  .narrow .table {
    grid-column: 1;
  }
  .narrow .table.sessions {
    grid-column: 2;
  }
  .narrow .table.stored {
    grid-area: 2 / 1 / auto / -1;
    margin-top: 4px;
  }
  /* It covers the store's columns. */
  .grid:not(.narrow) .stored {
    position: absolute;
    z-index: 1;
    box-shadow: -2px 0 0 2px var(--surface);
    inset: 4px calc(var(--opener) + 4px) auto auto;
    height: var(--first-line);
    grid-column: auto;
    width: calc(var(--store) - 4px);
  }
  .table > *,
  .table small span {
    display: block;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .table small b {
    margin-left: auto;
    color: var(--ink);
  }
  .table small {
    display: flex;
    gap: 0.5em;
    color: var(--muted);
    font-size: var(--size-1);
  }
  .table .own {
    font-weight: 650;
  }
  .table.lit,
  .disk.lit {
    border-color: var(--ink);
    outline: 1.5px solid var(--ink);
    outline-offset: -1px;
    background: var(--tint);
  }
  .arrows {
    position: relative;
    flex: none;
    height: var(--arrows);
  }
  .service .arrows {
    background: linear-gradient(var(--line), var(--line)) center / 100% 1px no-repeat;
  }
  .persister .arrows {
    height: calc(var(--arrows) - 4px);
    margin-inline: 4px;
  }
  .arrow {
    --middle: calc(var(--names) + (var(--at) + var(--n) / 2) * var(--column));
    position: absolute;
    inset: 0 auto 0 calc(var(--middle) + 0.9em);
    display: flex;
    align-items: center;
    gap: 0.55em;
    white-space: nowrap;
  }
  /* In a narrow row, the last entry is next to the facts of Raft. */
  .arrow.start,
  .narrow:is(.followed.tags-below, :not(.followed)) .arrow.persist {
    inset: 0 calc(100% - var(--middle) + 0.9em) 0 auto;
    flex-direction: row-reverse;
  }
  .arrow.persist {
    top: calc(-1 * var(--under));
  }
  .arrow span {
    padding: 0 0.3em;
    border-radius: var(--round-1);
    background: var(--surface);
    font-size: var(--size-1);
    line-height: 1.3;
  }
  .arrow.lit span {
    background: var(--ink);
    color: var(--on-ink);
    font-weight: 650;
  }
  .arrow i {
    position: relative;
    align-self: stretch;
    border-left: 2px solid;
  }
  .arrow.under-way i {
    border-left-style: dashed;
  }
  .arrow i::after {
    content: '';
    position: absolute;
    inset: auto auto -1px -6px;
    width: 10px;
    height: 9px;
    background: currentcolor;
    clip-path: polygon(0 0, 100% 0, 50% 100%);
  }
  .arrow.apply i::after {
    inset: -1px auto auto -6px;
    clip-path: polygon(50% 0, 100% 100%, 0 100%);
  }
  .disk {
    display: flex;
    align-items: center;
    gap: 1em;
    min-height: calc(var(--below) - var(--arrows) + 4px);
    padding-left: calc(4px + var(--indent));
    border-radius: 0 0 var(--round-3) var(--round-3);
    background: var(--hair);
  }
  .disk p {
    flex: 1;
    line-height: 1.15;
    white-space: normal;
  }
  .narrow .disk {
    gap: 0.5em;
    line-height: 1.15;
  }
  .narrow .disk code {
    display: block;
  }
  .narrow .disk button {
    padding-inline: var(--gap-1);
  }
  .disk button.plain {
    align-self: stretch;
    min-height: 24px;
    border-color: transparent;
    background: none;
    color: var(--ink);
    font-size: var(--size-1);
    text-decoration-line: underline;
    text-decoration-style: dotted;
    outline-offset: -2px;
    forced-color-adjust: auto;
  }
  @media print {
    .disk button {
      visibility: hidden;
    }
  }
`;
