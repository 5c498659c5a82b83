import { css } from 'lit';

export const contentsStyles = css`
  :host { width: min(42.5rem, calc(100vw - 1rem)); padding-bottom: 0;
    /* A focused row must not scroll under the search field. */
    scroll-padding-top: 5rem; }
  .begin { width: 100%; min-height: 2.75rem; margin-block: var(--gap-3); white-space: normal; }
  .current { padding-bottom: var(--gap-2); }
  details { margin-inline: -0.75rem; padding-inline: 0.75rem; }
  details + details { border-top: 1px solid var(--line); }
  details[open], .found { padding-bottom: var(--gap-3); }
  summary, li > button.plain { display: flex; align-items: center; gap: 0.75rem; min-height: var(--target); padding: 0.4375rem 0.75rem; cursor: pointer; }
  summary { margin-inline: -0.75rem; }
  summary::-webkit-details-marker { display: none; }
  summary::before { content: ''; padding: 3px; border: solid var(--muted); border-width: 0 2px 2px 0; rotate: -45deg; }
  [open] > summary::before { rotate: 45deg; }
  summary .name { font-size: var(--size-3); }
  [data-topic] {
    padding-inline-start: 2rem;
  }
  [data-topic] > summary {
    margin-inline-start: -2rem;
  }
  h3 { padding-top: var(--gap-3); }
  li { display: grid; grid-template-columns: minmax(0, 1fr) auto; align-items: center; margin-inline: -0.75rem; }
  li > button.copy { justify-content: center; width: var(--target); padding: 0; color: var(--muted); }
  .said { overflow-wrap: anywhere; }
  [role='alert']:has(p) { margin-top: var(--gap-2); }
  .words { flex: 1; }
  .name { display: block; font-weight: 600; }
  .about { color: var(--muted); font-size: var(--size-1); font-weight: 400; }
`;
