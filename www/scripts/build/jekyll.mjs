// Many course sites are made by Jekyll, and GitHub Pages runs it on a branch by default. Jekyll leaves out some names
// and converts some files, so the build has neither.
import { readdirSync, readFileSync, renameSync, statSync } from 'node:fs';
import { join, sep } from 'node:path';

const LEFT_OUT = /(^|\/)([_.#~][^/]*|[^/]*~|vendor|node_modules|gemfiles|Gemfile(\.lock)?)$/;
/** GitHub Pages converts these also without front matter. */
const MARKDOWN = /\.(md|markdown|mkd|mkdn|mkdown)$/i;
const FRONT_MATTER = /^---\s*\n/;

/**
 * The files and folders below a folder, with forward slashes.
 * @param {string} folder
 */
function pathsBelow(folder) {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((path) => path.split(sep).join('/'));
}

/**
 * The files and folders that Jekyll would not copy as they are.
 * @param {string} folder
 */
export function changedByJekyll(folder) {
  return pathsBelow(folder).filter((path) => {
    if (LEFT_OUT.test(path) || MARKDOWN.test(path)) return true;
    const file = join(folder, path);
    return statSync(file).isFile() && FRONT_MATTER.test(readFileSync(file).toString('latin1', 0, 80));
  });
}

/**
 * For the bundler, which would name the chunk of the module `virtual:x` `_virtual_x`.
 * @param {{ name: string }} chunk
 */
export function chunkFileNames({ name }) {
  return `assets/${name.replace(/^_virtual_/, '')}-[hash].js`;
}

/**
 * Gives all Markdown files below a folder the ending `.txt`.
 * @param {string} folder
 */
export function renameMarkdown(folder) {
  for (const path of pathsBelow(folder).filter((each) => MARKDOWN.test(each))) {
    renameSync(join(folder, path), join(folder, path.replace(MARKDOWN, '.txt')));
  }
}
