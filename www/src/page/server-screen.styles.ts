import { css } from 'lit';

/** The screen fills the window. Where the layers do not fit, they scroll between the headline and the buttons. */
export const serverScreenStyles = css`
  .opened {
    display: flex;
    flex: 1;
    flex-direction: column;
    gap: var(--gap-1);
    padding-block: var(--gap-2);
  }
  .opened > * {
    flex: none;
  }
  .opened > kvraft-headline {
    --fixed: clamp(5.25rem, 11.5vh, 6.25rem);
  }
  .opened > kvraft-server {
    flex: 1 1 0px;
    min-height: 14rem;
  }
  .opened :is(.top, .tools) {
    display: flex;
    align-items: center;
    gap: var(--gap-1) var(--gap-2);
  }
  .opened .top {
    justify-content: space-between;
  }
  .opened .top select {
    min-width: 0;
    max-width: 28rem;
    border-color: transparent;
    background: var(--paper);
    color: var(--muted);
    text-overflow: ellipsis;
  }
  .opened .top button {
    flex: none;
  }
  .opened .tools {
    flex-wrap: wrap;
  }
  .opened .tools > :is(kvraft-store-form, .transport) {
    flex: 1 1 36rem;
  }
  .opened label {
    color: var(--muted);
  }
  .opened kvraft-stations > button, .fault {
    padding-inline: var(--gap-2);
  }
  .fault[aria-disabled='true'] {
    opacity: 0.5;
    cursor: default;
  }
`;
