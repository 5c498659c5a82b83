import { expect, test } from 'vitest';

import { candidacies, playElection } from '../src/simulation/election.ts';
import { directed } from './directed.ts';

const FIGURE_7 = 'leader 1 4 5 6 6; a 1 4 5 6; b 1 4; c 1 4 5 6 6 6; d 1 4 5 6 6 7; e 1 4 4; f 1 2 3 3';

test('the logs decide, and the votes of servers that are down do not count', async () => {
  const { run, at } = await directed();
  const verdicts = () =>
    candidacies(run.engine!)
      .map(({ verdict }) => verdict)
      .join(' ');
  run.open.file(JSON.stringify({ format: 1, logs: FIGURE_7 }));
  expect(verdicts()).toBe('wins wins loses wins wins loses loses');
  at(0, 'crash 3');
  expect(verdicts()).toBe('wins cut-off down wins wins loses loses');
  run.open.file(JSON.stringify({ format: 1, servers: 4, members: 3 }));
  expect(verdicts()).toBe('wins wins wins no-voter');
});

test.each(['paper', 'production'])('each election of a busy run ends as predicted, on a branch: %s', async (preset) => {
  const { run, at } = await directed();
  const steps = [{ do: 'all work 1 20' }, { at: 700, do: 'crash 2' }, { at: 1100, do: 'restart 2; isolate 3' }];
  const outcomes = new Set<boolean>();
  for (let tick = 0; tick < 2000; tick += 157) {
    for (let id = 1; id <= 5; id++) {
      run.open.file(JSON.stringify({ format: 1, preset, steps: steps.filter((step) => (step.at ?? 0) <= tick) }));
      at(tick);
      const { verdict } = candidacies(run.engine!)[id - 1]!;
      if (verdict === 'down') continue;
      const wins = verdict === 'wins';
      expect(playElection(run, id), `S${id} at ${tick}`).toMatchObject({ isWon: wins, branch: 1 });
      expect(run.view.violations).toBe(0);
      outcomes.add(wins);
    }
  }
  expect(outcomes.size).toBe(2);
});

test.each(['pre_vote', 'leader_stickiness'])(
  'an election ends as predicted if single servers have %s',
  async (name) => {
    const { run, at } = await directed();
    const deviations = { S2: { [name]: true }, S3: { [name]: true }, S4: { [name]: true }, S5: { [name]: true } };
    run.open.file(JSON.stringify({ format: 1, preset: 'paper', deviations, steps: [{ do: 'timeout 1' }] }));
    at(1000);
    expect(candidacies(run.engine!)[1]!.verdict).toBe('wins');
    expect(playElection(run, 2)).toMatchObject({ isWon: true, hasRestarted: true });
  },
);
