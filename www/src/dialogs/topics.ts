/** All lessons, scenarios, bugs and challenges, each with its topic. No DOM. */
import type { Language } from '../i18n/language.ts';
import {
  fetchChallenges,
  fetchLessons,
  inLanguage,
  type ChallengeEntry,
  type LessonEntry,
} from '../lessons/lesson-list.ts';
import { isSolved, recalledLesson } from '../lessons/saved-progress.ts';
import { fetchGallery, fetchStrips, type GalleryEntry, type Strip } from '../simulation/scenario-files.ts';
import { fetchExhibits, type Exhibit } from '../simulation/bug-catalog.ts';
import { GROUPS, type BugId, type Group } from '../simulation/bug-groups.ts';

export const TOPICS = ['elections', 'replication', 'clients', 'disks', 'reads', 'membership'] as const;
export type TopicId = (typeof TOPICS)[number];

/** Lessons and scenarios have their group in their `index.json`. The format of a challenge has no such field. */
const CHALLENGES: Readonly<Record<Group, readonly string[]>> = {
  elections: ['two-leaders', 'split-vote', 'elect-s5', 'one-cut-link'],
  replication: ['first-write', 'three-are-too-many', 'undo-entry', 'figure-8'],
  clients: ['ghost-write'],
  disks: ['lost-write'],
  snapshots: ['snapshot-rescue'],
  reads: ['stale-read'],
  membership: ['new-generation'],
};

export type BugItem = GalleryEntry & Readonly<{ kind: 'bug'; id: BugId; exhibit: Exhibit | undefined }>;
export type LessonItem = LessonEntry & Readonly<{ kind: 'lesson' }>;
export type Item =
  | BugItem
  | LessonItem
  | (GalleryEntry & Readonly<{ kind: 'scenario'; strip: Strip | undefined }>)
  | (ChallengeEntry & Readonly<{ kind: 'challenge'; group: string }>);

/** The items of a list that cannot be fetched are missing. Bugs then have no names, but their switches work. */
export async function fetchItems(): Promise<{ readonly items: readonly Item[]; readonly isComplete: boolean }> {
  const lists = [fetchLessons(), fetchGallery(), fetchStrips(), fetchExhibits(), fetchChallenges()] as const;
  const [lessons, scenarios, strips, exhibits, challenges] = await Promise.all(lists);
  const items = [
    ...lessons.map((each): Item => ({ ...each, kind: 'lesson' })),
    ...scenarios.map((each): Item => ({ ...each, kind: 'scenario', strip: strips.get(each.id) })),
    ...Object.entries(GROUPS).flatMap(([group, ids]) =>
      ids.map((id): Item => ({
        kind: 'bug',
        id,
        group,
        title: exhibits.get(id)?.title ?? {},
        exhibit: exhibits.get(id),
      })),
    ),
    ...Object.entries(CHALLENGES).flatMap(([group, ids]) =>
      challenges.filter(({ id }) => ids.includes(id)).map((each): Item => ({ ...each, kind: 'challenge', group })),
    ),
  ];
  return {
    items,
    isComplete: ![lessons.length, scenarios.length, strips.size, exhibits.size, challenges.length].includes(0),
  };
}

/** A topic has the group of its name. Disks and snapshots share a topic. A lesson's slides have no row of their own. */
export function itemsOf(topic: TopicId, items: readonly Item[]): readonly Item[] {
  const slides = items.map((item) => (item.kind === 'lesson' ? item.slides : undefined));
  const listed = items.filter(({ kind, id }) => kind !== 'scenario' || !slides.includes(id));
  return listed.filter(({ group }) => (group === 'snapshots' ? 'disks' : group) === topic);
}

export const PARTS = ['lesson', 'watch', 'break', 'challenge'] as const;

/** A scenario that violates a property is listed with the bugs. */
export function partOf(item: Item): (typeof PARTS)[number] {
  if (item.kind === 'scenario') return typeof item.strip?.broken === 'number' ? 'break' : 'watch';
  return item.kind === 'bug' ? 'break' : item.kind;
}

export function progressOf({ kind, id }: Item): 'begun' | 'done' | 'solved' | undefined {
  if (kind === 'challenge') return isSolved(id) ? 'solved' : undefined;
  const kept = kind === 'lesson' ? recalledLesson(id) : undefined;
  return kept && (kept.finished ? 'done' : 'begun');
}

export const nameOf = ({ id, title }: Item, language: Language): string => inLanguage(title, language) || id;
