import { css } from 'lit';

import { layoutStyles } from '../../ui/layout.styles.ts';
import { paneStyles } from '../../ui/panes.styles.ts';
import { pastStyles } from '../../ui/past-notice.styles.ts';
import { sceneStyles } from '../../ui/scene.styles.ts';
import { shared } from '../../ui/shared.styles.ts';
import { commonStyles } from '../common.styles.ts';
import { inspectorStyles } from '../recorded/inspector.styles.ts';
import { listStyles } from '../result/lists.styles.ts';
import { sourcePaneStyles } from '../source/source-pane.styles.ts';

/** What the live screen has besides the parts of the laboratory's. */
const own = css`
  :host {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-width: 0;
  }
  @media (min-width: 760px) and (pointer: fine) {
    :host {
      --target: 2rem;
      --target-small: 1.75rem;
      --target-row: 1.5rem;
    }
  }
  .frame {
    position: relative;
    container-type: inline-size;
  }
  .exit {
    flex: none;
    min-height: 2.75rem;
    padding-inline: var(--gap-4);
    border-radius: var(--round-3);
    font-size: var(--size-3);
    font-weight: 650;
  }
  .work[aria-busy='true'] > :not(progress) > * {
    opacity: 0.5;
  }
  progress {
    position: absolute;
    z-index: 3;
    inset: 0 0 auto;
    width: 100%;
  }
  .switched #step {
    flex: 12 1 0px;
    min-height: 10rem;
  }
  .switched #so-far {
    flex-basis: 3rem;
  }
  .tabbed #step {
    flex-basis: 15rem;
  }
  #step > .head {
    border: 0;
  }
  .head :is(.earlier, .later) {
    padding-inline: var(--gap-1);
  }
  .head .earlier {
    margin-inline-start: auto;
  }
  #step kvraft-source {
    min-height: 0;
  }
  #step .file-head > :first-child {
    display: block;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .changes {
    flex: 1 1 0;
    padding: var(--gap-1) var(--gap-3);
    font-size: var(--size-1);
  }
  .changes div {
    display: flex;
    gap: var(--gap-3);
    padding-block: var(--gap-1);
    overflow-wrap: anywhere;
  }
  .changes dt {
    flex: 1;
  }
  .changes dd {
    width: calc(var(--margin-width) - var(--gap-5));
    font-weight: 700;
  }
  .none {
    padding: var(--gap-2);
  }
  #futures {
    margin: auto;
  }
  @container (max-width: 70rem) {
    .transport.brief + .switches {
      grid-auto-flow: row;
    }
  }
  @container (max-width: 47rem) {
    .exit {
      padding-inline: var(--gap-3);
    }
  }
`;

export const liveStyles = [
  shared,
  commonStyles,
  pastStyles,
  sceneStyles,
  paneStyles,
  layoutStyles,
  listStyles,
  inspectorStyles,
  sourcePaneStyles,
  own,
];
