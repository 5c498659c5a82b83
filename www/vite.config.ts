import { defineConfig } from 'vitest/config';

import { catalogs } from './scripts/catalogs.mjs';
import { exhibits } from './scripts/exhibits.mjs';
import { guides } from './scripts/guides.mjs';
import { halves } from './scripts/halves.mjs';
import { hints } from './scripts/hints.mjs';
import { offline } from './scripts/offline.mjs';
import { searchIndex } from './scripts/search-index.mjs';
import { SITE, siteUrl } from './scripts/site-url.mjs';
import { slim } from './scripts/slim.mjs';
import { galleryStrips } from './scripts/strips.mjs';
import { tap } from './scripts/tap.mjs';

/** The panels around the cluster, and modules that only they use. They load after the cluster, as one file. */
const PANELS =
  /src\/(page\/(panels|calm\/digest(\.styles)?)|ui\/(virtual-rows|event-rows\.styles)|panels\/(console|events|inspector|judges|logs|entry-card|entry-life|message-story)(\.styles)?)\.ts$|lit-html\/directives?(-helpers|\/repeat)?\.js$/;

/** Modules that both the page and the figure need at the start. */
const COMMON =
  /src\/(narration\/(event-text|violation-text)|cluster\/menu-items|engine\/(engine|errors|frame)|ui\/view-events)\.ts$/;

export default defineConfig({
  base: './', // the page works from any folder of any server
  plugins: [catalogs(), slim(), exhibits(), guides(), tap(), galleryStrips(), searchIndex(), siteUrl(), halves(), hints(), offline()],
  define: { KVRAFT_SITE: JSON.stringify(SITE) },
  server: {
    fs: { allow: ['.', '../wasm/pkg'] },
    // `npm start` reloads the page when a rebuilt wasm is complete; file by file would be too early.
    watch: { ignored: ['**/wasm/pkg/**'] },
  },
  worker: { format: 'es', plugins: () => [catalogs(), halves()] },
  build: {
    // The newest features that the page needs are `light-dark()` and popovers; index.html informs readers with older
    // browsers.
    target: ['chrome123', 'firefox125', 'safari17.5'],
    sourcemap: false,
    rolldownOptions: {
      input: ['index.html', 'embed.html'],
      output: {
        // Keep this in one file, although the sheets use only parts of it, because files of a kilobyte compress badly.
        codeSplitting: {
          includeDependenciesRecursively: false,
          groups: [
            { name: 'common', test: COMMON },
            { name: 'panels', test: PANELS },
          ],
        },
      },
    },
    modulePreload: { polyfill: false }, // only old versions of Safari lack it, and it is only a hint
    // A data: URL is a third larger, cannot be compiled while it loads, and strict CSPs refuse it.
    assetsInlineLimit: (file) => (file.endsWith('.wasm') ? false : undefined),
  },
  test: {
    include: ['test/**/*.test.ts'],
    environment: 'node', // a test that needs a DOM says `// @vitest-environment jsdom`
  },
});
