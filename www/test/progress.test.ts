// @module-tag tools
import { afterEach, beforeEach, expect, test, vi } from 'vitest';

import { step } from '../scripts/progress.mjs';
import { run, say } from '../scripts/run.mjs';

let printed = '';
beforeEach(() => {
  printed = '';
  for (const stream of [process.stdout, process.stderr])
    vi.spyOn(stream, 'write').mockImplementation((text) => Boolean((printed += String(text))));
});
afterEach(() => void vi.restoreAllMocks());

const program = (word: string, code: number) => async () => {
  const script = `console.log('${word} out'); console.error('${word} error'); process.exitCode = ${code}`;
  const { ok } = await run(process.execPath, ['-e', script]);
  say(`${word} said`);
  return ok;
};

test('a step that succeeds prints one line, with its name and time', async () => {
  expect(await step('first', program('quiet', 0))).toBe(true);
  expect(printed).toMatch(/^ok +first +\d+ s\n$/);
});

test('a step that fails prints all its output, and none of a step beside it', async () => {
  expect(await Promise.all([step('good', program('quiet', 0)), step('bad', program('loud', 1))])).toEqual([
    true,
    false,
  ]);
  for (const text of ['loud out', 'loud error', 'loud said', 'FAILED bad']) expect(printed).toContain(text);
  expect(printed).not.toContain('quiet');
});

test('a step that throws fails, and prints the error', async () => {
  expect(await step('bad', () => Promise.reject(new Error('no space')))).toBe(false);
  expect(printed).toMatch(/no space.*FAILED bad/s);
});

test('outside a step, output is printed as it arrives', async () => {
  await step('first', program('quiet', 0));
  await program('loud', 0)();
  for (const text of ['loud out', 'loud error', 'loud said']) expect(printed).toContain(text);
});
