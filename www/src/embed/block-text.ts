/**
 * Reads the text of a fenced block. A line that begins with the name of an attribute and a colon is that attribute, and
 * `caption:` gives the caption. The other lines are a story, logs, a history or a scenario. Pure.
 */
import { NOTES_REVISION } from '../engine/settings.ts';
import { isWebPage } from '../simulation/url-options.ts';
import { similarity } from '../ui/fuzzy-match.ts';
import { ATTRIBUTES, type BlockLines, type Problem } from './attributes.ts';
import { isStory } from './story-lines.ts';

export interface Block extends BlockLines {
  readonly attributes: ReadonlyMap<string, string>;
  readonly caption: string | undefined;
}

const NAMES = [...ATTRIBUTES, 'caption'];

/** These need neither a colon nor a value. */
const SWITCHES: readonly string[] = ['plain', 'autoplay'];
/** Each of these says what the figure shows. The first one that a block has counts. */
const SUBJECTS = ['lesson', 'tests', 'beside', 'challenge', 'test', 'history', 'scenario', 'story', 'logs'] as const;
/** The start of a bar such as `|-Wx1-|`. The line below the head of a Markdown table has no letter. */
const BAR = /[|[│├｜][-─━—–－]+ *\p{L}|^\s*[A-RT-Z]\d*[:：]\s*[WR]\(/imu;

export function readBlock(source: string): Block {
  const text = source.replace(/\r\n?/g, '\n').trimEnd();
  const values = new Map<string, string>();
  const lines = new Map<string, number>();
  const problems: Problem[] = [];
  const typed = text.split('\n');
  const leaveOut = (line: number): unknown =>
    problems.push({ line, value: typed[line - 1]?.trim() ?? '', expected: 'unused' });
  // An attribute leaves an empty line, so that the lines of the body keep their numbers.
  const body = typed.map((each, at) => {
    const [name, value] = attributeIn(each) ?? [];
    if (name === undefined || value === undefined) return each;
    if (values.has(name)) leaveOut(at + 1);
    else if (name === 'page' && !isWebPage(value))
      problems.push({ name, value, expected: 'expected.page', line: at + 1 });
    else if (value !== '' || SWITCHES.includes(name)) {
      values.set(name, value);
      lines.set(name, at + 1);
    }
    return '';
  });
  const misspelt = body.flatMap((each, at) => (each.trim() === '' ? [] : [{ at, perhaps: nameLike(each) }]));
  // Beside rows, such a line may be a row. Their reader names it if it is none.
  const firstOther = misspelt.find(({ perhaps }) => perhaps === undefined)?.at;
  if (firstOther === undefined || body[firstOther]?.trim().startsWith('{')) {
    for (const { at, perhaps } of misspelt.filter((each) => each.at < (firstOther ?? Infinity))) {
      problems.push({ line: at + 1, value: body[at]?.trim() ?? '', expected: 'unused', perhaps });
      body[at] = '';
    }
  }
  const [subject, ...others] = SUBJECTS.filter((name) => values.has(name));
  for (const name of others) {
    values.delete(name);
    leaveOut(lines.get(name) ?? 0);
  }
  const firstOfBody = body.findIndex((each) => each.trim() !== '') + 1;
  const kind = kindOf(body.join('\n'), values);
  // A story may begin with logs.
  const isTaken = subject !== undefined && (subject !== 'logs' || kind !== 'story');
  if (firstOfBody !== 0 && isTaken) leaveOut(firstOfBody);
  else if (firstOfBody !== 0) values.set(kind, body.join('\n'));
  const caption = values.get('caption');
  values.delete('caption');
  return { text, lines, problems, caption, attributes: withDefaults(values) };
}

function attributeIn(line: string): readonly [string, string] | undefined {
  const [, word, value] = /^\s*([a-z][a-z_.]*)\s*(?:[:：](.*))?$/is.exec(line) ?? [];
  const name = NAMES.find((each) => each === word?.toLowerCase());
  if (name === undefined || (value === undefined && !SWITCHES.includes(name))) return undefined;
  // Those who know YAML put a value in quotes.
  return [name, unquoted((value ?? '').trim())];
}

/** In double quotes, escapes mean what they do in JSON. */
function unquoted(value: string): string {
  try {
    if (value.startsWith('"')) return JSON.parse(value) as string;
  } catch {
    // Its backslashes or its other quotes belong to the text.
  }
  return value.replace(/^"([^"]*)"$|^'([^']*)'$/, '$1$2');
}

/** The attribute whose name is most like the word before a line's colon, if any is. */
function nameLike(line: string): string | undefined {
  const [, word = ''] = /^\s*([a-z][a-z_.]{2,})\s*[:：]/i.exec(line) ?? [];
  const likeness = (name: string): number => similarity(word.toLowerCase(), name);
  const best = NAMES.reduce((one, other) => (likeness(one) < likeness(other) ? other : one));
  return word !== '' && word.toLowerCase() !== 'log' && 0 < likeness(best) ? best : undefined;
}

function kindOf(body: string, values: ReadonlyMap<string, string>): string {
  if (/^\s*\{\s*["}]/.test(body)) return 'scenario';
  if (!values.has('ask') && !values.has('plain') && isStory(body)) return 'story';
  const isDamagedHistory = /linearizable/i.test(values.get('ask') ?? '') && !/^\s*S\d/im.test(body);
  return BAR.test(body) || isDamagedHistory ? 'history' : 'logs';
}

/** A block shows the same run at each load, so that the text around it can name a server. */
function withDefaults(attributes: ReadonlyMap<string, string>): ReadonlyMap<string, string> {
  const revision = ['revision', String(NOTES_REVISION)] as const;
  if (attributes.has('logs') && !attributes.has('story')) return new Map([revision, ...attributes]);
  const hasOwnRun = attributes.has('seed') || SUBJECTS.some((name) => attributes.has(name));
  return hasOwnRun ? attributes : new Map([['seed', '1'], revision, ...attributes]);
}
