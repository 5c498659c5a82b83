/** Loads the reader's JavaScript class, and finds the lines of its errors. */
import type { Fault } from '../reports.ts';
import { ownPart } from './lines/recorder.ts';
import { Refusal } from './refusal.ts';

export interface NodeObject {
  step(line: unknown): unknown;
  /** The adapter names the reader's objects. */
  readonly watched?: unknown;
}

export interface Script {
  readonly Raft: new (init: unknown) => NodeObject;
  /** What was thrown, and the frames of its stack that are in the script, one on each line. */
  describe(thrown: unknown): Fault & { readonly frames: string };
}

function shown(value: unknown): string {
  try {
    if (value instanceof Map || value instanceof Set) return `${value.constructor.name} ${JSON.stringify([...value])}`;
    if (value instanceof Error) return value.toString();
    return typeof value === 'object' ? JSON.stringify(value) : String(value as string | number | symbol);
  } catch {
    return '[object]'; // it contains itself
  }
}

/** Nothing reaches the browser's own console, which keeps all that it is given. */
function captureConsole(print: (text: string) => void): void {
  const log = (...values: unknown[]): void => print(`${values.map(shown).join(' ')}\n`);
  const assert = (holds: unknown, ...values: unknown[]): void =>
    holds ? undefined : log('Assertion failed', ...values);
  for (const name of Object.keys(console)) Reflect.set(console, name, name === 'assert' ? assert : log);
}

/** A syntax error has no stack. Browsers tell its line only to the handler of uncaught errors. */
function reportedLine(thrown: unknown, url: string): number | undefined {
  let line: number | undefined;
  const hear = ({ filename, lineno }: ErrorEvent): void => void (line = filename === url ? lineno : undefined);
  self.addEventListener('error', hear, { once: true });
  reportError(thrown);
  return line;
}

export async function loadScript(name: string, code: string, print: (text: string) => void): Promise<Script> {
  captureConsole(print);
  const url = URL.createObjectURL(new Blob([code], { type: 'text/javascript' }));
  const firstLine = (stack = ''): number | undefined =>
    Number.parseInt(stack.split(`${url}:`, 2)[1] ?? '') || undefined;
  const lastLine = ownPart(code).split('\n').length;
  const describe: Script['describe'] = (thrown) => {
    const stack = thrown instanceof Error ? String(thrown.stack).split('\n') : [];
    const own = stack.filter((frame) => (firstLine(frame) ?? Infinity) <= lastLine).slice(0, 20);
    const line = [firstLine(own[0]) ?? reportedLine(thrown, url)].find((it = 0) => 0 < it && it <= lastLine);
    const frames = own.map((frame) => `${frame.replaceAll(url, name)}\n`).join('');
    return { text: shown(thrown).replaceAll(url, name).slice(0, 1000), line, frames };
  };
  const exports = await import(/* @vite-ignore */ url).catch((error: unknown) => {
    const { text, line } = describe(error);
    throw new Refusal({ why: 'load', detail: text, line });
  });
  const { default: Raft } = exports as { default?: Script['Raft'] };
  if (typeof Raft !== 'function') throw new Refusal({ why: 'class', detail: '' });
  return { Raft, describe };
}
