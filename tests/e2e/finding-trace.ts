/** A written trace with source, for the page's tests: a heartbeat clears a vote, and S0 votes again. */

/** The lines before the functions. With them the file has more than 5,000. */
export const FILLER = 5000;

const CODE = [
  'func (rf *Raft) RequestVote(args *Args, reply *Reply) {',
  '\trf.mu.Lock()',
  '\tif rf.votedFor != -1 { // 已经投过票了 <img src=x onerror=alert(1)>',
  '\t\treturn',
  '\t}',
  '\trf.votedFor = args.CandidateId',
  '\treply.VoteGranted = true',
  '}',
  '',
  'func (rf *Raft) AppendEntries(args *Args, reply *Reply) {',
  '\trf.mu.Lock()',
  '\tif args.Term < rf.currentTerm {',
  '\t\treturn',
  '\t}',
  `\trf.votedFor = -1 // ${'a long comment '.repeat(20)}`,
  '\treply.Success = true',
  '}',
];
export const SOURCE = `${[...Array.from({ length: FILLER }, (_, i) => `// filler ${i + 1}`), ...CODE].join('\n')}\n`;

/** The line of the code's first statement that has these words. */
export const lineOf = (words: string): number => FILLER + 1 + CODE.findIndex((line) => line.includes(words));
const place = (words: string): string => `raft.go:${lineOf(words)}`;
const [VOTE, APPEND] = [lineOf('RequestVote'), lineOf('AppendEntries')];

const state = (s: number, term: number, vote: number, role: string): object => ({ e: 'state', s, term, vote, role });
const ask = (m: number, s: number, t: number): readonly object[] => [
  { t, e: 'send', m, s, to: 0, rpc: 'vote', args: { Term: 1, CandidateId: s, LastLogIndex: 0, LastLogTerm: 0 } },
  { t, e: 'receive', m, s: 0 },
  { t, ...state(0, 1, s, 'follower'), path: 1, m },
  { t, e: 'answer', m, s: 0, reply: { Term: 1, VoteGranted: true }, path: 1 },
];

/** `source` has the members of its `source` lines. */
export function clearedVote(source: readonly object[] = [{ text: SOURCE }]): string {
  const functions = [
    ['Raft.RequestVote', VOTE, VOTE + 7],
    ['Raft.AppendEntries', APPEND, APPEND + 7],
  ];
  const heartbeat = { Term: 1, PrevLogIndex: 0, PrevLogTerm: 0, Entries: [], LeaderCommit: 0 };
  const path = (n: number, name: string, first: number, ran: readonly number[], wrote: object): object => ({
    e: 'path',
    n,
    in: name,
    lock: `raft.go:${first + 1}`,
    ran: { 'raft.go': ran.map((offset) => first + offset) },
    wrote,
  });
  return [
    { e: 'run', test: 'TestVote', servers: 3, first: 0, messages: 'all' },
    ...source.map((members) => ({ e: 'source', file: 'raft.go', functions, ...members })),
    path(1, 'Raft.RequestVote', VOTE, [1, 2, 5, 6], {
      vote: [place('= args.CandidateId')],
      reply: [place('VoteGranted')],
    }),
    path(2, 'Raft.AppendEntries', APPEND, [1, 2, 5, 6], { vote: [place('votedFor = -1')], reply: [place('Success')] }),
    ...[0, 1, 2].map((s) => ({ t: 0, ...state(s, 0, -1, 'follower') })),
    ...[1, 2].map((s) => ({ t: 100, ...state(s, 1, s, 'candidate') })),
    ...ask(1, 1, 110),
    { t: 110, e: 'back', m: 1, s: 1 },
    { t: 110, ...state(1, 1, 1, 'leader') },
    { t: 200, e: 'send', m: 2, s: 1, to: 0, rpc: 'append', args: heartbeat },
    { t: 200, e: 'receive', m: 2, s: 0 },
    { t: 200, ...state(0, 1, -1, 'follower'), path: 2, m: 2 },
    { t: 200, e: 'answer', m: 2, s: 0, reply: { Term: 1, Success: true }, path: 2 },
    ...ask(3, 2, 300),
    { t: 400, e: 'test', name: 'TestVote', ok: true },
  ]
    .map((line) => `${JSON.stringify(line)}\n`)
    .join('');
}
