/** Pictures for the README, link previews and home screens. pictures/published.ts draws them. */
import { readFileSync } from 'node:fs';

import { expect, test } from './lab.ts';

const PUBLIC = '../../www/public/';
const read = (name: string): Buffer => readFileSync(new URL(PUBLIC + name, import.meta.url));

test('the pictures have the sizes that the page declares @details', () => {
  const size = (name: string): readonly number[] => {
    const png = read(name);
    return [png.readUInt32BE(16), png.readUInt32BE(20)];
  };
  expect(size('og.png')).toEqual([1200, 630]);
  expect(size('icon-180.png')).toEqual([180, 180]);
  for (const { src, sizes } of (JSON.parse(read('manifest.webmanifest').toString()) as {
    icons: { src: string; sizes: string }[];
  }).icons) {
    if (src.endsWith('.png')) expect(`${src} ${size(src).join('x')}`).toBe(`${src} ${sizes}`);
  }
  expect(read('og.png').length).toBeLessThan(200_000);
});
