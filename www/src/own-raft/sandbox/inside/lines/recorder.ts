/** Records for a script what the tap records for Go: the lines and the writes of each step, and facts about its source. */
import { parse } from 'acorn';

import { Outline } from './flow.ts';
import { markedLines, RAN, rewrite, WROTE } from './rewrite.ts';

export interface Recorder {
  /** The script that runs in place of the reader's. */
  readonly code: string;
  /** The `source` line of its traces. */
  readonly source: string;
  /** Begins a step. */
  begin(): void;
  /** The members `in`, `ran` and `wrote` of its output. */
  places(): object | undefined;
  /** The lines that have not run so far, in order. */
  unreached(): number[];
}

/** A script that cannot be parsed runs as it is, so that the browser tells its error. */
function analysed(text: string): { code: string } & Partial<Pick<Outline, 'functions' | 'flow'>> {
  try {
    const program = parse(text, { ecmaVersion: 'latest', sourceType: 'module', locations: true });
    const { functions, flow } = new Outline(program);
    return { code: rewrite(text, program), functions, flow };
  } catch {
    return { code: text };
  }
}

export function record(file: string, text: string): Recorder {
  const { code, functions, flow } = analysed(text);
  const names = new Map(functions?.map(([name, first]) => [first, name]));
  /** For each line, the last step in which it ran, or -1. */
  const ranIn = Array.from({ length: text.split('\n').length + 1 }, () => -1);
  const marked = markedLines(code);
  let step = 0;
  let lines: number[] = [];
  let wrote: Record<string, string[]> | undefined;
  Reflect.set(globalThis, RAN, (line: number): void => {
    if (ranIn[line] !== step) lines.push(line);
    ranIn[line] = step;
  });
  Reflect.set(globalThis, WROTE, (line: number, variable: string, value: unknown): unknown => {
    const place = `${file}:${line}`;
    wrote ??= {};
    (wrote[variable] = wrote[variable]?.filter((other) => other !== place) ?? []).push(place);
    return value;
  });
  return {
    code,
    source: `${JSON.stringify({ e: 'source', file, text, functions, flow })}\n`,
    begin: () => void ([step, lines, wrote] = [step + 1, [], undefined]),
    places: () => (lines[0] === undefined ? undefined : { in: names.get(lines[0]), ran: { [file]: lines }, wrote }),
    unreached: () => marked.filter((line) => ranIn[line] === -1),
  };
}
