/** The solution of each stage, from `solution.txt`. */
import { readFileSync } from 'node:fs';

const read = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8');

export const STAGE_IDS = (JSON.parse(read('../../core/cli/stages/stages.json')) as { id: string }[]).map(
  ({ id }) => id,
);
export const ADAPTER = `\n${read('../../core/cli/stages/adapter.js')}`;

const MARK = / \/\/([+-])(\w+)/g;

export function solution(stage: string, ...edits: readonly (readonly [string, string])[]): string {
  const has = (line: string): boolean =>
    [...line.matchAll(MARK)].every(
      ([, sign, id = '']) => STAGE_IDS.indexOf(id) <= STAGE_IDS.indexOf(stage) === (sign === '+'),
    );
  let text = read('solution.txt').split('\n').slice(2).filter(has).join('\n').replaceAll(MARK, '');
  for (const [from, to] of edits) {
    if (!text.includes(from)) throw new Error(`The solution of ${stage} has no ${from}`);
    text = text.replace(from, () => to);
  }
  return text;
}

/** The last solution without its Raft. */
export const onlyStore = (): string => solution('hunt').replace(/^.*?(?=class Store)/s, '');
