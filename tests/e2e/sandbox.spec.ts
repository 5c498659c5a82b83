/** What the reader's code cannot do, in Chromium and in Firefox. */
import { readFileSync } from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';

import { findFirefox } from '../../www/scripts/browser.mjs';
import { EDITOR, editorOf, expectPass, run, STARTER, starterWith } from './editor.ts';
import { expect, test as base } from './lab.ts';

const test = base.extend<{ serve: (listener: RequestListener) => Promise<{ url: string; connections(): number }> }>({
  // oxlint-disable-next-line no-empty-pattern -- Playwright asks for this form
  serve: async ({}, use) => {
    const server = createServer();
    let connections = 0;
    server.on('connection', () => connections++);
    await use(async (listener) => {
      await new Promise<void>((resolve) => server.on('request', listener).listen(0, '127.0.0.1', resolve));
      return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`, connections: () => connections };
    });
    server.closeAllConnections();
    server.close();
  },
});

test.skip(({ browserName }) => browserName === 'firefox' && findFirefox() === undefined, 'no Firefox here');
test.slow();
const LONG = { timeout: 90_000 };

/** A script that tries each way out, waits for its end, and throws the names of those that were open. */
const prying = (url: string): string => `const url = '${url}';
const until = (target, good) => new Promise((resolve, reject) => {
  target.addEventListener(good, resolve);
  target.addEventListener('error', reject);
});
const ways = {
  origin: () => { if (origin === 'null') throw 0; },
  localStorage: () => localStorage.length,
  indexedDB: () => until(indexedDB.open('kvraft-lab.own-raft'), 'success'),
  caches: () => caches.keys(),
  files: () => navigator.storage.getDirectory(),
  cookies: () => cookieStore.getAll(),
  serviceWorker: () => navigator.serviceWorker.getRegistrations(),
  fetch: () => fetch(url),
  blind: () => fetch(url, { mode: 'no-cors', method: 'POST', keepalive: true }),
  import: () => import(url),
  importScripts: () => importScripts(url),
  xhr: () => { const xhr = new XMLHttpRequest(); xhr.open('GET', url, false); xhr.send(); },
  socket: () => until(new WebSocket(url.replace('http', 'ws')), 'open'),
  events: () => until(new EventSource(url), 'open'),
  font: () => new FontFace('a', 'url(' + url + ')').load(),
  peer: () => new RTCPeerConnection(),
  worker: () => new Worker('data:text/javascript,'),
  postMessage: () => postMessage(0),
  port: () => Object.defineProperty(MessageEvent.prototype, 'data', { get() {} }),
  arithmetic: () => 1 + 1,
};
const open = [];
for (const name in ways) try { await ways[name](); open.push(name); } catch {}
throw new Error('open: [' + open + ']');
`;

test('tests, the hunt and live runs reach neither storage nor a server', async ({ page, serve, uncaught }) => {
  const headers = { 'access-control-allow-origin': '*', 'content-type': 'text/javascript' };
  const server = await serve((_, response) => response.writeHead(200, headers).end());
  // Firefox reports each blocked request as an error of the page.
  uncaught.allow(new RegExp(`(blocked|establish a connection).*${new URL(server.url).host}`));
  await page.goto(`./${EDITOR}`);
  for (const how of ['tests', 'live', 'hunt'] as const) {
    await run(page, prying(server.url).replace('open: ', `${how}: `), how);
    await expect(editorOf(page).getByRole('alert')).toContainText(`${how}: [arithmetic]`, LONG);
  }
  expect(server.connections()).toBe(0);
  // The page itself can reach it, so the count means something.
  await page.evaluate(async (url) => (await fetch(url)).ok, server.url);
  expect(server.connections()).toBeGreaterThan(0);
});

test('errors show at their line; endless code is stopped, and the page goes on', async ({ page }) => {
  await page.goto(`./${EDITOR}`);
  const [alert, marked] = [editorOf(page).getByRole('alert'), editorOf(page).locator('.fault-line')];
  await run(page, starterWith('let a = = 1'));
  await expect(alert).toContainText(/Line 12.*SyntaxError/s, LONG);
  await expect(marked).toContainText('let a = = 1');
  await run(page, starterWith('console.log({ me: this.me }); line.no.such'), 'live');
  await expect(alert).toContainText(/Line 12.*TypeError/s, LONG);
  await expect(marked).toContainText('line.no.such');

  await run(page, starterWith('for (;;) console.log("x".repeat(1000))'));
  await expect(alert).toContainText('printed more than 8 MiB', LONG);
  await run(page, starterWith('Object.prototype.toJSON = () => ({ kind: "ended", trace: 1 })'));
  await expect(alert).toContainText('has disturbed the code that runs it', LONG);
  await run(page, starterWith('if (line.timer) console.log("before the loop"); while (line.timer);'), 'live');
  await expect(alert).toContainText('has not responded for 5 seconds', LONG);
  await expect(editorOf(page).getByRole('region', { name: 'Your output' })).toHaveText(/^S\d: before the loop\s*$/);
  await expect(page.locator('iframe')).toHaveCount(0);
  await run(page, STARTER);
  await expectPass(page);
});

test('the policy that the guides give to hosts is enough', async ({ page, serve, baseURL }) => {
  const [policy = '', chinese] = ['en', 'zh-CN'].map((language) => {
    const guide = readFileSync(new URL(`../../www/docs/${language}/embed.md`, import.meta.url), 'utf8');
    return /^script-src .*$/m.exec(guide)?.[0];
  });
  expect([policy, policy]).toEqual([expect.stringContaining('sha256-'), chinese]);
  const host = await serve((request, response) => {
    void fetch(new URL(`.${request.url}`, baseURL)).then(async (file) => {
      const headers = { 'content-type': file.headers.get('content-type') ?? '', 'content-security-policy': policy };
      response.writeHead(file.status, headers).end(await file.bytes());
    });
  });
  await page.goto(host.url + EDITOR);
  await run(page, STARTER);
  await expectPass(page);
});

test('a script that uses up its memory ends only its own process', async ({
  playwright,
  browserName,
  launchOptions,
  baseURL,
  uncaught,
}) => {
  test.skip(browserName === 'firefox', 'it has no switch for a small heap');
  // Chrome separates sites by itself; its headless shell must be told to.
  const args = [...(launchOptions.args ?? []), '--site-per-process', '--js-flags=--max-old-space-size=200'];
  const browser = await playwright.chromium.launch({ ...launchOptions, args });
  try {
    const page = await uncaught.watch(await browser.newContext()).newPage();
    await page.goto(`${baseURL}${EDITOR}`);
    // Playwright gives up a page when one of its frames crashes. Only its title can still be read.
    await editorOf(page).evaluate(({ shadowRoot }) => {
      setInterval(() => (document.title = shadowRoot?.querySelector('[role=alert]')?.textContent ?? ''), 100);
    });
    await run(page, 'for (const all = []; ; ) all.push(new Array(1e6).fill(0.5));');
    const session = await browser.newBrowserCDPSession();
    const titles = async () => (await session.send('Target.getTargets')).targetInfos.map(({ title }) => title).join();
    await expect.poll(titles, LONG).toMatch(/used too much memory|until no memory is left/);
  } finally {
    await browser.close();
  }
});
