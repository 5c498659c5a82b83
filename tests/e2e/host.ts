/** A host of its own for each test that changes the page's files, or takes the network away. */
import { cpSync, mkdtempSync, readFileSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { extname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

import type { Page } from '@playwright/test';

import { writeWorker } from '../../www/scripts/plugins/offline.mjs';
import { test as base } from './lab.ts';

const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.json': 'application/json',
  '.svg': 'image/svg+xml',
  '.wasm': 'application/wasm',
};

/** A build on a host that can go down and change. It is also in the release folder v1.0.0. */
class Host {
  readonly folder = mkdtempSync(join(tmpdir(), 'kvraft-host-'));
  readonly #server: Server;
  /** While true, requests fail. */
  down = false;
  /** What it sends with every file. */
  headers: Readonly<Record<string, string>> = {};

  #halved: { files: RegExp; onAsked: () => void; released: Promise<void> } | undefined;

  constructor() {
    cpSync(fileURLToPath(new URL('../../www/dist/', import.meta.url)), this.folder, { recursive: true });
    this.#server = createServer((request, response) => {
      const { pathname } = new URL(request.url ?? '/', 'http://localhost');
      const path = pathname.replace(/^\/notes\/(v1\.0\.0\/)?/, '').replace(/(^|\/)$/, '$1index.html');
      if (this.down) return void request.socket.destroy();
      try {
        const body = readFileSync(join(this.folder, path));
        const type = TYPES[extname(path)] ?? 'application/octet-stream';
        // Hosts let browsers cache files for a while; the service worker must not serve such stale files.
        response.writeHead(200, { 'content-type': type, 'cache-control': 'max-age=600', ...this.headers });
        if (this.#halved?.files.test(path) !== true) return void response.end(body);
        const half = body.length >> 1;
        response.write(body.subarray(0, half));
        this.#halved.onAsked();
        void this.#halved.released.then(() => response.end(body.subarray(half)));
      } catch {
        response.writeHead(404).end();
      }
    });
  }

  async listen(): Promise<string> {
    await new Promise<void>((resolve) => this.#server.listen(0, '127.0.0.1', resolve));
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}/notes/`;
  }

  /** Sends the first half of these files, and the rest after `release`. */
  sendHalf(files: RegExp): { asked: Promise<void>; release: () => void } {
    let release = (): void => {};
    const released = new Promise<void>((resolve) => (release = resolve));
    const asked = new Promise<void>((onAsked) => (this.#halved = { files, onAsked, released }));
    return { asked, release };
  }

  /** Changes a file, as a new version would. */
  change(path: string, change: (text: string) => string): void {
    const file = join(this.folder, path);
    writeFileSync(file, change(readFileSync(file, 'utf8')));
  }

  /** Gives a script another name in all files, as a new version would. Returns its old path. */
  rename(stem: string, hash: string): string {
    const scripts = readdirSync(join(this.folder, 'assets')).filter((name) => name.endsWith('.js'));
    const old = scripts.find((name) => name.slice(0, -'-12345678.js'.length) === stem)!;
    const next = `${stem}-${hash}.js`;
    for (const name of scripts) this.change(`assets/${name}`, (text) => text.replaceAll(old, next));
    renameSync(join(this.folder, 'assets', old), join(this.folder, 'assets', next));
    return `assets/${old}`;
  }

  /** The last step of a build. */
  publish(): void {
    writeWorker(this.folder);
  }

  close(): void {
    this.#server.closeAllConnections();
    this.#server.close();
    rmSync(this.folder, { recursive: true, force: true });
  }
}

export const test = base.extend<{ host: Host; address: string }>({
  serviceWorkers: 'allow',
  // A page without a network has errors in the developer tools, as it should.
  // oxlint-disable-next-line no-empty-pattern -- Playwright asks for this form
  troubles: async ({}, use) => use([]),
  // oxlint-disable-next-line no-empty-pattern -- Playwright asks for this form
  host: async ({}, use) => {
    const host = new Host();
    await use(host);
    host.close();
  },
  address: async ({ host }, use) => use(await host.listen()),
});

/** Whether a complete version is cached. */
export function kept(page: Page): Promise<boolean> {
  return page.evaluate(async () => (await navigator.serviceWorker.getRegistration())?.active?.state === 'activated');
}

export const update = (page: Page): Promise<void> =>
  page.evaluate(async () => {
    await (await navigator.serviceWorker.getRegistration())?.update();
  });
