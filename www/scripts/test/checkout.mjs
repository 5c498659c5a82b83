// Runs the README's first two commands in a new clone of HEAD. The clone has the defaults of Git for Windows, and its path
// has a space and Chinese letters. Changes that are not committed are not tested.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { remove } from '../files.mjs';
import { must, plain, root, say, SetupError } from '../run.mjs';
import { shellBlocks } from './readme.mjs';

const windows = process.platform === 'win32';
/** The page, a script that Vite compiles, and a file for which the server runs the core. Each has this type. */
const SERVED = { '': 'html', 'src/main.ts': 'javascript', 'scenarios/strips.json': 'json' };
/** Ends a command that hangs, in milliseconds. */
const LIMIT = 30 * 60_000;

/** Throws if a command fails. */
export async function tryCheckout() {
  const { start, test } = firstCommands();
  const folder = realpathSync.native(mkdtempSync(join(tmpdir(), 'kvraft-')));
  try {
    const clone = await cloneInto(folder);
    await tryStart(start, clone);
    await tryToEnd(test, clone);
  } finally {
    remove(folder);
  }
}

/** The two lines without their comments, which the shell of Windows does not know. */
export function firstCommands() {
  const [lines = []] = shellBlocks('README.md', 'Run it');
  const [start, test] = lines.map((line) => line.replace(/\s+#.*/, ''));
  if (!start?.endsWith(' start') || !test?.endsWith(' test')) {
    throw new SetupError('"Run it" in README.md does not begin with the commands `start` and `test`.');
  }
  return { start, test };
}

/**
 * @param {string} folder
 * @returns {Promise<string>} the path of the clone
 */
export async function cloneInto(folder) {
  const clone = join(folder, 'My 课程');
  await must('git', ['clone', '--config=core.autocrlf=true', '--config=core.symlinks=false', root, clone]);
  return clone;
}

/**
 * Runs a line until it prints a URL, fetches the page from there, and stops the line.
 * @param {string} line
 * @param {string} clone
 */
export async function tryStart(line, clone) {
  const { child, ended, stop } = begin(line, clone);
  try {
    /** @type {string | undefined} */
    const url = await new Promise((resolve, reject) => {
      let output = '';
      child.stdout.on('data', (text) => {
        output += text;
        const [found] = /http:\/\/localhost:\d+\//.exec(plain(output)) ?? [];
        if (found !== undefined) resolve(found);
      });
      ended.then(() => resolve(undefined), reject);
    });
    if (url === undefined) throw new SetupError(`This ended before it served the page: ${line}`);
    for (const [path, type] of Object.entries(SERVED)) {
      const response = await fetch(url + path);
      await response.arrayBuffer();
      const got = response.headers.get('content-type');
      if (!response.ok || !got?.includes(type)) {
        throw new SetupError(`${url}${path} has status ${response.status} and type ${got}; expected 200 and ${type}.`);
      }
    }
  } finally {
    stop();
    await ended;
  }
}

/**
 * @param {string} line must succeed
 * @param {string} clone
 */
export async function tryToEnd(line, clone) {
  const [code] = await begin(line, clone).ended;
  if (code !== 0) throw new SetupError(`This failed: ${line}`);
}

/**
 * Starts a line in the system's shell, and prints its output. `stop` also ends all that the line has started.
 * @param {string} line
 * @param {string} clone
 */
function begin(line, clone) {
  say(`$ ${line}`);
  // In a shared target folder, cargo would replace our test programs by programs that read the files of the clone.
  const env = { ...process.env, CARGO_TARGET_DIR: join(clone, 'target') };
  const child = spawn(line, { cwd: clone, env, shell: true, detached: !windows, stdio: ['ignore', 'pipe', 'pipe'] });
  child.stdout.pipe(process.stdout);
  child.stderr.pipe(process.stderr);
  const stop = () => {
    if (child.pid === undefined || child.exitCode !== null || child.signalCode !== null) return;
    if (windows) spawnSync('taskkill', ['/pid', String(child.pid), '/t', '/f']);
    else process.kill(-child.pid);
  };
  const timer = setTimeout(stop, LIMIT);
  // The line has its own process group, which Ctrl+C does not reach.
  process.on('SIGINT', stop).on('SIGTERM', stop);
  const ended = once(child, 'close').finally(() => {
    clearTimeout(timer);
    process.off('SIGINT', stop).off('SIGTERM', stop);
  });
  return { child, ended, stop };
}
