/** The keys of a bar of tabs. */
import { isCommand } from './command-key.ts';

/** Arrow keys select the next or the previous tab, wrap around at the ends, and move the focus. */
export function chooseByArrow<T>(
  event: KeyboardEvent,
  tabs: readonly T[],
  shown: T | undefined,
  choose: (tab: T) => void,
): void {
  const step = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0;
  const at = (tabs.findIndex((each) => each === shown) + step + tabs.length) % tabs.length;
  const next = tabs[at];
  if (step === 0 || next === undefined || !isCommand(event)) return;
  event.preventDefault();
  const buttons = (event.currentTarget as Element).querySelectorAll<HTMLElement>('[role=tab]');
  choose(next);
  buttons[at]?.focus();
}
