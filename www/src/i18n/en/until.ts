/** Texts for running until a condition is true, and for returning to the previous run. */
export const until = {
  'until.so': 'Already so at {time}: {that}.',
  'until.runs': 'Time runs until {that}.',
  'until.there': 'At {time}: {that}.',
  'console.kept': 'The previous run is kept: to go back to it, undo (Ctrl Z) at the start of this one.',
  'console.compacts': 'compact auto: the servers now take snapshots to save memory. Go back in time to see older entries and calls.',
  'full.title': 'The run stops here, at its limit of {max} MiB of memory.',
  'full.more': 'You can still go back in time, act there, and save the run with Share.',
  'console.before': 'Back in the previous run, at {time}.',
} as const;
