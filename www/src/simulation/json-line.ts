/** Finds the line of a JSON text that an error of the core is about. Pure. */
import { LabError } from '../engine/errors.ts';

/** The same error, whose place is its line if the text has that place. */
export function atItsLine(error: LabError, text: string): LabError {
  const { code, facts, path = '', message } = error;
  const key = code === 'unknown-key' ? [path, facts['found']].filter(Boolean).join('.') : '';
  const line = lineIn(text, key) ?? lineIn(text, path);
  return line === undefined ? error : inLine(error, line, path === '' ? message : message.replace(`${path}: `, ''));
}

export function inLine(error: LabError, line: number, sentence = error.message): LabError {
  return new LabError(error, `line ${line}: ${sentence}`, error.column, `line ${line}`);
}

/** `path` is a place such as `steps[2].do`. Other lines may precede the JSON. */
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
