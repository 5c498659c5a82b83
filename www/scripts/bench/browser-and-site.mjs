// What a benchmark of the built page needs: a server, a browser, and the time and memory that a page takes there.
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

/** A script for the start of a page, which `coreMebibytes` needs. */
export const NOTE_MEMORIES = `window.memories = [];
  for (const name of ['instantiate', 'instantiateStreaming']) {
    const original = WebAssembly[name];
    WebAssembly[name] = async (...given) => {
      const made = await original(...given);
      memories.push((made.instance ?? made).exports.memory);
      return made;
    };
  }`;

/**
 * The memory of all WebAssembly modules in the page's thread.
 * @param {import('@playwright/test').Page} page
 */
export async function coreMebibytes(page) {
  return Number(await page.evaluate('memories.reduce((sum, { buffer }) => sum + buffer.byteLength, 0)')) / 2 ** 20;
}

/**
 * The ms of CPU time of a page's thread, and of its longest task.
 * @param {Buffer} trace Chromium's trace of the category `toplevel`
 */
export function threadTime(trace) {
  /** @type {{ traceEvents: { name: string, pid: number, tid: number, tdur?: number, args?: { name?: string } }[] }} */
  const { traceEvents } = JSON.parse(trace.toString());
  const threads = traceEvents.filter(({ args }) => args?.name === 'CrRendererMain');
  const tasks = traceEvents
    .filter(({ name }) => name === 'ThreadControllerImpl::RunTask')
    .filter((event) => threads.some(({ pid, tid }) => pid === event.pid && tid === event.tid))
    .map(({ tdur = 0 }) => tdur / 1000);
  return { ms: tasks.reduce((sum, ms) => sum + ms, 0), longest: tasks.reduce((most, ms) => Math.max(most, ms), 0) };
}
