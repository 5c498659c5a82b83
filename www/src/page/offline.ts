/**
 * Makes the page work without a network. A new version is only offered, and only the tab that accepts it reloads.
 * The service worker gives each other tab the files of the version that it runs.
 */

/** The interval between checks for updates, in ms. Browsers also check whenever the page is opened. */
const ASK_EVERY = 60 * 60_000;

/** Wait this many real ms after the first picture, because the worker fetches all lessons, scenarios and views. */
const LATER = 4000;

/** Whether another tab has accepted a version that is newer than this tab's. */
let isOutdated = false;

/** Not in a frame on another site, and not in browsers without service workers. */
export function canWorkOffline(): boolean {
  return import.meta.env.PROD && window.top === window && 'serviceWorker' in navigator;
}

/** Caches the files that otherwise wait for their first use, too. Resolves to whether all are cached. */
export async function saveForOffline(): Promise<boolean> {
  const registration = await navigator.serviceWorker.register('./sw.js').catch(() => undefined);
  const [worker, newer] = [registration?.active, registration?.waiting, registration?.installing].filter((each) => each);
  if (!registration || !worker) return false;
  // The next version would delete what this one saves.
  if (newer || isOutdated) {
    if (registration.waiting || isOutdated) void offer();
    return false;
  }
  const { port1, port2 } = new MessageChannel();
  worker.postMessage('keep-all', [port2]);
  return new Promise((resolve) => {
    port1.onmessage = ({ data }) => resolve(data === true);
    worker.addEventListener('statechange', () => worker.state === 'redundant' && resolve(false));
  });
}

/** Registers the service worker after the page has loaded its own parts. */
export function keepOffline(ready: Promise<void>): void {
  if (!canWorkOffline()) return;
  try {
    followWorker();
  } catch {
    // Under a host's policy `sandbox`, the browser refuses all access to service workers.
    return;
  }
  const start = (): void => void register().catch(() => undefined);
  void ready.then(() => setTimeout(start, LATER));
}

/** The worker of this folder, if it serves this tab. At the first visit of a release folder, the site's own worker does. */
function ownController(): ServiceWorker | undefined {
  const { controller } = navigator.serviceWorker;
  return controller?.scriptURL === new URL('sw.js', location.href).href ? controller : undefined;
}

function followWorker(): void {
  let before = ownController();
  navigator.serviceWorker.addEventListener('controllerchange', () => {
    const worker = ownController();
    if (worker === undefined) return;
    if (before === undefined) reportUse(worker);
    else {
      isOutdated = true;
      offerOnce(worker);
    }
    before = worker;
  });
  // The worker does not see a page in the back/forward cache, and may have deleted its files.
  addEventListener('pageshow', ({ persisted }) => persisted && isOutdated && location.reload());
}

async function register(): Promise<void> {
  ownController()?.postMessage('remove-unused');
  const registration = (await navigator.serviceWorker.register('./sw.js')) as ServiceWorkerRegistration | undefined;
  if (registration === undefined) return;
  registration.active?.postMessage('refill');
  const look = (): void => {
    if (registration.waiting !== null && ownController() !== undefined) offerOnce(registration.waiting);
  };
  const watch = (): void => registration.installing?.addEventListener('statechange', look);
  registration.addEventListener('updatefound', watch);
  watch();
  look();
  let asked = performance.now();
  document.addEventListener('visibilitychange', () => {
    if (document.hidden || performance.now() - asked < ASK_EVERY) return;
    asked = performance.now();
    registration.update().catch(() => undefined); // no network: try again later
  });
}

/** Names the page's files to a worker that came too late to see their requests. Some may still be on their way. */
function reportUse(worker: ServiceWorker): void {
  const observer = new PerformanceObserver((list) => worker.postMessage({ used: list.getEntries().map(({ name }) => name) }));
  observer.observe({ type: 'resource', buffered: true });
}

let offered: ServiceWorker | undefined;

/** After Later, a version is not offered again when another tab accepts it. */
function offerOnce(worker: ServiceWorker): void {
  if (worker !== offered) void offer();
  offered = worker;
}

async function offer(): Promise<void> {
  const { offerUpdate } = await import('./update-notice.ts');
  offerUpdate(() => void accept());
}

async function accept(): Promise<void> {
  const waiting = (await navigator.serviceWorker.getRegistration())?.waiting;
  // Another tab may have accepted the version already.
  if (!waiting) return location.reload();
  navigator.serviceWorker.addEventListener('controllerchange', () => location.reload());
  waiting.postMessage('take-over');
}
