// Runs tests/upgrades, which links the engines of earlier releases. Their sources come from the git history.
import { copyFileSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';

import { programIn, targetFolder } from '../cargo.mjs';
import { plain, root, run } from '../run.mjs';
import { libtest } from './outcome.mjs';
import { ENGINES, unpack } from './released.mjs';
import { ignoredTests } from './runners.mjs';

const PACKAGE = join(root, 'tests', 'upgrades');

/** @returns {import('./runners.mjs').Result} */
export async function testUpgrades() {
  for (const [release, commit] of Object.entries(ENGINES)) {
    const folder = join(root, 'target', 'released', release);
    mkdirSync(folder, { recursive: true });
    await unpack(commit, ['Cargo.toml', 'core'], folder);
  }
  copyFileSync(join(root, 'Cargo.lock'), join(PACKAGE, 'Cargo.lock'));
  const options = { cwd: PACKAGE, env: { CARGO_TARGET_DIR: targetFolder() } };
  const { ok, output } = await run('cargo', ['test', '--', '--show-output'], options);
  // The workspace's checks do not reach this package.
  const format = await run('cargo', ['fmt', '--check'], options);
  const lints = await run('cargo', ['clippy', '--all-targets', '--', '-D', 'warnings'], options);
  const program = await run('cargo', ['build'], options);
  return { ok: ok && format.ok && lints.ok && program.ok, outcome: libtest(plain(output)) };
}

/** Real servers of `kvraft-lab` beside those of the last release, which `testUpgrades` has built. */
export function testEarlierServers() {
  return ignoredTests('upgrades', { KVRAFT_EARLIER: programIn(join(targetFolder(), 'debug'), 'kvraft-last-release') });
}
