// @vitest-environment jsdom
import { render } from 'lit';
import { expect, test, vi } from 'vitest';

import { EMPTY_VIEW } from '../src/engine/frame.ts';
import { sameOnCorrect } from '../src/own-raft/finding/comparison.ts';
import type { CorrectRun } from '../src/own-raft/trace/correct-run.ts';
import type { Screen } from '../src/own-raft/trace/screen.ts';
import { speechIn } from '../src/own-raft/speech.ts';

test('a correct Raft is compared once for each finding, not at each moment', () => {
  const viewAt = vi.fn((_time: number) => EMPTY_VIEW);
  const correct = { until: 1000, viewAt } as unknown as CorrectRun;
  const recording = { timeOf: Number, recordAt: Number, view: () => EMPTY_VIEW };
  const [speech, box] = [speechIn('en'), document.createElement('div')];
  for (const explanation of [{ finding: { record: 100 } }, { finding: { record: 200 } }]) {
    for (const time of [1, 2, 3]) {
      const screen = { speech, visit: { recording, explanation, time } } as unknown as Screen;
      render(sameOnCorrect(correct, screen), box);
    }
  }
  expect(viewAt.mock.calls.map(([time]) => time)).toEqual([110, 210]);
});
