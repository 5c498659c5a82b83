/**
 * `kvraft-lab.auto.js` loads the element from beside itself. From a web server it takes the module, which fetches only
 * the parts that a page uses. A browser refuses modules from disk, and from another host without CORS, so there it
 * takes the single file.
 */
import { showNotLoaded } from './not-loaded.ts';

const MODULE = 'kvraft-lab.js';
const SINGLE_FILE = 'kvraft-lab.standalone.js';
/** A page may have this script once for each figure. */
const STARTED = Symbol.for('kvraft-lab.auto');

async function load(script: string): Promise<void> {
  if (/^(data:|blob:|$)/.test(script)) return showNotLoaded('inlined');
  const beside = (name: string): string => new URL(name, script).href;
  // The module is tiny, and names the other files by their hashes. A cached one may name files that an update has
  // removed, so it serves only without a network. Revalidation would not do: npm gives all releases the same date.
  const modules = script.startsWith('file:') ? [] : [`${MODULE}?${Date.now()}`, MODULE];
  const attempts = [...modules.map((name) => () => import(beside(name))), () => runScript(beside(SINGLE_FILE))];
  for (const attempt of attempts) {
    await attempt().catch(() => undefined);
    if (customElements.get('kvraft-lab') !== undefined) return;
  }
  showNotLoaded('missing', beside(modules.length === 0 ? SINGLE_FILE : MODULE));
}

function runScript(src: string): Promise<unknown> {
  return new Promise((onload, onerror) => {
    document.head.append(Object.assign(document.createElement('script'), { src, onload, onerror }));
  });
}

if (!(STARTED in globalThis)) {
  Object.assign(globalThis, { [STARTED]: true });
  // With `type="module"` there is no current script.
  const tag = document.currentScript ?? document.querySelector('script[src*="kvraft-lab.auto"]');
  void load(tag instanceof HTMLScriptElement ? tag.src : '');
}
