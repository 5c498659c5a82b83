/** Until the reader acts, the introduction shows only its main parts. The others keep their places, so nothing moves later. */
import { css } from 'lit';

const ATTRIBUTE = 'first-look';
/** Not `pointerdown`: the same tap would then press a button that has just appeared. */
const ACTS = ['click', 'keydown', 'scroll'];

/** A part inside another element has `visibility: var(--later)`. */
export const firstLookStyles = css`
  :host([first-look]) {
    --later: hidden;
  }
  .bar > :is(.seek, .seek ~ button:not(:last-of-type)),
  .corner.end,
  #so-far,
  .frame .tabs,
  kvraft-transport {
    visibility: var(--later);
  }
  :host([first-look]:not([behind-picture])) kvraft-transport::part(play) {
    visibility: visible;
  }
  /* The first picture has the same controls. */
  :host([behind-picture]) > :is(header, main) {
    visibility: hidden;
  }
  @media (hover: hover) {
    .bar:hover {
      --later: visible;
    }
  }
`;

/** Hides the other parts of a page until the reader acts, or the result is called. */
export function beginFirstLook(page: HTMLElement): () => void {
  const end = (): void => page.removeAttribute(ATTRIBUTE);
  page.setAttribute(ATTRIBUTE, '');
  for (const act of ACTS) page.ownerDocument.addEventListener(act, end, { capture: act !== 'scroll', once: true });
  return end;
}
