import { css } from 'lit';

export const resultStyles = css`
  :host {
    display: grid;
    grid-template: 'verdict verdict again' auto 'list views advice' minmax(0, 1fr) / 13.5rem minmax(0, 1fr) clamp(19rem, 25vw, 28rem);
    gap: var(--gap-3) var(--gap-2);
    flex: 1 0 0px;
    min-height: 46rem;
  }
  .verdict {
    grid-area: verdict;
    display: grid;
    align-content: start;
    gap: var(--gap-1);
    overflow-wrap: anywhere;
  }
  h2 {
    font-size: clamp(1.375rem, 2vw, 1.875rem);
    line-height: 1.25;
    letter-spacing: -0.02em;
    /* Room for the header above it. */
    scroll-margin-top: 12rem;
  }
  h2.long {
    font-size: clamp(1.25rem, 1.6vw, 1.625rem);
    text-wrap: balance;
  }
  h2::first-letter {
    text-transform: uppercase;
  }
  .clue {
    font-size: 1rem;
  }
  .place {
    padding: 0.125rem 0.375rem;
    border-radius: var(--round-1);
    background: var(--tint);
    font-size: var(--size-3);
  }
  .again {
    grid-area: again;
    display: grid;
    align-content: end;
    gap: var(--gap-1);
  }
  .command, .shape, small, .complaint, .list .sentence {
    font-size: var(--size-1);
  }
  .fewer {
    margin-top: var(--gap-2);
  }
  kvraft-recorded-views, .overview {
    grid-area: views;
  }
  ul {
    list-style: none;
  }
  .name {
    flex: 1;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .strong, .sentence[aria-current='true'] {
    font-weight: 700;
  }
  .sign {
    flex: none;
    width: 0.875rem;
  }
  .list, .advice {
    --overscroll: auto;
    align-self: start;
    max-height: 100%;
  }
  :is(.list, .advice) section + section {
    border-top: 1px solid var(--line);
  }
  .list {
    grid-area: list;
  }
  .list section {
    padding: var(--gap-2) 0.375rem;
  }
  .list h3 {
    display: flex;
    justify-content: space-between;
    padding: var(--gap-1) 0.375rem;
  }
  .tests:has(.open) {
    position: relative;
    max-height: 18.25rem;
    overflow: auto;
  }
  .list li > button, .list .line {
    display: flex;
    justify-content: start;
    gap: 0.375rem;
    width: 100%;
    padding: 0.1875rem 0.375rem;
    border: 0;
    background: none;
    text-align: start;
    white-space: normal;
  }
  .list li > button {
    min-height: var(--target-small);
  }
  .open {
    border-radius: var(--round-2);
    background: var(--tint);
  }
  .list select {
    width: calc(100% - 0.75rem);
    margin: 0 0.375rem 0.375rem;
  }
  .complaint {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 5;
    white-space: pre-line;
    overflow: hidden;
    padding-inline: 0.375rem;
    border-bottom: 0.375rem solid transparent;
    overflow-wrap: anywhere;
  }
  small {
    display: block;
  }
  summary {
    min-height: 1.5rem;
    cursor: pointer;
  }
  .excluded {
    font-size: var(--size-1);
  }
  .advice {
    grid-area: advice;
  }
  .advice section {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--gap-2);
    padding: var(--gap-3) 0.875rem;
  }
  :is(.advice, .overview) h3 {
    font-size: var(--size-3);
  }
  .advice a {
    align-content: center;
    min-height: var(--target-row);
    margin-inline-end: var(--gap-2);
  }
  .advice button {
    white-space: normal;
  }
  .shape {
    padding-block: var(--gap-1);
    border: 1px solid var(--line);
    border-radius: var(--round-2);
    background: var(--sunken);
  }
  .shape p {
    padding-inline: 2rem var(--gap-2);
    text-indent: -1.5rem;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
    tab-size: 2;
  }
  .marked {
    background: var(--tint);
  }
  .marked i {
    color: var(--muted);
  }
  dl {
    display: grid;
    grid-template-columns: auto 1fr;
    gap: var(--gap-2) var(--gap-3);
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
  .overview {
    display: grid;
    grid-auto-rows: max-content;
    gap: var(--gap-2);
  }
  .overview section {
    padding: var(--gap-3) var(--gap-4);
  }
  .overview h3 {
    margin-bottom: var(--gap-2);
  }
  .overview li {
    display: flex;
    align-items: baseline;
    gap: var(--gap-2);
    padding-block: var(--gap-2);
    border-top: 1px solid var(--line);
  }
  .overview b {
    width: 38%;
  }
  .pairs {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(18rem, 100%), 1fr));
    gap: 0 2rem;
  }
  @media (max-width: 1249px) {
    :host {
      flex: none;
      grid-template: 'verdict verdict' auto 'views views' auto 'advice list' auto 'advice again' 1fr / minmax(0, 3fr) minmax(0, 2fr);
    }
    .again {
      align-content: start;
    }
  }
  @media (max-width: 799px) {
    :host {
      grid-template: 'verdict' 'advice' 'views' 'list' 'again' / minmax(0, 1fr);
      min-height: 0;
    }
  }
`;
