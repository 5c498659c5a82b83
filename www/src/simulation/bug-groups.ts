/** The order of the bugs in the museum. The first load does without it. */

/** The bugs, grouped by what they break, in the order of the museum. */
export const GROUPS = {
  elections: [
    'vote-twice',
    'forget-vote',
    'keep-old-vote',
    'refusal-restarts-timer',
    'ignore-candidate-log',
    'compare-lengths',
    'compare-as-vectors',
    'count-answers',
    'count-old-votes',
    'half-is-enough',
    'pre-vote-without-log',
    'pre-vote-own-term',
    'pre-vote-unanswered',
    'pre-vote-restarts-timer',
    'stick-for-ever',
    'transfer-for-ever',
  ],
  replication: [
    'commit-old-terms',
    'no-noop',
    'ignore-prev-term',
    'truncate-always',
    'commit-unverified',
    'acknowledge-all',
    'missing-matches',
    'gap-in-batch',
    'heed-late-refusals',
    'back-up-window',
    'heartbeat-from-match',
    'silent-heartbeats',
    'unsorted-quorum',
    'leader-drops-tail',
    'forget-next-page',
  ],
  snapshots: [
    'install-old-snapshot',
    'snapshot-keeps-tail',
    'snapshot-cuts-tail',
    'compacted-prev-conflicts',
    'sessions-not-in-snapshot',
    'configuration-not-in-snapshot',
    'no-snapshot-when-empty',
    'snapshot-sent-once',
  ],
  membership: [
    'change-before-commit',
    'joint-as-one',
    'leave-joint-early',
    'outlived-configuration',
    'removed-leader-counts',
    'removed-leader-stays',
    'leaving-forgets-own-vote',
    'count-learners',
    'learner-stands',
    'learner-refuses',
  ],
  reads: [
    'read-unconfirmed',
    'read-before-noop',
    'reuse-round',
    'echo-old-round',
    'reuse-read-ids',
    'lease-too-long',
    'lease-over-transfer',
  ],
  clients: [
    'forget-duplicates',
    'deduplicate-where-asked',
    'silent-duplicate',
    'equal-number-only',
    'answer-by-index',
    'reopen-session',
  ],
  disks: ['send-before-persist', 'count-undurable', 'last-completion-counts'],
} as const;

export type Group = keyof typeof GROUPS;
export type BugId = (typeof GROUPS)[Group][number];

/** The bugs that a topic shows at once. Its other bugs are folded. */
const FAMOUS = [
  'forget-duplicates',
  'commit-old-terms',
  'read-unconfirmed',
  'vote-twice',
  'truncate-always',
  'change-before-commit',
] as const satisfies readonly BugId[];

export function isFamous(bug: BugId): bug is (typeof FAMOUS)[number] {
  return FAMOUS.some((each) => each === bug);
}
