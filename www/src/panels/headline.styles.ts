import { css } from 'lit';

/**
 * The height is fixed; a long text gets smaller letters, and then scrolls. The arrangement depends on the headline's own
 * width, in em. A host with less room sets a smaller font size, the three sizes of `:host`, and `--fixed` as the height.
 */
export const headlineStyles = css`
  :host {
    position: relative;
    display: block;
    container-type: inline-size;
    font-size: 1rem;
    --large: clamp(1.25rem, min(2.53cqw, 4.2vh), 2.125rem);
    --small: clamp(0.875rem, min(1.37cqw, 2.4vh), 1.125rem);
    --button: 2.75rem;
  }
  /* In older browsers a container is a stacking context. */
  :host([answers]) {
    z-index: 5;
  }
  .box {
    display: grid;
    grid-template: 'scenario scenario' auto 'words steps' minmax(0, 1fr) / minmax(0, 1fr) auto;
    column-gap: var(--gap-4);
    height: var(--fixed, calc(1.25 * var(--large) + 3.25rem));
    font-size: var(--size-2);
  }
  :host([scripted]) .box {
    height: calc(1.25 * var(--large) + 5rem);
  }
  button.scenario {
    grid-area: scenario;
    justify-self: start;
    gap: 0;
    max-width: 100%;
    min-height: 1.5rem;
    padding: 0;
    border-radius: var(--round-1);
    font-size: var(--small);
    font-weight: 400;
  }
  .scenario span {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: pre;
  }
  .scenario :first-child {
    text-decoration: underline;
    text-decoration-style: dotted;
    text-decoration-thickness: 1px;
    text-underline-offset: 0.2em;
  }
  .place {
    flex: none;
  }
  .note {
    flex-shrink: 1000;
  }
  .words {
    grid-area: words;
    overflow: auto;
    overflow-wrap: anywhere;
  }
  #title {
    /* The second line gets smaller first. */
    font-size: max(var(--size-1), min(1, 2 * var(--fit, 1) - 0.6) * var(--large));
    font-weight: 700;
    line-height: 1.25;
    letter-spacing: -0.02em;
    text-wrap: balance;
  }
  .second {
    font-size: max(var(--size-1), var(--fit, 1) * var(--small));
    line-height: 1.4;
    color: var(--muted);
  }
  .words.alarm #title {
    color: var(--broken);
  }
  .steps {
    grid-area: steps;
    display: flex;
    align-items: start;
    gap: var(--gap-2);
  }
  /* The words keep their width when a step appears, and the notice about the past has room below it. */
  @container (58em <= width) {
    .steps {
      justify-content: end;
      min-width: 21rem;
    }
  }
  /* In a slide the words have the whole width. */
  :host([bare]) .steps {
    min-width: 0;
  }
  button {
    min-height: var(--button);
    border-radius: var(--round-3);
    font-size: var(--size-3);
  }
  [aria-disabled='true'] {
    opacity: 0.45;
    cursor: default;
  }
  .aside {
    line-height: 1.15;
    white-space: normal;
  }
  .step,
  .previous-caption,
  .next-caption {
    padding-inline: var(--gap-4);
    font-weight: 650;
    line-height: 1.15;
    white-space: normal;
  }
  .previous-caption,
  .next-caption {
    flex: none;
  }
  .answer {
    position: absolute;
    inset: 3.25rem 0 auto auto;
    max-width: 27rem;
  }
  .answer p {
    padding: var(--gap-4);
    border: 1px solid var(--line);
    border-radius: var(--round-3);
    background: var(--raised);
    box-shadow: 0 0.5rem 1.75rem var(--shadow);
    font-size: var(--size-3);
  }
  strong {
    display: block;
  }
  @container (width < 45em) {
    .box {
      grid-template: 'scenario' auto 'words' minmax(0, 1fr) 'steps' auto / minmax(0, 1fr);
      height: var(--fixed, 7.75rem);
    }
    :host([scripted]) .box {
      height: 10.875rem;
    }
    :host([scripted]) .second {
      line-height: 1.25;
    }
    .step {
      padding-inline: var(--gap-3);
    }
    .why,
    .previous-caption {
      margin-inline-start: auto;
    }
    .why:has(+ .previous-caption) {
      margin-inline-start: 0;
    }
    .step + .why:has(+ .previous-caption) {
      display: none;
    }
    .answer {
      top: 100%;
    }
  }
  /* In a phone's browser, a headline that yields room to the picture has its buttons beside its words. */
  @media (max-height: 760px) {
    @container (width < 45em) {
      :host([yields]:not([scripted])) .box {
        --large: var(--size-4);
        grid-template: 'scenario steps' auto 'words steps' minmax(0, 1fr) / minmax(0, 1fr) auto;
        column-gap: var(--gap-2);
        height: 5.25rem;
      }
      :host([yields]:not([scripted])) :is(#title, .second) {
        line-height: 1.2;
      }
      :host([yields]:not([scripted])) .steps {
        flex-direction: column;
        align-items: end;
        gap: 0;
      }
      :host([yields]:not([scripted])) .steps button {
        max-width: 6.25rem;
        padding-inline: var(--gap-2);
        font-size: var(--size-2);
      }
    }
  }
  @media print {
    .steps {
      display: none;
    }
  }
`;
