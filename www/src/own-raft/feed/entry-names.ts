/** Ties the entries of a reader's own service, such as `{Put sky rain 7 1}`, to the calls that made them. Pure. */
import { wordsIn, spelled } from '../trace/commands.ts';

const VERBS = ['put', 'append', 'get'];

/** The fields of a structure, each between spaces. */
const fieldsOf = (text: string): string => ` ${text.replace(/[{}]/g, ' ')} `;

/** A service chooses its own fields: only the key with the value after it is expected, and the verb may be missing. */
function fits(text: string, command: string): boolean {
  const [verb, ...words] = wordsIn(command);
  const [fields, wanted] = [fieldsOf(text), fieldsOf(words.join(' '))];
  if (!fields.includes(wanted)) return false;
  const others = fields.replace(wanted, ' ').toLowerCase().split(' ');
  const named = others.find((word) => VERBS.includes(word));
  return named === undefined ? verb !== 'get' || text.includes(`{${words[0]}}`) : named === verb;
}

/** Gives an entry as a line of the action language. It keeps its own text unless exactly one command fits. */
export function entryNamer(lines: readonly string[]): (text: string) => string {
  const commands = [...new Set(lines)];
  const names = new Map<string, string>();
  return (text) => {
    if (!text.startsWith('{')) return spelled(text);
    if (!names.has(text)) {
      const [first = text, second] = commands.filter((command) => fits(text, command));
      names.set(text, second === undefined ? first : text);
    }
    return names.get(text) ?? text;
  };
}
