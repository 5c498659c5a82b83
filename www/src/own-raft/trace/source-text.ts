/** A source file as rows of lines and gaps, and a line as its comment and its traced variables. Pure. */
import type { SourceView, Variable } from '../../engine/evidence.ts';

/** The characters of a line that are shown. */
const LENGTH_MAX = 1000;
/** The columns of a tab, and the most columns of an indent. A narrow pane needs them for the code. */
const TAB = 2;
const INDENT_MAX = 24;

export type Row =
  | { readonly kind: 'line'; readonly from: number; readonly text: string }
  /** Lines that an excerpt leaves out; without `to`, the rest of the file. */
  | { readonly kind: 'gap'; readonly from: number; readonly to: number | undefined };

export function rowsOf({ parts, has }: SourceView): readonly Row[] {
  const rows: Row[] = [];
  let next = 1;
  for (const { from, lines } of parts) {
    if (next < from) rows.push({ kind: 'gap', from: next, to: from - 1 });
    for (const [at, text] of lines.entries()) rows.push({ kind: 'line', from: from + at, text });
    next = from + lines.length;
  }
  if (has !== 'whole') rows.push({ kind: 'gap', from: next, to: undefined });
  return rows;
}

export const hasLine = ({ parts }: SourceView, line: number): boolean =>
  parts.some(({ from, lines }) => from <= line && line < from + lines.length);

/** The innermost function around a line. */
export function functionAt({ functions }: SourceView, line: number): SourceView['functions'][number] | undefined {
  const around = functions.filter(({ first, last }) => first <= line && line <= last);
  return around.sort((one, other) => other.first - one.first)[0];
}

export interface Piece {
  readonly text: string;
  readonly variable?: Variable;
  readonly isComment?: boolean;
}

/** The traced variables by the last word of their names: `log.entries` is found as `entries`. */
export function variablesOf(names: Readonly<Partial<Record<Variable, string>>>): ReadonlyMap<string, Variable> {
  const all = Object.entries(names) as [Variable, string][];
  return new Map(all.map(([variable, name]) => [name.slice(name.lastIndexOf('.') + 1), variable]));
}

const TOKEN = /"(?:\\.|[^"\\])*"|\/\/.*|[A-Za-z_]\w*/g;
const OF_MESSAGE = /\b(?:args|reply|req|resp|request|response|msg|message)(?:\.|->)$/;

export function piecesOf(
  line: string,
  variables: ReadonlyMap<string, Variable>,
): { readonly indent: number; readonly pieces: readonly Piece[] } {
  const cut = LENGTH_MAX < line.length ? `${line.slice(0, LENGTH_MAX)}…` : line;
  const text = cut.trim();
  const blank = cut.slice(0, cut.length - cut.trimStart().length).replaceAll('\t', ' '.repeat(TAB));
  const pieces: Piece[] = [];
  let done = 0;
  for (const { 0: word, index } of text.matchAll(TOKEN)) {
    const end = index + word.length;
    const variable = variables.get(word);
    const isComment = word.startsWith('//');
    if (!isComment && (variable === undefined || !isTraced(text.slice(0, index), word, text.slice(end)))) continue;
    pieces.push(
      { text: text.slice(done, index) },
      variable === undefined ? { text: word, isComment } : { text: word, variable },
    );
    done = end;
  }
  return { indent: Math.min(INDENT_MAX, blank.length), pieces: [...pieces, { text: text.slice(done) }] };
}

/** Whether a word is the server's variable, and not a call, a field of a message, or a local such as `term`. */
function isTraced(before: string, word: string, after: string): boolean {
  const isMember = before.endsWith('.') || before.endsWith('->');
  return !after.startsWith('(') && !OF_MESSAGE.test(before.slice(-12)) && (isMember || word.endsWith('_'));
}
