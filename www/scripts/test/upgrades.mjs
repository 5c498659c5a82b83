// Runs tests/upgrades, which links the crates of the last release beside today's.
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';

import { programIn, targetFolder } from '../cargo.mjs';
import { plain, root, run } from '../run.mjs';
import { libtest } from './outcome.mjs';
import { unpackRelease } from './released.mjs';
import { ignoredTests } from './runners.mjs';

const PACKAGE = join(root, 'tests', 'upgrades');

/** The options of `run` for cargo in that package. */
export const inUpgrades = () => ({ cwd: PACKAGE, env: { CARGO_TARGET_DIR: targetFolder() } });

/** @returns {import('./runners.mjs').Result} */
export async function testUpgrades() {
  await unpackRelease();
  copyFileSync(join(root, 'Cargo.lock'), join(PACKAGE, 'Cargo.lock'));
  const options = inUpgrades();
  const { ok, output } = await run('cargo', ['test', '--lib', '--', '--show-output'], options);
  // The workspace's checks do not reach this package.
  const format = await run('cargo', ['fmt', '--check'], options);
  const lints = await run(
    'cargo',
    ['clippy', '--lib', '--bins', '--tests', '--benches', '--', '-D', 'warnings'],
    options,
  );
  const program = await run('cargo', ['build'], options);
  return { ok: ok && format.ok && lints.ok && program.ok, outcome: libtest(plain(output)) };
}

/** Real servers of `kvraft-lab` beside those of the last release, which `testUpgrades` has built. */
export function testEarlierServers() {
  return ignoredTests('upgrades', { KVRAFT_EARLIER: programIn(join(targetFolder(), 'debug'), 'kvraft-last-release') });
}
