/** Says when to fetch the parts that the first picture does not need. */

const INPUTS = ['pointermove', 'pointerdown', 'touchstart', 'wheel', 'keydown', 'click', 'focusin'];
/** The longest wait, in real ms. */
const LATER = 2000;

/** Resolves at the reader's first input, or a little later. */
export function firstInput(page: Document): Promise<void> {
  return new Promise((resolve) => {
    const over = new AbortController();
    const come = (): void => {
      over.abort();
      resolve();
    };
    setTimeout(come, LATER);
    for (const input of INPUTS) page.addEventListener(input, come, { signal: over.signal, passive: true, capture: true });
  });
}
