// node www/scripts/bench/bench-check.mjs [--stages=vote,snapshots] [--site=www/dist]
// Prints the time from pressing Check to the verdict, with our solution of each stage, in the built page in Chromium.
import { join } from 'node:path';

import { runnerImport } from 'vite';

import { options, root, say } from '../run.mjs';
import { launch, serve } from './browser-and-site.mjs';

const ROUNDS = 5;

const given = /** @type {{ stages: string, site?: string }} */ (
  options({ stages: { type: 'string', default: 'vote,commit,restart,snapshots,hunt' }, site: { type: 'string' } })
);
/** @type {{ module: { solution(stage: string): string } }} */
const { module } = await runnerImport(join(root, 'tests', 'stages', 'solution.ts'));
const [browser, { server, site }] = [await launch('chromium'), await serve(given.site)];
try {
  for (const stage of given.stages.split(',')) {
    const times = [];
    for (let round = 0; round < ROUNDS; round++) times.push(await timeOf(stage));
    times.sort((one, other) => one - other);
    say(`| ${stage} | ${times[ROUNDS >> 1]} ms (${times[0]} to ${times.at(-1)}) |`);
  }
} finally {
  await browser.close();
  server.kill();
}

/** @param {string} stage */
async function timeOf(stage) {
  const page = await browser.newPage();
  await page.goto(`${site}?lang=en#build&stage=${stage}`);
  const editor = page.locator('.cm-content').first();
  await editor.press('Control+a');
  await page.keyboard.insertText(module.solution(stage));
  await page.waitForLoadState('networkidle');
  const began = performance.now();
  await editor.press('Control+Enter');
  const verdict = page.getByTestId('check-verdict').locator('h3').first();
  const text = await verdict.textContent({ timeout: 120_000 });
  const time = Math.round(performance.now() - began);
  await page.close();
  if (!text?.includes('✓')) throw new Error(`Our solution of ${stage} has got the verdict: ${text}`);
  return time;
}
