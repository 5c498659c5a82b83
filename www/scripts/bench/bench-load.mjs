// node www/scripts/bench/bench-load.mjs [--peer=FOLDER] [--drawn=SELECTOR] [--loads=9]
// Measures first visits of the built page, in turns with another page if its folder is given. A page counts as drawn
// in the first frame after five servers are in its document; `--drawn` finds those of the other page. Our first
// paint shows the store at work and keeps input, but the run does not go on yet, so it does not count as drawn.
// In visits of their own, a reader presses the button that writes a value as soon as it is there: the last two columns
// tell when the client sends that request, and when it has the reply. The other page has them if it is a build of ours.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { chromium } from '@playwright/test';

import { percentile } from './bench-page.mjs';
import { serve } from './browser-and-site.mjs';
import { CHROMIUM_ARGS, findChromium } from '../browser.mjs';
import { grouped, options, say, www } from '../run.mjs';

const { peer, drawn, loads } = options({
  peer: { type: 'string' },
  drawn: { type: 'string', default: '#servers .server' },
  loads: { type: 'string', default: '9' },
});
/** A phone has this line, a small window, and a CPU that is four times slower. */
const SLOW = { offline: false, latency: 150, downloadThroughput: 200_000, uploadThroughput: 93_750 };
/** The first load is all that is requested until this many ms after the first picture. */
const FIRST_SECOND = 1000;

const ours = { folder: join(www, 'dist'), servers: '[data-server]', takesPut: true };
const other = (folder) =>
  readFileSync(join(folder, 'index.html'), 'utf8').includes('<kvraft-app') ? { ...ours, folder } : { folder, servers: drawn };
const pages = [
  { name: 'KVRaft Lab', ...ours },
  { name: 'in Chinese', ...ours, locale: 'zh-CN' },
  ...(peer === undefined ? [] : [{ name: 'the other page', ...other(peer) }]),
];
const hosts = await Promise.all(pages.map(({ folder }) => serve(folder, { gzip: true })));
const browser = await chromium.launch({ executablePath: findChromium(), args: CHROMIUM_ARGS });
try {
  say('| line | page | first paint, ms | core arrived, ms | cluster drawn, ms | layout shift, ‰ | thread until then, ms | first load, gzip | put sent, ms | put answered, ms |');
  for (const [line, conditions] of [['local', undefined], ['phone', SLOW]]) {
    const visits = pages.map(() => []);
    for (let load = 0; load < Number(loads); load++) {
      for (const [i, page] of pages.entries()) {
        const seen = await untouched(page, hosts[i], conditions);
        visits[i].push([...seen, ...(page.takesPut ? await writing(page, hosts[i], conditions) : [])]);
      }
    }
    for (const [i, all] of visits.entries()) {
      const medians = all[0].map((_, column) => grouped(Math.round(percentile(all.map((each) => each[column]), 50))));
      say(`| ${line} | ${pages[i].name} | ${medians.join(' | ')} |`);
    }
  }
} finally {
  await browser.close();
  for (const { server } of hosts) server.kill();
}

/** Opens a page with an empty cache. Returns when `script` has told its times in the console. */
async function visit({ servers, locale = 'en' }, served, conditions, script) {
  const context = await browser.newContext({ viewport: conditions ? { width: 390, height: 664 } : { width: 1440, height: 900 }, locale });
  const page = await context.newPage();
  await page.addInitScript(script, servers);
  const cdp = await context.newCDPSession(page);
  await cdp.send('Performance.enable', { timeDomain: 'threadTicks' });
  if (conditions !== undefined) await cdp.send('Network.emulateNetworkConditions', conditions);
  await cdp.send('Emulation.setCPUThrottlingRate', { rate: conditions ? 4 : 1 });
  await page.waitForTimeout(500); // the browser is still busy with its new window
  const told = page.waitForEvent('console', (message) => message.text().startsWith('times '));
  await page.goto(served.site, { waitUntil: 'commit' });
  return { context, page, cdp, times: (await told).text().split(' ').slice(1).map(Number) };
}

/** A visit without any input. */
async function untouched(site, served, conditions) {
  const { context, page, cdp, times: [time] } = await visit(site, served, conditions, watch);
  const { metrics } = await cdp.send('Performance.getMetrics');
  await page.waitForTimeout(FIRST_SECOND);
  const [paint, core, shift, bytes] = await page.evaluate(timings);
  await context.close();
  return [paint, core, time, shift, 1000 * metrics.find(({ name }) => name === 'TaskDuration').value, bytes];
}

/** A visit that writes a value. */
async function writing(site, served, conditions) {
  const { context, times } = await visit(site, served, conditions, put);
  await context.close();
  return times;
}

/** Runs in the page, because a check from outside would add work. */
function watch(servers) {
  const look = () => {
    const ring = document.querySelector('kvraft-app')?.shadowRoot?.querySelector('kvraft-ring')?.shadowRoot;
    if (5 <= (ring ?? document).querySelectorAll(servers).length) console.debug('times', performance.now());
    else requestAnimationFrame(look);
  };
  requestAnimationFrame(look);
}

/** Runs in the page. Returns the times of the first paint and of the core's last byte, the sum of all layout shifts, and the bytes so far. */
function timings() {
  const observer = new PerformanceObserver(() => {});
  observer.observe({ type: 'layout-shift', buffered: true });
  return [
    performance.getEntriesByName('first-contentful-paint')[0]?.startTime,
    performance.getEntriesByType('resource').find(({ name }) => name.endsWith('.wasm'))?.responseEnd ?? 0,
    1000 * observer.takeRecords().reduce((sum, { value }) => sum + value, 0),
    performance.getEntries().reduce((sum, { encodedBodySize = 0 }) => sum + encodedBodySize, 0),
  ];
}

/** Runs in the page, too. */
async function put() {
  const until = async (holds) => {
    while (!holds()) await new Promise(requestAnimationFrame);
    return performance.now();
  };
  const app = () => document.querySelector('kvraft-app');
  const button = () => app()?.loadState === 'ready' && (app().shadowRoot.querySelector('kvraft-store-form')?.shadowRoot?.querySelector('[data-testid=store-put]') ?? undefined);
  const isWaiting = () => app().view.clients[0].waiting;
  await until(() => button() && document.getElementById('first-picture') === null);
  button().click();
  console.debug('times', await until(isWaiting), await until(() => !isWaiting()));
}
