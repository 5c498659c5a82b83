// What a benchmark of the built page starts: a server, and a browser.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';

import { chromium, firefox } from '@playwright/test';

import { CHROMIUM_ARGS, findChromium, findFirefox } from '../browser.mjs';
import { www } from '../run.mjs';

/** Serves a build. The caller stops the server. */
export async function serve(folder = join(www, 'dist'), { gzip = false } = {}) {
  const flags = ['--port=0', `--folder=${folder}`, ...(gzip ? ['--gzip'] : [])];
  const server = spawn(process.execPath, [join(www, 'scripts', 'serve.mjs'), ...flags], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  return { server, site: String(await once(server.stdout, 'data')).trim() };
}

/** @param {string} name */
export function launch(name) {
  if (!['chromium', 'firefox'].includes(name)) throw new Error('--browser is chromium or firefox.');
  const executablePath = name === 'firefox' ? findFirefox() : findChromium();
  if (executablePath === undefined) throw new Error(`Install ${name}: it was not found.`);
  return name === 'firefox'
    ? firefox.launch({ channel: 'moz-firefox', executablePath })
    : chromium.launch({ executablePath, args: [...CHROMIUM_ARGS, '--disable-gpu'] });
}
