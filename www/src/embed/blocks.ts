/** Puts a figure in the place of each code block of the language `kvraft`, also of those that come later. */
import type { BlockLines } from './attributes.ts';
import { readBlock } from './block-text.ts';

/** How the tools for Markdown mark such a block, or the box around it. */
const MARKED = '.language-kvraft, .highlight-kvraft, pre.kvraft, code.kvraft';
const MADE = 'data-block';
const HYDRATED = 'data-has-hydrated';

/** The block from which a figure was made. */
export const blocks = new WeakMap<Element, BlockLines>();

/** The figure of each block, and the text from which it was made. */
const figures = new Map<HTMLElement, { readonly figure: Element; readonly text: string }>();

export function watchBlocks(page: Document): void {
  const convert = (): void => {
    // The parser may have read only a part of a block. Docusaurus renders its page again if that changes before it is hydrated.
    if (page.readyState !== 'loading' && page.documentElement.getAttribute(HYDRATED) !== 'false') convertAll(page);
  };
  new MutationObserver(convert).observe(page, {
    childList: true,
    characterData: true,
    attributeFilter: [HYDRATED],
    subtree: true,
  });
  page.addEventListener('readystatechange', convert);
  convert();
}

function convertAll(page: Document): void {
  for (const [box, { figure }] of figures) {
    if (box.isConnected) continue;
    figure.remove();
    figures.delete(box);
  }
  for (const marked of page.querySelectorAll<HTMLElement>(MARKED)) {
    const box = marked.closest('pre') ?? marked;
    const code = box.querySelector('pre') ?? (box.matches('pre') ? box : null);
    if (code === null || box.isContentEditable || box.parentElement?.closest(`${MARKED}, kvraft-lab`)) continue;
    const text = textOf(code.querySelector('code') ?? code);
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

/** Some tools end each line with `<br>`. */
function textOf(node: Node): string {
  if (node.nodeName === 'BR') return '\n';
  return node.nodeType === Node.TEXT_NODE ? (node.nodeValue ?? '') : [...node.childNodes].map(textOf).join('');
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
