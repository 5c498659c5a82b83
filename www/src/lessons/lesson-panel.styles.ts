import { css } from 'lit';

/** The page of a lesson. Words and answers keep their room, so that the picture does not jump. */
export const lessonStyles = css`
  :host {
    display: grid;
    grid-template: auto auto 1fr auto / minmax(0, 1fr);
    min-width: 0;
  }
  .words, .extras, .stage, .answers, kvraft-stepper {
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
  .text :is(strong, b), a {
    color: var(--ink);
  }
  code {
    font-size: 0.92em;
    font-weight: inherit;
    overflow-wrap: anywhere;
  }
  code.option {
    white-space: nowrap;
  }
  pre {
    margin: var(--gap-2) 0 0;
    padding: var(--gap-2) var(--gap-3);
    border: 1px solid var(--line);
    border-radius: var(--round-2);
    background: var(--surface);
    color: var(--ink);
    font-size: var(--size-2);
    white-space: pre-wrap;
  }
  .extras, .answers, form {
    display: flex;
    align-items: center;
    gap: var(--gap-2);
  }
  .extras {
    flex-wrap: wrap;
    justify-content: space-between;
    align-items: start;
    align-content: start;
  }
  .offer-list, .violation {
    flex: 100%;
  }
  .violation {
    padding-inline-start: var(--gap-2);
    border-inline-start: 3px solid var(--broken);
    font-size: var(--size-2);
  }
  .violation strong {
    color: var(--broken);
  }
  .offer-list + button {
    padding-inline: 0;
  }
  .answers {
    flex-wrap: wrap;
    justify-content: center;
    padding-block: var(--gap-2);
  }
  .answers :is(button, input) {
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
      grid-template: 'words stage' auto 'answers stage' auto 'extras stage' 1fr 'steps steps' auto / calc(var(--edge) + clamp(19rem, 31vw, 32rem)) minmax(0, 1fr);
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
    .words, .answers, .extras {
      margin-inline-start: var(--edge);
      padding: var(--gap-3) 0 0;
    }
    .extras {
      grid-area: extras;
      padding-block: var(--gap-2);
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
      grid-area: answers;
    }
    .answer {
      font-size: var(--size-3);
    }
    .answer, form, form input {
      flex: 100%;
    }
    form {
      flex-wrap: wrap;
    }
  }
  @media (max-width: 799px), (max-height: 500px) {
    .words {
      min-height: 6.5rem;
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
    .extras {
      row-gap: var(--gap-1);
      min-height: 2rem;
      font-size: var(--size-2);
    }
    .violation {
      flex: 1 1 11rem;
      font-size: var(--size-1);
      line-height: 1.25;
    }
    pre {
      margin-block: var(--gap-1);
      padding: var(--gap-1) var(--gap-2);
      font-size: var(--size-1);
    }
    kvraft-stepper {
      border: 0;
    }
    .answers :is(button, input) {
      min-height: var(--target);
      padding-inline: var(--gap-2);
    }
    .answers {
      align-items: stretch;
      gap: var(--gap-1);
      min-height: 3.25rem;
      padding-block: var(--gap-1);
      font-size: var(--size-2);
    }
    .answers:not(:has(*)) {
      display: none;
    }
    .offer-list {
      margin-top: var(--gap-2);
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
  /* On a phone, the offers at the end would leave room for only a part of the picture. */
  @media (max-width: 599px) {
    .stage.below-offers > * {
      display: none;
    }
  }
  /* On a small phone, the picture needs the room that words and extras would keep. */
  @media (max-width: 599px) and (max-height: 760px) {
    :is(.words, .extras):has(~ .stage :is(.logs, .ballot, .goroutines, .members)) {
      min-height: 0;
    }
    .words {
      padding-block: 0 var(--gap-1);
    }
  }
  @media (max-width: 379px) and (max-height: 760px) {
    h2 {
      font-size: var(--size-4);
    }
    .text {
      font-size: 0.875rem;
      line-height: 1.3;
    }
  }
  /* A phone in landscape: words and answers on the left, the picture on the right. */
  @media (min-width: 600px) and (max-height: 500px) {
    :host {
      grid-template: auto 1fr auto auto / minmax(0, 4fr) minmax(0, 5fr);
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
      grid-area: 1 / 2 / 4;
    }
    .answers {
      grid-area: 3 / 1;
    }
    kvraft-stepper {
      position: sticky;
      bottom: 0;
      z-index: 3;
      grid-area: 4 / 1 / 5 / 3;
      background: var(--paper);
    }
  }
`;
