// Caches the page on the reader's machine. offline.mjs writes it into each build, with VERSION and FILES (paths below
// this folder, each with the SHA-256 of its content) at the top. Files that match ON_DEMAND are cached at their first
// use, or when the page asks for them; later versions then install them with the others.
//
// A version is installed completely or not at all: every file must have the hash that this build expects. If a host is
// in the middle of an update, the installation fails, and the browser tries again next time. A new version waits until
// the reader accepts it in one tab, or until no page of the old one is open. It then serves all tabs, but each tab that
// was already open gets the files of the version that it runs, until it is closed or reloaded.
const PREFIX = `kvraft-lab:${new URL(self.registration.scope).pathname}:`;
const CACHE = PREFIX + VERSION;
/** A version: the name of its cache, its files, and the ids of the tabs that still run it after an update. */
const OWN = { cache: CACHE, files: FILES, tabs: [] };
/** The cache with the list of versions, newest first. It is written at each activation, because browsers stop idle workers. */
const VERSIONS = `${PREFIX}versions`;
const PAGE = 'index.html';
const TOOLS = 'assets/kvraft_tools_bg';
/** The folders in which an earlier version may have files that this one lacks. */
const FOLDERS = /^(assets|challenges|lessons|scenarios)\//;

/** The earlier versions, once they have been read. */
let earlier;

self.addEventListener('install', (event) => event.waitUntil(fill()));

self.addEventListener('activate', (event) => event.waitUntil(noteTabs().finally(() => self.clients.claim()).then(removeUnused)));

self.addEventListener('message', (event) => {
  if (event.data === 'take-over') void self.skipWaiting();
  if (event.data === 'remove-unused' && self.registration.active?.state === 'activated') event.waitUntil(removeUnused());
  // The browser may have deleted the cache, and so may any other site of this origin.
  if (event.data === 'refill') event.waitUntil(takeAll(OWN, Object.keys(FILES).filter((path) => !ON_DEMAND.test(path))).catch(() => undefined));
  if (event.data === 'keep-all') {
    const kept = takeAll(OWN, Object.keys(FILES)).then(() => true, () => false);
    event.waitUntil(kept.then((isKept) => event.ports[0].postMessage(isKept)));
  }
  // The earliest requests of a first visit did not pass through this worker.
  const used = event.data?.used?.map(pathOf).filter((path) => Object.hasOwn(FILES, path));
  if (used !== undefined) event.waitUntil(takeAll(OWN, used.flatMap((path) => withScripts(OWN, path))).catch(() => undefined));
});

self.addEventListener('fetch', (event) => {
  const { request } = event;
  const path = request.method === 'GET' ? pathOf(request.url) : undefined;
  // Release folders and guides come from the network as usual.
  if (path === undefined || !(Object.hasOwn(FILES, path) || FOLDERS.test(path))) return;
  // A page that is opened or reloaded starts with the newest version.
  event.respondWith(answer(path, event, request.mode === 'navigate' ? undefined : event.clientId));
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

async function answer(path, event, tab) {
  const { request } = event;
  const versions = [OWN, ...(await earlierVersions())];
  const ofTab = versions.find(({ tabs }) => tabs.includes(tab)) ?? OWN;
  // A tab's new Worker is in no list. It asks only for files with a hash in their names, so any version with that name is right.
  const version = [ofTab, ...versions].find(({ files }) => Object.hasOwn(files, path));
  if (version === undefined) return fetch(request);
  // The page shows the progress of the tools, so it gets their bytes as they arrive.
  if (path.startsWith(TOOLS) && !(await caches.match(keyOf(path), { cacheName: version.cache }))) {
    const response = await fetch(request);
    event.waitUntil(takeAll(version, withScripts(version, path), { [path]: response.clone() }).catch(() => undefined));
    return response;
  }
  // A file that is not of this version, or that finds no space, is used without being cached.
  if (ON_DEMAND.test(path)) await takeAll(version, withScripts(version, path)).catch(() => undefined);
  // The browser may have deleted the cache to free space.
  return (await caches.match(keyOf(path), { cacheName: version.cache })) ?? fetch(request);
}

/** The module of the tools has one script for the page and one for workers. Both are cached with it. */
function withScripts({ files }, path) {
  if (!path.startsWith(TOOLS)) return [path];
  return [path, ...Object.keys(files).filter((each) => each.startsWith('assets/kvraft_tools-'))];
}

function keyOf(path) {
  return new URL(path, self.registration.scope).href;
}

/** The name of a file in all versions: without the hash of its content, and without the prefix that it had up to 0.1.5. */
function stemOf(path) {
  return path.replace(/^assets\/(?:_virtual_)?(.+)-[\w-]{8}\./, 'assets/$1.');
}

/** The caches of all versions of this folder, oldest first. */
async function cacheNames() {
  return (await caches.keys()).filter((name) => name.startsWith(PREFIX) && name !== VERSIONS);
}

async function pathsIn(name) {
  const cache = await caches.open(name);
  return (await cache.keys()).map(({ url }) => pathOf(url));
}

async function fill() {
  const names = await cacheNames();
  const before = new Set((await Promise.all(names.map(pathsIn))).flat().map(stemOf));
  try {
    await takeAll(OWN, Object.keys(FILES).filter((path) => !ON_DEMAND.test(path) || before.has(stemOf(path))));
  } catch (error) {
    console.warn(`KVRaft Lab is not saved for use offline: ${error.message}`);
    // If the host has gone back to an earlier version, a tab may still use that cache.
    if (!names.includes(CACHE)) await caches.delete(CACHE);
    throw error;
  }
}

/** `started` has the responses that are on their way already, by their paths. */
async function takeAll(version, paths, started = {}) {
  const cache = await caches.open(version.cache);
  // A few at a time, because the page may still be loading.
  const workers = Array.from({ length: 6 }, async () => {
    for (let path = paths.pop(); path !== undefined; path = paths.pop()) await take(cache, path, version.files[path], started[path]);
  });
  // A failure is reported only when all have ended, so that the next attempt does not write the same files beside them.
  await Promise.allSettled(workers);
  await Promise.all(workers);
}

async function take(cache, path, hash, started) {
  if (await cache.match(keyOf(path))) return;
  // The browser's own cache has what the page has just loaded, but it may also have an older version.
  const first = started ?? (await fetchFile(path, 'force-cache'));
  const response = (await checked(first, hash)) ?? (await checked(await fetchFile(path, 'reload'), hash));
  if (response === undefined) throw new Error(`${path} differs from the file of this build. The host may be updating it, or may change it.`);
  await cache.put(keyOf(path), response);
}

function fetchFile(path, cache) {
  // Fetch the folder itself, because some hosts redirect `index.html` to it.
  return fetch(path === PAGE ? self.registration.scope : keyOf(path), { cache });
}

/** A response for the cache; undefined if its hash is not the expected one. */
async function checked(response, hash) {
  const body = await response.arrayBuffer();
  const digest = new Uint8Array(await crypto.subtle.digest('SHA-256', body));
  const hex = Array.from(digest, (byte) => byte.toString(16).padStart(2, '0')).join('');
  if (!response.ok || hex !== hash) return undefined;
  // The host's headers stay, above all those for security. These describe the transfer, not the decoded body.
  const headers = new Headers(response.headers);
  for (const name of ['content-encoding', 'content-length', 'transfer-encoding', 'vary']) headers.delete(name);
  return new Response(body, { headers });
}

async function storedVersions() {
  const response = await caches.match(keyOf('versions'), { cacheName: VERSIONS });
  return response?.json();
}

function earlierVersions() {
  earlier ??= storedVersions().then((versions = []) => versions.slice(1), () => []);
  return earlier;
}

/** Workers up to 0.1.5 stored no list. Such a worker deleted all other caches when it began, so its own is the oldest. */
async function unlistedVersions() {
  const [cache = CACHE] = await cacheNames();
  const files = Object.fromEntries((await pathsIn(cache)).map((path) => [path, '']));
  return [{ cache, files, tabs: [] }];
}

async function openTabs() {
  return (await self.clients.matchAll({ type: 'all' })).map(({ id }) => id);
}

/** Notes the version of each open tab: the one that was active until now, unless the tab is listed under an older one. */
async function noteTabs() {
  const [last, ...older] = (await storedVersions()) ?? (await unlistedVersions());
  const open = await openTabs();
  const unlisted = open.filter((id) => !older.some(({ tabs }) => tabs.includes(id)));
  const used = [{ ...last, tabs: unlisted }, ...older].filter(({ tabs }) => tabs.some((id) => open.includes(id)));
  earlier = Promise.resolve(used);
  const cache = await caches.open(VERSIONS);
  await cache.put(keyOf('versions'), new Response(JSON.stringify([OWN, ...used])));
}

async function removeUnused() {
  const names = await cacheNames();
  // One of these caches would be that of the next version.
  if (self.registration.installing || self.registration.waiting) return;
  const open = await openTabs();
  const used = (await earlierVersions()).filter(({ tabs }) => tabs.some((id) => open.includes(id)));
  for (const name of names) {
    if (![OWN, ...used].some(({ cache }) => cache === name)) await caches.delete(name);
  }
}
