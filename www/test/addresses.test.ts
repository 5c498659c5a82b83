// @module-tag tools
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';

import { guideSources } from '../scripts/build/guide-sources.mjs';
import { guidePages } from '../scripts/build/guides.mjs';
import { root } from '../scripts/run.mjs';
import { addressesOf, put } from '../scripts/build/site-url.mjs';

// Anybody can register a name that is free. So no file may send a reader to an address, or to a name in a registry,
// for a part of this project: only a build that is told where it is published may.

const NOWHERE = addressesOf({});
const REPOSITORY = 'https://git.example.edu/raft/lab';
const SITE = 'https://example.edu/lab/';
const PUBLISHED = addressesOf({ KVRAFT_REPOSITORY: REPOSITORY, KVRAFT_SITE: SITE });
const RELEASED = { ...PUBLISHED, release: 'v1.2.3' };

/** An address, unless its host is reserved for examples, is the reader's own machine, or is a variable. */
const ADDRESS = String.raw`https?://(?!([\w-]+\.)*(example\.\w+|localhost|a\.edu)\b|127\.|\$)`;
const FORBIDDEN = [
  new RegExp(String.raw`${ADDRESS}[^\s"'<>)]*kvraft`, 'i'),
  new RegExp(String.raw`(\b(curl|wget|git clone|npm install)\b[^|\n]*|--git |git = "|<script[^>]* src=")${ADDRESS}`),
  /\b(cargo (install|binstall|add)|npm (install|i)|npx|pip install)( -\S+)* kvraft[\w-]*(?![\w.-]| --(path|git))/,
];
/** rustup's own line, which the set-up shows if cargo is missing. */
const ALLOWED = 'https://sh.rustup.rs';

const forbiddenIn = (text: string): string[] =>
  text.split('\n').filter((line) => FORBIDDEN.some((pattern) => pattern.test(line.replace(ALLOWED, ''))));

function filesOf(...patterns: string[]): string[] {
  const listed = execFileSync('git', ['ls-files', '-z', ...patterns], { cwd: root, encoding: 'utf8' }).split('\0');
  return listed.filter((path) => path !== '' && existsSync(join(root, path)));
}

const read = (path: string): string => readFileSync(join(root, path), 'utf8');

describe('the repository', () => {
  it('names no address and no package of a registry from which to get the project', () => {
    const files = filesOf(':!www/test/addresses.test.ts');
    expect(files.flatMap((path) => forbiddenIn(read(path)).map((line) => `${path}: ${line}`))).toEqual([]);
  });

  it.each([
    'repository = "https://github.com/somebody/KVRaft-lab"',
    'curl -O https://somebody.github.io/lab/tap.go',
    'cargo install --git https://github.com/somebody/lab',
    '<script type="module" src="https://unpkg.com/lab"></script>',
    'cargo install --locked kvraft-lab',
    'npm install kvraft-lab',
  ])('would not take %s', (line) => expect(forbiddenIn(line)).toEqual([line]));
});

describe('the setting', () => {
  it.each([
    [{}, ''],
    [{ KVRAFT_REPOSITORY: '', KVRAFT_SITE: '' }, ''],
    [{ KVRAFT_REPOSITORY: 'https://github.com/Some-One/Lab.git' }, 'https://some-one.github.io/Lab/'],
    [{ KVRAFT_REPOSITORY: 'https://github.com/One/one.github.io/' }, 'https://one.github.io/'],
    [{ KVRAFT_REPOSITORY: 'https://github.com/one/lab', KVRAFT_SITE: 'https://example.edu/lab' }, SITE],
    [{ KVRAFT_REPOSITORY: REPOSITORY }, ''],
  ])('%j gives the site "%s"', (env, site) => expect(addressesOf(env).site).toBe(site));

  it('is refused if it is no address', () => {
    expect(() => addressesOf({ KVRAFT_REPOSITORY: 'one/lab' })).toThrow('KVRAFT_REPOSITORY is "one/lab"; expected');
  });

  it('fills the head of the page, or leaves those lines out', () => {
    expect(put(read('www/index.html'), PUBLISHED)).toContain(`<link rel="canonical" href="${SITE}" />`);
    expect(put(read('www/index.html'), NOWHERE)).not.toMatch(/canonical|og:url|%SITE%/);
  });
});

describe.each(['en', 'zh-CN'])('the guides in %s', (language) => {
  const all = (addresses: typeof NOWHERE): string => [...guideSources(language, addresses).values()].join('\n');

  it('name only files of the clone if nothing is published', async () => {
    // Real servers on the reader's own machine are no download.
    expect(all(NOWHERE)).not.toMatch(
      /^(curl(?!.* http:\/\/127\.)|cargo .*--git)|^<!-- published|%[A-Z]+%|\]\(\.\.\/\.\.\/(\.\.|src|package|\w+\.md)/m,
    );
    expect(all(NOWHERE)).toContain('`core/examples/tcp`');
    const page = (await guidePages({ addresses: NOWHERE })).get(`docs/${language}/engineers.html`);
    expect(page).not.toContain('docs/rust');
  });

  it('have the short lines if it is, and name no release before there is one', () => {
    for (const line of [
      `curl -O ${SITE}kvraft-tap.go`,
      `cargo install --locked --git ${REPOSITORY} kvraft-lab`,
      `cargo add kvraft-core --git ${REPOSITORY} `,
      `npm install ${SITE}kvraft-lab.tgz`,
      `<script defer src="${SITE}embed/kvraft-lab.auto.js">`,
      `](${REPOSITORY}/blob/HEAD/core/examples/tcp)`,
    ]) {
      expect(all(PUBLISHED)).toContain(line);
    }
    expect(all(PUBLISHED)).not.toMatch(/^cargo binstall|%[A-Z]+%/m);
  });

  it('name the folder and the commands of a release', () => {
    expect(all(RELEASED)).toContain(`npm install ${SITE}v1.2.3/kvraft-lab.tgz`);
    expect(all(RELEASED)).toContain(`cargo binstall --git ${REPOSITORY} kvraft-lab`);
  });
});

it("has no link to a file in the crates' references, which are also built outside the repository", () => {
  const readmes = ['core', 'core/engine', 'core/sim', 'core/debugger'].map((crate) => `${crate}/README.md`);
  const links = (path: string) => read(path).match(/\]\((\.\.\/|[\w/-]+\.md)[^)]*\)/g) ?? [];
  expect(filesOf('core/*.rs', ...readmes).flatMap((path) => links(path).map((link) => path + link))).toEqual([]);
});
