/** Decides whether a key press is a command to the page. Every handler of `keydown` asks here first. */

/** The code of a key press that belongs to an input method. Safari sends it after the composition has ended. */
const COMPOSING = 229;
/** One character that is no letter, digit or space, such as `[`. */
const SYMBOL = /^[\p{P}\p{S}]$/u;

/**
 * False for a key of an input method, and for a shortcut of the browser or the system, such as Alt+Left. A key with
 * Ctrl or Command counts only for a handler that asks for it.
 */
export function isCommand(event: KeyboardEvent, { allowsCtrl = false } = {}): boolean {
  // Autofill sends a `keydown` without a key.
  if (!event.key || event.isComposing || event.keyCode === COMPOSING) return false;
  if (event.altKey) return isTypedWithAlt(event);
  return allowsCtrl || !hasCtrl(event);
}

/** Whether Ctrl or Command is held. Windows reports AltGr as Ctrl with Alt, and that is no Ctrl. */
export function hasCtrl({ ctrlKey, metaKey, altKey }: KeyboardEvent): boolean {
  return metaKey || (ctrlKey && !altKey);
}

/** Whether the key is typed into a field. */
export function isTyping(event: Event): boolean {
  return isIn(event.composedPath()[0], 'input,select,textarea,[contenteditable]');
}

export function isIn(target: EventTarget | undefined, selector: string): boolean {
  return target instanceof Element && target.closest(selector) !== null;
}

/** Whether AltGr or Option only served to type a symbol: a German keyboard has `[` on AltGr+8, or on Option+5. */
function isTypedWithAlt(event: KeyboardEvent): boolean {
  if (event.metaKey || !SYMBOL.test(event.key)) return false;
  if (/^(Mac|iP)/.test(navigator.platform)) return !event.ctrlKey;
  if (event.getModifierState('AltGraph')) return true;
  // Ctrl with Alt also acts as AltGr. It has done so if the key of a letter or a digit gives a symbol.
  return event.ctrlKey && !event.shiftKey && /[0-9A-Z]/.test(String.fromCharCode(event.keyCode));
}
