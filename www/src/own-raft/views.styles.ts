import { css } from 'lit';

export const viewsStyles = css`
  :host {
    display: grid;
    grid-template: minmax(0, 1.2fr) auto minmax(0, 1fr) / minmax(0, 1fr);
    gap: var(--gap-2);
    min-height: 0;
    --overscroll: auto;
    --tool-gap: 0px;
    --tool-pad: 0.375rem;
    --tool-size: var(--size-1);
    --tool-start: var(--gap-2);
  }
  section, .side, .beside-lanes {
    display: flex;
    flex-direction: column;
  }
  h3 {
    padding: 0.5rem var(--gap-3);
  }
  .tabs {
    display: flex;
    flex: none;
    padding-inline: var(--gap-2);
    border-bottom: 1px solid var(--line);
    overflow-x: auto;
  }
  .tabs button {
    flex: none;
    min-height: max(2.125rem, var(--target));
    padding-inline: var(--gap-2);
    border: 0;
    border-bottom: 2px solid transparent;
    border-radius: 0;
    background: none;
    color: var(--muted);
  }
  .tabs [aria-selected='true'] {
    border-color: var(--ink);
    color: var(--ink);
    font-weight: 700;
  }
  .content {
    display: flex;
    flex: 1;
    min-height: 0;
  }
  .content > *, kvraft-ring, kvraft-logs, kvraft-scrubber {
    flex: 1;
    min-width: 0;
  }
  kvraft-ring, kvraft-logs {
    --paper: var(--surface);
  }
  kvraft-logs {
    margin: var(--gap-1) var(--gap-2) 0;
  }
  .lower {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 3fr) minmax(0, 5fr);
    gap: var(--gap-2);
  }
  .lower.halves {
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }
  .side b {
    margin-inline-end: var(--gap-2);
  }
  .side p {
    padding: var(--gap-2) var(--gap-3) 0;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .side + .side, .beside-lanes {
    border-inline-start: 1px solid var(--line);
  }
  .transport {
    display: flex;
    align-items: center;
    gap: var(--gap-1);
    padding: 2px var(--gap-2);
  }
  .transport button:not(.plain) {
    padding: 0;
  }
  .clock {
    min-width: 6rem;
    padding-inline: var(--gap-2);
    font-size: var(--size-3);
    white-space: nowrap;
  }
  kvraft-scrubber {
    margin-inline: var(--gap-2);
  }
  /* The rows are level with the lanes: the diagram has its tools and 30 px above them, and 26 px below. */
  .content > .beside-lanes {
    flex: 0 0 17.5rem;
    overflow: auto;
    font-size: var(--size-1);
  }
  .beside-lanes > p {
    flex: none;
    height: var(--target);
    padding-inline: var(--gap-2);
    align-content: center;
    text-align: end;
  }
  .beside-lanes > p:last-child {
    height: 1.625rem;
  }
  .facts {
    flex: 1;
  }
  .facts thead tr {
    height: 1.875rem;
  }
  .facts :is(td, th) {
    padding: 0 0.1875rem;
    white-space: nowrap;
  }
  .facts td:last-child {
    width: 3.75rem;
  }
  .facts button {
    min-width: 1.75rem;
    min-height: 1.5rem;
    padding: 0;
  }
  .term {
    color: var(--hue);
    font-weight: 700;
  }
  .accused {
    background: var(--tint);
  }
  .inspector {
    width: calc(100% - 1.5rem);
    margin: var(--gap-1) var(--gap-3);
  }
  .inspector caption {
    font-size: var(--size-3);
    text-align: start;
  }
  .inspector tr {
    height: 1.5rem;
    border-top: 1px solid var(--hair);
  }
  .stall > .stall {
    display: grid;
    grid-template-columns: 1fr auto 1fr;
    align-items: center;
    gap: var(--gap-2);
    padding: var(--gap-5);
  }
  .box {
    display: grid;
    gap: var(--gap-2);
    padding: var(--gap-4);
    border: 2px solid var(--ink);
    border-radius: var(--round-3);
    font-size: var(--size-3);
    overflow-wrap: anywhere;
  }
  .box code {
    font-weight: 400;
  }
  .holder {
    background: var(--tint);
  }
  .arrow {
    position: relative;
    padding: 0 var(--gap-4) var(--gap-1);
    border-bottom: 2px solid;
    translate: 0 -50%;
  }
  .arrow::before {
    content: '';
    position: absolute;
    bottom: -7px;
    left: -8px;
    border: 6px solid transparent;
    border-right: 12px solid;
  }
  @media (max-width: 1249px) {
    :host {
      grid-template-rows: 24rem auto 20rem;
    }
  }
  @media (max-width: 799px) {
    :host {
      grid-template-rows: none;
    }
    .content, .lower {
      display: flex;
      flex-direction: column;
    }
    kvraft-ring, kvraft-logs, kvraft-history, .content > :not(div) {
      flex: none;
      height: 21rem;
    }
    .content > kvraft-recorded-diagram {
      height: clamp(18rem, 10rem + 2rem * var(--servers), 32rem);
    }
    .content > :is(.beside-lanes, .side) {
      flex: none;
      border: 0;
    }
    .facts button {
      min-width: var(--target);
      min-height: 2rem;
    }
    .transport {
      flex-wrap: wrap;
    }
    kvraft-scrubber {
      order: 1;
      flex-basis: 90%;
    }
    .stall > .stall {
      grid-template-columns: 1fr;
    }
    .arrow {
      display: none;
    }
  }
`;
