import { css } from 'lit';

/** The turning points. */
export const soFarStyles = css`
  :host {
    display: block;
    position: relative;
    min-height: 0;
    container-type: size;
  }
  /* As many whole lines as fit. The list spans them, so it never ends in a part of a line. */
  div {
    display: grid;
    grid-template: repeat(auto-fill, var(--target-small)) / minmax(0, 1fr);
    height: 100cqh;
  }
  div > * {
    grid-row: 1 / -1;
    overflow: auto;
    scroll-snap-type: y mandatory;
  }
  /* Without room for one line, nothing is shown. */
  @container (max-height: 1.75rem) {
    div {
      display: none;
    }
  }
  .none {
    padding: var(--gap-1) var(--gap-2);
  }
  ol {
    list-style: none;
  }
  li button.plain {
    display: flex;
    width: 100%;
    min-height: var(--target-small);
    scroll-snap-align: start;
    padding: 0 0.25rem;
    color: var(--ink);
    font-size: var(--size-3);
  }
  li button::before {
    content: attr(data-sign);
    content: attr(data-sign) / '';
    width: 1.25rem;
    color: var(--hue, var(--ink));
    font-weight: 700;
  }
  [data-sign='!'] {
    --hue: var(--broken);
  }
  li span {
    flex: 1;
    overflow: hidden;
    text-align: start;
    text-overflow: ellipsis;
  }
  /* A row for a finger has room for two lines. */
  @media (max-width: 599px) {
    li span {
      line-height: 1.2;
      white-space: normal;
    }
  }
  small {
    color: var(--muted);
    font-size: var(--size-1);
  }
`;
