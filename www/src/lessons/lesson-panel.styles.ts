import { css } from 'lit';

/** The page of a lesson. Words and answers keep their room, so that the picture does not jump. */
export const lessonStyles = css`
  :host {
    display: grid;
    grid-template: auto 1fr auto / minmax(0, 1fr);
    min-width: 0;
  }
  .words, .stage, .reply, kvraft-stepper {
    padding-inline: var(--edge);
  }
  .words {
    padding-top: var(--gap-2);
  }
  h2 {
    padding-block: var(--gap-1);
    font-size: clamp(1.25rem, min(2vw, 3.8vh), 2rem);
    letter-spacing: -0.02em;
    line-height: 1.2;
  }
  h2:focus-visible {
    outline: none;
  }
  .text {
    color: var(--muted);
    font-size: var(--size-4);
  }
  .text :is(ul, ol) {
    padding-inline-start: 1.3em;
  }
  .text strong, a {
    color: var(--ink);
  }
  code {
    font-size: 0.92em;
    font-weight: inherit;
    overflow-wrap: anywhere;
  }
  pre {
    margin: 0;
    white-space: pre-wrap;
  }
  .reply {
    display: flex;
    flex-direction: column;
    gap: var(--gap-2);
    min-height: 5.25rem;
    padding-block: var(--gap-2);
  }
  .answers, .offers, form {
    display: flex;
    align-items: center;
    gap: var(--gap-2);
  }
  .answers {
    flex: 1;
    flex-wrap: wrap;
    justify-content: center;
  }
  .reply :is(button, input) {
    min-height: 2.75rem;
    padding-inline: var(--gap-3);
  }
  .answer {
    position: relative;
    min-width: 6rem;
    border-color: var(--faint);
    font-weight: 650;
    white-space: normal;
    line-height: 1.2;
  }
  .answer:disabled {
    border-color: var(--line);
    color: var(--muted);
    opacity: 1;
  }
  .answer:is(.right, .chosen) {
    outline: 2px solid var(--ink);
    outline-offset: -2px;
    color: var(--ink);
  }
  .answer.right::before {
    content: '✓';
  }
  .answer.wrong {
    text-decoration: line-through;
  }
  kvraft-stepper {
    border-top: 1px solid var(--line);
  }
  /* The answers follow their question, and the buttons that lead on keep their place. */
  @media (min-width: 800px) and (min-height: 501px) {
    :host {
      grid-template: 'words stage' auto 'reply stage' 1fr 'steps steps' auto / calc(var(--edge) + clamp(19rem, 31vw, 32rem)) minmax(0, 1fr);
    }
    .foot {
      display: contents;
    }
    kvraft-stepper {
      position: sticky;
      bottom: 0;
      z-index: 3;
      grid-area: steps;
      background: var(--paper);
    }
    .words, .reply {
      margin-inline-start: var(--edge);
      padding: var(--gap-3) 0;
    }
    .stage {
      grid-area: stage;
      padding-inline-start: 2.6vw;
    }
    h2 {
      padding-block: var(--gap-2);
    }
    .text {
      font-size: clamp(var(--size-3), min(1.4vw, 2.4vh), var(--size-4));
    }
    .answers {
      align-content: start;
    }
    .answer, form, form input {
      flex: 100%;
    }
    .offers, form {
      flex-wrap: wrap;
    }
  }
  @media (max-width: 799px), (max-height: 500px) {
    .words {
      min-height: 10.25rem;
    }
    .text {
      font-size: var(--size-3);
      line-height: 1.35;
    }
    .foot {
      position: sticky;
      bottom: 0;
      z-index: 3;
      background: var(--paper);
    }
    .reply {
      justify-content: end;
      gap: var(--gap-1);
      min-height: 0;
      padding-block: var(--gap-1);
      font-size: var(--size-2);
    }
    .offers {
      justify-content: center;
      order: -1;
      min-height: var(--target);
    }
    kvraft-stepper {
      border: 0;
    }
    .reply :is(button, input) {
      min-height: var(--target);
      padding-inline: var(--gap-2);
    }
    .answers {
      align-items: stretch;
      gap: var(--gap-1);
      min-height: 3.25rem;
    }
    .answer, form, form input {
      flex: 1;
    }
    .answer {
      min-width: min-content;
    }
    form input {
      width: 4rem;
      font-size: 1rem;
    }
  }
  /* A phone in landscape: words and answers on the left, the picture on the right. */
  @media (min-width: 600px) and (max-height: 500px) {
    :host {
      grid-template: 1fr auto auto / minmax(0, 4fr) minmax(0, 5fr);
    }
    .foot {
      display: contents;
    }
    .words {
      min-height: 0;
    }
    .text {
      font-size: var(--size-2);
    }
    .stage {
      grid-area: 1 / 2 / 3;
    }
    .reply {
      grid-area: 2 / 1;
    }
    kvraft-stepper {
      position: sticky;
      bottom: 0;
      z-index: 3;
      grid-area: 3 / 1 / 4 / 3;
      background: var(--paper);
    }
  }
`;
