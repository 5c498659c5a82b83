/**
 * A page that names `kvraft-lab.js` itself may get an earlier release's module from the browser's cache. That module
 * asks for files that are gone, and does not know what newer notes write.
 */

/**
 * At the first error of a figure, replaces the cached module. If it was outdated, reloads the page, unless the reader
 * has begun to use it; the failed figure then has a button for that.
 */
export function renewIfOutdated(entry: string): void {
  // A bundler gives the module another name, and renews it in its own way.
  if (!/^https?:[^?]*\/kvraft-lab\.js($|\?)/.test(entry)) return;
  let isUsed = false;
  for (const type of ['pointerdown', 'keydown']) {
    addEventListener(type, () => (isUsed = true), { capture: true, once: true });
  }
  const read = async (cache: RequestCache): Promise<string> => {
    const response = await fetch(entry, { cache });
    if (!response.ok) throw new Error(response.statusText);
    return response.text();
  };
  const renew = async (): Promise<void> => {
    const [cached, newest] = [await read('force-cache'), await read('reload')];
    // A host that sends another text each time must not cause endless reloads.
    if (cached !== newest && newest === (await read('reload')) && !isUsed) location.reload();
  };
  // The figure has already said that it failed.
  addEventListener('kvraft-error', () => void renew().catch(() => undefined), { once: true });
}
