import { statSync } from 'node:fs';
import { availableParallelism } from 'node:os';

import { defineConfig } from 'vitest/config';

import description from './package.json' with { type: 'json' };
import { BROWSERS } from './scripts/build/browsers.mjs';
import { CHECKS } from './scripts/build/checks.mjs';
import { chunkFileNames } from './scripts/build/jekyll.mjs';
import { toolsFile } from './scripts/build/wasm.mjs';
import { catalogs } from './scripts/plugins/catalogs.mjs';
import { exhibits } from './scripts/plugins/exhibits.mjs';
import { firstPicture } from './scripts/plugins/first-picture.mjs';
import { guides } from './scripts/plugins/guides.mjs';
import { hints } from './scripts/plugins/hints.mjs';
import { lessons } from './scripts/plugins/lessons.mjs';
import { offline } from './scripts/plugins/offline.mjs';
import { sandbox } from './scripts/plugins/sandbox.mjs';
import { searchIndex } from './scripts/plugins/search-index.mjs';
import { ADDRESSES, SITE, siteUrl } from './scripts/build/site-url.mjs';
import { slim } from './scripts/plugins/slim.mjs';
import { standalone } from './scripts/plugins/standalone.mjs';
import { starter } from './scripts/plugins/starter.mjs';
import { compileEarly, startChunkOf } from './scripts/plugins/start-chunks.mjs';
import { galleryStrips } from './scripts/plugins/strips.mjs';
import { tap } from './scripts/plugins/tap.mjs';
import { typeface } from './scripts/plugins/typeface.mjs';
import { SETTING_NAMES } from './src/engine/settings.ts';
import { OWN } from './src/simulation/url-options.ts';

export default defineConfig({
  base: './', // the page works from any folder of any server
  plugins: [catalogs(), slim(), exhibits(), guides(), tap(), sandbox(), starter(), standalone(), galleryStrips(), searchIndex(), siteUrl(), lessons(), compileEarly(), firstPicture(), hints([...OWN, ...SETTING_NAMES]), typeface(), offline()],
  define: {
    KVRAFT_SITE: JSON.stringify(SITE),
    KVRAFT_RELEASE: JSON.stringify(ADDRESSES.release),
    KVRAFT_TOOLS_BYTES: statSync(toolsFile, { throwIfNoEntry: false })?.size ?? 0,
    KVRAFT_VERSION: JSON.stringify(description.version),
  },
  server: {
    fs: { allow: ['.', '../wasm/pkg'] },
    // `npm start` reloads the page when a rebuilt wasm is complete; file by file would be too early.
    watch: { ignored: ['**/wasm/pkg/**'] },
  },
  worker: { format: 'es', plugins: () => [catalogs()], rolldownOptions: { checks: CHECKS } },
  build: {
    target: BROWSERS.map(([name, version]) => name + version),
    sourcemap: false,
    // In kB. The largest script is the editor, which loads on demand. scripts/build/size.mjs limits what a visit waits for.
    chunkSizeWarningLimit: 700,
    rolldownOptions: {
      checks: CHECKS,
      input: ['index.html', 'embed.html'],
      output: {
        chunkFileNames,
        // Few files for the first picture, because small files compress badly and browsers fetch only six at a time.
        codeSplitting: { includeDependenciesRecursively: false, groups: [{ name: startChunkOf, debugName: 'start' }] },
      },
    },
    modulePreload: { polyfill: false }, // only old versions of Safari lack it, and it is only a hint
    // A data: URL is a third larger, cannot be compiled while it loads, and strict CSPs refuse it.
    assetsInlineLimit: (file) => (file.endsWith('.wasm') ? false : undefined),
  },
  test: {
    include: ['test/**/*.test.ts'],
    // Vitest leaves one core free, which is half of a small machine.
    maxWorkers: Math.max(2, availableParallelism() - 1),
    // A file names one in its first line: `// @module-tag tools`. Files without a tag run at the first level.
    tags: [
      { name: 'bindings', description: 'needs the module kvraft-wasm/server; group page' },
      { name: 'tools', description: "needs the tools' module or git, or tests the debugger's screens or our scripts" },
      { name: 'runs', description: 'plays long runs, or many' },
      { name: 'long', description: 'takes minutes, and guards no promise' },
      { name: 'lint', description: 'tests the checks themselves' },
    ],
    setupFiles: ['src/i18n/english.ts', 'test/same-random.ts', 'test/file-reader.ts'],
    environment: 'node', // a test that needs a DOM says `// @vitest-environment jsdom`
    // These only end a test that hangs. Vitest's own five seconds would judge the speed of the machine.
    testTimeout: 300_000,
    hookTimeout: 300_000,
  },
});
