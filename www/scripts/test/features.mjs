// node www/scripts/test/features.mjs
// Checks that the core can be used in parts: each sensible set of features compiles without warnings, and its reference
// has no broken links. The engine alone passes its tests.
import { pathToFileURL } from 'node:url';

import { libtest } from './outcome.mjs';
import { plain, run } from '../run.mjs';

// Each set, with the inner crates that it changes. The steps for the whole workspace check them with all features.
const SETS = [
  ['', ['engine']],
  ['serde', ['engine']],
  ['lab', ['engine', 'sim', 'debugger']],
  ['json', []],
];

/** The result as a step of the test command: whether everything passed, and the output of the tests. */
export async function checkFeatures() {
  for (const [features, inner] of SETS) {
    const packages = ['core', ...inner].map((name) => `--package=kvraft-${name}`);
    const set = [...packages, '--lib', '--no-default-features', '--features', features];
    const compiled = await run('cargo', ['clippy', ...set, '--', '-D', 'warnings']);
    if (!compiled.ok) return compiled;
    const documented = await run('cargo', ['doc', '--no-deps', ...set], { env: { RUSTDOCFLAGS: '-D warnings' } });
    if (!documented.ok) return documented;
  }
  // Without its command, the store is compiled without a parser of arguments, a line editor and HTTP.
  const store = await run('cargo', ['clippy', '--package=kvraft-store', '--lib', '--no-default-features', '--', '-D', 'warnings']);
  if (!store.ok) return store;
  // These tests run for less time than optimising them would take.
  const quickly = ['--config', 'profile.dev.package.kvraft-engine.opt-level=0'];
  const tested = await run('cargo', ['test', ...quickly, '--package', 'kvraft-engine', '--no-fail-fast']);
  return { ...tested, outcome: libtest(plain(tested.output)) };
}

if (import.meta.url === pathToFileURL(process.argv[1]).href) {
  process.exitCode = (await checkFeatures()).ok ? 0 : 1;
}
