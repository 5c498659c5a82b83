/** Finds the line of a block that an error of the core is about. Pure. */
import type { BlockLines } from './attributes.ts';

/** `path` is a setting, such as `network.loss`, or a place in the block's JSON. `key` is an unknown key there. */
export function placeInBlock(path: string | undefined, key: unknown, { lines, text }: BlockLines): string | undefined {
  const inner = typeof key === 'string' ? [path, key].filter(Boolean).join('.') : undefined;
  const line =
    lines.get(path?.replace(/\[.*/, '') ?? '') ?? (inner && lineIn(text, inner)) ?? (path && lineIn(text, path));
  return line ? `line ${line}` : path;
}

function lineIn(text: string, path: string): number | undefined {
  const start = text.search(/^\s*\{/m);
  // For each open list its position, and for each open object its key.
  const open: (number | string)[] = [];
  for (const { 0: token, 1: key, index } of start < 0
    ? []
    : text.slice(start).matchAll(/("(?:[^"\\]|\\.)*")\s*:|"(?:[^"\\]|\\.)*"|[^\s]/g)) {
    const last = open.at(-1);
    if (key !== undefined) open.splice(-1, 1, `.${key.slice(1, -1)}`);
    else if (token === ',' && typeof last === 'number') open.splice(-1, 1, last + 1);
    const place = open.map((part) => (typeof part === 'number' ? `[${part}]` : part)).join('');
    if (token !== ',' && place === `.${path}`) return text.slice(0, start + index).split('\n').length;
    if (token === '{' || token === '[') open.push(token === '[' ? 0 : '');
    else if (token === '}' || token === ']') open.pop();
  }
  return undefined;
}
