// Go for the tests: its set-up, the tests of the tap, and WebAssembly modules of the small lab.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';

import { installPackages } from '../apt.mjs';
import { ending } from './outcome.mjs';
import { pythonOf } from '../python.mjs';
import { must, root, run, which } from '../run.mjs';
import { joinTap } from '../plugins/tap.mjs';
import { suitable } from './programs.mjs';

const sources = join(root, 'core', 'cli', 'tap');
const tests = join(root, 'tests', 'tap');
/** The release in tests/tap/requirements.txt. The run of a seed depends on Go's scheduler, and the format on its gofmt. */
const OLDEST_GO = '1.27';

function once(make) {
  let made;
  return () => (made ??= make());
}

/** The environment in which `go` and `gofmt` are suitable ones from the PATH, or else from PyPI. They download nothing. */
export const goEnv = once(async () => {
  const go = suitable('go', OLDEST_GO, ['version']) ?? (await pythonOf(tests))('go');
  const GOROOT = (await must(go, ['env', 'GOROOT'])).trim();
  const PATH = [join(GOROOT, 'bin'), process.env.PATH].join(delimiter);
  return { GOROOT, PATH, GOTOOLCHAIN: 'local', GOPROXY: 'off', GOFLAGS: '-buildvcs=false' };
});

/** The joined tap as a source file and as a program, in a folder that lasts as long as this process. */
const builtTap = once(async () => {
  const folder = mkdtempSync(join(tmpdir(), 'kvraft-go-'));
  process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
  const [source, program, env] = [join(folder, 'kvraft-tap.go'), join(folder, 'kvraft-tap.exe'), await goEnv()];
  writeFileSync(source, joinTap());
  await must(join(env.GOROOT, 'bin', 'go'), ['build', '-o', program, source], { env });
  return { folder, source, program };
});

/** Builds the tests of a folder of tests/tap/lab as WebAssembly, with one of its bugs or none, and returns the module's path. */
export async function buildModule(bug = '', lab = 'raft') {
  const { folder, program } = await builtTap();
  const module = join(folder, `${lab}-${bug}.test.wasm`);
  const args = ['-wasm', '-o', module, '-ldflags', `-s -w -X lab/bug.chosen=${bug}`];
  await must(program, args, { cwd: join(tests, 'lab', lab), env: await goEnv() });
  return module;
}

/** The path of the command, built as for its other tests. */
export async function builtCommand() {
  // With the packages of the step "cargo test", so that nothing is compiled a second time.
  const packages = ['--workspace', '--exclude', 'kvraft-peers', '--exclude', 'kvraft-bind'];
  const output = await must('cargo', ['test', ...packages, '--test', 'guides', '--no-run', '--message-format=json']);
  return JSON.parse(/"executable":("[^"]*kvraft-lab(?:\.exe)?")/.exec(output)[1]);
}

/** Checks the format of all Go sources, vets them, and runs their tests. */
export async function testTap() {
  const missing = Object.entries({ 'g++': 'g++', javac: 'default-jdk-headless' }).filter(([program]) => !which(program));
  if (missing.length > 0) await installPackages(missing.map(([, name]) => name), 'The examples of tracing locks need g++ and a JDK.');
  const { source, program } = await builtTap();
  const env = { ...(await goEnv()), KVRAFT_TAP: program, KVRAFT_TAP_SOURCE: source, KVRAFT_LAB: process.env.KVRAFT_LAB ?? (await builtCommand()) };
  const files = (await must('git', ['ls-files', 'core/cli/tap/*.go', 'www/*.go', 'tests/tap/*.go'])).trim().split('\n');
  const format = await run('gofmt', ['-d', ...files], { env });
  const results = [{ ...format, ok: format.ok && format.output === '' }];
  for (const cwd of [sources, join(tests, 'lab'), tests]) results.push(await run('go', ['vet', './...'], { cwd, env }));
  for (const cwd of [sources, tests]) results.push(await run('go', ['test', '-v', '-count=1', '-timeout=30m', './...'], { cwd, env }));
  const output = results.map((result) => result.output).join('');
  const named = (verdict) => [...output.matchAll(new RegExp(`^ {0,4}--- ${verdict}: (\\S+)`, 'gm'))].map(([, name]) => name);
  const failures = named('FAIL').map((name) => ending(name, output.split(`=== RUN   ${name}\n`)[1]?.split(/^(?:===|---) /m)[0] ?? ''));
  return { ok: results.every(({ ok }) => ok), output, outcome: { passed: named('PASS').length, failed: failures.length, failures } };
}
