import { css } from 'lit';

export const listingStyles = css`
  :host {
    --row: 1.5rem;
    display: flex;
    min-height: 0;
    container-type: inline-size;
    font-size: var(--size-1);
  }
  .listing {
    position: relative;
    flex: 1;
    min-width: 0;
    direction: ltr;
  }
  .far {
    height: calc(var(--lines) * var(--row));
  }
  .line {
    display: grid;
    grid-template-columns: calc(var(--digits) * 1ch + 1.875rem) minmax(0, 1fr) var(--margin-width);
    border-inline-start: 3px solid transparent;
    color: var(--muted);
    line-height: 1.125rem;
  }
  .line > span {
    padding-block: calc((var(--row) - 1.125rem) / 2);
  }
  .number {
    position: relative;
    padding-inline-end: 0.625rem;
    text-align: end;
    user-select: none;
  }
  .number svg {
    position: absolute;
    inset: 0.3125rem auto auto 0.1875rem;
  }
  /* A long line goes on below, further in than it began. */
  .code {
    padding-inline: calc((var(--indent) + 3) * 1ch) var(--gap-2);
    text-indent: calc((var(--indent) + 3) * -1ch);
    white-space: pre-wrap;
    overflow-wrap: anywhere;
    tab-size: 2;
    unicode-bidi: isolate;
  }
  .code i {
    color: var(--muted);
    font-weight: 400;
  }
  .code button {
    display: inline;
    min-width: 0;
    min-height: 0;
    padding: 0;
    border: 0;
    border-radius: calc(var(--round-1) / 2);
    background: none;
    text-decoration: underline dotted var(--faint);
    text-underline-offset: 0.25em;
    user-select: text;
  }
  .margin {
    display: grid;
    align-content: start;
    padding-inline: var(--gap-2) var(--gap-1);
    border-inline-start: 1px solid var(--line);
    overflow-wrap: anywhere;
    user-select: none;
  }
  .ran {
    border-color: var(--hatch);
    background: color-mix(in srgb, var(--tint) 60%, transparent);
    color: var(--ink);
  }
  .marked {
    border-color: currentcolor;
    background: var(--tint);
    color: var(--ink);
    font-weight: 700;
  }
  .broken {
    background: color-mix(in srgb, var(--broken) 9%, transparent);
    color: var(--broken);
  }
  /* The line itself is right. */
  .missing {
    outline: 1.5px dashed;
    outline-offset: -1.5px;
  }
  .missing .code {
    color: var(--ink);
    font-weight: 400;
  }
  .gap {
    margin-block: var(--gap-1);
    padding: var(--gap-1) var(--gap-3);
    border-block: 1px dashed var(--hatch);
    color: var(--muted);
    font-family: var(--font);
  }
  @container (max-width: 27rem) {
    .line {
      grid-template-columns: calc(var(--digits) * 1ch + 1.875rem) minmax(0, 1fr);
    }
    .line > .margin {
      grid-column: 2;
      padding-top: 0;
      border: 0;
      text-align: end;
    }
    .margin:empty {
      display: none;
    }
  }
  @media (pointer: coarse) {
    :host {
      --row: 1.75rem;
    }
  }
  @media (forced-colors: active) {
    .line {
      border-color: Canvas;
    }
    .ran {
      border-color: CanvasText;
    }
    .marked {
      border-color: Highlight;
      outline: 2px solid Highlight;
      outline-offset: -2px;
    }
    .missing {
      outline-style: dashed;
    }
  }
`;
