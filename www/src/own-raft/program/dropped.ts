/** Sorts the files of one drop by their names: one to open, and source to join it. Pure. */

const TRACE = /\.jsonl(\.gz)?$/i;
const PROGRAM = /\.(wasm|m?js)$/i;
const SCRIPT = /\.m?js$/i;
const LOG = /\.(log|txt|out|gz)$/i;
/** `raft.jsonl.source` has all files of a trace. */
const SOURCE = /\.(source|go|rs|py|java|kt|scala|cs|c|cc|cpp|cxx|h|hh|hpp|m?ts|zig|rb|swift|exs?|erl|ml|hs)$/i;

export const isProgram = (name: string): boolean => PROGRAM.test(name);
export const isScript = (name: string): boolean => SCRIPT.test(name);
export const isLog = (name: string): boolean => LOG.test(name) && !TRACE.test(name);

export interface Sorted<T> {
  /** The trace, log or program. */
  readonly main: T | undefined;
  readonly sources: readonly T[];
  /** The files that are neither. */
  readonly others: readonly T[];
}

/** `isWanted` tells whether the open run names a file whose source it lacks. JavaScript is source only then, or beside a trace. */
export function sorted<T extends { readonly name: string }>(
  files: readonly T[],
  isWanted: (name: string) => boolean,
): Sorted<T> {
  const hasTrace = files.some(({ name }) => TRACE.test(name));
  const isSource = ({ name }: T): boolean => SOURCE.test(name) || (hasTrace ? isScript(name) : isWanted(name));
  const rest = files.filter((file) => !isSource(file));
  const sources = files.filter(isSource);
  const [best] = [TRACE, PROGRAM, LOG].flatMap((kind) => rest.filter(({ name }) => kind.test(name)));
  // A go.mod or a README among source files is no log.
  const main = best ?? (sources.length === 0 ? rest[0] : undefined);
  return { main, sources, others: rest.filter((file) => file !== main) };
}
