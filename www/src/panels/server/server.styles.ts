import { css } from 'lit';

/** The places of a server's parts: on a phone, in a column of text, and on a whole screen. No card grows with its content. */
export const serverStyles = css`
  :host {
    display: block;
    container-type: inline-size;
    overflow: auto;
  }
  .all {
    display: grid;
    grid-template: auto 1fr / minmax(0, 1fr);
    min-height: 100%;
    padding: 4px;
    font-size: clamp(var(--size-1), min(1.3cqw, 2.1vh), 1.5rem);
    line-height: 1.3;
  }
  .outside {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
  }
  .clerk {
    flex-flow: row wrap;
    align-items: baseline;
    gap: 0 1em;
  }
  .servers {
    display: flex;
    grid-row: 1;
    gap: 0.6em;
    padding: 5px;
    overflow: auto;
  }
  .servers button {
    flex: none;
  }
  .servers > small {
    display: none;
  }
  .wires {
    display: flex;
    gap: 2em;
    padding-inline: 2em;
  }
  .machine {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
  }
  .layer {
    display: grid;
    gap: 0 0.5em;
    padding: 0.4em 0.7em 0;
  }
  .layer .card {
    contain: size;
  }
  .service {
    grid-template: 1.7em minmax(8.5em, 1fr) auto / 1fr 1.2em 1.15fr 1.2em 0.9fr;
    gap: 0;
  }
  .label {
    grid-column: 1 / -1;
  }
  .start {
    grid-column: 1 / 3;
    padding-left: 1.5em;
  }
  .apply {
    grid-column: 3 / -1;
    padding-left: 1em;
  }
  .raft {
    grid-template: 'log log log' 8em 'facts peers peers' 8.7em 'commit persist persist' auto / 7.7em 1fr 1fr;
    position: relative;
    padding-right: 1.7em;
    row-gap: 0.3em;
  }
  .facts {
    grid-area: facts;
  }
  .log {
    grid-area: log;
  }
  .peers {
    grid-area: peers;
  }
  .commit {
    grid-area: commit;
    margin-left: -0.7em;
  }
  .persist {
    grid-area: persist;
    padding-left: 2em;
  }
  /* From the store, past Raft, to the snapshot and back. */
  .arrow.save {
    position: absolute;
    inset: -2.2em 1.1em 0 auto;
    flex-direction: row-reverse;
    align-items: start;
    line-height: 2.1;
  }
  .persister {
    grid-template: auto 6em 6em / 1fr 1fr;
    row-gap: 0.3em;
    padding-bottom: 0.5em;
  }
  .snapshot {
    grid-column: 1 / -1;
  }
  @container (width < 600px) {
    .card {
      padding-inline: 0.35em;
    }
    .facts .label small {
      display: block;
    }
    .arrow small, :is(.wake, .execute) span {
      display: none;
    }
  }
  @container (width >= 600px) {
    .outside {
      grid-template-columns: minmax(0, 1fr) fit-content(60%);
      align-items: end;
      column-gap: 1em;
    }
    .servers {
      grid-area: 1 / 2 / 3;
      align-self: start;
    }
    .service {
      grid-template: 1.7em minmax(6.2em, 1fr) auto / 1fr 4.6em 1.15fr 6.2em 0.8fr;
    }
    .start {
      padding-left: 11em;
    }
    .apply {
      padding-left: 30%;
    }
    :is(.start, .apply, .persist, .save) i {
      z-index: 1;
      margin-bottom: -0.45em;
    }
    .raft {
      grid-template: 'facts log log peers' minmax(8.2em, 1fr) 'commit commit persist persist' 2.2em / 8em 1fr 7em max(16.5em, 226px);
      row-gap: 0;
    }
    .commit {
      margin-right: 3em;
    }
    /* It begins at the log. */
    .commit::after {
      content: '';
      position: absolute;
      inset: 0 0 0.4em auto;
      border-left: var(--stroke);
    }
    .commit:not(.passed)::after {
      opacity: 0.45;
    }
    .persister {
      grid-template: minmax(5.9em, 1fr) / 8em 1fr 1fr max(16.5em, 226px);
    }
    .persister > * {
      grid-column: auto;
    }
    .persister .label {
      align-self: center;
    }
    .persister .label small {
      display: block;
    }
  }
  @container (width >= 900px) {
    .all {
      grid-template: 1fr / 16.5em minmax(0, 1fr);
    }
    .outside {
      grid-template: 7em minmax(0, 1fr) / 10.5em minmax(0, 1fr);
      align-items: stretch;
      gap: 1.5em 0;
      padding-top: 2.2em;
      contain: size;
    }
    .clerk {
      flex-flow: column;
      overflow: hidden;
    }
    .clerk > p:not(.name) {
      max-width: 100%;
      overflow: hidden;
      text-overflow: ellipsis;
      white-space: nowrap;
    }
    .clerk .name small {
      display: block;
    }
    .wires {
      z-index: 1;
      flex-direction: column;
      gap: 0.8em;
      margin-right: -0.8em;
      padding: 0.3em 0;
    }
    .servers {
      grid-area: 2 / 1 / 3 / 3;
      flex-wrap: wrap;
      place-self: stretch;
      justify-content: center;
      align-content: space-evenly;
      margin: 0 1.3em 5em 0;
      border: 1px solid var(--line);
      border-radius: var(--round-3);
    }
    .servers button {
      width: 4.2em;
      height: 4.2em;
    }
    .servers > small {
      display: block;
      flex: 100%;
      text-align: center;
    }
    .commit {
      margin-left: -2.6em;
    }
    .service .scroll {
      padding-top: 0.2em;
    }
    li {
      flex-basis: 8em;
    }
    .service .row {
      font-size: 1.1em;
    }
  }
  :host([bare]) .all {
    grid-template: 1fr / minmax(0, 1fr);
    font-size: clamp(var(--size-1), min(1.8cqw, var(--font-size-max, 3.5vh - 13px)), 1.5rem);
  }
  :host([bare]) .commit {
    margin-left: -0.7em;
  }
  /* In the inspector: one column that scrolls as a whole. */
  .all.alone {
    display: block;
    padding: 0;
    font-size: var(--size-2);
  }
  .alone .layer {
    display: flex;
    flex-direction: column;
    gap: 0.4em;
    padding: 0.4em;
  }
  .alone .layer .card {
    contain: none;
    max-height: 16em;
  }
  .alone .label {
    align-self: start;
  }
  .alone .name small {
    display: inline-block;
  }
`;
