// Finds the tests that name their group where they are written. Vitest would load every file to filter by tags, and
// neither cargo nor Go can choose tests by the reason for which they are skipped.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { root, www } from '../run.mjs';
import { filesOf } from './exempt.mjs';

/** @param {string} path */
const read = (path) => readFileSync(path, 'utf8');

/**
 * The files of www/test with the comment `@module-tag TAG`; those without such a comment if `tag` is undefined.
 * @param {string} [tag]
 */
export function vitestFiles(tag) {
  const files = readdirSync(join(www, 'test')).flatMap((name) => (name.endsWith('.test.ts') ? `test/${name}` : []));
  return files.filter((file) => /^\/\/ @module-tag (\w+)/m.exec(read(join(www, file)))?.[1] === tag);
}

/** The tests in Rust with `#[ignore = "GROUP: reason"]`, and those with another `#[ignore]`, which have no group. */
export function ignoredRustTests() {
  const marks = /^\s*#\[ignore(?: = "(?:(\w+): )?.*")?\]\s+(?:#\[.*\]\s+)*(?:async )?fn (\w+)/gm;
  return filesOf(root, ['core/*.rs', 'tests/*.rs']).flatMap((file) => {
    // A test inside a library has no program of its own.
    const program = file.includes('/src/') ? undefined : /.*\btests\/(\w+)/.exec(file)?.[1];
    return [...read(join(root, file)).matchAll(marks)].map(([, group, name = '']) => ({ group, name, program }));
  });
}

/** The tests in tests/tap that begin with `long(t)`. */
export function longGoTests() {
  const texts = filesOf(root, ['tests/tap/*_test.go']).map((file) => read(join(root, file)));
  return texts.flatMap((text) => text.match(/(?<=^func )Test\w+(?=\(t \*testing\.T\) \{\s+long\(t\))/gm) ?? []);
}
