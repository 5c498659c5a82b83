// @module-tag tools
/** The architecture guide and the recipes name only what the code has. */
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';

import { expect, test } from 'vitest';

import { root } from '../scripts/run.mjs';

const read = (path: string) => readFileSync(join(root, path), 'utf8');
const FILES = execFileSync('git', ['ls-files', '-z'], { cwd: root, encoding: 'utf8' }).split('\0');
const inside = (target: string) => FILES.filter((file) => `${file}/`.startsWith(`${target.replace(/\/$/, '')}/`));
const DECLARES = '(fn|struct|enum|trait|type|class|interface|mod)';

/** The links of the guide that lead nowhere, or whose text is a name that their target does not declare. */
function wrongLinks(guide: string): string[] {
  return [...guide.matchAll(/\[([^\]]*)\]\((?!https:|#)([^)#]*)[^)]*\)/g)].flatMap(([link, text = '', path = '']) => {
    const target = posix.join('core', path);
    if (!existsSync(join(root, target))) return [link];
    // A path is no name, and neither is a command such as `exhaust`, which links to its module.
    const name = /^`(?:\w+::)*(\w+)`$/.exec(text)?.[1];
    if (name === undefined || name === 'exhaust') return [];
    const declaration = new RegExp(String.raw`\b${DECLARES} ${name}\b|^ +${name}( \{|\(|,)`, 'm');
    return inside(target).some((file) => declaration.test(read(file))) ? [] : [link];
  });
}

test('each link of the architecture guide leads to a file that declares its name', () => {
  const guide = read('core/ARCHITECTURE.md');
  expect(guide.match(/\[`(\w+::)*\w+`\]/g)?.length).toBeGreaterThan(40);
  expect(wrongLinks(guide)).toEqual([]);
});

test.each(['[`Server::stop`](engine/src/raft/server.rs)', '[`Clerk`](engine/src/raft)', '[a](engine/src/none.rs)'])(
  'the check would not take %s',
  (link) => expect(wrongLinks(link)).toEqual([link]),
);

test('each file and folder that a recipe names exists', () => {
  const paths = [...read('.github/RECIPES.md').matchAll(/`([\w*/.-]+(?:\.(?:rs|ts|mjs|go|json|md|txt|css)|\/))`/g)];
  const exists = (path: string) => {
    const pattern = new RegExp(`(^|/)${path.replaceAll('.', '\\.').replaceAll('*', '[^/]+')}`);
    return FILES.some((file) => pattern.test(file));
  };
  expect(paths.length).toBeGreaterThan(150);
  expect(paths.map(([, path = '']) => path).filter((path) => path !== 'ID.json' && !exists(path))).toEqual([]);
});

test('each file in the index of the architecture guide exists', () => {
  const [, index = ''] = /^## Where a change goes$([^]*?)^## /m.exec(read('core/ARCHITECTURE.md')) ?? [];
  const paths = [...index.matchAll(/^\| \[.*?\]\((.*?)\) \|(.*)/gm)].flatMap(([, folder = '', files = '']) =>
    [...files.matchAll(/`(.*?)`/g)].map(([, name = '']) => posix.join('core', folder, name)),
  );
  const exists = (path: string) => ['', '.rs', '.ts', '.go'].some((ending) => inside(path + ending).length > 0);
  expect(paths.length).toBeGreaterThan(90);
  expect(paths.filter((path) => !exists(path))).toEqual([]);
});
