/**
 * Chromium drops `history.state` if the page changes its URL between the start of a reload and its response. The next
 * page would not find its run. So a page that is left stores the state that it had at each of its last URLs.
 */
import { fieldsIn, inTab } from '../storage/browser.ts';

const KEY = 'tab-entries';
/** The address bar changes about twice a second, so these last for a slow response. */
const URLS_MAX = 40;

/** The end of a long link has the run's moment and hash. */
const urlEnd = (): string => location.href.slice(-200);

/** Gives a reloaded page the state that it has lost, and notes its states for the next reload. */
export function keepEntryOverReload(): void {
  const lost = fieldsIn(inTab.read(KEY))[urlEnd()];
  const [load] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  if (lost && history.state === null && load?.type === 'reload') history.replaceState(lost, '');

  // A frame is loaded at its first URL again when its notes are reloaded, and that is a new visit.
  const frameUrl = parent === window ? undefined : urlEnd();
  const states = new Map<string, unknown>();
  const note = (): void => {
    states.delete(urlEnd());
    if (urlEnd() !== frameUrl) states.set(urlEnd(), history.state);
    if (URLS_MAX < states.size) states.delete(states.keys().next().value!);
  };
  note();
  globalThis.navigation?.addEventListener('currententrychange', note);
  addEventListener('pagehide', () => inTab.write(KEY, JSON.stringify(Object.fromEntries(states))));
}
