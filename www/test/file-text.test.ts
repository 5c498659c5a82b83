import { expect, test } from 'vitest';

import { textOf } from '../src/storage/file-text.ts';

test('a script is read in the encodings and line ends of all systems', () => {
  const little = Buffer.from('\ufeff// 中\r\na', 'utf16le');
  const gbk = Buffer.from('2f2f20d6d00d0a61', 'hex');
  for (const bytes of [Buffer.from('\ufeff// 中\r\na'), little, Buffer.from(little).swap16(), gbk]) {
    expect(textOf(bytes)).toBe('// 中\na');
  }
});
