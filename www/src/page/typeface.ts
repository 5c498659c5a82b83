/** The page's typeface, Inter. The element does not use it. Until it has arrived, `page.css` has fallbacks of its width. */
import url from '@fontsource-variable/inter/files/inter-latin-wght-normal.woff2?url';

/** Fetches it after the core, so that it delays no input. On a later visit the service worker has it at once. */
export async function loadTypeface(ready: Promise<unknown>): Promise<void> {
  const isCached = Boolean(navigator.serviceWorker?.controller);
  if (!isCached) await ready;
  const face = new FontFace('KVRaft Inter', `url(${url})`, { weight: '100 900', display: 'swap' });
  document.fonts.add(face);
  // Without the file, the fallback stays.
  await face.load().catch(() => undefined);
}
