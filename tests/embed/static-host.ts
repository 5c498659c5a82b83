/** A host like Python's `http.server`: it sends and compares the dates of files, and says nothing about caching. */
import { readFileSync, statSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';

import { test as base } from './notes.ts';

const TYPES: Readonly<Record<string, string>> = {
  '.css': 'text/css',
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.json': 'application/json',
  '.wasm': 'application/wasm',
};

/** `serve` puts a folder at the top of a host until the test ends, and returns its URL. */
export const test = base.extend<{ serve: (folder: string) => Promise<string> }>({
  // oxlint-disable-next-line no-empty-pattern -- Playwright asks for this form
  serve: async ({}, use) => {
    let top = '';
    const server = createServer((request, response) => {
      const file = join(top, new URL(request.url ?? '/', 'http://localhost').pathname.replace(/\/$/, '/index.html'));
      const found = statSync(file, { throwIfNoEntry: false });
      if (!found?.isFile()) return void response.writeHead(404).end();
      const date = found.mtime.toUTCString();
      if (request.headers['if-modified-since'] === date) return void response.writeHead(304).end();
      response.writeHead(200, { 'content-type': TYPES[extname(file)] ?? 'text/plain', 'last-modified': date });
      response.end(readFileSync(file));
    });
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    await use((folder) => {
      top = folder;
      return Promise.resolve(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
    });
    server.closeAllConnections();
    server.close();
  },
});
