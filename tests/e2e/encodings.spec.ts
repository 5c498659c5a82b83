/** A dropped file is read by its byte order mark. Invalid bytes show as `�` in a log, and are refused elsewhere. */
import { readFileSync } from 'node:fs';

import { drop } from './drop.ts';
import { expect, test } from './lab.ts';
import { paste } from './run-ways.ts';

const utf16 = (text: string): Buffer => Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le');
/** Each `~` becomes a Chinese character in GBK. */
const withGbk = (text: string): Buffer => Buffer.from(text.replaceAll('~', '\xb4\xed'), 'latin1');
const scenario = (title: string): string => JSON.stringify({ format: 1, title, until: 100 }, undefined, 1);
const put = (value: string): string =>
  JSON.stringify({ client: 1, call: 0, return: 9, op: 'put', key: 'x', value, answer: 'ok' });

test('files of Windows open, and one in a code page says what to do', async ({ lab, page }) => {
  await lab.open();
  for (const [title, save] of [
    ['选举', utf16],
    ['领导者', (text: string) => utf16(text).swap16()],
    ['日志\ufffd', (text: string) => Buffer.from(`\ufeff${text}`)],
  ] as const) {
    await drop(page, 'run.json', save(scenario(title)));
    await expect(page.getByRole('button', { name: title, exact: true })).toBeVisible();
  }
  await drop(page, 'gbk.json', withGbk(scenario('~')));
  await expect(page.getByTestId('notice')).toContainText('save it as UTF-8');

  for (const [name, bytes] of [
    ['utf16.jsonl', utf16(`${put('选举')}\n`)],
    ['comment.jsonl', withGbk(`# ~\n${put('a')}\n`)],
  ] as const) {
    await drop(page, name, bytes);
    await expect(page.getByTestId('history-file')).toHaveText(name);
    await expect(page.getByTestId('history-verdict')).toHaveText('The history is linearizable.');
  }
  await drop(page, 'value.jsonl', withGbk(put('~')));
  await expect(page.getByTestId('notice')).toContainText('save the file as UTF-8');

  const trace = '{"e":"run","test":"Test选举"}\n{"e":"leader","s":0,"term":2}\n{"e":"leader","s":1,"term":2}\n';
  await drop(page, 'raft.jsonl', utf16(trace));
  await expect(page.locator('kvraft-own-raft').getByText('Test选举').first()).toBeVisible();
});

test('a file that is too large for a string is refused for its size', async ({ lab, page }) => {
  await lab.open();
  await page.evaluate(() => {
    const data = new DataTransfer();
    const mebibyte = new Blob(['S1 T1 is leader\n'.repeat(1 << 16)]);
    data.items.add(new File(Array<Blob>(600).fill(mebibyte), 'large.log'));
    document.body.dispatchEvent(new DragEvent('drop', { dataTransfer: data, bubbles: true }));
  });
  await expect(page.getByTestId('own-problem')).toContainText('more than 256 MiB');
});

test('a pasted lesson may begin with a byte order mark', async ({ lab, page }) => {
  await lab.open('?lang=en');
  const lesson = readFileSync(new URL('../../www/public/lessons/en/clients.md', import.meta.url), 'utf8');
  await paste(page, `\ufeff${lesson.replace(/^# .*/, '# My lesson')}`);
  await expect(page.getByText('My lesson').first()).toBeVisible();
});
