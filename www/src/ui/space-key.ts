/**
 * Space pauses, also after a click on a button. Browsers would press that button again, because the click has given it
 * the focus. A button that was reached with the keyboard still takes Space.
 */
import { isCommand } from './command-key.ts';

/** Where Space is typed, or belongs to a dialog or a menu. */
const ELSEWHERE = 'input:not([type=range]), select, textarea, [contenteditable], [popover], dialog';
/** The keys with which a reader moves the focus. */
const FOCUSING = /^(Tab|Enter|Escape|Arrow(Up|Down)|Home|End)$/;

/** `runOf` returns what Space does at the moment; undefined leaves the key alone. */
export function spaceAfterClick(root: EventTarget, runOf: () => (() => void) | undefined, signal: AbortSignal): void {
  let isClicked = false;
  const onKey = (event: KeyboardEvent): void => {
    if (FOCUSING.test(event.key)) isClicked = false;
    if (event.key !== ' ' || !isClicked || !isCommand(event)) return;
    const run = event.composedPath().some((each) => each instanceof Element && each.matches(ELSEWHERE))
      ? undefined
      : runOf();
    if (run === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    if (!event.repeat) run();
  };
  root.addEventListener('pointerdown', () => (isClicked = true), { signal, capture: true });
  root.addEventListener('keydown', onKey as EventListener, { signal, capture: true });
}
