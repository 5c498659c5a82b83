import { css } from 'lit';

export const besideStyles = css`
  dialog {
    width: calc(100vw - 1rem);
    max-width: none;
    height: calc(100dvh - 1rem);
    max-height: none;
    background: var(--paper);
    overscroll-behavior: contain;
  }
  .box {
    container: beside / size;
    --margin: clamp(0.5rem, 2cqw, 2rem);
  }
  dialog[open],
  div.box {
    display: flex;
    flex-direction: column;
  }
  .top {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--gap-4);
    padding: var(--gap-2) var(--margin) 0;
  }
  h2 {
    font-size: clamp(0.875rem, 1.3vw, 1.125rem);
    font-weight: 400;
    color: var(--muted);
  }
  h2 span {
    white-space: nowrap;
  }
  .words {
    flex: none;
    height: calc(1.25 * var(--large) + 3.25rem);
    padding-inline: var(--margin);
    overflow: auto;
    --large: clamp(1.25rem, min(2.4cqw, 4.2cqh), 2.125rem);
  }
  .large {
    font-size: calc(var(--fit, 1) * var(--large));
    font-weight: 700;
    line-height: 1.25;
    letter-spacing: -0.02em;
  }
  .large + p {
    font-size: max(var(--size-1), var(--fit, 1) * clamp(0.875rem, 1.3cqw, 1.125rem));
    line-height: 1.4;
    color: var(--muted);
  }
  .pair {
    flex: 1;
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: var(--gap-2) var(--gap-4);
    padding: 0 var(--margin) var(--gap-2);
  }
  section {
    --table: calc(var(--servers) * 1.75rem + 4.25rem);
    display: grid;
    grid-template: auto minmax(12rem, 4fr) minmax(var(--table), 3fr) / minmax(0, 1fr);
    gap: var(--gap-1);
    padding: var(--gap-2) var(--gap-3);
    border: 1px solid var(--line);
    border-radius: var(--round-3);
  }
  .head {
    display: flex;
    align-items: baseline;
    justify-content: space-between;
    gap: var(--gap-3);
  }
  h3 {
    flex: none;
    font-size: var(--size-3);
    font-weight: 650;
  }
  .verdict {
    color: var(--muted);
    text-align: end;
  }
  :is(.large, .verdict).broken {
    color: var(--broken);
    font-weight: 700;
  }
  /* The boxes give the drawings their size, never the other way round. */
  kvraft-ring,
  kvraft-logs {
    width: 100%;
    height: 100%;
    contain: size;
  }
  .state {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    gap: var(--gap-2);
  }
  .bar,
  .moments {
    display: flex;
    align-items: center;
    gap: var(--gap-2);
  }
  .bar {
    position: sticky;
    z-index: 2;
    bottom: 0;
    flex-wrap: wrap;
    padding: var(--gap-2) var(--margin);
    border-top: 1px solid var(--line);
    background: var(--paper);
  }
  [aria-current='true'] {
    border-color: var(--ink);
    box-shadow: inset 0 0 0 1px var(--ink);
    font-weight: 650;
  }
  .preparing {
    flex: 1;
    display: grid;
    place-items: center;
  }
  /* The window decides the height, so that all logs are in view. */
  @container beside (min-width: 982px) and (min-height: 622px) {
    .pair {
      grid-template-rows: minmax(0, 1fr);
      min-height: 0;
    }
  }
  @container beside (max-width: 981px) {
    .moments {
      flex: 1 0 100%;
      order: -1;
    }
    .moments button {
      flex: 1;
      padding-inline: var(--gap-1);
      line-height: 1.15;
      white-space: normal;
    }
    .bar {
      gap: var(--gap-1);
      padding-block: var(--gap-1);
    }
    kvraft-transport::part(speed),
    kvraft-transport::part(reset) {
      display: none;
    }
    section {
      grid-template-rows: auto var(--table) 1fr;
    }
    .state {
      order: 1;
      grid-template: minmax(14rem, 1fr) / minmax(0, 1fr);
    }
  }
  /* One column, which scrolls. The two logs come first, so that they are seen together. */
  @container beside (max-width: 581px) {
    .words {
      height: 6.5rem;
    }
    .pair {
      grid-template-columns: minmax(0, 1fr);
    }
    section {
      display: contents;
    }
    kvraft-logs {
      height: var(--table);
    }
    .verdict {
      font-size: var(--size-1);
    }
    .state {
      grid-template-rows: auto 15rem;
    }
    .state::before {
      content: attr(data-label);
      content: attr(data-label) / '';
      padding-top: var(--gap-2);
      border-top: 1px solid var(--line);
      font-weight: 650;
    }
  }
  /* A figure has less height than the window. Its rings get what the logs leave. */
  div.box {
    height: 100%;
    overflow: hidden auto;
    --margin: 14px;
  }
  div.box .words {
    height: 96px;
    padding-top: 8px;
    --large: 1.25rem;
  }
  div.box section {
    grid-template-rows: auto var(--table) minmax(0, 1fr);
  }
  div.box .state {
    order: 1;
    grid-template-rows: minmax(0, 1fr);
  }
  kvraft-stepper {
    position: sticky;
    bottom: 0;
    flex: none;
    background: var(--paper);
  }
  @container beside (max-width: 581px) {
    div.box .pair {
      align-content: start;
      gap: 0;
    }
    div.box .state {
      display: none;
    }
  }
  @media print {
    div.box {
      height: 540px;
    }
    kvraft-stepper,
    .bar,
    .top button {
      display: none;
    }
  }
`;
