// Lets the development server serve the page while wasm/pkg/tools is missing or outdated. The server sends the state of
// the build to src/page/tools-build-wait.ts, and the page waits. No request is held open, because a browser ends such a
// request after some minutes and has only six connections for all its tabs.
import { appendFileSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';

import { root } from '../run.mjs';

const EVENT = 'kvraft:tools';
const folder = join(root, 'wasm', 'pkg', 'tools');

/** @typedef {'building' | 'ready' | 'failed'} State */

/** @returns {{ plugin: import('vite').Plugin, report: (state: State) => void }} The first state is `building`. */
export function toolsBuild() {
  /** @type {State} */
  let state = 'building';
  /** @type {import('vite').ViteDevServer | undefined} */
  let server;
  return {
    plugin: {
      name: 'tools-build',
      apply: 'serve',
      configureServer(started) {
        server = started;
        createMissingFiles();
        server.ws.on(EVENT, (_, client) => client.send(EVENT, state));
      },
      transformIndexHtml(_, { path }) {
        if (path !== '/index.html') return [];
        // Before the page's own script, which may need the tools at once.
        const attrs = { type: 'module', src: '/src/page/tools-build-wait.ts' };
        return [{ tag: 'script', attrs, injectTo: 'head-prepend' }];
      },
    },
    report(next) {
      state = next;
      // Vite does not watch wasm/pkg, and the script of the sandbox has a copy of the tools' JavaScript.
      if (state === 'ready') server?.moduleGraph.invalidateAll();
      server?.ws.send(EVENT, state);
    },
  };
}

/** Vite and the element's bundler refuse an import of a missing file, even one that never runs. An empty file is enough. */
export function createMissingFiles() {
  mkdirSync(folder, { recursive: true });
  for (const name of ['kvraft_tools.js', 'kvraft_tools_bg.wasm']) appendFileSync(join(folder, name), '');
}
