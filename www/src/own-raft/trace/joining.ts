/** Source files that the reader gives to a run. */
import { joinSource, type Evidence } from '../../engine/evidence.ts';
import type { Speech } from '../speech.ts';

/** A sentence in the language that the reader has when it is shown. */
export type Saying = (speech: Speech) => string;

export const listed = (names: readonly string[], { t }: Speech): string => names.join(t('list.comma'));

/** Some files, and newer ones in place of those with their names. */
export const withNewer = (old: readonly File[], newer: readonly File[]): readonly File[] => [
  ...old.filter(({ name }) => !newer.some((file) => file.name === name)),
  ...newer,
];

/** The core refuses a longer file. */
const COPY_MAX = 8 << 20;
/** The number of files whose refusals are told. A whole folder has many that the run does not name. */
const TOLD_MAX = 2;

/** A copy in memory. A file on disk can no longer be read after the reader has edited it. */
export async function copyOf(file: File): Promise<File> {
  return new File([await file.slice(0, COPY_MAX).arrayBuffer()], file.name);
}

/** Joins files to the runs that name them. */
export async function join(
  evidence: Evidence,
  files: readonly File[],
): Promise<{ readonly joined: readonly File[]; readonly remarks: readonly Saying[] }> {
  const joined: File[] = [];
  const refusals: Saying[] = [];
  for (const file of files) {
    const why = await joinSource(evidence, file);
    if (why === undefined) joined.push(file);
    else refusals.push(({ tell }) => tell(why));
  }
  const names = joined.map(({ name }) => name);
  const remarks = refusals.slice(0, TOLD_MAX);
  if (0 < names.length) remarks.unshift((speech) => speech.say('drop.joined', { names: listed(names, speech) }));
  if (TOLD_MAX < refusals.length) remarks.push(({ say }) => say('drop.more', { count: refusals.length - TOLD_MAX }));
  return { joined, remarks };
}

/** Whether a run names a file, and does not have all of it. */
export function lacks({ file }: Evidence, run: number, name: string): boolean {
  return file.sources(run).some((source) => source.has !== 'whole' && source.file.split('/').at(-1) === name);
}

/** The files of which a trace for a TA has excerpts. Such a trace has one run. */
export function excerpted({ file, runs }: Evidence): readonly string[] {
  const sources = runs.length === 1 ? file.sources(0) : [];
  return sources.filter(({ has }) => has === 'excerpts').map((source) => source.file);
}
