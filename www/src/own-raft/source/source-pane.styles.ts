import { css } from 'lit';

export const sourcePaneStyles = css`
  .source-box {
    --margin-width: clamp(7.5rem, 24cqw, 13rem);
    display: flex;
    flex-direction: column;
    container-type: inline-size;
  }
  .source-box:not(.bare) {
    overflow: hidden;
  }
  .file-head {
    display: flex;
    flex: none;
    align-items: center;
    gap: var(--gap-2);
    min-height: 1.625rem;
    font-size: var(--size-1);
    padding-inline: var(--gap-3) var(--gap-1);
    border-bottom: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
  .file-head > :first-child {
    display: flex;
    flex: 1;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--gap-2);
    min-width: 0;
  }
  .file-head select {
    max-width: 100%;
    min-height: var(--target-row);
    padding: 0;
    border-color: transparent;
    font-weight: 700;
    field-sizing: content;
  }
  .margin-head {
    width: calc(var(--margin-width) - var(--gap-3));
  }
  .source-box.with-source .margin-head {
    width: auto;
    padding-inline-end: var(--gap-2);
  }
  .handled {
    flex: none;
    padding: 2px var(--gap-3);
    line-height: 1.25;
    border-bottom: 1px solid var(--line);
    font-size: var(--size-1);
    overflow-wrap: anywhere;
  }
  kvraft-source {
    flex: 1 1 0;
    min-height: 7.5rem;
  }
  .notes {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: var(--gap-1);
    padding: var(--gap-2) var(--gap-3);
    border-top: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
  .notes.scroll {
    flex: 0 1 auto;
    gap: 2px;
    max-height: 33%;
    padding-block: var(--gap-1);
    font-size: var(--size-1);
  }
  .source-box .notes:not(:has(h3, b, code)) {
    padding: 0;
    border: 0;
  }
  .explained:not(:has(b, code)) {
    position: absolute;
  }
  .rule,
  .run-in {
    color: var(--muted);
  }
  .notes :is(h3, .rule b) {
    color: var(--muted);
    font-size: inherit;
    font-weight: 700;
  }
  .notes :is(a, .place) {
    color: var(--ink);
  }
  .rule a {
    margin-inline-end: var(--gap-2);
    white-space: nowrap;
  }
  .run-in,
  .run-in :is(ul, ol) {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 var(--gap-3);
  }
  .run-in :is(ul, ol) {
    flex: 1 1 16rem;
  }
  .run-in ul li:not(:last-child)::after {
    content: '·';
    content: '·' / '';
    margin-inline-start: var(--gap-1);
  }
  .run-in [aria-current='true'] {
    font-weight: 700;
  }
  .run-in .mono {
    font-size: var(--size-1);
  }
  .invitation {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--gap-2);
    padding: var(--gap-3);
  }
  .invitation p {
    flex: 1 1 14rem;
    overflow-wrap: anywhere;
  }
  .bare .notes {
    gap: var(--gap-3);
    padding-block: var(--gap-3);
  }
  .shapes,
  .shapes ul,
  .shapes li {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--gap-2);
  }
  .shapes h3 .muted {
    white-space: normal;
  }
  .shape {
    padding-block: var(--gap-1);
    border: 1px solid var(--line);
    border-radius: var(--round-2);
    background: var(--sunken);
    font-size: var(--size-1);
  }
  .shape p {
    padding-inline: 2rem var(--gap-2);
    text-indent: -1.5rem;
    white-space: pre-wrap;
    tab-size: 2;
  }
  .shape i {
    color: var(--muted);
  }
  .tabbed #source kvraft-source {
    flex: 1 0 auto;
    height: clamp(12rem, 100svh - 34rem, 34rem);
  }
  .tabbed #source .notes {
    max-height: none;
  }
  @container (max-width: 27rem) {
    .margin-head {
      display: none;
    }
  }
`;
