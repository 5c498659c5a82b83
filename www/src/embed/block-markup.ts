/** Finds the code blocks of the language `kvraft` in the HTML that tools make of Markdown, and reads their text. */

/** The ways in which tools mark such a block, or a box around it. */
const MARKED = [
  '[class~=language-kvraft i]',
  '[class~=lang-kvraft i]',
  '[class~=highlight-kvraft i]',
  ':is(pre, code, .highlight)[class~=kvraft i]',
  ':is(pre, code):is([data-lang=kvraft i], [data-language=kvraft i], [lang=kvraft i])',
].join();
/** The boxes in which tools give a block a ground, scroll bars or a button to copy it. */
const WRAPPER = '.sourceCode, .code-copy-outer-scaffold, .code-toolbar, .highlight, .codehilite';
const LINE_NUMBER = '.linenos, .lineno, .ln, .gutter';
/** What Hexo, Astro and Hugo make of a language that they do not know. */
const RENAMED = '.highlight.plaintext .code pre, pre[data-language=plaintext], code.language-fallback';
const USUAL_START = /^((follow|scenario|lesson|ask|servers|view|caption):|put |> )/;

const examined = new WeakSet<Element>();

/** The outermost box of each block, with the `<pre>` that has its text. */
export function blocksIn(page: Document): Map<HTMLElement, HTMLElement> {
  const found = new Map<HTMLElement, HTMLElement>();
  for (const marked of page.querySelectorAll<HTMLElement>(MARKED)) {
    const box = marked.closest('pre') ?? marked;
    // Line numbers may have a `<pre>` of their own, before that of the text.
    const code = [box, ...box.querySelectorAll('pre')].filter((each) => each.matches('pre')).at(-1);
    if (code === undefined || box.isContentEditable || box.parentElement?.closest(`${MARKED}, kvraft-lab`)) continue;
    found.set(withWrappers(box), code);
  }
  return found;
}

function withWrappers(box: HTMLElement): HTMLElement {
  const parent = box.parentElement;
  if (!parent?.matches(WRAPPER)) return box;
  const isAlone = [...parent.children].every((each) => each === box || each.matches('button, .toolbar, kvraft-lab'));
  return isAlone ? withWrappers(parent) : box;
}

/** Such a block may also be meant as text, so it stays, and only the console says what to do. */
export function warnOfLostLanguage(page: Document): void {
  for (const code of page.querySelectorAll<HTMLElement>(RENAMED)) {
    if (examined.has(code)) continue;
    examined.add(code);
    if (!USUAL_START.test(textOfBlock(code))) continue;
    console.warn(
      'If this is a kvraft block, your tool has dropped its language. The guide “Embed and host” has a setting for each tool.',
      code,
    );
  }
}

export function textOfBlock(code: HTMLElement): string {
  return textOf(code.querySelector('code') ?? code);
}

/** Some tools end each line with `<br>`, or make it a `<div>`. */
function textOf(node: Node): string {
  if (!(node instanceof Element)) return node instanceof Text ? node.data : '';
  if (node.matches('br')) return '\n';
  if (node.matches(LINE_NUMBER)) return '';
  const text = [...node.childNodes].map(textOf).join('');
  return node.matches('div') && !text.endsWith('\n') && !(node.nextSibling instanceof Text) ? `${text}\n` : text;
}
