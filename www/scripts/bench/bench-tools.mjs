// node www/scripts/bench/bench-tools.mjs --against=OTHER_CLONE/wasm/pkg/tools
// The CPU time of the tools' module in Node, beside another build of it: for a check of Build, a trace and random runs.
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { gunzipSync } from 'node:zlib';

import { runnerImport } from 'vite';

import { pkg } from '../build/wasm.mjs';
import { options, root, say, www } from '../run.mjs';
import { percentile } from './bench-page.mjs';

/** @typedef {typeof import('../../../wasm/pkg/tools/kvraft_tools.js')} Tools */

/** The rounds after the first, in which the engine has optimised the module. */
const WARM_ROUNDS = 5;

const { against } = /** @type {{ against?: string }} */ (options({ against: { type: 'string' } }));
/** @type {{ module: { solution(stage: string): string, ADAPTER: string } }} */
const { module: stages } = await runnerImport(join(root, 'tests', 'stages', 'solution.ts'));
const program = (stages.solution('hunt') + stages.ADAPTER).replace(/^if \(globalThis\.process\).*/ms, '');
const { default: Node } = await import(`data:text/javascript,${encodeURIComponent(program)}`);
const trace = gunzipSync(readFileSync(join(www, 'public', 'sample-slow.jsonl.gz'))).toString();

/** @type {Record<string, (tools: Tools) => unknown>} */
const JOBS = {
  'the checks of stage 5': checkRepair,
  'reading and checking a trace': readTrace,
  '100 random runs': (tools) => tools.digest_of_seeds('0', 100),
};

const builds = await Promise.all([join(pkg, 'tools'), ...(against === undefined ? [] : [resolve(against)])].map(load));
say('| CPU ms, this build / the other | first time | later, median |');
for (const [name, job] of Object.entries(JOBS)) {
  const round = () => builds.map((tools) => timeOf(() => job(tools)));
  const first = round();
  const later = Array.from({ length: WARM_ROUNDS }, round);
  const timesOf = (/** @type {number} */ build) => later.map((times) => times[build] ?? NaN);
  say(`| ${name} | ${first.join(' / ')} | ${builds.map((_, at) => percentile(timesOf(at), 50)).join(' / ')} |`);
}

/** @param {string} folder */
async function load(folder) {
  /** @type {Tools} */
  const tools = await import(pathToFileURL(join(folder, 'kvraft_tools.js')).href);
  tools.initSync({ module: readFileSync(join(folder, 'kvraft_tools_bg.wasm')) });
  return tools;
}

/** @param {() => unknown} work */
function timeOf(work) {
  const before = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(before);
  return Math.round((user + system) / 1000);
}

/** @param {Tools} tools */
function checkRepair(tools) {
  /** @type {Map<number, { step(input: unknown): object }>} */
  const nodes = new Map();
  for (const check of tools.node_checks().filter((name) => name.startsWith('repair-'))) {
    const { ending } = tools.run_node_check(check, '0', 0, '', (server, text) => {
      const input = JSON.parse(text);
      if (input.init) nodes.set(server, new Node(input.init));
      return JSON.stringify({ ...nodes.get(server)?.step(input), line: input.line });
    });
    if (ending !== 'passed') throw new Error(`Our solution has not passed ${check}: ${ending}`);
  }
}

/** @param {Tools} tools */
function readTrace(tools) {
  const reader = new tools.EvidenceReader();
  reader.text(trace);
  const file = reader.end();
  for (const at of file.reading().runs.keys()) file.review(at);
  file.free();
}
