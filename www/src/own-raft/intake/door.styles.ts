import { css } from 'lit';

/** The entrance, and the card that takes the place of its drop zone. */
export const doorStyles = css`
  .door {
    display: grid;
    grid-template-columns: minmax(0, 4fr) minmax(0, 5fr);
    gap: var(--gap-5) 2rem;
    padding-top: clamp(0.5rem, 10dvh - 4rem, 3rem);
  }
  .welcome, .others {
    grid-column: 1 / -1;
  }
  h2 {
    font-size: clamp(1.5rem, 2.6vw, 2.375rem);
    line-height: 1.2;
    letter-spacing: -0.02em;
  }
  .welcome p {
    margin-top: var(--gap-2);
    font-size: var(--size-4);
  }
  .steps, form {
    display: flex;
    flex-direction: column;
    gap: var(--gap-1);
  }
  .steps h3, .as {
    font-size: var(--size-3);
  }
  .steps .command {
    min-height: 2.625rem;
  }
  .command + h3 {
    margin-top: var(--gap-5);
  }
  textarea {
    flex: 1;
    min-height: 4.5rem;
    padding: var(--gap-3);
    font-size: var(--size-1);
    resize: none;
  }
  form button {
    align-self: start;
  }
  form:invalid button {
    display: none;
  }
  .zone {
    position: relative;
    display: grid;
    place-items: center;
    border: 2px dashed var(--faint);
    border-radius: var(--round-3);
    background: var(--surface);
  }
  /* The empty lanes of a space-time diagram. */
  .lanes {
    position: absolute;
    inset: var(--gap-5) 2rem;
    display: grid;
    align-content: space-between;
  }
  .lanes i {
    display: flex;
    align-items: center;
    gap: var(--gap-3);
    color: var(--faint);
    font-style: normal;
  }
  .lanes i::before {
    content: attr(data-name);
    display: grid;
    place-items: center;
    width: 2.125rem;
    height: 2.125rem;
    border: 1.5px dashed var(--hatch);
    border-radius: 50%;
  }
  .lanes i::after {
    content: '';
    flex: 1;
    border-top: 2px dotted var(--hatch);
  }
  .invite {
    position: relative;
    display: grid;
    justify-items: center;
    gap: var(--gap-3);
    max-width: 28rem;
    padding: var(--gap-4);
    border-radius: var(--round-3);
    background: var(--surface);
    text-align: center;
  }
  .invite .buttons {
    justify-content: center;
  }
  .tests {
    overflow-wrap: anywhere;
  }
  .invite h3, .found {
    font-size: var(--size-5);
    line-height: 1.25;
  }
  .others {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(18rem, 100%), 1fr));
    gap: var(--gap-4) 2rem;
    padding-top: var(--gap-4);
    border-top: 1px solid var(--line);
  }
  .others button.link {
    padding: 0;
    text-align: start;
    white-space: normal;
  }
  .others .command {
    margin-top: var(--gap-1);
  }
  .others :is(.mono, .command) {
    font-size: var(--size-1);
    overflow-wrap: anywhere;
  }
  .card {
    display: flex;
    flex-direction: column;
    gap: var(--gap-3);
    padding: var(--gap-5);
    overflow-wrap: anywhere;
  }
  .card .buttons {
    margin-top: auto;
  }
  .share {
    width: 100%;
    height: 0.625rem;
    border-radius: var(--round-1);
    background: var(--line);
    fill: var(--faint);
  }
  .share rect + rect {
    fill: var(--ink);
  }
  .key {
    margin-top: -0.5rem;
    font-size: var(--size-1);
  }
  .key i {
    display: inline-block;
    margin-inline-end: var(--gap-1);
    border: 0.25rem solid var(--ink);
  }
  .key i + i {
    margin-inline-start: var(--gap-3);
    border-color: var(--faint);
  }
  .quoted {
    padding: var(--gap-1) var(--gap-3);
    border-radius: var(--round-2);
    background: var(--sunken);
    font-size: var(--size-1);
    line-height: 1.8;
  }
  .complaint {
    max-height: 12rem;
    overflow: hidden;
    font-size: var(--size-1);
    white-space: pre-line;
  }
  .quoted p {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  dl {
    display: grid;
    grid-template-columns: fit-content(35%) minmax(0, 1fr);
  }
  dt, dd {
    padding-block: 0.375rem;
    border-top: 1px solid var(--line);
  }
  dt {
    padding-inline-end: var(--gap-4);
    color: var(--muted);
  }
  @media (max-width: 799px) {
    .door {
      display: flex;
      flex-direction: column;
      padding-block: var(--gap-2);
    }
    .lanes {
      display: none;
    }
  }
`;
