// @module-tag tools
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';

import { difference, transcriptOf } from '../scripts/test/transcript.mjs';
import { checkTranscripts } from '../scripts/test/transcripts.mjs';

const FENCE = '```';

it.each([
  [['a', 'b'], 'a \r\nb\n', undefined],
  [['a', '…', 'a', 'c'], 'a\na\nb\na\nc', undefined],
  [['…', 'in … s (1.5)', '…'], 'in 12 s (1.5)', undefined],
  [['a', 'c'], 'a\nb\nc', 'This line is not printed there: c'],
  [['…', 'b', '…', 'a'], 'a\nb', 'This line is not printed there: a'],
  [['1.5'], '125', 'This line is not printed there: 1.5'],
  [['a'], 'a\nb', 'This line is not shown: b'],
  [[], 'error', 'This line is not shown: error'],
])('compares the shown lines %j with %j', (shown, printed, expected) => {
  expect(difference(shown, printed)).toBe(expected);
});

it('reads a block inside a list, and refuses output without a command', () => {
  expect(transcriptOf(`1. Do:\n\n   ${FENCE}console\n   $ a \\\n     b\n    c\n   ${FENCE}\n`)).toEqual([
    { kind: 'command', command: 'a \\\n  b', shown: [' c'], keepsRunning: false },
  ]);
  expect(() => transcriptOf(`${FENCE}console\nOK\n${FENCE}\n`)).toThrow('must begin with "$ "');
});

it.skipIf(process.platform === 'win32')('runs a page in one shell, and names the command that differs', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'kvraft-page-'));
  const printing = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  onTestFinished(() => {
    printing.mockRestore();
    rmSync(folder, { recursive: true });
  });
  const blocks = [
    `${FENCE}console\n$ cd tests/programs\n$ false\n$ echo $?\n1\n${FENCE}`,
    `<!-- file: note.txt -->\n${FENCE}text\nhello\n${FENCE}`,
    `<!-- keeps running -->\n${FENCE}console\n$ echo ready; sleep 1000\nready\n${FENCE}`,
    `${FENCE}console\n$ cat ../programs/note.txt\nhello\n$ echo new >&2\nold\n${FENCE}`,
  ];
  writeFileSync(join(folder, 'page.md'), blocks.join('\n\n'));
  const { ok, outcome } = await checkTranscripts({}, [join(folder, 'page.md')]);
  expect(ok).toBe(false);
  expect(outcome.failures).toEqual([expect.stringMatching(/\$ echo new >&2\n.*not printed there: old$/)]);
});
