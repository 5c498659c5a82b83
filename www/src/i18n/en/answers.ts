/** Plain figures, their questions, and the answers. A key `reason.CODE` belongs to a code of the core. */
export const answers = {
  'ask.arise': 'Can these logs arise?',
  'ask.fates': 'Which entries are safe?',
  'ask.election': 'Who can be elected?',
  'ask.linearizable': 'Is this history linearizable?',
  list: ', ',
  comma: ', ',
  back: 'Back to the question',
  sheet: 'Answers for: {name}',
  'sheet.unnamed': 'Answers for this figure:',
  picture: 'Figure',

  'logs.title': '{servers, plural, one {The log of 1 server} other {The logs of {servers} servers}}',
  'logs.description': 'The terms of the entries, from index {index} on. {rows}.',
  'logs.renamed': 'The simulator has other names: {names}.',
  'logs.empty': 'no entries',
  'logs.leader': 'leader',
  'logs.down': 'down',
  'logs.omitted': 'no log given',
  'logs.term': 'term {term}',

  'history.title': '{clients, plural, one {The calls of 1 client} other {The calls of {clients} clients}}',
  'history.bar': '{name}, from {call} to {returned}',
  'history.open': '{name}, from {call}, without a reply',
  'history.linearizable': 'The history is linearizable.',
  'history.illegal': 'The history is not linearizable.',
  'history.unknown': 'Whether the history is linearizable is unknown.',
  'history.order': 'One legal order: {calls}.',
  'history.long-order': 'The numbered points give one legal order.',
  'history.culprits': 'No order explains the marked calls.',
  'history.keys': '{failing} of {all} keys {failing, plural, one {is} other {are}} not linearizable.',
  'history.keys-unknown': 'For {count} more, that is unknown.',
  'history.could': 'For {name}, a legal reply would be {values}.',
  'history.could-more': 'For {name}, a legal reply would be {values}, and there may be more.',
  'history.replies-unknown': 'The legal replies for {name} are unknown: the search stopped at its limit.',
  'history.needs': 'Only a first value of {key} explains its calls. The text does not say how the keys begin.',
  'history.no-reply': 'No call has a reply, so the history shows nothing about the store.',
  'history.needed': 'It is linearizable if every key begins as {value}. The text does not say how the keys begin.',
  or: ' or ',

  'advice.logs':
    'A title belongs in the caption. A size is a line such as “5 servers”, and “down” belongs in its server’s row.',
  'advice.history': 'A title belongs in the caption. A first value is a line such as “initially x = 1”.',
  'premise.size': 'The cluster has {servers, plural, one {1 server} other {{servers} servers}}.',
  'premise.rows':
    'The cluster is assumed to have {servers, plural, one {1 server} other {{servers} servers}}, one for each row.',
  'premise.omitted': 'The log of {servers} is not given, and is assumed to be empty.',
  'premise.down.election': 'A server that is down neither votes nor wins: {servers}.',
  'premise.down.fates': 'The fates assume that {servers} may restart.',
  'premise.stated': 'As stated, {values}.',
  'premise.assumed': 'It is assumed that {values}.',
  'premise.value': '{key} begins as {value}',
  'premise.no-value': '{key} begins empty',
  'premise.label': '{label} is read as the key {key} and the value {value}.',

  'election.some': '{servers} can be elected.',
  'election.nobody': 'Nobody can be elected.',
  'election.votes': '{server} can get the votes of {voters}.',
  'election.rule':
    'A candidate needs {needed} of {all} votes. A server votes only for a log that is at least as up to date as its own (§5.4.1).',

  'arise.yes':
    '{servers, plural, one {Yes, in a cluster of 1 server.} other {Yes, in a cluster of {servers} servers.}}',
  'arise.no':
    '{servers, plural, one {No, not in a cluster of 1 server.} other {No, not in a cluster of {servers} servers.}}',
  'arise.unknown':
    '{servers, plural, one {Unknown for a cluster of 1 server.} other {Unknown for a cluster of {servers} servers.}}',
  'arise.impossible':
    'These logs cannot arise in a cluster of {servers, plural, one {1 server} other {{servers} servers}}.',
  'larger.yes': 'They can arise in a cluster of {servers} servers.',
  'larger.no': 'They cannot arise in a larger cluster either.',
  'larger.unknown': 'Whether they can arise in a larger cluster is unknown.',
  'arise.omitted': 'A log that is not given is taken as empty.',
  'arise.limit': 'The search stopped at its limit.',
  'arise.no-op': 'In the run that was found, a leader appends no entry in its term, not even a no-op.',
  'arise.long': 'The run is too long to watch.',
  'arise.watch': 'Watch how',

  'reason.terms-decrease':
    'The terms of {server} decrease at index {index}. No leader has an entry of a later term than its own.',
  'reason.log-matching':
    '{one} and {other} both have entry {index} of term {term}, but differ at index {earlier}. That violates Log Matching (§5.3).',
  'reason.two-commands':
    '{one} and {other} have different commands in entry {index} of term {term}. A term has one leader, and it makes one entry for each index (§5.3).',
  'reason.two-beginnings':
    'Term {term} begins at index {first} on {one}, and at index {second} on {other}. A term has one leader, so it begins at one index.',
  'reason.two-leaders': '{one} and {other} both lead term {term}. Each server has one vote in a term (§5.2).',
  'reason.no-winner':
    'Nobody can win term {term}. As a candidate, its leader had a log that ended with entry {index} of term {last}. While the entries of the earlier terms exist, no such candidate gets {needed} votes (§5.4.1).',
  'reason.no-first-winner':
    'Nobody can win term {term}. Its leader had none of the entries shown. While the entries of the earlier terms exist, no such candidate gets {needed} votes (§5.4.1).',
  'reason.not-together': 'Each term can have a leader, but no order of elections leaves all these logs at once.',
  'reason.terms':
    'The given terms are too low. In each run with these entries, some server reaches a later term than its given one.',
  'reason.leader':
    'The entries are possible, but not with {server} as a leader. A leader needs a majority of votes, and has all entries of its term.',
  'reason.leaders': 'Each of the given leaders is possible, but not all of them at once.',
  'reason.commit':
    'The entries are possible, but {server} cannot know that entry {index} is committed. A leader must have had that entry and one of its own term on a majority (§5.4.2).',
  'reason.commits':
    'Each given commit index is possible, but not all of them at once. A follower learns its commit index from a leader.',
  'reason.no-run': 'No order of elections leads to this state.',

  'fates.entries': 'Entries',
  'fates.term': 'Term',
  'fates.servers': 'Servers',
  'fates.fate': 'Fate',
  'fates.before': 'All entries before index {index} are committed, and on every server.',
  'fates.none': 'The logs have no entries.',
  'fates.unmatched': 'This question has no answer for logs that contradict each other or themselves.',
  'fates.kept': 'Watch it committed',
  'fates.removed': 'Watch it removed',
  'fate.safe': 'safe',
  'fate.open': 'still open',
  'fate.lost': 'lost',
  'fate.unknown': 'unknown',
  'meaning.safe': 'Every future leader has the entry.',
  'meaning.open': 'A future leader can commit the entry, and another one can remove it.',
  'meaning.lost': 'No future leader has the entry.',
  'meaning.unknown': 'The fate depends on a leader’s term that is not given, or the search stopped at its limit.',
} as const;
