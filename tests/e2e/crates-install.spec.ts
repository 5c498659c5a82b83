/** The crates as others get them: from their archives, from git, and with wasm-pack. */
import { mkdirSync, mkdtempSync, copyFileSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { pathToFileURL } from 'node:url';

import { hostProgram } from '../../www/scripts/build/wasm.mjs';
import { targetFolder } from '../../www/scripts/cargo.mjs';
import { must, root } from '../../www/scripts/run.mjs';
import { wasmPack } from '../../www/scripts/test/programs.mjs';
import { expect, test } from './lab.ts';

const PACKAGES = ['engine', 'sim', 'debugger', 'core', 'replica', 'store', 'lab'].map((name) => `kvraft-${name}`);
const PROGRAM = `
fn main() -> std::process::ExitCode {
    let _: Option<kvraft_core::live::Live> = None::<kvraft_debugger::live::Live>;
    kvraft_lab::command::run()
}`;

test.skip(process.platform === 'win32', 'The lines are those of a POSIX shell.');

test.describe('in a program of a user', () => {
  let project = '';
  test.beforeAll(() => {
    project = mkdtempSync(join(tmpdir(), 'kvraft-crates-'));
    mkdirSync(join(project, 'src'));
    writeFileSync(join(project, 'src', 'main.rs'), PROGRAM);
  });
  test.afterAll(() => rmSync(project, { recursive: true }));

  /** Runs cargo in a program with these dependencies. */
  function cargo(dependencies: string[], args: string[]): Promise<string> {
    const head = [
      '[package]',
      'name = "user"',
      'edition = "2024"',
      '[profile.dev]',
      'debug = false',
      'incremental = false',
    ];
    writeFileSync(join(project, 'Cargo.toml'), [...head, '[dependencies]', ...dependencies].join('\n'));
    copyFileSync(join(root, 'Cargo.lock'), join(project, 'Cargo.lock'));
    return must('cargo', args, { cwd: project });
  }

  test('every package compiles and the command runs, from the .crate files @install', async () => {
    await must('cargo', ['package', '--no-verify', '--allow-dirty', ...PACKAGES.map((name) => `--package=${name}`)]);
    const [, version] = /^version = "(.*)"$/m.exec(readFileSync(join(root, 'Cargo.toml'), 'utf8')) ?? [];
    for (const name of PACKAGES) {
      await must('tar', ['-xzf', join(targetFolder(), 'package', `${name}-${version}.crate`), '-C', project]);
      expect(readFileSync(join(project, `${name}-${version}`, 'LICENSE-MIT'), 'utf8')).toContain('Permission');
    }
    const manifest = readFileSync(join(project, `kvraft-core-${version}`, 'Cargo.toml'), 'utf8');
    expect(manifest, 'the example `tcp` imports it').toContain('dev-dependencies.kvraft-store]');
    const unpacked = PACKAGES.map((name) => `${name}.path = "${name}-${version}"`);
    const play = ['run', '--quiet', '--target-dir=target', '--', 'run', 'figure-8'];
    const dependencies = [...unpacked, 'kvraft-core.features = ["json"]'];
    expect(await cargo([...dependencies, '[patch.crates-io]', ...unpacked], play)).toContain('passed');
  });

  // The test above compiles the same files.
  test('each package is found in the last commit, by a git URL @install', async () => {
    const byGit = PACKAGES.map((name) => `${name}.git = "${pathToFileURL(root).href}"`);
    const tree = await cargo(byGit, ['tree', '--prefix=none']);
    for (const name of PACKAGES) expect(tree).toMatch(new RegExp(`^${name} v\\S+ \\(file:`, 'm'));
  });
});

test('the line of the README runs the tests of the bindings with wasm-pack @install', async () => {
  const [line = ''] = /^ *wasm-pack test .*$/m.exec(readFileSync(join(root, 'README.md'), 'utf8')) ?? [];
  // With these on the PATH, wasm-pack downloads nothing.
  const programs = {
    'wasm-bindgen': await hostProgram('kvraft-bindgen'),
    'wasm-bindgen-test-runner': await hostProgram('wasm-bindgen-test-runner'),
    'wasm-pack': await wasmPack(),
  };
  for (const [name, path] of Object.entries(programs)) {
    if (path === undefined) throw new Error(`${name} does not compile.`);
    symlinkSync(path, test.info().outputPath(name));
  }
  const PATH = [test.info().outputPath(), process.env['PATH']].join(delimiter);
  const printed = await must('sh', ['-c', line], { env: { PATH } });
  expect(printed).toMatch(/test result: ok. \d+ passed; 0 failed/);
  expect(printed.match(/^test lab::Test\w+4[BC] \.\.\. ok/gm), 'each of the key/value tests').toHaveLength(23);
});
