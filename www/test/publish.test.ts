// @module-tag tools
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';

import { guideSources } from '../scripts/build/guide-sources.mjs';
import { pack } from '../scripts/build/prebuilt.mjs';
import { publish } from '../scripts/build/publish.mjs';

let folder = '';
let origin = '';

beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'kvraft-publish-test-'))));
afterEach(() => rmSync(folder, { recursive: true }));

function git(cwd: string, ...args: string[]): string {
  const author = ['-c', 'user.name=test', '-c', 'user.email=test@example.edu', '-c', 'commit.gpgsign=false'];
  return execFileSync('git', [...author, ...args], { cwd, encoding: 'utf8', stdio: 'pipe' }).trim();
}

/** Adds a commit to main, and returns what a run of the workflow has for it: a clone and a build. */
function pushed(content: string): { clone: string; dist: string } {
  const [clone, dist] = [join(folder, content), join(folder, `${content}-dist`)];
  writeFileSync(join(origin, 'source'), content);
  git(origin, 'add', 'source');
  git(origin, 'commit', '-m', content);
  git(folder, 'clone', '--filter=blob:none', pathToFileURL(origin).href, clone);
  mkdirSync(dist);
  writeFileSync(join(dist, 'index.html'), content);
  return { clone, dist };
}

const served = (...paths: string[]): string[] => paths.map((path) => git(origin, 'show', `gh-pages:${path}index.html`));

describe('the branch of the site', () => {
  beforeEach(() => {
    origin = join(folder, 'origin');
    git(folder, 'init', '--initial-branch=main', origin);
    git(origin, 'config', 'uploadpack.allowFilter', 'true');
  });

  it('keeps each release, and has nothing of the sources', () => {
    const one = pushed('one');
    publish({ ...one, release: '0.1.0' });
    publish(pushed('two'));
    expect(served('', 'latest/', 'v0.1.0/')).toEqual(['two', 'two', 'one']);
    expect(git(origin, 'ls-tree', '--name-only', 'gh-pages')).not.toContain('source');
    expect(git(one.clone, 'status', '--porcelain')).toBe('');
  });

  it('gets a release that a later push has overtaken, and keeps the later build', () => {
    const [one, two] = [pushed('one'), pushed('two')];
    publish(two);
    publish({ ...one, release: '0.1.0' });
    publish(one);
    expect(served('', 'latest/', 'v0.1.0/')).toEqual(['two', 'two', 'one']);
  });

  it('prefers the release to the other build of its commit, in either order', () => {
    const [one, dist] = [pushed('one'), join(folder, 'released')];
    mkdirSync(dist);
    writeFileSync(join(dist, 'index.html'), 'released');
    publish(one);
    publish({ ...one, dist, release: '0.1.0' });
    publish(one);
    expect(served('')).toEqual(['released']);
  });

  it.skipIf(process.platform === 'win32')('loses no release that arrives during a push', () => {
    const [one, two] = [pushed('one'), pushed('two')];
    publish({ ...one, release: '0.1.0' });
    git(origin, 'branch', '--move', 'gh-pages', 'arriving');
    const hook = `#!/bin/sh\nrm "$0"\ngit --git-dir '${origin}/.git' branch --move arriving gh-pages\n`;
    writeFileSync(join(two.clone, '.git', 'hooks', 'pre-push'), hook, { mode: 0o755 });
    publish(two);
    expect(served('', 'v0.1.0/')).toEqual(['two', 'one']);
  });

  it('takes a release again only with the same files', () => {
    const one = { ...pushed('one'), release: '0.1.0' };
    publish(one);
    const first = git(origin, 'rev-parse', 'gh-pages');
    publish(one);
    expect(() => publish({ ...pushed('two'), release: '0.1.0' })).toThrow('v0.1.0 is published already');
    expect(git(origin, 'rev-parse', 'gh-pages')).toBe(first);
  });

  it('is not begun again if the repository does not answer', () => {
    const one = pushed('one');
    rmSync(origin, { recursive: true });
    expect(() => publish(one)).toThrow('ls-remote');
  });
});

describe.skipIf(process.platform === 'win32')('the archive of a compiled command', () => {
  const target = 'aarch64-apple-darwin';

  /** Packs a script instead of the compiled command. */
  function packed(script: string): Promise<string> {
    const program = join(folder, 'kvraft-lab');
    writeFileSync(program, `#!/bin/sh\n${script}\n`, { mode: 0o755 });
    return pack({ program, target, version: '1.2.3', out: join(folder, 'out') });
  }

  it('has the name that the guides give to cargo binstall, and the program in a folder of that name', async () => {
    const archive = await packed('echo kvraft-lab 1.2.3');
    const addresses = { site: '', repository: 'https://example.edu/lab', release: 'v1.2.3' };
    for (const language of ['en', 'zh-CN']) {
      const guide = guideSources(language, addresses).get('install') ?? '';
      const line = guide.replace('{ name }', 'kvraft-lab').replace('{ target }', target);
      expect(line).toContain(`--pkg-url "https://example.edu/lab/releases/download/v1.2.3/${basename(archive)}"`);
    }
    execFileSync('tar', ['-xzf', archive], { cwd: folder });
    const unpacked = join(folder, `kvraft-lab-${target}-v1.2.3`);
    expect(execFileSync(join(unpacked, 'kvraft-lab'), { encoding: 'utf8' })).toBe('kvraft-lab 1.2.3\n');
    expect(readFileSync(join(unpacked, 'LICENSE-MIT'), 'utf8')).toContain('MIT');
  });

  it('is not made of another version, or of a program that fails', async () => {
    await expect(packed('echo kvraft-lab 1.2.2')).rejects.toThrow('give both the same version');
    await expect(packed('echo kvraft-lab 1.2.3; [ "$1" = --version ]')).rejects.toThrow('run figure-8');
  });
});
