/** Changes to a scenario file. Each keeps all that it does not name. Pure. */
import { LATEST_REVISION } from '../engine/settings.ts';
import type { Language } from '../i18n/language.ts';
import { textIn } from '../simulation/scenario.ts';
import type { Show, Words } from '../slides/step-picture.ts';

export interface FileStep {
  readonly at?: number | undefined;
  readonly after?: number | undefined;
  readonly when?: unknown;
  readonly settled?: true;
  readonly wait?: number | undefined;
  readonly do?: string | readonly string[] | undefined;
  readonly say?: Words | undefined;
  readonly show?: Show | undefined;
}

interface FileLog {
  readonly entries?: readonly unknown[];
  readonly term?: number;
  readonly commit?: number;
  readonly leader?: boolean;
  readonly down?: boolean;
}

export interface ScenarioFile {
  readonly [key: string]: unknown;
  readonly title?: Words | undefined;
  readonly servers?: number | undefined;
  readonly first_index?: number | undefined;
  readonly logs?: string | Readonly<Record<string, FileLog>>;
  readonly steps?: readonly FileStep[];
  readonly until?: number | undefined;
}

/** A new step, the position of the step that it comes before, and the tick at which that one was due then. */
export interface Insertion {
  readonly step: FileStep;
  readonly before: number | undefined;
  readonly due: number | undefined;
}

/** Replaces the text that a reader of this language sees. */
export function reworded(words: Words | undefined, text: string, language: Language): Words {
  if (typeof words !== 'object') return text;
  const tags = new Map(Object.keys(words).map((tag) => [tag, tag]));
  return { ...words, [textIn(tags, language) || language]: text };
}

/** The election timeouts are long, so that the author chooses the candidates. */
export function fileOfLogs(logs: string, title: string, caption: string): ScenarioFile {
  const steps = [{ at: 0, say: caption, show: { panel: ['ring', 'terms'], wait: 0 } }];
  return {
    format: 1,
    revision: LATEST_REVISION,
    title,
    clients: 0,
    config: { election_timeout: [4000, 5000] },
    logs,
    steps,
    until: 0,
  };
}

/** The logs of a file that the core has written, as typed rows; undefined if rows cannot say what they hold. */
export function rowsOf({ logs, servers = 5, first_index: first }: ScenarioFile): string | undefined {
  if (typeof logs !== 'object') return logs;
  const all = Array.from({ length: servers }, (_, i): FileLog => logs[`S${i + 1}`] ?? {});
  if (all.some(({ entries = [] }) => entries.some((entry) => typeof entry !== 'number'))) return undefined;
  const rows = all.map(({ entries = [], term = 0, leader, commit, down }, i) =>
    [`S${i + 1}:`, ...entries, leader && 'leader', `term ${term}`, commit && `commit ${commit}`, down && 'down']
      .filter(Boolean)
      .join(' '),
  );
  return [...(first ? [`first index ${first}`] : []), ...rows].join('\n');
}

/** The positions of the steps that have captions. */
export function slidesOf({ steps = [] }: ScenarioFile): readonly number[] {
  return steps.flatMap(({ say }, position) => (Object.keys(say ?? {}).length === 0 ? [] : position));
}

/** A step that is left without actions and caption goes, unless the time of the next one depends on it. */
export function withStep(file: ScenarioFile, position: number, change: FileStep): ScenarioFile {
  const steps = [...(file.steps ?? [])];
  const [step, next] = [{ ...steps[position], ...change }, steps[position + 1]];
  const isIdle = !step.do && !step.say && (next === undefined || (step.at ?? Infinity) <= (next.at ?? -1));
  steps.splice(position, 1, ...(isIdle ? [] : [step]));
  return lasting({ ...file, steps }, change.at);
}

/** The other steps keep their ticks. */
export function withInsertions(file: ScenarioFile, insertions: readonly Insertion[]): ScenarioFile {
  const steps = [...(file.steps ?? []), undefined].flatMap((old, position) => {
    const own = insertions.filter(({ before }) => before === (old && position));
    const due = own.at(-1)?.due;
    const kept = due === undefined ? old : { ...old, at: due, when: undefined, wait: undefined };
    return [...own.map(({ step }) => step), ...(kept ? [kept] : [])];
  });
  return lasting({ ...file, steps }, insertions.at(-1)?.step.at);
}

function lasting(file: ScenarioFile, tick = 0): ScenarioFile {
  return (file.until ?? Infinity) < tick ? { ...file, until: tick } : file;
}
