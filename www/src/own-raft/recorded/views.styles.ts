import { css } from 'lit';

export const viewsStyles = css`
  #cluster,
  #space-time,
  #beside {
    container-type: inline-size;
  }
  .picture,
  .lanes,
  .beside {
    display: flex;
    gap: var(--gap-2) var(--between);
  }
  .picture,
  .correct-cluster,
  .beside-lanes {
    display: flex;
    flex-direction: column;
  }
  .picture > :is(kvraft-ring, .stall),
  .correct-cluster kvraft-ring {
    flex: 1 1 0;
    min-width: 0;
    min-height: 11rem;
  }
  .picture > .logs {
    flex: 0 1 calc(5.25rem + var(--servers) * clamp(1.5rem, 4.8vh, 3rem));
    max-height: 50%;
  }
  .tabbed .picture > kvraft-ring {
    flex: none;
    height: 16rem;
  }
  .tabbed .picture > .stall {
    flex: none;
  }
  .tabbed .picture > .logs {
    flex: none;
    height: calc(7.5rem + min(9, var(--servers)) * 1.75rem);
    max-height: none;
  }
  @container (min-width: 42rem) {
    .picture {
      flex-direction: row;
    }
    .work .picture > :is(kvraft-ring, .stall, .logs) {
      flex: 1 1 0;
      max-height: none;
    }
    .picture > .logs {
      padding-top: var(--gap-2);
    }
  }

  .lanes {
    gap: 0;
  }
  .lanes > kvraft-recorded-diagram,
  .beside > * {
    flex: 1;
    min-width: 0;
  }
  /* The rows are level with the lanes: the diagram has its tools and 30 px above them, and 26 px below. */
  .beside-lanes {
    flex: 0 0 17.5rem;
    padding-top: var(--target);
    overflow: auto;
    font-size: var(--size-1);
  }
  .beside-lanes > p {
    flex: none;
    height: 1.625rem;
    align-content: center;
    text-align: end;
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

  .beside {
    padding-top: var(--gap-2);
  }
  .same {
    display: grid;
    align-content: start;
    gap: var(--gap-2);
  }
  .same dl {
    display: grid;
    grid-template-columns: auto 1fr;
    gap: var(--gap-2) var(--gap-3);
  }
  .same > .muted {
    font-size: var(--size-1);
  }
  .chips {
    display: flex;
    flex-wrap: wrap;
    gap: 3px;
  }
  .chips i {
    display: grid;
    place-items: center;
    width: 1.375rem;
    height: 1.375rem;
    border: 1.5px solid;
    border-radius: 50%;
    color: var(--hue, var(--muted));
    font-size: var(--size-1);
    font-style: normal;
    font-weight: 700;
  }
  .chips .candidate {
    border-style: dashed;
  }
  .chips .leader {
    border: 0;
    background: var(--hue, var(--muted));
    color: var(--on-term);
  }
  .chips .crashed {
    border-color: transparent;
    color: var(--muted);
    text-decoration: line-through;
  }
  .tabbed :is(kvraft-recorded-diagram, .correct-cluster, .beside > kvraft-logs) {
    height: clamp(18rem, 10rem + 2rem * var(--servers), 32rem);
  }
  @container (max-width: 40rem) {
    .tabbed :is(.lanes, .beside) {
      flex-direction: column;
    }
    .tabbed :is(.lanes, .beside) > * {
      flex: none;
      padding-top: 0;
    }
    .facts button {
      min-width: var(--target);
      min-height: 2rem;
    }
  }
`;
