import { css } from 'lit';

export const inspectorStyles = css`
  .inspected {
    padding: var(--gap-1);
  }
  .inspected select {
    font-weight: 700;
  }
  .inspector tr {
    height: 1.625rem;
    border-top: 1px solid var(--hair);
  }
  .inspector :is(th, td) {
    padding-inline: var(--gap-1);
    overflow-wrap: anywhere;
  }
  .inspector td + td {
    text-align: end;
  }
  .inspector button.link {
    min-width: 1.5rem;
    padding: 0;
    font-size: var(--size-1);
  }
`;
