/**
 * Makes the page work without a network. A new version is only offered: after the reader accepts it,
 * all open tabs reload with it and continue their runs.
 */

/** The interval between checks for updates, in ms. Browsers also check whenever the page is opened. */
const ASK_EVERY = 60 * 60_000;

/** Wait this many real ms after the first picture, because the worker fetches all lessons, scenarios and views. */
const LATER = 4000;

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
  if (newer) {
    if (registration.waiting) void offer(registration);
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
  const start = (): void => void register().catch(() => undefined);
  void ready.then(() => setTimeout(start, LATER));
}

async function register(): Promise<void> {
  const { serviceWorker } = navigator;
  // All tabs reload together, so that none of them requests files that are gone.
  let controlled = serviceWorker.controller !== null;
  serviceWorker.addEventListener('controllerchange', () => {
    if (controlled) location.reload();
    controlled = true;
  });
  const registration = (await serviceWorker.register('./sw.js')) as ServiceWorkerRegistration | undefined;
  if (registration === undefined) return;
  if (!controlled) void serviceWorker.ready.then(reportUse);
  const look = (): void => {
    if (registration.waiting !== null && serviceWorker.controller !== null) void offer(registration);
  };
  registration.addEventListener('updatefound', () => {
    registration.installing?.addEventListener('statechange', look);
  });
  look();
  let asked = performance.now();
  document.addEventListener('visibilitychange', () => {
    if (document.hidden || performance.now() - asked < ASK_EVERY) return;
    asked = performance.now();
    registration.update().catch(() => undefined); // no network: try again later
  });
}

/** Names the page's files to a worker that came too late to see their requests. Some may still be on their way. */
function reportUse({ active }: ServiceWorkerRegistration): void {
  const observer = new PerformanceObserver((list) => active?.postMessage({ used: list.getEntries().map(({ name }) => name) }));
  observer.observe({ type: 'resource', buffered: true });
}

async function offer(registration: ServiceWorkerRegistration): Promise<void> {
  const { offerUpdate } = await import('./update-notice.ts');
  offerUpdate(() => registration.waiting?.postMessage('take-over'));
}
