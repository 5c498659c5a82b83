// node scripts/bench/lighthouse.mjs [--path=?lang=en] [--keep=FOLDER] [--folder=ANOTHER_BUILD]
// Runs Lighthouse on www/dist, as a phone and as a desktop, with the compression of public hosts. Run it by hand after
// `npm run build`: npx fetches Lighthouse, which is not a dependency. Fails if a score is below BARS.
import { mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { CHROMIUM_ARGS, findChromium } from '../browser.mjs';
import { options, run, say, www } from '../run.mjs';
import { serve } from './browser-and-site.mjs';

const LIGHTHOUSE = 'lighthouse@12.8.2';
/** The score for performance depends on the machine, so it has no bar. */
const BARS = { performance: 0, accessibility: 100, 'best-practices': 100, seo: 100 };

const { path, keep, folder } = options({
  path: { type: 'string', default: '' },
  folder: { type: 'string', default: join(www, 'dist') },
  keep: { type: 'string', default: mkdtempSync(join(tmpdir(), 'kvraft-lighthouse-')) },
});

const { server, site } = await serve(folder, { gzip: true });
let ok = true;
try {
  for (const form of ['mobile', 'desktop']) ok = (await audit(form, site + path)) && ok;
} finally {
  server.kill();
}
say(`The reports are in ${keep}.`);
process.exitCode = ok ? 0 : 1;

async function audit(form, url) {
  const file = join(keep, form);
  const { ok: ran } = await run('npx', [
    '--yes',
    LIGHTHOUSE,
    url,
    ...(form === 'desktop' ? ['--preset=desktop'] : []),
    '--throttling-method=devtools',
    `--only-categories=${Object.keys(BARS).join(',')}`,
    '--output=json',
    '--output=html',
    `--output-path=${file}`,
    `--chrome-flags=--headless=new ${CHROMIUM_ARGS.join(' ')}`,
    '--quiet',
  ], { env: { CHROME_PATH: findChromium() ?? '' } });
  if (!ran) return false;
  const report = JSON.parse(readFileSync(`${file}.report.json`, 'utf8'));
  const scores = Object.keys(BARS).map((id) => [id, Math.round(report.categories[id].score * 100)]);
  const figures = ['first-contentful-paint', 'largest-contentful-paint', 'total-blocking-time', 'cumulative-layout-shift', 'speed-index'];
  say(`${form}: ${scores.map(([id, score]) => `${id} ${score}`).join(', ')}`);
  say(`  ${figures.map((id) => `${id} ${report.audits[id].displayValue}`).join(', ')}`);
  for (const { id, title, score, scoreDisplayMode } of Object.values(report.audits)) {
    if (scoreDisplayMode === 'binary' && score !== 1) say(`  not passed: ${id} (${title})`);
  }
  return scores.every(([id, score]) => score >= BARS[id]);
}
