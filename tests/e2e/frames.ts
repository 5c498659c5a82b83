/**
 * Waits that count the frames of the page. A wait in milliseconds may end before a slow machine has drawn anything, and
 * a test that nothing happened would then pass whatever the page does.
 */
import type { Page } from '@playwright/test';

/** A change is on the screen after three frames: one to lay it out, one for its observers, one to paint. */
export const DRAWN = 3;

/** Waits until the page has had `count` frames. By default, a run that plays advances by several ticks meanwhile. */
export async function frames(page: Page, count = 20): Promise<void> {
  await page.evaluate(async (wanted) => {
    for (let seen = 0; seen < wanted; seen++) await new Promise(requestAnimationFrame);
  }, count);
}

/** The number of frames that the page itself requests during thirty frames. */
export function framesRequested(page: Page): Promise<number> {
  return page.evaluate(async () => {
    let requested = 0;
    const request = globalThis.requestAnimationFrame;
    globalThis.requestAnimationFrame = (callback) => {
      requested += 1;
      return request(callback);
    };
    for (let seen = 0; seen < 30; seen++) await new Promise(request);
    globalThis.requestAnimationFrame = request;
    return requested;
  });
}
