// Caches the page on the reader's machine. offline.mjs writes it into each build, with VERSION and FILES (paths below
// this folder, each with the SHA-256 of its content) at the top. Files that match ON_DEMAND are cached at their first
// use, or when the page asks for them; later versions then install them with the others.
//
// A version is installed completely or not at all: every file must have the hash that this build expects. If a host is
// in the middle of an update, the installation fails, and the browser tries again next time. A new version waits until
// the reader accepts it, or until no page of the old one is open.
const PREFIX = `kvraft-lab:${new URL(self.registration.scope).pathname}:`;
const CACHE = PREFIX + VERSION;
const PAGE = 'index.html';
/** The module of the tools has one script for the page and one for workers. Both are cached with it. */
const TOOL_SCRIPTS = Object.keys(FILES).filter((path) => path.startsWith('assets/kvraft_tools-'));
const withScripts = (path) => (path.startsWith('assets/kvraft_tools_bg') ? [path, ...TOOL_SCRIPTS] : [path]);

self.addEventListener('install', (event) => event.waitUntil(fill()));

self.addEventListener('activate', (event) => event.waitUntil(removeOthers().then(() => self.clients.claim())));

self.addEventListener('message', (event) => {
  if (event.data === 'take-over') void self.skipWaiting();
  if (event.data === 'keep-all') {
    const kept = takeAll(Object.keys(FILES)).then(() => true, () => false);
    event.waitUntil(kept.then((isKept) => event.ports[0].postMessage(isKept)));
  }
  // The earliest requests of a first visit did not pass through this worker.
  const used = event.data?.used?.map(pathOf).filter((path) => Object.hasOwn(FILES, path));
  if (used !== undefined) event.waitUntil(takeAll(used.flatMap(withScripts)).catch(() => undefined));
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
  // A file that is not of this version, or that finds no space, is used without being cached.
  if (ON_DEMAND.test(path)) await takeAll(withScripts(path)).catch(() => undefined);
  // The browser may have deleted the cache to free space.
  return (await cache.match(keyOf(path))) ?? fetch(request);
}

function keyOf(path) {
  return new URL(path, self.registration.scope).href;
}

/** The name of a file in all versions: without the hash of its content. */
function stemOf(path) {
  return path.replace(/^(assets\/.+)-[\w-]{8}\./, '$1.');
}

async function fill() {
  const before = new Set();
  for (const name of (await caches.keys()).filter((each) => each.startsWith(PREFIX))) {
    for (const { url } of await (await caches.open(name)).keys()) before.add(stemOf(pathOf(url)));
  }
  try {
    await takeAll(Object.keys(FILES).filter((path) => !ON_DEMAND.test(path) || before.has(stemOf(path))));
  } catch (error) {
    console.warn(`KVRaft Lab is not saved for use offline: ${error.message}`);
    await caches.delete(CACHE);
    throw error;
  }
}

async function takeAll(paths) {
  const cache = await caches.open(CACHE);
  // A few at a time, because the page may still be loading.
  const workers = Array.from({ length: 6 }, async () => {
    for (let path = paths.pop(); path !== undefined; path = paths.pop()) await take(cache, path);
  });
  await Promise.all(workers);
}

async function take(cache, path) {
  if (await cache.match(keyOf(path))) return;
  // The browser's own cache has what the page has just loaded, but it may also have an older version.
  const response = (await checked(path, 'force-cache')) ?? (await checked(path, 'reload'));
  if (response === undefined) throw new Error(`${path} differs from the file of this build. The host may be updating it, or may change it.`);
  await cache.put(keyOf(path), response);
}

/** Fetches a file; undefined if its hash is not the expected one. */
async function checked(path, cache) {
  // Fetch the folder itself, because some hosts redirect `index.html` to it.
  const response = await fetch(path === PAGE ? self.registration.scope : keyOf(path), { cache });
  const body = await response.arrayBuffer();
  const digest = new Uint8Array(await crypto.subtle.digest('SHA-256', body));
  const hex = Array.from(digest, (byte) => byte.toString(16).padStart(2, '0')).join('');
  if (!response.ok || hex !== FILES[path]) return undefined;
  // The host's headers stay, above all those for security. These describe the transfer, not the decoded body.
  const headers = new Headers(response.headers);
  for (const name of ['content-encoding', 'content-length', 'transfer-encoding', 'vary']) headers.delete(name);
  return new Response(body, { headers });
}

async function removeOthers() {
  for (const name of await caches.keys()) {
    if (name.startsWith(PREFIX) && name !== CACHE) await caches.delete(name);
  }
}
