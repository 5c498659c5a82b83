/** Connects the page's element with the document: its language, its theme, and offline use. */
import type { KvraftApp } from './page/app.ts';
import './page/core-files.ts'; // first, because the element loads the core when it is defined
import './page/app.ts';
import { keepOffline } from './page/offline.ts';

document.addEventListener('kvraft-language', (event) => {
  document.documentElement.lang = String((event as CustomEvent<unknown>).detail);
});
document.addEventListener('kvraft-theme', (event) => {
  document.documentElement.dataset['theme'] = String((event as CustomEvent<unknown>).detail);
});
const app = document.querySelector<KvraftApp>('kvraft-app');
if (app !== null) {
  // Vite reports every part that could not be loaded.
  addEventListener('vite:preloadError', () => (app.note = 'note.part-missing'));
  keepOffline(app.ready);
  uncover(app);
}

/** Removes the still picture of index.html when the page has something to show. */
function uncover(page: KvraftApp): void {
  const still = document.getElementById('still');
  if (page.loadState === 'loading' && 'introduces' in document.documentElement.dataset) requestAnimationFrame(() => uncover(page));
  else still?.remove();
}
