// Runs programs, finds them, and prints progress. Imports only node: modules, because it must work before `npm ci`.
import { AsyncLocalStorage } from 'node:async_hooks';
import { spawn, spawnSync } from 'node:child_process';
import { accessSync, constants, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';

export const www = dirname(dirname(fileURLToPath(import.meta.url)));
export const root = dirname(www);

const windows = process.platform === 'win32';

// A shell opened before rustup was installed does not have cargo's folder on its PATH.
process.env.PATH = [process.env.PATH, join(process.env.CARGO_HOME ?? join(homedir(), '.cargo'), 'bin')].join(delimiter);

// `npm --prefix www` passes its own prefix on in the environment; an npm started below would apply it a second time,
// relative to another folder.
delete process.env.npm_config_prefix;
delete process.env.npm_config_local_prefix;

// Programs whose output is piped turn their colours off; turn them on again for a terminal.
if (process.stdout.isTTY && !process.env.NO_COLOR) {
  process.env.CARGO_TERM_COLOR ??= 'always';
  process.env.FORCE_COLOR ??= '1';
}
// rustup would silently install the toolchain of rust-toolchain.toml during the first cargo command; the set-up does it
// with a message.
process.env.RUSTUP_AUTO_INSTALL ??= '0';
// Mirrors sometimes fail, and cargo gives up after three tries by default.
process.env.CARGO_NET_RETRY ??= '10';

/** The command line's options, as defined for node:util's parseArgs. An invalid one ends the program. */
export function options(known) {
  try {
    return parseArgs({ options: known }).values;
  } catch (error) {
    console.error(error.message);
    process.exit(2);
  }
}

/** Thrown when a person has to do something first; the message says what. */
export class SetupError extends Error {}

/** @type {AsyncLocalStorage<{ write: (text: string) => unknown }>} */
const collector = new AsyncLocalStorage();

/**
 * Calls `work`. All that `say` and `run` would print for that work goes to `write` instead.
 * @template Result
 * @param {(text: string) => unknown} write
 * @param {() => Result} work
 */
export function collecting(write, work) {
  return collector.run({ write }, work);
}

export function say(line) {
  (collector.getStore() ?? process.stdout).write(`${line}\n`);
}

/** A duration in words: "4 s", "2 min 47 s". */
export function spoken(ms) {
  const seconds = Math.round(ms / 1000);
  return seconds < 60 ? `${seconds} s` : `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
}

/** 1234567 as "1,234,567". */
export function grouped(number) {
  return number.toLocaleString('en-US');
}

export function plain(text) {
  return text.replace(/\u001b\[[0-9;?]*[A-Za-z]/g, '');
}

/**
 * Runs a program to its end; never throws. Prints the output as it arrives unless `quiet`, and always returns it:
 * standard output and errors in one text.
 * @param {string} program
 * @param {string[]} args
 * @param {{ cwd?: string, env?: Record<string, string>, quiet?: boolean, terminal?: boolean }} [options]
 * `terminal`: the program may ask the person at the terminal, and its output is not returned
 * @returns {Promise<{ ok: boolean, output: string }>}
 */
export function run(program, args, { cwd = root, env = {}, quiet = false, terminal = false } = {}) {
  return new Promise((resolve) => {
    let output = '';
    const collected = collector.getStore();
    const child = spawn(program, args, {
      cwd,
      env: { ...process.env, ...env },
      stdio: terminal ? 'inherit' : ['ignore', 'pipe', 'pipe'],
    });
    for (const [from, to] of [
      [child.stdout, collected ?? process.stdout],
      [child.stderr, collected ?? process.stderr],
    ]) {
      if (from === null) continue;
      from.setEncoding('utf8');
      from.on('data', (text) => {
        output += text;
        if (!quiet) to.write(text);
      });
    }
    child.on('error', (error) => {
      const line = `${program}: ${error.message}\n`;
      if (!quiet) (collected ?? process.stderr).write(line);
      resolve({ ok: false, output: output + line });
    });
    child.on('close', (code) => resolve({ ok: code === 0, output }));
  });
}

/**
 * Runs a program quietly. If it fails, tries again after a pause; at last throws a SetupError with its last lines.
 * @param {string} program
 * @param {string[]} args
 * @param {{ cwd?: string, env?: Record<string, string>, tries?: number, terminal?: boolean }} [options]
 */
export async function must(program, args, { tries = 1, ...options } = {}) {
  if (!which(program)) throw new SetupError(`${program} is missing.`);
  for (let left = tries; ; left -= 1) {
    const { ok, output } = await run(program, args, { quiet: true, ...options });
    if (ok) return output;
    const command = [program, ...args].join(' ');
    if (left <= 1) {
      const tail = plain(output).trimEnd().split('\n').slice(-25).join('\n');
      throw new SetupError(`${tail}\n\nThis failed: ${command}`);
    }
    say(`        failed, trying again in 10 s: ${command}`);
    await pause(10_000);
  }
}

/** Runs the program of an npm package by its file: without a shell or a `.cmd`, so that all systems behave alike. */
export function runNode(file, args, options = {}) {
  return run(process.execPath, [join(www, 'node_modules', file), ...args], { cwd: www, ...options });
}

/** Runs the npm that started this script, by its file, so that all systems behave alike. */
export function runNpm(args, options = {}) {
  const npm = process.env.npm_execpath;
  const [program, first] = npm?.endsWith('npm-cli.js') ? [process.execPath, [npm]] : ['npm', []];
  return run(program, [...first, ...args], options);
}

/** The trimmed output of a quick program; undefined if it is missing or fails. */
export function ask(program, args) {
  const result = spawnSync(program, args, { cwd: root, encoding: 'utf8', timeout: 60_000 });
  return result.status === 0 ? result.stdout.trim() : undefined;
}

/** The path of a program on PATH, or undefined. An absolute path is only checked. */
export function which(name) {
  const folders = /[\\/]/.test(name) ? [''] : (process.env.PATH ?? '').split(delimiter);
  for (const folder of folders) {
    for (const ending of windows ? ['.exe', '.cmd', ''] : ['']) {
      const path = folder ? join(folder, name + ending) : name + ending;
      try {
        if (!statSync(path).isFile()) continue;
        accessSync(path, constants.X_OK);
        return path;
      } catch {
        // not here
      }
    }
  }
  return undefined;
}
