import { css } from 'lit';

/** The ends of the logs, and the turning points. */
export const digestStyles = css`
  :host {
    display: block;
    position: relative;
    min-height: 0;
    overflow: auto;
  }
  table {
    table-layout: fixed;
  }
  th {
    height: 1.625rem;
    text-align: center;
  }
  th:first-child {
    width: 2.75rem;
    font-size: var(--size-2);
    font-weight: 650;
    color: var(--ink);
    text-align: start;
    white-space: nowrap;
  }
  th::after {
    content: attr(data-sign) / '';
    margin-inline-start: 0.25rem;
    color: var(--hue);
  }
  td {
    height: clamp(1.75rem, 4.2vh, 2.375rem);
    padding: 2px;
    background: linear-gradient(var(--line) 0 0) center / 100% 1.5px no-repeat;
  }
  .entry, .gone {
    display: block;
    width: 100%;
    height: 100%;
    min-width: 0;
    min-height: 1.5rem;
    border-radius: var(--round-2);
  }
  .entry {
    position: relative;
    padding: 0.3125rem 1px 0;
    overflow: hidden;
    border: 1.5px dashed var(--hue);
    background: var(--surface);
    color: var(--hue);
    font-size: var(--size-1);
    font-weight: 700;
    text-overflow: ellipsis;
    forced-color-adjust: none;
  }
  .entry::after {
    content: attr(data-term) / '';
    position: absolute;
    inset: 1px 3px auto auto;
    font-size: 0.5625rem;
    font-weight: 500;
    line-height: 1;
  }
  .entry.committed {
    border-style: solid;
    background: var(--hue);
    color: var(--on-term);
  }
  .entry.own {
    padding-inline: 0;
    font-size: 0.6875rem;
    font-weight: 400;
  }
  .own.committed {
    border-color: transparent;
    background: color-mix(in oklab, var(--hue) 16%, var(--surface));
    color: var(--ink);
  }
  .gone {
    background: repeating-linear-gradient(-45deg, var(--hatch) 0 1.5px, var(--paper) 1.5px 6px);
  }
  .legend {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--gap-3);
    padding-top: var(--gap-2);
    color: var(--muted);
    font-size: var(--size-1);
  }
  i {
    display: inline-block;
    width: 0.875rem;
    height: 0.625rem;
    margin-inline-end: 0.375rem;
    border: 1px dashed;
    border-radius: var(--round-1);
  }
  .full {
    background: currentcolor;
    forced-color-adjust: none;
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
  @media (max-width: 759px), (max-height: 660px) {
    th {
      height: 1.25rem;
      padding-block: 0;
    }
    td {
      height: 1.625rem;
      padding-block: 1px;
    }
  }
  @media (min-width: 760px) and (max-height: 620px) {
    .legend {
      display: none;
    }
  }
`;
