/** Appends a new element. The element's entry has no Lit yet. */
export function child<K extends keyof HTMLElementTagNameMap>(
  parent: Node,
  name: K,
  className = '',
): HTMLElementTagNameMap[K] {
  const element = document.createElement(name);
  if (className !== '') element.className = className;
  parent.appendChild(element);
  return element;
}
