// node www/scripts/test/features.mjs
// Checks that the core can be used in parts: each sensible set of features compiles without warnings, and its reference
// has no broken links. The step functions alone pass their tests and the example in the crate's documentation.
import { pathToFileURL } from 'node:url';

import { libtest } from './outcome.mjs';
import { plain, run } from '../run.mjs';

// The steps for the whole workspace check the core with all features.
const SETS = ['', 'serde', 'lab', 'json'];

/** The result as a step of the test command: whether everything passed, and the output of the tests. */
export async function checkFeatures() {
  for (const features of SETS) {
    const set = ['--package', 'kvraft-core', '--lib', '--no-default-features', '--features', features];
    const compiled = await run('cargo', ['clippy', ...set, '--', '-D', 'warnings']);
    if (!compiled.ok) return compiled;
    const documented = await run('cargo', ['doc', '--no-deps', ...set], { env: { RUSTDOCFLAGS: '-D warnings' } });
    if (!documented.ok) return documented;
  }
  // These tests run for less time than optimising them would take.
  const quickly = ['--config', 'profile.dev.package.kvraft-core.opt-level=0'];
  const tested = await run('cargo', ['test', ...quickly, '--package', 'kvraft-core', '--no-default-features', '--no-fail-fast']);
  return { ...tested, outcome: libtest(plain(tested.output)) };
}

if (import.meta.url === pathToFileURL(process.argv[1]).href) {
  process.exitCode = (await checkFeatures()).ok ? 0 : 1;
}
