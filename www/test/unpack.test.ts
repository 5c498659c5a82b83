import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { unpacked } from '../src/engine/unpack.ts';

const TEXT = 'S0 T1 becomes leader\n'.repeat(1000);

test('a gzip file is unpacked', async () => {
  expect(await (await unpacked(new Blob([gzipSync(TEXT)]))).text()).toBe(TEXT);
});

test('a text, and a gzip file above the limit, come back as they are', async () => {
  for (const file of [new Blob([TEXT]), new Blob([gzipSync(TEXT)])]) {
    expect(await unpacked(file, TEXT.length - 1)).toBe(file);
  }
});

test('a gzip file without its end is called incomplete', async () => {
  await expect(unpacked(new Blob([gzipSync(TEXT).subarray(0, 40)]))).rejects.toMatchObject({ code: 'gzip-damaged' });
});
