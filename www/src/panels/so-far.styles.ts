import { css } from 'lit';

/** The turning points. */
export const soFarStyles = css`
  :host {
    display: block;
    position: relative;
    min-height: 0;
    overflow: auto;
    container-type: size;
  }
  /* Without room for one line, nothing is shown. */
  @container (max-height: 1.75rem) {
    div {
      display: none;
    }
  }
  .none {
    padding: var(--gap-2);
  }
  ol {
    list-style: none;
  }
  li button.plain {
    width: 100%;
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
  small {
    color: var(--muted);
    font-size: var(--size-1);
  }
`;
