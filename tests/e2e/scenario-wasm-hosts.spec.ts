/** The scenarios on the small Go lab, in the command. */
import { spawnSync } from 'node:child_process';

import { buildModule, builtCommand } from '../../www/scripts/test/go.mjs';
import { expect, test } from './lab.ts';

test('a Go lab reaches the scenarios, and its bug is found where it matters @tap', async () => {
  const program = process.env['KVRAFT_LAB'] ?? (await builtCommand());
  const options = ['--scenario', 'figure-8,lost-reply', '--json'];
  const ended = spawnSync(program, ['wasm', await buildModule('always-truncates'), ...options], { encoding: 'utf8' });
  const runs = ended.stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as unknown);
  expect(runs).toMatchObject([
    { verdict: 'clean', scenario: { id: 'figure-8', outcome: 'as-the-paper-says' } },
    { verdict: 'broken', scenario: { id: 'lost-reply', outcome: 'finding' } },
  ]);
  expect(ended.status).toBe(1);
});
