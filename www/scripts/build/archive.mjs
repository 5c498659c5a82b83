// Packs a folder as an npm package, which users install with neither Rust nor this repository.
import { copyFileSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { root, runNpm, www } from '../run.mjs';

/**
 * Gives the package in a folder its manifest with the project's version, the licences and the changelog.
 * @param {string} folder
 * @param {string} manifest the path of a package.json without a version
 */
export function describe(folder, manifest) {
  const { version } = readJson(join(www, 'package.json'));
  writeFileSync(join(folder, 'package.json'), `${JSON.stringify({ ...readJson(manifest), version }, null, 2)}\n`);
  for (const name of ['CHANGELOG.md', 'LICENSE-APACHE', 'LICENSE-MIT'])
    copyFileSync(join(root, name), join(folder, name));
}

/**
 * @param {string} folder
 * @param {string} archive its name has no version: the URL of a release contains that already, and links stay valid
 */
export async function pack(folder, archive) {
  const { name, version } = readJson(join(folder, 'package.json'));
  const { ok, output } = await runNpm(['pack', folder, '--pack-destination', dirname(archive)], { quiet: true });
  if (!ok) throw new Error(`npm could not pack ${folder}:\n${output}`);
  renameSync(join(dirname(archive), `${name}-${version}.tgz`), archive);
}

/**
 * @param {string} file
 * @returns {{ name: string, version: string }}
 */
function readJson(file) {
  return JSON.parse(readFileSync(file, 'utf8'));
}
