/** A key that a figure uses does not reach the page around it, from its `keydown` to its `keyup`. All other keys do. */
import { isCommand, isTyping } from '../ui/command-key.ts';

/** The elements in which the browser itself uses a key. */
const PRESSED: Readonly<Record<string, string>> = { ' ': 'button, summary', Enter: 'button, summary, a[href]' };

/** The codes of the keys that are down, and whose latest `keydown` stayed in a figure. */
const kept = new Set<string>();

/** The figure's own handlers must be below `root`. A second call changes nothing. */
export function keepUsedKeys(root: HTMLElement): void {
  // A view may stop a `keydown` itself, so a key counts as kept until it leaves the figure.
  root.addEventListener('keydown', enter, true);
  root.addEventListener('keydown', leave);
  // A key may remove the element that has the focus. Its later events then begin outside the figure.
  for (const type of ['keydown', 'keypress', 'keyup'] as const) addEventListener(type, follow, true);
}

function enter(event: KeyboardEvent): void {
  if (isTyping(event) || isCommand(event, { allowsCtrl: true })) kept.add(event.code);
}

function leave(event: KeyboardEvent): void {
  if (event.defaultPrevented || isTyping(event) || isUsedByBrowser(event)) event.stopPropagation();
  else kept.delete(event.code);
}

function follow(event: KeyboardEvent): void {
  if (event.type !== 'keydown' && kept.has(event.code)) event.stopPropagation();
  if (event.type !== 'keypress') kept.delete(event.code);
}

/** Whether the key presses a button, closes a popover or scrolls a box of the figure. */
function isUsedByBrowser(event: KeyboardEvent): boolean {
  const [{ key, currentTarget }, path] = [event, event.composedPath()];
  const inside = path.slice(0, path.indexOf(currentTarget as Element)).filter((each) => each instanceof Element);
  const pressed = key === 'Escape' ? ':popover-open' : PRESSED[key];
  return isCommand(event) && inside.some((each) => (pressed ? each.matches(pressed) : scrolls(each, key)));
}

function scrolls(box: Element, key: string): boolean {
  const room = {
    ArrowLeft: box.scrollLeft,
    ArrowRight: box.scrollWidth - box.clientWidth - box.scrollLeft,
    ArrowUp: box.scrollTop,
    ArrowDown: box.scrollHeight - box.clientHeight - box.scrollTop,
  }[key];
  const overflow = /Left|Right/.test(key) ? 'overflowX' : 'overflowY';
  return 1 <= (room ?? 0) && /auto|scroll/.test(getComputedStyle(box)[overflow]);
}
