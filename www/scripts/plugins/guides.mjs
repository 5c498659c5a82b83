// Adds the manual to every build and to `npm start`, because the page's help links to it.
import { extname } from 'node:path';

import { inside } from '../build/embed.mjs';
import { searchFiles } from '../build/guide-search.mjs';
import { guideFiles } from '../build/guides.mjs';

/** The element's source code, for the figures during development, after Vite's constants. */
const SOURCE = "import '/@vite/env'; import '/src/embed/index.ts';";
/** @type {Record<string, string>} */
const TYPES = { '.html': 'text/html', '.css': 'text/css', '.js': 'text/javascript', '.png': 'image/png' };

async function withSearch() {
  const files = (await guideFiles({ element: '../element.js' })).set('docs/element.js', SOURCE);
  return new Map([...files, ...(await searchFiles((path) => String(files.get(path))))]);
}

/** @returns {import('vite').Plugin} */
export function guides() {
  return {
    // That source needs what the element's own build gives it.
    ...inside(),
    config: () => ({ define: { KVRAFT_SCENARIOS_HASH: "''" } }),
    name: 'guides',
    async generateBundle() {
      for (const [fileName, source] of await guideFiles()) this.emitFile({ type: 'asset', fileName, source });
    },
    configureServer(server) {
      /** @type {ReturnType<typeof guideFiles> | undefined} built at the first request after a change */
      let files;
      server.watcher.on('all', () => (files = undefined));
      server.middlewares.use((request, response, next) => {
        const { pathname } = new URL(request.url ?? '/', 'http://localhost');
        const path = pathname.slice(1).replace(/\/$/, '/index.html');
        // The page itself imports the glossary's Markdown.
        if (!path.startsWith('docs/') || path.endsWith('.md')) return next();
        const respond = async () => {
          const built = await (files ??= withSearch());
          if (!built.has(path)) return next();
          response.setHeader('content-type', TYPES[extname(path)] ?? 'application/octet-stream').end(built.get(path));
        };
        respond().catch((error) => response.writeHead(500).end(String(error)));
      });
    },
  };
}
