/** The scenarios on the small Go lab, in the command. */
import { spawnSync } from 'node:child_process';

import { buildModule, builtCommand } from '../../www/scripts/test/go.mjs';
import { expect, test } from './lab.ts';

test('a Go lab reaches the scenarios, and its bug is found where it matters @tap', async () => {
  const program = process.env['KVRAFT_LAB'] ?? (await builtCommand());
  const options = ['--scenario', 'figure-8,lost-reply', '--json'];
  const ended = spawnSync(
    program,
    ['test', await buildModule('always-truncates'), ...options, '--out', test.info().outputPath('raft.jsonl')],
    { encoding: 'utf8' },
  );
  const runs = ended.stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as unknown);
  expect(runs).toMatchObject([
    { type: 'finding', kind: 'committed-cut' },
    { type: 'summary', findings: 1, runs: 2 },
  ]);
  expect(ended.status).toBe(1);
});
