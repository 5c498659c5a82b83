import { css } from 'lit';

export const listingStyles = css`
  :host {
    --row: 1.125rem;
    display: flex;
    min-height: 0;
    font-size: var(--size-1);
  }
  .listing {
    position: relative;
    flex: 1;
    min-width: 0;
    contain: strict;
    direction: ltr;
    line-height: var(--row);
  }
  .far {
    height: calc(var(--lines) * var(--row));
    overflow-anchor: none;
  }
  .line {
    --gutter: calc(var(--digits) * 1ch + 1.75rem);
    display: flex;
    flex-wrap: wrap;
    min-height: var(--row);
    padding-inline-start: var(--gutter);
    border-inline-start: 3px solid transparent;
    color: var(--muted);
  }
  .number {
    position: absolute;
    left: 3px;
    width: var(--gutter);
    padding-inline-end: var(--gap-2);
    text-align: end;
    -webkit-user-select: none;
    user-select: none;
  }
  .number svg {
    position: absolute;
    inset: 0 auto 0 0.1875rem;
    margin-block: auto;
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
    text-decoration: underline;
    text-decoration-style: dotted;
    text-decoration-color: var(--faint);
    text-underline-offset: 0.25em;
    -webkit-user-select: text;
    user-select: text;
  }
  /* It takes room only in its own line: beside the code if it fits, or else below. */
  .margin {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--gap-3);
    margin-inline: auto var(--gap-1);
    padding-inline: var(--gap-2);
    border-radius: var(--round-1);
    outline: 1px solid var(--line);
    outline-offset: -1px;
    background: var(--surface);
    overflow-wrap: anywhere;
    -webkit-user-select: none;
    user-select: none;
  }
  .margin:empty {
    display: none;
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
  @media (pointer: coarse) {
    :host {
      --row: 1.5rem;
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
