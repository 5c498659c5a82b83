import { css } from 'lit';

/** A menu that opens from the header. */
export const menuStyles = css`
  .choices {
    inset: 3.25rem var(--margin) auto auto;
    width: 17rem;
    max-height: calc(100dvh - 4rem);
    padding: var(--gap-2);
    border: 1px solid var(--line);
    border-radius: var(--round-3);
    background: var(--raised);
    color: inherit;
    box-shadow: 0 0.5rem 1.75rem var(--shadow);
    font-size: var(--size-3);
  }
  .choices[popover] > :is(button.plain, label) {
    display: flex;
    justify-content: start;
    gap: var(--gap-2);
    width: 100%;
    min-height: max(2.25rem, var(--target));
    padding: 0 var(--gap-2);
    color: var(--ink);
    cursor: pointer;
  }
  .choices [type='checkbox'] {
    flex: none;
    width: 1rem;
    height: 1rem;
    margin: 0;
  }
  .choices hr {
    border: 0;
    border-top: 1px solid var(--line);
  }
`;
