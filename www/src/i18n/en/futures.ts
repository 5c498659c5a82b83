/** The sheet of branches. */
export const futures = {
  'futures.note': 'An action in the past starts a new branch; the run so far is kept beside it.',
  'futures.name': 'Branch {number}',
  'futures.rename': 'Name of {name}',
  'futures.first': 'From the start, seen up to {end}',
  'futures.left': 'Branched off {origin} at {start}, seen up to {end}',
  'futures.go': 'Go',
  'futures.here': 'Here',
  'futures.compare': 'Where two branches diverge',
  'futures.choose': 'Compare {name}',
  'futures.choose-two': 'Choose two with ≠ to see where they diverge.',
  'futures.comparing': 'Comparing the branches…',
  'futures.same': 'As far as both have been seen, they are the same.',
  'futures.differ': 'Their first difference is event {event}:',
  'futures.not-so-far': 'not seen so far',
  'futures.go-there': 'Go there',
} as const;
