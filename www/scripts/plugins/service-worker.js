// Caches the page on the reader's machine. offline.mjs writes it into each build, with VERSION and FILES (paths below
// this folder, each with the SHA-256 of its content) at the top.
//
// A version is installed completely or not at all: every file must have the hash that this build expects. If a host is
// in the middle of an update, the installation fails, and the browser tries again next time. A new version waits until
// the reader accepts it, or until no page of the old one is open.
const PREFIX = `kvraft-lab:${new URL(self.registration.scope).pathname}:`;
const CACHE = PREFIX + VERSION;
const PAGE = 'index.html';

self.addEventListener('install', (event) => event.waitUntil(fill()));

self.addEventListener('activate', (event) => event.waitUntil(removeOthers()));

self.addEventListener('message', (event) => {
  if (event.data === 'take-over') void self.skipWaiting();
});

self.addEventListener('fetch', (event) => {
  const { request } = event;
  const path = request.method === 'GET' ? pathOf(request.url) : undefined;
  // Files of other versions, and guides, come from the network as usual.
  if (path !== undefined && Object.hasOwn(FILES, path)) event.respondWith(answer(path, request));
});

/** The path below this folder, or undefined. The query after `?` concerns only the page. */
function pathOf(url) {
  const { origin, pathname } = new URL(url);
  const scope = new URL(self.registration.scope);
  if (origin !== scope.origin || !pathname.startsWith(scope.pathname)) return undefined;
  try {
    return decodeURIComponent(pathname.slice(scope.pathname.length)) || PAGE;
  } catch {
    return undefined;
  }
}

async function answer(path, request) {
  const cache = await caches.open(CACHE);
  // The browser may have deleted the cache to free space.
  return (await cache.match(keyOf(path))) ?? fetch(request);
}

function keyOf(path) {
  return new URL(path, self.registration.scope).href;
}

async function fill() {
  const cache = await caches.open(CACHE);
  const paths = Object.keys(FILES);
  // A few at a time, because the page may still be loading.
  const workers = Array.from({ length: 6 }, async () => {
    for (let path = paths.pop(); path !== undefined; path = paths.pop()) await take(cache, path);
  });
  try {
    await Promise.all(workers);
  } catch (error) {
    await caches.delete(CACHE);
    throw error;
  }
}

async function take(cache, path) {
  if (await cache.match(keyOf(path))) return;
  // Fetch the folder itself, because some hosts redirect `index.html` to it; and bypass the browser's own cache.
  const url = path === PAGE ? self.registration.scope : keyOf(path);
  const response = await fetch(url, { cache: 'no-cache' });
  const body = await response.arrayBuffer();
  const digest = new Uint8Array(await crypto.subtle.digest('SHA-256', body));
  const hex = Array.from(digest, (byte) => byte.toString(16).padStart(2, '0')).join('');
  if (!response.ok || hex !== FILES[path]) throw new Error(`${path} is not the one of this version`);
  const type = response.headers.get('content-type');
  await cache.put(keyOf(path), new Response(body, { headers: type === null ? {} : { 'content-type': type } }));
}

async function removeOthers() {
  for (const name of await caches.keys()) {
    if (name.startsWith(PREFIX) && name !== CACHE) await caches.delete(name);
  }
}
