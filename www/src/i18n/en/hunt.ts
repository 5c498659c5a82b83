/** The hunt in the page. Words between backticks are shown as code. */
export const hunt = {
  'hunt.start': 'Hunt',
  'hunt.stop': 'Stop',
  'hunt.invite': 'Search {seconds} seconds for a run that breaks your Raft.',
  'hunt.running': 'Hunting …',
  'hunt.shrinking': 'Shrinking the findings …',
  'hunt.progress': '{count, plural, one {{runs} run} other {{runs} runs}}, {seconds} s left',
  'hunt.found':
    '{bugs, plural, one {{bugs} bug} other {{bugs} bugs}} in {count, plural, one {{runs} run} other {{runs} runs}}.',
  'hunt.nothing':
    'Nothing found in {count, plural, one {{runs} run} other {{runs} runs}}. That is no proof; another hunt tries new seeds.',
  'hunt.only-deviations':
    'Your code deviates from the Raft paper. That caused no failure in {count, plural, one {{runs} run} other {{runs} runs}}.',
  'hunt.no-verdict': 'No verdict after {count, plural, one {{runs} run} other {{runs} runs}}.',
  'hunt.stopped': 'You stopped the hunt.',
  'hunt.findings': 'Findings of the hunt',
  'hunt.times': '{count, plural, one {{count} run} other {{count} runs}}',
  'hunt.state.found': 'not shrunk',
  'hunt.state.shrinking': 'shrinking …',
  'hunt.refused': 'The browser cannot keep this result: its storage is full or switched off.',
  'hunt.kept': 'still there',
  'hunt.also': 'same cause: {titles}',
  'hunt.total': 'With the earlier hunts, this code has had {runs} runs.',
  'hunt.wrong-steps': 'Deviations from Figure 2 or 13:',
  'hunt.gone': 'Not seen again: {title}.',
  'hunt.unwritten': 'Not written yet, and left out:',
  'hunt.left-out': 'Faults left out:',
  'hunt.reached': 'Reached:',
  'hunt.unreached': 'These lines never ran, so this hunt has not tested them:',
  'hunt.missed': 'Never reached:',
  'hunt.unfinished':
    '{count, plural, one {{count} run has} other {{count} runs have}} no result, the first with seed {seed}.',
  'hunt.old':
    'This `.wasm` build has no hunt. Download the tap again, and make a new build with `go run kvraft-tap.go -wasm`.',
  'hunt.tap': 'Download the tap',
} as const;
