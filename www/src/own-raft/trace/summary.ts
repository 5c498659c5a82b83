/** What the runs of a file add up to. Pure. */
import type { DiagnosisView, JudgedRun, PromiseView } from '../../engine/evidence.ts';
import { HUNT } from '../program/hunt-name.ts';

export const isBroken = (run: JudgedRun): boolean => run.promises.some(({ standing }) => standing === 'broken');
export const isStall = (finding: DiagnosisView): boolean => finding.waiting !== undefined;
/** Whether it is the note that a log contradicts itself, unless it has several clusters. */
export const supposesOneCluster = ({ headline }: DiagnosisView): boolean => headline.code.endsWith('-if-one-cluster');
export const hasFailed = (run: JudgedRun): boolean => run.passed === false || run.findings.some(isStall);

/** The run that needs attention first; undefined if all are clean. Notes alone count only if the result is unknown. */
export function mostUrgent(runs: readonly JudgedRun[]): JudgedRun | undefined {
  return (
    runs.find(({ stories }) => stories[0]?.found.is_damage) ??
    runs.find(({ stories }) => stories.length > 0) ??
    runs.find((run) => hasFailed(run) && isBroken(run)) ??
    runs.find(isBroken) ??
    runs.find(hasFailed) ??
    runs.find((run) => firstFinding(run) !== undefined) ??
    runs.find((run) => run.lacks_result)
  );
}

/** The finding that a run opens with: a violation, a standstill, or a note that may explain a failure. */
export function firstFinding({ findings, passed }: JudgedRun): DiagnosisView | undefined {
  const note = findings.find(supposesOneCluster) ?? (passed === true ? undefined : findings[0]);
  return findings.find(({ property }) => property !== undefined) ?? findings.find(isStall) ?? note;
}

/** The entry that a finding is about, from a fact such as `3` or `3@4`. */
export function entryOf({ headline: { facts } }: DiagnosisView): { readonly index: number; readonly term: number | undefined } | undefined {
  const [, index, term] = /^(\d+)(?:@(\d+))?$/.exec(String(facts['entry'] ?? facts['index'] ?? facts['from'])) ?? [];
  return index === undefined ? undefined : { index: Number(index), term: term === undefined ? undefined : Number(term) };
}

export function longest(runs: readonly JudgedRun[]): JudgedRun | undefined {
  return runs.reduce<JudgedRun | undefined>((most, run) => (most === undefined || most.records < run.records ? run : most), undefined);
}

const RANK = { untold: 0, holds: 1, broken: 2 } as const;

/** Each promise over all runs: broken if it is in one, else it holds if one could tell. */
export function totals(runs: readonly JudgedRun[]): readonly PromiseView[] {
  const all = new Map<string, PromiseView>();
  for (const promise of runs.flatMap((run) => run.promises)) {
    const known = all.get(promise.property);
    if (known === undefined || RANK[known.standing] < RANK[promise.standing]) all.set(promise.property, promise);
    else if (known.standing === promise.standing) all.set(promise.property, { ...known, count: known.count + promise.count });
  }
  return [...all.values()];
}

export const standing = (promises: readonly PromiseView[], wanted: PromiseView['standing']): readonly PromiseView[] =>
  promises.filter((promise) => promise.standing === wanted);

/** Items with the same key, in the order of their first ones. */
export function groups<T>(items: readonly T[], keyOf: (item: T) => unknown): readonly (readonly [T, ...T[]])[] {
  const found = new Map<unknown, [T, ...T[]]>();
  for (const item of items) {
    const group = found.get(keyOf(item));
    if (group === undefined) found.set(keyOf(item), [item]);
    else group.push(item);
  }
  return [...found.values()];
}

export const HUNT_COMMAND = 'kvraft-lab hunt';
export const TEST_COMMAND = 'kvraft-lab test';

/** The command that runs one test, or the hunt, again. A name from a file gets into it only if it means nothing to a shell. */
export function commandFor({ name, is_of_nodes }: Pick<JudgedRun, 'name'> & { readonly is_of_nodes?: boolean }): string | undefined {
  if (name === HUNT && is_of_nodes !== true) return HUNT_COMMAND;
  return /^Test\w+$/.test(name) ? `${TEST_COMMAND} --test ${name}` : undefined;
}
