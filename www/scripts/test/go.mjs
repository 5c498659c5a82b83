// Go for the tests: its set-up, the tests of the tap, and WebAssembly modules of the small lab.
import { writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { BUILD_COMMAND, commandFile } from '../cargo.mjs';
import { keptFile } from './kept-file.mjs';
import { longGoTests } from './marks.mjs';
import { ending } from './outcome.mjs';
import { pythonOf } from '../python.mjs';
import { must, root, run } from '../run.mjs';
import { joinTap } from '../plugins/tap.mjs';
import { suitable } from './programs.mjs';

const sources = join(root, 'core', 'cli', 'tap');
const tests = join(root, 'tests', 'tap');
/** The release in tests/tap/requirements.txt. The run of a seed depends on Go's scheduler, and the format on its gofmt. */
const OLDEST_GO = '1.27';

/**
 * @template T
 * @param {() => T} make
 * @returns {() => T}
 */
function once(make) {
  /** @type {T | undefined} */
  let made;
  return () => (made ??= make());
}

/** The environment in which `go` and `gofmt` are suitable ones from the PATH, or else from PyPI. They download nothing. */
export const goEnv = once(async () => {
  const go = suitable('go', OLDEST_GO, ['version']) ?? (await pythonOf(tests))('go');
  const GOROOT = (await must(go, ['env', 'GOROOT'])).trim();
  const PATH = [join(GOROOT, 'bin'), process.env.PATH].join(delimiter);
  // With fewer garbage collections, the compiler takes a tenth less time.
  return { GOROOT, PATH, GOGC: '400', GOTOOLCHAIN: 'local', GOPROXY: 'off', GOFLAGS: '-buildvcs=false' };
});

/**
 * A file that all workers and later runs share, until Go, the tap, the lab or this script changes.
 * @param {string} name
 * @param {(path: string, env: Awaited<ReturnType<typeof goEnv>>) => unknown} write
 */
async function kept(name, write) {
  const env = await goEnv();
  const inputs = [join(env.GOROOT, 'VERSION'), sources, join(tests, 'lab'), fileURLToPath(import.meta.url)];
  return keptFile({ folder: join(root, 'target', 'go'), name, inputs }, (path) => write(path, env));
}

/** The joined tap as a source file and as a program. */
async function builtTap() {
  const source = await kept('kvraft-tap.go', (path) => writeFileSync(path, joinTap()));
  const program = await kept('kvraft-tap.exe', (path, env) =>
    must(join(env.GOROOT, 'bin', 'go'), ['build', '-o', path, source], { env }),
  );
  return { source, program };
}

/** Builds the tests of a folder of tests/tap/lab as WebAssembly, with one of its bugs or none, and returns the module's path. */
export async function buildModule(bug = '', lab = 'raft') {
  const { program } = await builtTap();
  const args = ['-wasm', '-ldflags', `-s -w -X lab/bug.chosen=${bug}`];
  return kept(`${lab}-${bug}.test.wasm`, (path, env) =>
    must(program, [...args, '-o', path], { cwd: join(tests, 'lab', lab), env }),
  );
}

/** The path of the command, built as for its other tests. */
export async function builtCommand() {
  await must('cargo', BUILD_COMMAND);
  return commandFile();
}

/** A pattern for `go test` with the names of the long tests. */
const longTests = () => `^(${longGoTests().join('|')})$`;

async function testEnv() {
  const { source, program } = await builtTap();
  return {
    ...(await goEnv()),
    KVRAFT_TAP: program,
    KVRAFT_TAP_SOURCE: source,
    KVRAFT_LAB: process.env.KVRAFT_LAB ?? commandFile(),
  };
}

/**
 * @param {string} cwd
 * @param {string[]} flags
 */
async function goTest(cwd, ...flags) {
  // Each hunt uses all processors already.
  const parallel = `-parallel=${Math.min(availableParallelism(), 4)}`;
  const env = await testEnv();
  return run('go', ['test', '-v', '-count=1', parallel, '-timeout=30m', ...flags, './...'], { cwd, env });
}

/** Checks the format of all Go sources, vets them, and runs their shorter tests. The command must be built. */
export async function testTap() {
  const env = await testEnv();
  const files = (await must('git', ['ls-files', 'core/cli/tap/*.go', 'www/*.go', 'tests/tap/*.go'])).trim().split('\n');
  const format = await run('gofmt', ['-d', ...files], { env });
  const results = [{ ...format, ok: format.ok && format.output === '' }];
  for (const cwd of [sources, join(tests, 'lab'), tests]) results.push(await run('go', ['vet', './...'], { cwd, env }));
  results.push(await goTest(sources), await goTest(tests, `-skip=${longTests()}`));
  return resultOf(results);
}

export async function testTapLong() {
  return resultOf([await goTest(tests, `-run=${longTests()}`)]);
}

/** @param {{ ok: boolean, output: string }[]} results */
function resultOf(results) {
  const output = results.map((result) => result.output).join('');
  /** @param {'PASS' | 'FAIL' | 'SKIP'} verdict */
  const named = (verdict) =>
    [...output.matchAll(new RegExp(`^ {0,4}--- ${verdict}: (\\S+)`, 'gm'))].map(([, name = '']) => name);
  const failures = named('FAIL').map((name) => ending(name, outputOf(name, output)));
  const skipped = named('SKIP').map((name) => `${name}: ${outputOf(name, output).trim()}`);
  return {
    ok: results.every(({ ok }) => ok),
    output,
    outcome: { passed: named('PASS').length, failed: failures.length, failures, skipped },
  };
}

/**
 * The lines of one test in the output of `go test -v`, where parallel tests take turns.
 * @param {string} name
 * @param {string} output
 */
export function outputOf(name, output) {
  const turns = output.split(/^(?==== |--- )/m).map((turn) => /^=== \w+ +(\S+)\n(.*)/s.exec(turn));
  return turns.map((turn) => (turn?.[1] === name ? turn[2] : '')).join('');
}
