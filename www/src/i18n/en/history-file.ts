/** The screen of a history from a file. Its verdict has the words of a typed history, in `answers.ts`. */
export const historyFile = {
  'file.checking': 'Checking the history…',
  'file.budget': '{percent} % of the budget is used.',
  'file.stop': 'Stop',
  'file.back': 'Back',
  'file.size':
    '{calls, plural, one {1 call} other {{calls} calls}} of {clients, plural, one {1 client} other {{clients} clients}}',
  'file.every-key': 'It is assumed that every key begins empty.',
  'file.missing-key': 'A missing key reads as "".',
  'file.course': 'The course’s model is used: a Put with ErrMaybe acts before it returns if its version fits.',
  'file.minimal':
    '{count, plural, one {No order explains this call on {key}} other {These {count} calls on {key} contradict each other}}, whatever the others do',
  'file.among': 'Among these {count} calls on {key} is a contradiction; the search stopped before it found the fewest',
  'file.call': '{client}, line {line}: {command} → {result}',
  'file.no-reply': 'no reply',
  'file.times': '{call} to {returned}',
  'file.since': 'from {call}',
  'file.range': '{from} to {to} of {count}',
  'file.earlier': 'Earlier calls',
  'file.later': 'Later calls',
  'file.more': 'and {count} more',
  'file.absent': 'This URL has no history.',
  'file.absent.why':
    'A history stays in the browser in which it was opened, and this browser does not have it. Drop its file here, or ask the sender for the file.',
} as const;
