/** What the tests of a step's picture share in all browsers. */
import { expect } from './lab.ts';

/** Keeps the files that the page saves in `globalThis.saved` by their types, in place of downloading them. */
export const KEEP_FILES = `void (() => {
  const create = URL.createObjectURL;
  globalThis.saved = {};
  URL.createObjectURL = (blob) => create((saved[blob.type] = blob));
  HTMLAnchorElement.prototype.click = () => {};
})()`;

/** The lines of text in the SVG file from which the PNG file was made. */
export const SAVED_LINES = `saved['image/svg+xml'].text().then((text) =>
  [...new DOMParser().parseFromString(text, 'image/svg+xml').querySelectorAll('text')].map((line) => line.textContent))`;

export function expectFigure7(lines: readonly string[], caption: string): void {
  const letters = lines.join('').replaceAll(' ', '');
  expect(letters).toContain(caption.replace(/\s/g, ''));
  expect(letters).toContain('S711122233333');
  expect(letters).not.toMatch(/attr|…/);
}
