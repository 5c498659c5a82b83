import { css } from 'lit';

/** In a wide window: the two halves of the course, and the offers of one lesson beside them. Otherwise one column. */
export const courseStyles = css`
  .course {
    position: relative;
    display: grid;
    gap: var(--gap-2) var(--gap-4);
  }
  :is(.course, .deeper) h3 {
    padding-block: var(--gap-2);
    color: var(--ink);
    font-size: var(--size-3);
    font-weight: 700;
  }
  .course ol {
    display: grid;
    gap: var(--gap-2);
    list-style: none;
  }
  :is(.course, .deeper) li {
    display: block;
    margin: 0;
  }
  .card,
  .offered {
    border: 1px solid var(--line);
    border-radius: var(--round-3);
    background: var(--surface);
  }
  .card {
    display: flex;
  }
  .chosen > .card {
    border-color: var(--ink);
    outline: 1px solid var(--ink);
  }
  .card > button.plain {
    height: auto;
    min-height: 3.75rem;
    border-radius: var(--round-3);
  }
  .card > .plain.lesson {
    flex: 1;
    gap: var(--gap-3);
    min-width: 0;
    padding: var(--gap-1) var(--gap-3);
    background: none;
    color: var(--ink);
    text-align: start;
    white-space: normal;
  }
  .card > .plain.lesson:hover {
    background: var(--sunken);
  }
  .card > .unfolds {
    width: 2.75rem;
    padding: 0;
  }
  .unfolds svg {
    rotate: 90deg;
  }
  .number {
    display: grid;
    flex: none;
    place-items: center;
    width: 2.25rem;
    height: 2.25rem;
    border: 1px solid;
    border-radius: 50%;
    font-weight: 700;
  }
  .next .number {
    border-color: var(--ink);
    background: var(--ink);
    color: var(--on-ink);
  }
  .card .name {
    font-size: var(--size-4);
    font-weight: 700;
    line-height: 1.25;
  }
  .asks {
    color: var(--muted);
    font-size: var(--size-2);
    font-weight: 400;
  }
  .offered {
    margin-top: var(--gap-2);
    padding: var(--gap-3) var(--gap-4);
  }
  h4 {
    margin: 0 0 var(--gap-2);
    font-size: var(--size-3);
  }
  .deeper {
    margin-top: var(--gap-2);
  }
  .deeper h3 {
    padding-bottom: 0;
  }
  .deeper ul {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--gap-5);
  }
  .deeper a {
    display: inline-flex;
    align-items: center;
    min-width: var(--target);
    min-height: var(--target);
    color: var(--muted);
    text-decoration-color: var(--faint);
    text-underline-offset: 0.2em;
  }
  @media (min-width: 1000px) {
    .course {
      grid-template-columns: repeat(3, minmax(0, 1fr));
    }
    .final {
      grid-area: 2 / 1 / 3 / 3;
    }
    .unfolds svg {
      rotate: none;
    }
    .offered {
      position: absolute;
      inset: 2.4rem 0 0 auto;
      width: calc((100% - 2 * var(--gap-4)) / 3);
      margin: 0;
      padding: var(--gap-4) var(--gap-5);
      overflow: auto;
    }
    .offer-list {
      gap: var(--gap-3);
    }
  }
`;
