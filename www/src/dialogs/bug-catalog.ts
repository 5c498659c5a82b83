/** The museum: bugs from real systems, each with a switch and a scenario that shows it. Pure except for fetching. */
import { fetchScenarioList } from '../simulation/scenario-files.ts';
import type { Language } from '../i18n/language.ts';

/** The description of a bug's scenario, from the list in the scenarios' folder. */
export interface Exhibit {
  /** The bug's name in scenarios and addresses. */
  readonly id: string;
  readonly title: Readonly<Record<string, string>>;
  readonly caption: Readonly<Record<string, string>>;
  /** The violated rule, and the system that had the bug: `§5.4.1; hashicorp/raft#94`. */
  readonly source: string;
  /** The judge that reports the first violation. */
  readonly judge: string;
}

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
  clients: [
    'read-unconfirmed',
    'read-before-noop',
    'reuse-round',
    'echo-old-round',
    'reuse-read-ids',
    'lease-too-long',
    'lease-over-transfer',
    'forget-duplicates',
    'deduplicate-where-asked',
    'answer-by-index',
    'reopen-session',
  ],
  disks: ['send-before-persist', 'count-undurable', 'last-completion-counts'],
} as const;

export type Group = keyof typeof GROUPS;
export type BugId = (typeof GROUPS)[Group][number];

/** The bugs that the museum shows first. */
export const FAMOUS = [
  'forget-duplicates',
  'commit-old-terms',
  'read-unconfirmed',
  'vote-twice',
  'truncate-always',
  'change-before-commit',
] as const satisfies readonly BugId[];

/** The id of a bug's scenario. */
export function storyId(bug: string): string {
  return `bugs/${bug}`;
}

let fetched: Promise<ReadonlyMap<string, Exhibit>> | undefined;

/** The descriptions of all scenarios, by bug. Empty if they cannot be fetched; the next call tries again. */
export function fetchExhibits(): Promise<ReadonlyMap<string, Exhibit>> {
  fetched ??= fetchScenarioList('bugs/index.json', isExhibit).then((list) => {
    if (list.length === 0) fetched = undefined;
    return new Map(list.map((each) => [each.id, each]));
  });
  return fetched;
}

/** A bug's name in a language: the title of its scenario, or its id if that is unknown. */
export function bugName(
  bug: string,
  exhibits: ReadonlyMap<string, Exhibit>,
  language: Language,
): string {
  return exhibits.get(bug)?.title[language] ?? bug;
}

function isExhibit(value: unknown): value is Exhibit {
  if (typeof value !== 'object' || value === null) return false;
  const { id, title, caption, source, judge } = value as Readonly<Record<string, unknown>>;
  const texts = [title, caption].every((each) => typeof each === 'object' && each !== null);
  return texts && [id, source, judge].every((each) => typeof each === 'string');
}
