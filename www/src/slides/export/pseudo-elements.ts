/** `::before` and `::after` cannot be measured, so real elements take their places while a picture is drawn. */
import { elementsIn, type Undo } from './still-views.ts';

const COPIED =
  `display position top right bottom left z-index box-sizing margin padding grid-area overflow color opacity
  font-size font-weight background-color border-top border-right border-bottom border-left border-radius
  clip-path rotate scale translate`.split(/\s+/);

export function replacePseudoElements(root: ParentNode): Undo {
  const owners = elementsIn(root).filter((each) => each instanceof HTMLElement);
  const found = owners
    .map((owner) => ({ owner, before: twinOf(owner, '::before'), after: twinOf(owner, '::after') }))
    .filter(({ before, after }) => before ?? after);
  const sheet = new CSSStyleSheet();
  sheet.replaceSync('[data-replaced]::before, [data-replaced]::after { content: none !important }');
  const shadows = new Set(found.map(({ owner }) => owner.getRootNode() as ShadowRoot));
  for (const shadow of shadows) shadow.adoptedStyleSheets.push(sheet);
  for (const { owner, before, after } of found) {
    owner.toggleAttribute('data-replaced', true);
    if (before) owner.prepend(before);
    if (after) owner.append(after);
  }
  return () => {
    for (const shadow of shadows) shadow.adoptedStyleSheets.pop();
    for (const { owner, before, after } of found) {
      owner.removeAttribute('data-replaced');
      before?.remove();
      after?.remove();
    }
  };
}

function twinOf(owner: HTMLElement, pseudo: string): HTMLElement | undefined {
  const style = getComputedStyle(owner, pseudo);
  // Firefox leaves `attr()` in the computed value. What follows the first part is for screen readers.
  const [content, text = '', attribute] = /^(?:"((?:[^"\\]|\\.)*)"|attr\(([\w-]+))/.exec(style.content) ?? [];
  if (content === undefined) return undefined;
  // No style sheet selects this name.
  const twin = document.createElement('kvraft-pseudo');
  twin.textContent = attribute === undefined ? text.replace(/\\(.)/g, '$1') : owner.getAttribute(attribute);
  for (const name of [...COPIED, ...(content === '""' ? ['width', 'height'] : [])]) {
    twin.style.setProperty(name, style.getPropertyValue(name));
  }
  return twin;
}
