// @module-tag tools
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { Marked, type Token } from 'marked';
import { describe, expect, it } from 'vitest';

import { guideText, titleOf } from '../scripts/build/guide-sources.mjs';
import { root } from '../scripts/run.mjs';

// Checks the manual and the READMEs as GitHub or an editor shows them: as plain Markdown, without a build.

const PATTERNS = [
  '*README*.md',
  'CHANGELOG.md',
  '.github/*.md',
  'core/ARCHITECTURE.md',
  'core/debugger/*.md',
  ':(glob)www/*.md',
  'www/docs/en/*.md',
  'www/docs/zh-CN/*.md',
  'www/docs/generated/*.md',
];
const PAGES = execFileSync('git', ['ls-files', '-z', ...PATTERNS], { cwd: root, encoding: 'utf8' })
  .split('\0')
  .filter((path) => path !== '' && existsSync(join(root, path)));

const read = (path: string): string => readFileSync(join(root, path), 'utf8').replaceAll('\r\n', '\n');

function tokensOf(text: string): Token[] {
  const markdown = new Marked();
  const tokens: Token[] = [];
  void markdown.walkTokens(markdown.lexer(text), (token) => void tokens.push(token));
  return tokens;
}

/** The anchors that GitHub gives to headings, and those of `<a id="…">`. */
function anchorsOf(text: string): string[] {
  return tokensOf(text).flatMap((token) => {
    if (token.type === 'html') return /^<a id="(.*)">/.exec(token.raw)?.[1] ?? [];
    if (token.type !== 'heading') return [];
    const words = String(token.text).replaceAll(/[^\p{L}\p{N} _-]/gu, '');
    return words.toLowerCase().replaceAll(' ', '-');
  });
}

/** What is wrong with a link of a page, if anything. */
function faultOfLink(page: string, href: string, title: string): string | undefined {
  if (/^https?:/.test(href)) return undefined;
  if (/^\w+:/.test(href)) return 'unknown scheme; link to a file, and give the address in the site as the title';
  if (/^(?!(lab|stage|story|site|rust):)\w+:\S*$/.test(title)) return 'unknown scheme in the title';
  const [path = '', anchor] = decodeURI(href).split('#');
  const file = path === '' ? page : posix.join(posix.dirname(page), path);
  if (!existsSync(join(root, file))) return 'no such file';
  if (anchor !== undefined && !anchorsOf(read(file)).includes(anchor)) return 'no such anchor';
  // The last word of `rust:raft/struct.Server.html#method.log` is `log`.
  const item = /^rust:.*\.(\w+)$/.exec(title.replace('.html', ''))?.[1];
  if (item !== undefined && !new RegExp(String.raw`^ *(pub )?(const )?(\w+ )?${item}\b`, 'm').test(read(file))) {
    return `the file does not declare ${item}`;
  }
  return undefined;
}

function faultsOf(page: string, text: string): string[] {
  return tokensOf(text).flatMap((token) => {
    let fault: string | undefined;
    if (token.type === 'link' || token.type === 'image') fault = faultOfLink(page, token.href, token.title ?? '');
    if (token.type === 'code' && token.lang?.startsWith('{')) fault = 'only Sphinx shows a directive';
    if (token.type === 'table' && token.rows.length === 0) fault = 'a table without rows';
    return fault === undefined ? [] : `${token.raw.slice(0, 200)}: ${fault}`;
  });
}

/**
 * `<!-- copy: FILE from "FIRST WORDS" to "WORDS AFTER IT" -->`, also without `to` or without both, and the copy: a fenced
 * block, or Markdown up to `<!-- end of copy -->`.
 */
const COPY =
  /^(<!-- copy: (\S+)(?: from "(.*?)"(?: to "(.*)")?)? -->\n(?:```\w+)?\n)(?:(?<=\n\n)[^]*?(?=^<!-- end of copy)|[^]*?(?=^```$))/gm;

/** A page whose copies are taken from their files again. */
function withFreshCopies(text: string, sourceOf = read): string {
  return text.replace(COPY, (_, head: string, file: string, from = '', to: string | undefined, offset: number) => {
    const source = sourceOf(file);
    const start = source.indexOf(from);
    const end = to === undefined ? source.length : source.indexOf(to, start);
    if (start < 0 || end < 0) throw new Error(`${file} has no part from "${from}" to "${to}"`);
    const part = source.slice(start, end).trimEnd();
    if (!file.endsWith('.md')) return `${head}${part}\n`;
    // The source may have a copy itself, whose end would look like the end of this copy.
    const plain = part.replaceAll(/^<!-- (?:copy: .*|end of copy) -->(?:\n+|$)/gm, '').trimEnd();
    // Copied chapters are one level below the chapter that has them. Before the first chapter, they keep their level.
    const isInChapter = /^## /m.test(text.slice(0, offset));
    return `${head}${isInChapter ? plain.replaceAll(/^##/gm, '###') : plain}\n\n`;
  });
}

describe('a copy of Markdown', () => {
  const copy = (text: string): string => `<!-- copy: a.md -->\n\n${text}<!-- end of copy -->\n`;

  it.each([
    ['keeps its chapters below a title', '# Title\n\n', '## One\n', '## One\n\n'],
    ['is one level lower inside a chapter', '# Title\n\n## Own\n\n', '## One\n', '### One\n\n'],
    ['has no marks of the copies in its source', '', `One\n\n${copy('Two\n\n')}\nThree\n`, 'One\n\nTwo\n\nThree\n\n'],
  ])('%s', (_, before, source, copied) => {
    const fresh = before + copy(copied);
    expect(withFreshCopies(before + copy('Stale\n\n'), () => source)).toBe(fresh);
    expect(withFreshCopies(fresh, () => source)).toBe(fresh);
  });
});

describe.each(PAGES)('%s', (page) => {
  const text = read(page);

  it('has no dead link, and nothing that only a build shows', () => expect(faultsOf(page, text)).toEqual([]));

  if (!text.includes('<!-- copy')) return;
  it('has copies that equal their files; `npx vitest run markdown -u` renews them', async () => {
    expect(text.match(COPY)?.length).toBe(text.match(/<!-- copy/g)?.length);
    await expect(withFreshCopies(text)).toMatchFileSnapshot(join(root, page));
  });
});

it.each([
  '[a](story:figure-8)',
  '[a](install.md "lba:")',
  '[a](nowhere.md)',
  '![a](nowhere.png)',
  '[a](install.md#nowhere)',
  '| a |\n| --- |\n| [b](#nowhere) |',
  '[a](../../../core/engine/src/raft/limits.rs "rust:raft/struct.Server.html")',
  '```{literalinclude} ../conf.py\n```',
  '| a |\n| --- |',
])('would not take %j', (text) => expect(faultsOf('www/docs/en/index.md', text)).toHaveLength(1));

it.each(['en', 'zh-CN'] as const)('the list of guides has their titles: %s', (language) => {
  const items = [...guideText(language, 'index').matchAll(/^- \[(.*)\]\((.*)\.md\)$/gm)];
  expect(items.length).toBeGreaterThan(20);
  for (const [, title, name = ''] of items) expect(title).toBe(titleOf(language, name));
});
