// Finds the tests that name their group where they are written. Vitest would load every file to filter by tags, and
// neither cargo nor Go can choose tests by the reason for which they are skipped.
import { readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';

import { testTargets } from '../cargo.mjs';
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
  // The program `cli` begins in `cli.rs` or `cli/main.rs`, and has the files of `cli/`. A test in a library has no program.
  const programs = testTargets().map(({ name, src_path }) => ({ name, stem: src_path.replace(/(.main)?\.rs$/, '') }));
  return filesOf(root, ['core/*.rs', 'tests/*.rs']).flatMap((file) => {
    const path = join(root, file);
    const program = programs.find(({ stem }) => path === `${stem}.rs` || path.startsWith(stem + sep))?.name;
    return [...read(path).matchAll(marks)].map(([, group, name = '']) => ({ group, name, program }));
  });
}

/** The tests in tests/tap that begin with `long(t)`. */
export function longGoTests() {
  const texts = filesOf(root, ['tests/tap/*_test.go']).map((file) => read(join(root, file)));
  return texts.flatMap((text) => text.match(/(?<=^func )Test\w+(?=\(t \*testing\.T\) \{\s+long\(t\))/gm) ?? []);
}
