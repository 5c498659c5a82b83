/** Puts a figure in the place of each code block of the language `kvraft`, also of those that come later. */
import type { BlockLines } from './attributes.ts';
import { blocksIn, textOfBlock, warnOfLostLanguage } from './block-markup.ts';
import { readBlock } from './block-text.ts';
import { watchPage } from './page-changes.ts';

const MADE = 'data-block';

/** The block from which a figure was made. */
export const blocks = new WeakMap<Element, BlockLines>();

/** The figure of each block, and the text from which it was made. */
const figures = new Map<HTMLElement, { readonly figure: Element; readonly text: string }>();

export function watchBlocks(page: Document): void {
  watchPage(page, () => {
    convertAll(page);
    warnOfLostLanguage(page);
  });
}

function convertAll(page: Document): void {
  const found = blocksIn(page);
  for (const [box, { figure }] of figures) {
    if (found.has(box)) continue;
    figure.remove();
    figures.delete(box);
  }
  for (const [box, code] of found) {
    const text = textOfBlock(code);
    const made = figures.get(box);
    if (made?.text === text && made.figure.isConnected) continue;
    made?.figure.remove();
    // A site may restore a copy of the page as it was.
    if (box.nextElementSibling?.matches(`kvraft-lab[${MADE}]`)) box.nextElementSibling.remove();
    const figure = figureOf(text, page);
    figures.set(box, { figure, text });
    // The block stays, because a framework that has rendered it would fail without it.
    box.style.setProperty('display', 'none', 'important');
    box.after(figure);
  }
}

function figureOf(text: string, page: Document): Element {
  const block = readBlock(text);
  const figure = page.createElement('kvraft-lab');
  blocks.set(figure, block);
  figure.toggleAttribute(MADE);
  for (const [name, value] of block.attributes) figure.setAttribute(name, value);
  if (block.caption !== undefined) {
    figure.append(Object.assign(page.createElement('span'), { slot: 'caption', textContent: block.caption }));
  }
  return figure;
}
