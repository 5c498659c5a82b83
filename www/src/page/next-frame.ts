/** Waits until the browser has drawn. */

/** The longest wait for a frame, in real ms. */
const UNSEEN = 200;

/** Resolves after the next frame, or soon if none is drawn, as in a hidden tab. */
export function nextFrameDrawn(): Promise<void> {
  return new Promise((resolve) => {
    const unseen = setTimeout(resolve, UNSEEN);
    requestAnimationFrame(() => {
      clearTimeout(unseen);
      setTimeout(resolve);
    });
  });
}
