import { css } from 'lit';

/** The look of a server's layers, cards and entries. Sizes are in em, so that the picture scales as a whole. */
export const layerStyles = css`
  small {
    color: var(--muted);
    font-size: max(0.82em, 11px);
  }
  .machine {
    border: 0.15em solid var(--hue);
    border-radius: var(--round-3);
    background: var(--surface);
  }
  .machine.crashed {
    border-style: dashed;
    background: none;
  }
  .crashed :is(.service, .raft) .card {
    border-style: dashed;
    background: none;
  }
  .raft {
    border-top: 1px solid var(--line);
  }
  .persister {
    border-radius: 0 0 var(--round-2) var(--round-2);
    background: var(--hair);
  }
  .label strong {
    float: right;
    color: var(--hue);
  }
  .crashed .label strong, [data-hue='-1'] .label strong {
    color: var(--ink);
  }
  .card {
    position: relative;
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
    padding: 0.35em 0.6em;
    border: 1px solid var(--hatch);
    border-radius: var(--round-2);
    background: var(--raised);
    overflow-wrap: anywhere;
  }
  .card.lit {
    border-color: var(--ink);
    outline: 2px solid var(--ink);
    background: var(--tint);
  }
  .card .scroll {
    position: relative;
    flex: 1 1 auto;
    min-height: 0;
    overscroll-behavior: auto;
  }
  .name small, .row small {
    display: inline-block;
  }
  .service .name small {
    display: block;
  }
  .lit .row.own {
    font-weight: 650;
  }
  .changed {
    border-radius: var(--round-1);
    background: var(--tint);
  }
  .fact, .persister .scroll, .card > .muted {
    font-size: max(0.85em, 11px);
  }
  .persister .scroll .fact {
    font-size: inherit;
  }
  .fact > span {
    color: var(--muted);
  }
  .indexes, .copies {
    display: flex;
    flex-wrap: wrap;
    gap: 0 1.2em;
  }
  .copies > div {
    flex: 1 1 auto;
  }
  ol {
    display: flex;
    gap: 0.35em;
    min-height: 4.4em;
    padding: 0 3px 0.3em;
    list-style: none;
    text-align: center;
  }
  li {
    flex: 0 1 6.5em;
    min-width: 0;
  }
  li > small, li p > :is(b, small) {
    display: block;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  li > small b {
    color: var(--ink);
  }
  li p {
    display: grid;
    align-content: center;
    height: 2.7em;
    margin-top: 3px;
    padding: 0 0.15em;
    border: 1.5px solid var(--hue);
    border-radius: var(--round-1);
    background: var(--hue);
    color: var(--on-term);
    line-height: 1.2;
  }
  li p small {
    color: inherit;
  }
  .idle p {
    background: color-mix(in srgb, var(--hue) 20%, var(--raised));
    color: var(--ink);
  }
  .pending p {
    border-style: dashed;
    background: var(--raised);
    color: var(--ink);
  }
  .skipped p b {
    text-decoration: line-through;
  }
  li.own {
    flex-shrink: 0.3;
  }
  li.own p {
    outline: 2px solid var(--ink);
    outline-offset: 1px;
  }
  table {
    font-size: max(0.75em, 11px);
    text-align: center;
    white-space: nowrap;
  }
  th, td {
    padding: 0 0.2em;
    font-size: inherit;
    text-align: center;
  }
  button.go:focus-visible {
    outline-offset: -2px;
  }
  button.go {
    min-width: var(--target-row);
    min-height: var(--target-row);
    padding: 0;
    border: 0;
    background: none;
    text-decoration: underline;
    text-decoration-style: dotted;
  }
  .servers button {
    flex-direction: column;
    gap: 0;
    padding: 0 0.5em;
    border: 2px solid var(--hue);
    border-radius: var(--round-pill);
    line-height: 1.1;
  }
  .servers button small {
    color: inherit;
    font-size: max(0.72em, 11px);
  }
  .servers .leader {
    background: var(--hue);
    color: var(--on-term);
  }
  .servers .crashed {
    border-color: var(--ink);
    background: var(--ink);
    color: var(--on-ink);
  }
  .servers .away {
    border-style: dashed;
  }
  .servers [aria-current='true'] {
    box-shadow: 0 0 0 2px var(--paper), 0 0 0 4px var(--ink);
  }
`;
