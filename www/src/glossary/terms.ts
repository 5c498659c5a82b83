/** Finds the terms of the course in a sentence of either language. Pure. */

/** The forms of each term, as patterns, by its name in the English glossary. */
const FORMS = {
  store: '[Ss]tores?|键值表',
  'log entry': '(?:[Ll]og )?[Ee]ntr(?:y|ies)|(?:日志)?条目',
  log: '[Ll]og(?:s|ged)?|日志',
  index: '[Ii]ndex(?:es)?|索引',
  leader: '[Ll]eaders?|领导者',
  follower: '[Ff]ollowers?|跟随者',
  candidate: '[Cc]andidates?|候选人',
  term: '[Tt]erms?|任期',
  'election timeout': '(?:[Ee]lection )?[Tt]imers?|[Ee]lection timeouts?|(?:选举)?定时器|选举超时',
  heartbeat: '[Hh]eartbeats?|心跳',
  majority: '[Mm]ajorit(?:y|ies)|多数派',
  committed: '[Cc]ommit(?:s|ted|ting)?|提交',
  applied: '[Aa]ppl(?:y|ies|ied|ying)|应用',
  'no-op': '[Nn]o-ops?|空操作',
  snapshot: '[Ss]napshots?|快照',
  crash: '[Cc]rash(?:es|ed)?|崩溃',
  commitIndex: 'commitIndex',
  AppendEntries: 'AppendEntries',
  RequestVote: 'RequestVote',
  InstallSnapshot: 'InstallSnapshot',
  Put: 'Puts?',
  Append: 'Appends?',
  Get: 'Gets?',
  service: '[Ss]ervices?|KVServer|服务(?!器)层?',
  Clerk: 'Clerks?',
  handler: '[Hh]andlers?|处理函数',
  ErrWrongLeader: 'ErrWrongLeader',
  'Start()': String.raw`Start\(\)`,
  'waiting table': '[Ww]aiting table|waitApplyCh|等待表',
  Persister: 'Persister',
  applyCh: 'applyCh',
  'session table': '[Ss]ession tables?|会话表',
  linearizable: '[Ll]inearizab(?:le|ility)|线性一致性?',
  'stale read': '[Ss]tale reads?|陈旧读',
  ReadIndex: 'ReadIndex',
  lease: '[Ll]eases?|租约',
} as const;

export type Term = keyof typeof FORMS;
export const TERMS = Object.keys(FORMS) as readonly Term[];

/** A form must not begin or end inside an English word: `log` is not in `logic`, `re-log` or `commitIndex`. */
const EDGE = String.raw`(?:(?<![\w-])|(?![\w-]))`;
const GROUPS = TERMS.map((term) => `(${FORMS[term]})`).join('|');
const ANY = new RegExp(`${EDGE}(?:${GROUPS})${EDGE}`, 'g');

export interface TermUse {
  readonly term: Term;
  readonly text: string;
  /** Its position in the sentence. */
  readonly at: number;
}

export function termsIn(sentence: string): readonly TermUse[] {
  return [...sentence.matchAll(ANY)].flatMap(({ 0: text, index: at, ...groups }) => {
    const term = TERMS.find((_, i) => groups[i + 1] !== undefined);
    return term === undefined ? [] : { term, text, at };
  });
}
