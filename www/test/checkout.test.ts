// @module-tag tools
/** The parts of the group `checkout` that compile nothing. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { rolldown } from 'rolldown';
import { afterEach, beforeEach, expect, test } from 'vitest';

import { remove } from '../scripts/files.mjs';
import { slim } from '../scripts/plugins/slim.mjs';
import { root } from '../scripts/run.mjs';
import { firstCommands, tryStart, tryToEnd } from '../scripts/test/checkout.mjs';

let folder = '';
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'kvraft 课程 '))));
afterEach(() => remove(folder));

const read = (path: string): string => readFileSync(join(root, path), 'utf8');

test('Git gives every text file LF, and changes no stored file', () => {
  const rows = execFileSync('git', ['ls-files', '--eol'], { cwd: root, encoding: 'utf8' }).trim().split('\n');
  // A file with CRLF must be marked `binary` in .gitattributes.
  expect(rows.filter((row) => !/attr\/-text|^i\/(lf|none|-text)? .*eol=lf/.test(row))).toEqual([]);
});

test('the build makes the same styles from a source with CRLF', async () => {
  const built = async (end: string): Promise<string> => {
    const source = ['export const styles = css`', '  p {', '    color: red;', '  }', '`;'].join(end);
    const file = { name: 'file', resolveId: (id: string) => id, load: () => source };
    const bundle = await rolldown({ input: '/src/styles.ts', plugins: [file, slim()] });
    return (await bundle.generate()).output[0].code;
  };
  expect(await built('\r\n')).toBe(await built('\n'));
});

test('the commands are those of the README', () => {
  expect(firstCommands()).toEqual({ start: 'npm --prefix www start', test: 'npm --prefix www test' });
});

test('the README, the package and the jobs on GitHub have the same Node', () => {
  const version = read('.nvmrc').trim();
  expect(read('README.md')).toContain(`Node ${version} or later`);
  expect(JSON.parse(read('www/package.json')).engines.node).toBe(`>=${version}`);
  expect(read('.github/workflows/all-tests.yml')).not.toContain('node-version:');
});

/** A project whose `start` serves everything with this status. */
function project(status: number): void {
  const scripts = { start: 'node serve.cjs', test: 'exit 3' };
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ scripts }));
  const server = `const server = require('http').createServer((_, response) =>
    response.writeHead(${status}, { 'content-type': 'html javascript json' }).end());
  server.listen(0, 'localhost', () => {
    const url = 'http://localhost:' + server.address().port + '/';
    require('fs').writeFileSync('url', url);
    console.log(url);
  });`;
  writeFileSync(join(folder, 'serve.cjs'), server);
}

test('a server is stopped after it has served the page', async () => {
  project(200);
  await tryStart('npm start', folder);
  await expect(fetch(readFileSync(join(folder, 'url'), 'utf8'))).rejects.toThrow('fetch failed');
});

test('a missing page and a command that fails are reported', async () => {
  project(404);
  await expect(tryStart('npm start', folder)).rejects.toThrow('status 404');
  await expect(tryStart('npm test', folder)).rejects.toThrow('ended before it served');
  await expect(tryToEnd('npm test', folder)).rejects.toThrow('This failed: npm test');
});
