// A label is a program, a run of it, the kind of the explanation that is
// scored, and the right places, such as "raft.go:12". In a file of labels, paths are relative to that file.
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, relative, resolve } from 'node:path';

/** @typedef {Record<'name' | 'layer' | 'folder' | 'trace' | 'kind', string> & { right: string[] }} Label */

/**
 * @param {typeof relative} convert
 * @param {string} file
 * @returns {(label: Label) => Label}
 */
const withPaths = (convert, file) => (label) => ({
  ...label,
  folder: convert(dirname(file), label.folder),
  trace: convert(dirname(file), label.trace),
});

/** @type {(file: string) => Label[]} */
export const readLabels = (file) => JSON.parse(readFileSync(file, 'utf8')).map(withPaths(resolve, file));

/**
 * Of two labels with one name, the later stays.
 * @param {string} file
 * @param {Label[]} labels
 */
export function writeLabels(file, labels) {
  const latest = [...new Map(labels.map((label) => [label.name, label])).values()];
  writeFileSync(file, JSON.stringify(latest.map(withPaths(relative, file)), null, 1));
}

/**
 * The lines that the fix changes, indents or deletes, and the neighbours of what it inserts, within their paragraph.
 * @param {string} wrong
 * @param {string} fixed
 */
export function rightLines(wrong, fixed) {
  const lines = ['', ...readFileSync(wrong, 'utf8').split('\n')];
  /** @param {number} line */
  const isCode = (line) => /\w/.test(lines[line] ?? '') && !lines[line]?.includes('fmt.Print');
  /** @type {(line: number, step: number) => number} */
  const nearest = (line, step) => (!lines[line] || isCode(line) ? line : nearest(line + step, step));
  const { stdout } = spawnSync('git', ['diff', '--no-index', '--no-color', '-U0', wrong, fixed], { encoding: 'utf8' });
  const right = [...stdout.matchAll(/^@@ -(\d+),?(\d*)/gm)].flatMap((hunk) => {
    const [first, length] = [Number(hunk[1]), Number(hunk[2] || 1)];
    return length === 0 ? [nearest(first, -1), nearest(first + 1, 1)] : Array.from({ length }, (_, i) => first + i);
  });
  return [...new Set(right)].filter(isCode).map((line) => `${basename(wrong)}:${line}`);
}
