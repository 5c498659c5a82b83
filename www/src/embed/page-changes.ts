/** Reports changes of the page around the figures, at the moments at which elements may be added to it. */

const HYDRATED = 'data-has-hydrated';
/** In ms. VitePress changes nothing in the page when it hydrates it, so only another look can tell. */
const PAUSE = 100;

/** Calls `changed` for the page as it is, and after each change. Returns a function that ends the calls. */
export function watchPage(page: Document, changed: () => void): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const look = (): void => {
    clearTimeout(timer);
    // The parser may have read only a part of a block. Docusaurus and VitePress lose content that changes before it is hydrated.
    if (page.readyState === 'loading' || page.documentElement.getAttribute(HYDRATED) === 'false') return;
    if (awaitsVitePress(page)) timer = setTimeout(look, PAUSE);
    else changed();
  };
  const observer = new MutationObserver(look);
  observer.observe(page, { childList: true, characterData: true, attributeFilter: [HYDRATED], subtree: true });
  page.addEventListener('readystatechange', look);
  look();
  return () => {
    clearTimeout(timer);
    observer.disconnect();
    page.removeEventListener('readystatechange', look);
  };
}

/** From disk, the scripts of VitePress never run. */
function awaitsVitePress(page: Document): boolean {
  const app = page.getElementById('app');
  return '__VP_HASH_MAP__' in globalThis && app !== null && !('__vue_app__' in app) && location.protocol !== 'file:';
}
