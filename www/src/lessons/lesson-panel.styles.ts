import { css } from 'lit';

/** The page of a lesson. Words and answers keep their room, so that the picture does not jump. */
export const lessonStyles = css`
  :host {
    display: block;
  }
  kvraft-slide {
    grid-template: auto auto 1fr auto auto / minmax(0, 1fr);
  }
  kvraft-slide > div {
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
  .answers, .ways, form {
    display: flex;
    align-items: center;
    gap: var(--gap-2);
  }
  .answers {
    flex: 1;
    flex-wrap: wrap;
    justify-content: center;
  }
  .ways {
    justify-content: end;
  }
  .reply :is(button, input) {
    min-height: 2.75rem;
    padding-inline: var(--gap-3);
  }
  .reply .primary {
    min-width: 6.5rem;
    font-weight: 650;
    white-space: normal;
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
  .time {
    display: flex;
    align-items: center;
    gap: 0 var(--gap-3);
    min-height: 4rem;
    border-top: 1px solid var(--line);
  }
  kvraft-transport {
    flex: 1 1 13rem;
  }
  /* A film has its own pace, and Continue is the main button. */
  kvraft-transport::part(speed) {
    display: none;
  }
  kvraft-transport::part(play) {
    border-color: var(--line);
    background: none;
    color: var(--ink);
  }
  .marks {
    display: flex;
    flex: 4;
    list-style: none;
    font-size: var(--size-2);
  }
  .marks:empty {
    display: none;
  }
  .marks li {
    flex: 1;
    min-height: 2.5rem;
    background: linear-gradient(var(--dot), var(--dot)) 0 5px / 100% 3px no-repeat;
    --dot: var(--hatch);
    color: var(--muted);
    line-height: 1.1;
    text-align: center;
  }
  .marks li::before {
    content: '';
    display: block;
    width: 13px;
    height: 13px;
    margin: 0 auto 2px;
    border-radius: 50%;
    background: var(--dot);
  }
  .marks .known {
    --dot: var(--ink);
    color: var(--ink);
  }
  /* The answers follow their question, and the buttons that lead on keep their place. */
  @media (min-width: 800px) and (min-height: 501px) {
    kvraft-slide {
      grid-template: 'top top' auto 'words stage' auto 'reply stage' 1fr 'time time' auto / calc(var(--edge) + clamp(19rem, 31vw, 32rem)) minmax(0, 1fr);
    }
    .time {
      grid-column: 1 / -1;
    }
    kvraft-slide > :is(.words, .reply) {
      margin-inline-start: var(--edge);
      padding: var(--gap-3) 0;
    }
    kvraft-slide > .stage {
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
    .ways, form {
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
    .reply {
      position: sticky;
      bottom: 0;
      justify-content: end;
      background: var(--paper);
      font-size: var(--size-2);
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
    .answer, form, form input, .ways > :last-child {
      flex: 1;
    }
    .answer {
      min-width: min-content;
    }
    form input {
      width: 4rem;
      font-size: 1rem;
    }
    .time {
      flex-wrap: wrap;
      min-height: 3rem;
      font-size: var(--size-2);
    }
    .marks {
      flex: 100%;
      order: -1;
      padding-block: var(--gap-1);
      font-size: var(--size-1);
    }
  }
  /* A phone in landscape: words and answers on the left, the picture on the right. */
  @media (min-width: 600px) and (max-height: 500px) {
    kvraft-slide {
      grid-template: auto 1fr auto auto / minmax(0, 4fr) minmax(0, 5fr);
    }
    .words {
      min-height: 0;
    }
    .text {
      font-size: var(--size-2);
    }
    kvraft-slide > .stage {
      grid-area: 2 / 2 / 4;
    }
    .reply {
      grid-area: 3 / 1 / 5;
    }
    .time {
      grid-area: 4 / 2;
    }
  }
`;
