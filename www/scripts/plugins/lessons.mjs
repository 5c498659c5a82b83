// The lessons in public/lessons are Markdown. They are served as `.txt`, because some hosts convert Markdown.
import { join, resolve } from 'node:path';

import { renameMarkdown } from '../build/jekyll.mjs';

/** @returns {import('vite').Plugin} */
export function lessons() {
  let folder = '';
  return {
    name: 'lessons',
    configResolved({ root, build }) {
      folder = join(resolve(root, build.outDir), 'lessons');
    },
    writeBundle: () => renameMarkdown(folder),
    configureServer(server) {
      server.middlewares.use((request, _, next) => {
        request.url = request.url?.replace(/(\/lessons\/[\w-]+\/[\w-]+)\.txt$/, '$1.md');
        next();
      });
    },
  };
}
