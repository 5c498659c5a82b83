/** Connects the page's element with the document: its language, its theme, and offline use. */
import type { KvraftApp } from './page/app.ts';
import './page/app.ts';
import { replaceFirstPicture } from './page/first-picture.ts';
import { keepOffline } from './page/offline.ts';
import { showToolsDownload } from './page/tools-download.ts';
import { loadTypeface } from './page/typeface.ts';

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
  showToolsDownload();
  void loadTypeface(app.ready);
  void app.updateComplete.then(() => document.getElementById('loading')?.remove());
  void replaceFirstPicture(app);
}
