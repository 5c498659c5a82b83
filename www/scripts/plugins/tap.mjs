// node www/scripts/plugins/tap.mjs > kvraft-tap.go
// The tap as the one file that a student downloads. Every build of the page has it.
import { execFileSync } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { remove } from '../files.mjs';
import { root } from '../run.mjs';

const sources = join(root, 'core', 'cli', 'tap');
const NAME = 'kvraft-tap.go';

/**
 * The text of kvraft-tap.go, from the code that also joins it for `kvraft-lab tap`. That code alone compiles in a
 * second; the command would take minutes.
 * @param {string} folder the sources in Go
 * @returns {string}
 */
export function joinTap(folder = sources) {
  const scratch = mkdtempSync(join(tmpdir(), 'kvraft-join-'));
  const program = join(scratch, 'join.exe');
  try {
    execFileSync('rustc', ['--edition=2024', join(sources, 'join.rs'), '-o', program], { cwd: root, stdio: 'pipe' });
    return execFileSync(program, [folder], { encoding: 'utf8', stdio: 'pipe', maxBuffer: Infinity });
  } finally {
    remove(scratch);
  }
}

/** @returns {import('vite').Plugin} */
export function tap() {
  return {
    name: 'tap',
    generateBundle() {
      this.emitFile({ type: 'asset', fileName: NAME, source: joinTap() });
    },
    configureServer(server) {
      server.middlewares.use(`/${NAME}`, (_, response) =>
        response.setHeader('content-type', 'text/plain; charset=utf-8').end(joinTap()),
      );
    },
  };
}

if (process.argv[1] === fileURLToPath(import.meta.url)) process.stdout.write(joinTap());
