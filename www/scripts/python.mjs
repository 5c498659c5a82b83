// Installs the Python packages of a folder in a virtual environment beside its requirements.txt.
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { remove } from './files.mjs';
import { installPackages } from './apt.mjs';
import { ask, must, run, say, SetupError, spoken } from './run.mjs';

const windows = process.platform === 'win32';

/** Returns the programs of a folder's environment. Creates the environment if it is missing or outdated. */
export async function pythonOf(folder) {
  const wanted = createHash('sha256').update(readFileSync(join(folder, 'requirements.txt'))).digest('hex');
  const venv = join(folder, '.venv');
  const stamp = join(venv, '.kvraft-installed');
  const program = (name) => join(venv, windows ? 'Scripts' : 'bin', windows ? `${name}.exe` : name);
  if (existsSync(stamp) && readFileSync(stamp, 'utf8') === wanted) return program;
  const began = Date.now();
  say(`Set-up: Python packages of ${folder} (under a minute) …`);
  remove(venv);
  await make(venv);
  const { ok, output } = await install(program, join(folder, 'requirements.txt'));
  if (!ok) throw new SetupError(`${output.trimEnd().split('\n').slice(-15).join('\n')}\n\npip could not install ${folder}/requirements.txt`);
  writeFileSync(stamp, wanted);
  say(`        done in ${spoken(Date.now() - began)}`);
  return program;
}

/** Uses uv, which is ten times as fast as pip; or pip, where uv does not run or fails. */
async function install(program, list) {
  const pip = ['-m', 'pip', '--disable-pip-version-check', 'install', '--quiet', '--timeout', '30', '--retries', '3'];
  const { ok } = await run(program('python'), [...pip, 'uv'], { quiet: true });
  if (ok) {
    // uv does not read pip's settings; a mirror configured there is much faster than the default index.
    const mirror = ask(program('python'), ['-m', 'pip', 'config', 'get', 'global.index-url']) ?? process.env.PIP_INDEX_URL;
    const env = mirror ? { UV_DEFAULT_INDEX: mirror } : {};
    const done = await run(program('uv'), ['pip', 'install', '--quiet', '--python', program('python'), '-r', list], { env, quiet: true });
    if (done.ok) return done;
  }
  return run(program('python'), [...pip, '--no-compile', '-r', list], { quiet: true });
}

async function make(venv) {
  const python = ['python3', 'python'].find((name) => fits(ask(name, ['--version'])));
  if (python === undefined) {
    throw new SetupError('The sample notes and the tests with Go need Python ≥ 3.11. Without it: npm --prefix www test');
  }
  if ((await run(python, ['-m', 'venv', venv], { quiet: true })).ok) return;
  // Debian and Ubuntu package half of the venv module separately.
  await installPackages(['python3-venv'], `${python} can make no virtual environment (Debian: apt-get install python3-venv).`);
  await must(python, ['-m', 'venv', venv]);
}

function fits(version) {
  const [, major = 0, minor = 0] = version?.match(/(\d+)\.(\d+)/)?.map(Number) ?? [];
  return major > 3 || (major === 3 && minor >= 11);
}
