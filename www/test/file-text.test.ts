import { expect, test } from 'vitest';

import { lossyText, validText, withLineFeeds } from '../src/engine/file-text.ts';

test('a stray byte changes no other character, and only a log may have one', async () => {
  const file = new Blob(['选举', Uint8Array.of(0xff), '领导者']);
  expect(await lossyText(file)).toBe('选举\ufffd领导者');
  await expect(validText(file)).rejects.toThrow('save it as UTF-8');
});

test('a valid file may contain the replacement character', async () => {
  expect(await validText(new Blob(['a\ufffd']))).toBe('a\ufffd');
});

test('a script has line feeds, from any system', () => {
  expect(withLineFeeds('a\r\nb\rc\n')).toBe('a\nb\nc\n');
});
