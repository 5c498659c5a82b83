import { css } from 'lit';

export const contentsStyles = css`
  :host { width: calc(100vw - 1rem); padding: 0 max(var(--gap-4), 2vw, 50vw - 44rem); background: var(--paper);
    /* A focused row must not scroll under the buttons at the top. */
    scroll-padding-top: 7.5rem; }
  .head { display: grid; grid-template: 'heading close' auto 'more more' auto 'begin begin' auto / minmax(0, 1fr) auto; gap: var(--gap-1) var(--gap-3); padding-top: var(--gap-3); }
  .head h2 { grid-area: heading; padding: 0; font-size: clamp(1.25rem, min(2.2vw, 4.2vh), 2rem); letter-spacing: -0.02em; line-height: 1.2; }
  .head p { grid-area: more; padding-bottom: var(--gap-1); font-size: var(--size-3); }
  .close { grid-area: close; width: var(--target); padding: 0; }
  .begin { grid-area: begin; align-self: center; min-height: 2.75rem; padding-inline: var(--gap-4); border-radius: var(--round-3); font-size: var(--size-3); white-space: normal; }
  .top { padding-block: 0 var(--gap-1); border: 0; background: var(--paper); }
  .top .row { flex-wrap: wrap; }
  .search { flex: 1 1 9rem; justify-content: start; max-width: 34rem; color: var(--muted); font-weight: 400; text-align: start; white-space: normal; }
  .top a { display: inline-flex; align-items: center; min-height: var(--target); padding-inline: var(--gap-1); color: inherit; }
  .current { padding-block: var(--gap-3); border-bottom: 1px solid var(--line); }
  .all { max-width: 48rem; }
  .all { margin-top: var(--gap-2); }
  .all > details { margin-inline-start: 0; }
  @media (min-width: 1000px) {
    .head { grid-template: 'heading begin close' auto 'more begin close' auto / minmax(0, 1fr) auto auto; }
  }
  details { margin-inline: -0.75rem; padding-inline: 0.75rem; }
  details + details { border-top: 1px solid var(--line); }
  details[open] { padding-bottom: var(--gap-3); }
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
  li:has(> .slides) { grid-template-columns: minmax(0, 1fr) auto auto; }
  li > button.copy { justify-content: center; width: var(--target); padding: 0; color: var(--muted); }
  .said { overflow-wrap: anywhere; }
  [role='alert']:has(p) { margin-top: var(--gap-2); }
  .words { flex: 1; }
  .name { display: block; font-weight: 600; }
  .about { color: var(--muted); font-size: var(--size-1); font-weight: 400; }
`;
