import { css } from 'lit';

export const storyStyles = css`
  .kind {
    font-size: var(--size-3);
  }
  .kind b {
    margin-inline-end: var(--gap-1);
  }
  .list .steps {
    list-style: none;
  }
  .list .steps li > button {
    align-items: start;
    gap: var(--gap-2);
    padding-block: 0.3125rem;
  }
  .steps i {
    flex: none;
    min-width: 1.375rem;
    padding-inline: 0.125rem;
    border: 1px solid var(--faint);
    border-radius: var(--round-pill);
    font-size: var(--size-1);
    font-style: normal;
    font-weight: 700;
    line-height: 1.25rem;
    text-align: center;
  }
  .steps .open i {
    border-color: var(--ink);
    background: var(--ink);
    color: var(--on-ink);
  }
  .steps i.broken {
    border-color: var(--broken);
    background: none;
    color: var(--broken);
  }
  .steps li:last-child i {
    border-color: var(--broken);
    background: var(--broken);
    color: var(--on-ink);
  }
  .steps li:last-child .name {
    font-weight: 700;
  }
  .when {
    font-size: var(--size-1);
    line-height: 1.25rem;
    white-space: nowrap;
  }
  :host([story]) .list {
    position: relative;
  }
  @media (min-width: 1250px) {
    :host([story]) {
      grid-template-columns: clamp(19rem, 23vw, 26rem) minmax(0, 1fr) clamp(17rem, 20vw, 26rem);
    }
  }
  @media (max-width: 1249px) {
    :host([story]) {
      grid-template: 'verdict' 'list' 'views' 'advice' 'again' / minmax(0, 1fr);
    }
  }
`;
