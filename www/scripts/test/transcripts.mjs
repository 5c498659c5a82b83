// node www/scripts/test/transcripts.mjs [PAGE.md…]
// Runs the console blocks of the manual with the `kvraft-lab` of the PATH, and compares their output.
// "Output and pictures" in .github/WRITING.md says how to write them.
import { spawn } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative, resolve } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';

import { copy } from '../files.mjs';
import { root, say, spoken, www } from '../run.mjs';
import { difference, transcriptOf } from './transcript.mjs';

/** @import { Command, File } from './transcript.mjs' */

/** The parts of the repository that a page may use. */
const SAMPLES = [
  'tests/tap/lab',
  'tests/programs',
  'core/cli/starters',
  'core/cli/recipes',
  'Cargo.toml',
  'core/engine',
  'core/replica',
];
/** After this time, a command counts as hanging. The first hunt compiles Go's library. */
const LIMIT_MS = 300_000;

const allPages = () =>
  ['en', 'zh-CN'].flatMap((language) => {
    const folder = join(www, 'docs', language);
    return readdirSync(folder).map((name) => join(folder, name));
  });

/**
 * Each page counts as one test.
 * @param {Record<string, string>} env
 * @param {string[]} pages
 */
export async function checkTranscripts(env, pages = allPages()) {
  /** A translation with the same commands and output is not run again. */
  const seen = new Set([JSON.stringify([])]);
  const outcome = { passed: 0, failed: 0, failures: /** @type {string[]} */ ([]) };
  for (const page of pages) {
    const steps = transcriptOf(readFileSync(page, 'utf8'));
    if (seen.has(JSON.stringify(steps))) continue;
    seen.add(JSON.stringify(steps));
    const [name, began] = [relative(root, page), Date.now()];
    const faults = await faultsOf(steps, env);
    say(`${faults.length === 0 ? 'ok' : 'FAILED'} ${name} (${spoken(Date.now() - began)})`);
    for (const { summary, printed } of faults) say(`${summary}\n    The command printed:\n${printed}`);
    outcome[faults.length === 0 ? 'passed' : 'failed'] += 1;
    outcome.failures.push(...faults.map(({ summary }) => `${name}: ${summary}`));
  }
  return { ok: outcome.failed === 0, outcome };
}

/**
 * @param {(File | Command)[]} steps
 * @param {Record<string, string>} env
 */
async function faultsOf(steps, env) {
  const shell = new Shell(env);
  const faults = [];
  try {
    for (const step of steps) {
      if (step.kind === 'file') {
        await shell.write(step);
        continue;
      }
      const printed = await shell.run(step);
      const fault = difference(step.shown, printed);
      if (fault !== undefined) faults.push({ summary: `$ ${step.command}\n    ${fault}`, printed });
    }
  } finally {
    await shell.close();
  }
  return faults;
}

/** One bash in a new folder, so that `cd`, variables and `$?` last from one command to the next. */
class Shell {
  #top = mkdtempSync(join(tmpdir(), 'kvraft-manual-'));
  #count = 0;
  #bash;

  /** @param {Record<string, string>} env */
  constructor(env) {
    const cwd = join(this.#top, 'kvraft-lab');
    for (const folder of SAMPLES) copy(join(root, folder), join(cwd, folder));
    this.#bash = spawn('bash', [], {
      cwd,
      env: { ...process.env, ...env, NO_COLOR: '1', FORCE_COLOR: undefined },
      stdio: ['pipe', 'ignore', 'inherit'],
      detached: true, // its own process group, which `close` ends
    });
  }

  /** @param {File} file */
  async write({ name, text }) {
    const folder = await this.run({ command: 'pwd', shown: [], keepsRunning: false });
    const path = resolve(folder.trim(), name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
  }

  /**
   * What a command prints until it ends, or until it has printed the shown lines if it keeps running.
   * @param {Omit<Command, 'kind'>} step
   */
  async run({ command, shown, keepsRunning }) {
    const output = join(this.#top, `${(this.#count += 1)}.txt`);
    const ended = `${output}.ended`;
    writeFileSync(output, '');
    const line = `{ ${command}\n} </dev/null >>'${output}' 2>&1; last=$?; : >'${ended}'; (exit $last)`;
    this.#bash.stdin.write(keepsRunning ? `{ ${line}; } &\n` : `${line}\n`);
    const printed = () => readFileSync(output, 'utf8');
    const isDone = () => existsSync(ended) || (keepsRunning && difference(shown, printed()) === undefined);
    const deadline = Date.now() + (keepsRunning ? LIMIT_MS / 10 : LIMIT_MS);
    while (!isDone()) {
      if (Date.now() > deadline || this.#bash.exitCode !== null) return `${printed()}\n(The command did not end.)`;
      await pause(20);
    }
    return printed();
  }

  /** Waits until all that was started has ended, because the next page may need the same ports. */
  async close() {
    const signal = (/** @type {NodeJS.Signals | 0} */ name) => {
      try {
        return process.kill(-Number(this.#bash.pid), name);
      } catch {
        return false; // the group is empty
      }
    };
    signal('SIGTERM');
    for (let tries = 0; tries < 100 && signal(0); tries++) await pause(100);
    signal('SIGKILL');
    rmSync(this.#top, { recursive: true, force: true, maxRetries: 5 });
  }
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const pages = process.argv.slice(2).map((page) => resolve(page));
  const { ok } = await checkTranscripts({}, pages.length > 0 ? pages : undefined);
  process.exitCode = ok ? 0 : 1;
}
