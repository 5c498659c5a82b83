import { css } from 'lit';

/** The fields of a server: its three layers side by side, or below each other if there is no room. */
export const fieldStyles = css`
  .fields {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 13em), 1fr));
    gap: var(--gap-2) var(--gap-4);
    padding: var(--gap-2);
    overflow-wrap: anywhere;
    -webkit-user-select: text;
    user-select: text;
  }
  .fields small,
  .fields p > span:first-child:not([class]) {
    color: var(--muted);
    font-size: inherit;
  }
  .layer-title {
    border-bottom: 1px solid var(--line);
  }
  .fields .item {
    padding-left: var(--gap-3);
  }
  .fields .changed {
    border-radius: var(--round-1);
    background: var(--tint);
  }
`;
