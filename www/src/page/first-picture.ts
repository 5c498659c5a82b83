/** The picture in index.html, which plays the first beat of the introduction until the run takes over. */

const ID = 'first-picture';

/** The real time at which its timers began to run, as of `performance.now()`; undefined if they have not. */
export function firstPictureStart(page: Document): number | undefined {
  const start = page.querySelector(`#${ID} [pathLength]`)?.getAnimations()[0]?.startTime;
  return typeof start === 'number' ? start : undefined;
}

/** Removes it when the page has something to show. */
export function removeFirstPicture(page: Document, isLoading: () => boolean): void {
  if (isLoading() && 'introduces' in page.documentElement.dataset) requestAnimationFrame(() => removeFirstPicture(page, isLoading));
  else page.getElementById(ID)?.remove();
}
