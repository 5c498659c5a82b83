/** Adds to the typed logs of a tag what its other attributes say about them. */
import type { Answers } from '../engine/answers.ts';
import { typedNames } from '../engine/playable.ts';
import { FIRST_REVISION, NOTES_REVISION } from '../engine/settings.ts';
import type { FigureOptions, Problem } from './attributes.ts';

export interface TypedLogs {
  /** A scenario file. */
  readonly file: string;
  readonly problems: readonly Problem[];
}

/** `file` has the logs of the attribute. Throws a `LabError` if they cannot be read. */
export function typedLogs(file: string, options: FigureOptions, answers: Answers): TypedLogs {
  const { hasServers, servers, seed, revision, plain } = options;
  const { premises } = answers.read(file);
  const isFirst = plain === undefined && revision === FIRST_REVISION;
  // Stored notes have played such logs in that revision, unless they give a seed.
  const isOfNotes = !isFirst && (plain !== undefined || seed === undefined);
  const needsRevision = isOfNotes && (premises.is_size_stated || 0 < premises.down.length);
  const keys = { ...(JSON.parse(file) as object), ...(needsRevision && { revision: NOTES_REVISION }) };
  const withNames = (all: object): string => JSON.stringify({ ...all, names: typedNames(JSON.stringify(all)) });
  const asTyped = (...problems: readonly Problem[]): TypedLogs => ({ file: withNames(keys), problems });
  if (!hasServers || (servers === premises.servers && isFirst)) return asTyped();
  const attribute = { name: 'servers', value: String(servers) } as const;
  if (isFirst) return asTyped({ ...attribute, expected: 'expected.servers.revision' });
  try {
    return { file: withNames({ ...keys, servers }), problems: [] };
  } catch {
    return asTyped({ ...attribute, expected: 'expected.servers.rows' });
  }
}
