/** The museum: bugs from real systems, each with a switch and a scenario that shows it. Pure except for fetching. */
import { fetchScenarioList } from './scenario-files.ts';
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
