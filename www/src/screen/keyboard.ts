/** The keys of the page: single ones, and a few with Ctrl. Not while typing, or when another element uses the key. */
import { actionOf, type ActionRuns, type ActionId } from '../player/actions.ts';
import type { Way } from '../run/run.ts';
import { hasCtrl, isCommand, isIn, isTyping } from '../ui/command-key.ts';

/** Runs the action of a key. If `runs` lacks the action, the browser handles the key. */
export function onPageKey(event: KeyboardEvent, page: Element, runs: ActionRuns, run = (id: ActionId, way: Way): unknown => runs[id]?.(way)): void {
  if (!isCommand(event, { allowsCtrl: true }) || event.defaultPrevented) return;
  const [target] = event.composedPath();
  const ours = event.composedPath().includes(page) || target === page.ownerDocument.body;
  const action = ours ? actionOf(nameOf(event), isTyping(event)) : undefined;
  if (action === undefined) return;
  // Space presses the focused button.
  if (event.key === ' ' && isIn(target, 'button,[role=button],summary')) return;
  if (runs[action.id] === undefined) return;
  run(action.id, action.way);
  // Escape may also close something of the browser.
  if (event.key !== 'Escape') event.preventDefault();
}

/**
 * Passes a key from a closed dialog to the page; to be called in the capture phase. If nothing had the focus before
 * the dialog, browsers leave it inside until the next frame.
 */
export function redirectStrayKey(event: KeyboardEvent): void {
  const [target] = event.composedPath();
  if (!(target instanceof HTMLElement) || 0 < target.getClientRects().length) return;
  event.stopPropagation();
  target.blur();
  if (!target.ownerDocument.body.dispatchEvent(new KeyboardEvent(event.type, event))) event.preventDefault();
}

/** The name of a key in `ACTIONS`, independent of Caps Lock. */
function nameOf(event: KeyboardEvent): string {
  const { key, shiftKey } = event;
  if (key === ' ') return 'Space';
  if (key === 'Escape') return 'Esc';
  const isLetter = /^[a-z]$/i.test(key);
  const shift = shiftKey && isLetter ? 'Shift ' : '';
  if (hasCtrl(event)) return `${shift}Ctrl ${key.toUpperCase()}`;
  if (!isLetter) return { ArrowLeft: '←', ArrowRight: '→' }[key] ?? key;
  return shift === '' ? key.toLowerCase() : `${shift}${key.toUpperCase()}`;
}
