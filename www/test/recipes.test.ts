// @module-tag tools
import { readFileSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';

// The instructions for each tool in the teachers' guide match its sample, which is built and opened in a browser.

const here = (path: string): string => fileURLToPath(new URL(`../../${path}`, import.meta.url));
const GUIDES = ['www/docs/en/embed.md', 'www/docs/zh-CN/embed.md'];

/** The headings in the guide, and the folders of their samples below tests/embed/tools. */
const SAMPLES: readonly (readonly [RegExp, readonly string[]])[] = [
  [/^MkDocs/, ['mkdocs', 'mkdocs-material']],
  [/^Jupyter Book/, ['jupyter-book', 'jupyter-book-2']],
  [/^Jupyter (notebooks|笔记本)/, ['jupyter']],
  [/^Sphinx/, ['sphinx']],
  [/^mdBook/, ['mdbook']],
  [/^Docusaurus/, ['docusaurus']],
  [/^Quarto/, ['quarto']],
  [/^Hugo/, ['hugo']],
  [/^Hexo/, ['hexo']],
  [/^VitePress/, ['vitepress']],
  [/^Astro/, ['astro']],
  [/^docsify/, ['docsify']],
  [/^Vite\b/, ['vite']],
];

const bare = (text: string): string => text.replaceAll(/\s+/g, '');

function textOf(file: string): string {
  const text = readFileSync(file, 'utf8');
  if (!file.endsWith('.ipynb')) return text;
  const { cells } = JSON.parse(text) as { cells: { source: string[] }[] };
  return cells.map(({ source }) => source.join('')).join('\n');
}

function sourcesOf(folder: string): readonly string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return /^(node_modules|static|\.venv|\.docusaurus)$/.test(entry.name) ? [] : sourcesOf(path);
    return statSync(path).size < 20_000 ? [textOf(path)] : [];
  });
}

/** The code that a reader must write: code blocks without shell commands, and code within sentences. */
function recipe(guide: string, heading: RegExp): readonly string[] {
  const part = readFileSync(here(guide), 'utf8').split(/^#{2,4} /m).find((each) => heading.test(each)) ?? '';
  const blocks = [...part.matchAll(/^(`{3,})(\w+)\n([\s\S]*?)^\1$/gm)].filter(([, , language]) => language !== 'sh');
  const pieces = part.matchAll(/`((?:scenario=|import useBaseUrl)[^`]*)`/g);
  return [...blocks.map(([, , , code = '']) => code), ...[...pieces].map(([, code = '']) => code)];
}

for (const guide of GUIDES) {
  describe(guide, () => {
    it.each(SAMPLES)('%s', (heading, folders) => {
      const sources = folders.flatMap((folder) => sourcesOf(here(`tests/embed/tools/${folder}`))).map(bare);
      const told = recipe(guide, heading);
      expect(told.length).toBeGreaterThan(0);
      for (const code of told) expect([code, sources.some((source) => source.includes(bare(code)))]).toEqual([code, true]);
    });
  });
}
