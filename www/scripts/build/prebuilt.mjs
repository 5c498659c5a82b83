// node scripts/build/prebuilt.mjs --target x86_64-unknown-linux-musl
// Compiles the command for a target that this machine can run, tries it, and packs it into target/prebuilt for a
// release. The archive and the folder in it have the names that cargo-binstall tries first.
import { copyFileSync, mkdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { remove } from '../files.mjs';
import { must, options, root, say, SetupError, www } from '../run.mjs';
import { tryCluster } from '../test/real-cluster.mjs';
import { SITE } from './site-url.mjs';

/**
 * @param {string} target
 * @returns {Promise<string>} the path of the program
 */
async function compile(target) {
  const args = ['build', '--profile=fast', '--locked', '--package', 'kvraft-lab', '--target', target];
  // The help names the site. On Windows the C runtime is linked in, because not every machine has it.
  const env = { KVRAFT_SITE: SITE, ...(target.endsWith('-msvc') && { RUSTFLAGS: '-Ctarget-feature=+crt-static' }) };
  const output = await must('cargo', [...args, '--message-format=json-render-diagnostics'], { env });
  const quoted = /"executable":("[^"]*kvraft-lab(?:\.exe)?")/.exec(output)?.[1];
  if (quoted === undefined) throw new SetupError(`cargo has built no program kvraft-lab for ${target}.`);
  return JSON.parse(quoted);
}

/**
 * Packs a program, if it has the version of the release and plays a scenario.
 * @param {{ program: string, target: string, version: string, out: string }} what
 * @returns {Promise<string>} the path of the archive
 */
export async function pack({ program, target, version, out }) {
  const told = (await must(program, ['--version'])).trim();
  if (told !== `kvraft-lab ${version}`) {
    throw new SetupError(`The command is ${told}, and the page ${version}: give both the same version.`);
  }
  await must(program, ['run', 'figure-8']);
  const name = `kvraft-lab-${target}-v${version}`;
  mkdirSync(join(out, name), { recursive: true });
  for (const file of [program, join(root, 'LICENSE-APACHE'), join(root, 'LICENSE-MIT')]) {
    copyFileSync(file, join(out, name, basename(file)));
  }
  // Relative paths, because GNU tar takes `C:` for a host. The variable keeps macOS from adding files of its own.
  await must('tar', ['-czf', `${name}.tgz`, name], { cwd: out, env: { COPYFILE_DISABLE: '1' } });
  remove(join(out, name));
  return join(out, `${name}.tgz`);
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const { target } = /** @type {{ target?: string }} */ (options({ target: { type: 'string' } }));
  const { version } = JSON.parse(readFileSync(join(www, 'package.json'), 'utf8'));
  try {
    if (target === undefined) throw new SetupError('prebuilt.mjs needs --target, such as x86_64-unknown-linux-musl');
    const program = await compile(target);
    await tryCluster(program);
    say(await pack({ program, target, version, out: join(root, 'target', 'prebuilt') }));
  } catch (error) {
    if (!(error instanceof SetupError)) throw error;
    console.error(error.message);
    process.exit(1);
  }
}
