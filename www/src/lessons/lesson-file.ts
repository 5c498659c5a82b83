/**
 * Reads lessons: Markdown files with code blocks that control a run. A text and the block after it make one step.
 * www/LESSONS.md describes the syntax. Errors name the file and the line. Pure.
 */
import { marked, type Token } from 'marked';
import { LessonError, Lines } from './block-lines.ts';
import { KINDS, readBlock, type Block } from './lesson-block.ts';

/** A text and the block after it; the last part has no block. */
export interface Part {
  readonly text: readonly Token[];
  readonly block: Block | undefined;
}

export interface Lesson {
  readonly title: string;
  /** The scenario, as JSON. */
  readonly setup: string;
  /** The line of that block. */
  readonly line: number;
  /** Whether the lesson sets its own seed. */
  readonly seeded: boolean;
  /** Raised by the author when the steps change, so that a stored place in the old ones is not used. */
  readonly edition: number;
  readonly parts: readonly Part[];
}

const BLOCKS = ['setup', ...KINDS] as const;
/** Code blocks that are shown as they are. */
const SHOWN = ['', 'text', 'go'];

/** Reads a lesson. Throws a `LessonError`. */
export function readLesson(source: string, file: string): Lesson {
  let line = 1;
  let title: string | undefined;
  let setup: Readonly<Record<string, unknown>> | undefined;
  let setupLine = 1;
  let text: Token[] = [];
  const parts: Part[] = [];
  for (const token of marked.lexer(source)) {
    const at = line;
    line += token.raw.split('\n').length - 1;
    const wrong = (what: string): LessonError => new LessonError(file, at, what);
    marked.walkTokens([token], ({ type }) => {
      if (type === 'html' || type === 'image') throw wrong('There is no HTML, and no image, in lessons.');
    });
    if (token.type === 'heading' && (token as Token & { depth: number }).depth === 1) {
      if (title !== undefined) throw wrong('There is a title already.');
      title = (token as Token & { text: string }).text;
      continue;
    }
    if (token.type === 'space') continue;
    if (title === undefined) throw wrong('A lesson begins with its title: `# …`.');
    const block = token.type === 'code' ? (token as Token & { lang?: string }).lang : undefined;
    if (token.type !== 'code' || block === undefined || SHOWN.includes(block)) {
      text.push(token);
      continue;
    }
    const body = new Lines(file, at + 1, (token as Token & { text: string }).text);
    if (!BLOCKS.some((each) => each === block)) {
      throw wrong(`There is no block \`${block}\`: one of ${BLOCKS.join(', ')}, or text.`);
    }
    if (block === 'setup') {
      if (setup !== undefined || 0 < parts.length) throw wrong('`setup` stands once, before all others.');
      [setup, setupLine] = [body.json(), at];
      if (!Number.isSafeInteger(setup['edition'] ?? 1)) throw wrong('`edition` is a whole number.');
      continue;
    }
    if (setup === undefined) throw wrong('`setup` comes before this.');
    if (block === 'order' && marksOf(parts).length < 2) throw wrong('`order` needs two `mark` lines before it.');
    parts.push({ text, block: readBlock(block as Block['kind'], at, body) });
    text = [];
  }
  if (title === undefined) throw new LessonError(file, 1, 'It is empty.');
  if (setup === undefined) throw new LessonError(file, line, 'There is no `setup`.');
  if (parts.length === 0) throw new LessonError(file, line, 'Nothing happens in it.');
  if (text.length === 0) throw new LessonError(file, line, 'It ends without a word.');
  parts.push({ text, block: undefined });
  const { edition = 1, ...scenario } = setup;
  return {
    title,
    edition: Number(edition),
    setup: JSON.stringify({ format: 1, ...scenario }),
    line: setupLine,
    seeded: 'seed' in setup,
    parts,
  };
}

/** The step with which the run of this step begins: the latest one with a `bug`, or else the first. */
export function firstOfRun({ parts }: Lesson, step: number): number {
  return Math.max(0, ...parts.slice(0, step + 1).map(({ block }, at) => (block?.bug === undefined ? 0 : at)));
}

/** The names of the marked moments, in their order. */
export function marksOf(parts: readonly Part[]): readonly string[] {
  const courses = parts.flatMap(({ block }) => (block === undefined ? [] : [...block.intro, ...block.event]));
  return courses.flatMap(({ marks }) => marks);
}
