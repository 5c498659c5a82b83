import { css } from 'lit';

/** A panel with its heading, the bar of the time line, and the switches and tabs. */
export const paneStyles = css`
  .pane {
    position: relative;
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
  }
  .stores-note {
    margin: 0;
    padding: 0;
    font-size: var(--size-1);
    line-height: 1.25;
  }
  .pane > :not(.head, .stores-note, kvraft-search) {
    flex: 1 1 0;
    min-height: 0;
  }
  /* These panels paint their background; here it is the page's. */
  :is(.dock, .side) > .pane {
    --surface: var(--paper);
    --tool-gap: 2px;
    --tool-pad: 0.375rem;
    --tool-size: var(--size-1);
    --tool-start: 0px;
  }
  .head {
    display: flex;
    flex: none;
    align-items: center;
    gap: var(--gap-2);
    min-height: var(--target-small);
    border-bottom: 1px solid var(--line);
    color: var(--muted);
    font-size: var(--size-1);
    white-space: nowrap;
  }
  .tab > .head {
    min-height: 0;
    border: 0;
  }
  .head h2 {
    color: var(--ink);
    font-size: inherit;
  }
  .about {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  :is(.tab, .storeless) .about {
    display: none;
  }
  .head button {
    min-width: var(--target-small);
    min-height: var(--target-small);
    padding: 0;
    outline-offset: -2px;
  }
  .head :is(.close, .promises, .all) {
    margin-inline-start: auto;
  }
  .head .all + .close {
    margin: 0;
  }
  .head .promises {
    padding-inline: var(--gap-1);
  }
  .promises::before {
    content: '✓';
    content: '✓' / '';
  }
  .promises.alarm::before {
    content: '✕';
    content: '✕' / '';
  }
  .head button.promises.alarm {
    color: var(--broken);
    font-weight: 650;
  }
  .all {
    display: inline-flex;
    align-items: center;
    gap: 0.3125rem;
    min-height: var(--target-small);
    cursor: pointer;
  }
  .all input {
    width: 1rem;
    height: 1rem;
    margin: 0;
  }
  kvraft-search[active] {
    flex: 1 1 0;
  }
  kvraft-search[active] + kvraft-events {
    display: none;
  }
  .time {
    position: sticky;
    z-index: 4;
    bottom: 0;
    display: flex;
    align-items: center;
    gap: var(--gap-4);
    min-height: var(--time);
    margin-inline: calc(-1 * var(--margin));
    padding: 2px var(--margin);
    border-top: 1px solid var(--line);
    background: var(--paper);
  }
  .switches {
    display: grid;
    grid-template-columns: repeat(var(--switches), auto);
    gap: 2px var(--gap-1);
  }
  @media (min-width: 1280px) {
    .transport.brief + .switches {
      grid-auto-flow: column;
    }
  }
  .switches button {
    min-height: var(--target-small);
    padding-inline: var(--gap-2);
    background: none;
    color: var(--muted);
  }
  .switches button[aria-pressed='true'] {
    border-color: var(--ink);
    background: var(--raised);
    color: var(--ink);
  }
  .tabs {
    display: flex;
    flex: none;
    overflow-x: auto;
    border-bottom: 1px solid var(--line);
    scrollbar-width: none;
  }
  /* The width comes from the number of letters, so that a typeface that arrives late moves no tab. */
  .tabs button {
    flex: 1 0 max(var(--target), var(--letters) * 0.53em + 1.25rem);
    min-width: max-content;
    padding: 2px 0.25rem 0;
    border: 0;
    border-bottom: 2px solid transparent;
    border-radius: 0;
    background: none;
    color: var(--muted);
  }
  .tabs [aria-selected='true'] {
    border-color: var(--ink);
    color: var(--ink);
    font-weight: 650;
  }
`;
