/** A teacher's folder of notes, with the element's files in `kvraft`. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

import { test } from './notes.ts';

const ARCHIVE = fileURLToPath(new URL('../../www/dist/kvraft-lab.tgz', import.meta.url));

export const SCRIPT = '<script defer src="kvraft/kvraft-lab.auto.js"></script>';
export const READY = 'kvraft-lab .root[data-state=ready]';

export const htmlBlock = (text: string): string => `<pre><code class="language-kvraft">${text}</code></pre>`;

/** The files keep the archive's date, which npm sets to 1985 in each release. */
export function notesFolder(): string {
  const folder = test.info().outputPath('my notes');
  mkdirSync(join(folder, 'kvraft'), { recursive: true });
  execFileSync('tar', ['-xzf', ARCHIVE, '--strip-components=1'], { cwd: join(folder, 'kvraft') });
  return folder;
}

/** Returns the page's `file:` URL. */
export function writePage(folder: string, name: string, content: string | Uint8Array): string {
  writeFileSync(join(folder, name), content);
  return pathToFileURL(join(folder, name)).href;
}
