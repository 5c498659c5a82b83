// Runs tests/upgrades, which links the engines of earlier releases. Their sources come from the git history.
import { copyFileSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';

import { targetFolder } from '../cargo.mjs';
import { plain, root, run } from '../run.mjs';
import { libtest } from './outcome.mjs';
import { hasCommit, unpack } from './released.mjs';

/** The commit of each release that the package's manifest names. */
const ENGINES = { '0.1.3': '07e2e038', '0.1.4': 'fa72ebe4' };
const PACKAGE = join(root, 'tests', 'upgrades');

/** @returns {import('./runners.mjs').Result} */
export async function testUpgrades() {
  if (!Object.values(ENGINES).every(hasCommit)) {
    const skipped = 'this copy lacks the git history. Fetch it: git fetch --unshallow';
    return { ok: true, outcome: { passed: 0, failed: 0, failures: [], skipped } };
  }
  for (const [release, commit] of Object.entries(ENGINES)) {
    const folder = join(root, 'target', 'released', release);
    mkdirSync(folder, { recursive: true });
    await unpack(commit, ['Cargo.toml', 'core/engine'], folder);
  }
  copyFileSync(join(root, 'Cargo.lock'), join(PACKAGE, 'Cargo.lock'));
  const options = { cwd: PACKAGE, env: { CARGO_TARGET_DIR: join(targetFolder(), 'upgrades') } };
  const { ok, output } = await run('cargo', ['test', '--', '--show-output'], options);
  // The workspace's checks do not reach this package.
  const format = await run('cargo', ['fmt', '--check'], options);
  const lints = await run('cargo', ['clippy', '--all-targets', '--', '-D', 'warnings'], options);
  return { ok: ok && format.ok && lints.ok, outcome: libtest(plain(output)) };
}
