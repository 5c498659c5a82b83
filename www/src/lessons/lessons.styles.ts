import { css } from 'lit';

/** The panel of a challenge. */
export const guideStyles = css`
  :host {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    min-height: 0;
    height: 100%;
  }
  .head {
    display: flex;
    align-items: center;
    gap: var(--gap-2);
    min-height: var(--target);
    padding: 3px 4px 3px var(--gap-4);
    border-bottom: 1px solid var(--line);
  }
  .head .kind {
    overflow-wrap: anywhere;
    color: var(--muted);
    font-size: var(--size-1);
    font-weight: 600;
  }
  .head .gap {
    flex: 1;
  }
  .head button {
    min-width: var(--target);
  }
  .body {
    position: relative;
    overflow: auto;
    overscroll-behavior: contain;
    padding: var(--gap-3) var(--gap-4) var(--gap-5);
    scroll-padding-block: var(--gap-4);
  }
  h2 {
    padding: 0 0 var(--gap-2);
    font-size: var(--size-4);
    font-weight: 680;
    letter-spacing: -0.01em;
    line-height: 1.25;
  }
  h3 {
    padding: var(--gap-3) 0 var(--gap-1);
    font-size: var(--size-1);
    font-weight: 600;
    color: var(--muted);
  }
  .text {
    max-width: 62ch;
    line-height: 1.55;
  }
  h2[hidden] ~ .text {
    max-width: none;
  }
  code {
    padding: 0.05em 0.3em;
    border-radius: var(--round-1);
    background: var(--sunken);
    font-weight: inherit;
    font-size: 0.94em;
    overflow-wrap: anywhere;
  }
  ::slotted(button),
  .hints:not(:empty) {
    margin-top: var(--gap-3);
  }
  ::slotted(button) {
    margin-inline-end: var(--gap-2);
  }
  .lines {
    display: flex;
    flex-wrap: wrap;
    gap: 4px 0.375rem;
    margin-top: var(--gap-2);
    font-size: var(--size-1);
    color: var(--muted);
  }
  .failed p {
    font-weight: 600;
  }
  .failed .row {
    margin-top: 0;
  }
  .row {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--gap-2);
    margin-top: var(--gap-3);
  }
  ol.goals,
  ul.goals {
    display: grid;
    gap: 0.375rem;
    list-style: none;
  }
  .goals li {
    display: grid;
    grid-template-columns: 1.5rem minmax(0, 1fr);
    gap: 0.5rem;
    line-height: 1.45;
  }
  .goals .mark {
    display: grid;
    place-items: center;
    width: 1.375rem;
    height: 1.375rem;
    border: 1.5px solid var(--faint);
    border-radius: 50%;
    font-size: 0.75rem;
    font-weight: 650;
    font-variant-numeric: tabular-nums;
  }
  .goals .reached .mark {
    border-color: var(--ink);
    background: var(--ink);
    color: var(--on-ink);
  }
  .goals .spoiled {
    color: var(--broken);
    font-weight: 600;
  }
  .goals .spoiled .mark {
    border-color: var(--broken);
  }
  .hints {
    display: grid;
    gap: 0.5rem;
    padding-inline-start: 0;
    list-style: none;
  }
  .hints li {
    padding: 0.5rem 0.75rem;
    border-inline-start: 3px solid var(--line);
    line-height: 1.5;
  }
  .won,
  .failed {
    display: grid;
    gap: 0.375rem;
    margin-block: var(--gap-3);
    padding: var(--gap-3);
    border: 2px solid var(--ink);
    border-radius: var(--round-3);
    background: var(--tint);
  }
  .won button {
    white-space: normal;
  }
  .won p {
    margin-top: var(--gap-2);
  }
  .won summary {
    line-height: var(--target);
    cursor: pointer;
  }
  .won .command {
    padding: 0.375rem 0.5rem;
    border-radius: var(--round-2);
    background: var(--surface);
    font-family: var(--mono);
    font-size: var(--size-1);
    overflow-wrap: anywhere;
  }
  /* Where there is room, the goals and the rules stand side by side. */
  .body.in-figure {
    display: flex;
    flex-wrap: wrap;
    align-content: start;
    column-gap: var(--gap-5);
    padding-block: var(--gap-2);
    font-size: var(--size-2);
  }
  .in-figure > * {
    flex: 1 1 100%;
    min-width: 0;
  }
  .in-figure > :is(.task, .rules) {
    flex-basis: 15rem;
  }
  .in-figure .text {
    line-height: 1.4;
  }
  .in-figure h3 {
    padding-top: var(--gap-1);
  }
  .in-figure .rules > :is(p, .row) {
    margin-top: var(--gap-1);
    font-size: var(--size-1);
  }
  @media (max-width: 999px) {
    .head {
      padding-inline-start: var(--gap-3);
    }
    .body {
      padding: var(--gap-2) var(--gap-3) var(--gap-4);
    }
  }
`;
