/**
 * The actions that have a key, or that buttons and the palette share. Only this list defines their keys: the keyboard,
 * the palette, the help and the tooltips read them here. Each place implements the actions itself; see `ActionRuns`.
 */
import type { reference } from '../i18n/en/reference.ts';

export interface Action {
  /** The text of its line in the help; actions with the same text share a line. */
  readonly label?: keyof typeof reference;
  /** The keys as shown to readers: `k`, `Space`, `Ctrl Z`. */
  readonly keys: readonly string[];
  /** Whether Shift reverses its direction. */
  readonly bothWays?: true;
  /** Whether its key also works in text fields. */
  readonly whileTyping?: true;
  /** Whether the browser itself handles the key. */
  readonly isNative?: true;
}

export const ACTIONS = {
  palette: { label: 'key.palette', keys: ['Ctrl K'], whileTyping: true },
  play: { label: 'key.play', keys: ['Space', 'k'] },
  step: { label: 'key.step', keys: ['.'] },
  back: { label: 'key.step', keys: [','] },
  earlier: { label: 'key.marks', keys: ['['] },
  later: { label: 'key.marks', keys: [']'] },
  'previous-caption': { label: 'key.captions', keys: ['←', 'PageUp'] },
  'next-caption': { label: 'key.captions', keys: ['→', 'PageDown'] },
  rewind: { label: 'key.rewind', keys: ['j'] },
  election: { label: 'key.turns', keys: ['e'], bothWays: true },
  commit: { label: 'key.turns', keys: ['c'], bothWays: true },
  crash: { label: 'key.turns', keys: ['x'], bothWays: true },
  violation: { label: 'key.turns', keys: ['v'], bothWays: true },
  message: { label: 'key.turns', keys: ['n'], bothWays: true },
  bookmark: { label: 'key.bookmark', keys: ['b'] },
  undo: { label: 'key.undo', keys: ['Ctrl Z'] },
  'next-message': { label: 'key.messages', keys: ['m'], bothWays: true },
  names: { label: 'key.labels', keys: ['t'] },
  search: { label: 'key.search', keys: ['s'] },
  console: { label: 'key.console', keys: ['/'] },
  help: { label: 'key.help', keys: ['?'] },
  deselect: { label: 'key.escape', keys: ['Esc'] },
  print: { keys: ['Ctrl P'], isNative: true },
  'new-seed': { keys: [] },
  level: { keys: [] },
  build: { keys: [] },
  'own-raft': { keys: [] },
} as const satisfies Readonly<Record<string, Action>>;

export type ActionId = keyof typeof ACTIONS;

/** What the actions do, forwards (1) or backwards (-1). The browser handles the keys of missing actions. */
export type ActionRuns = Readonly<Partial<Record<ActionId, (way: 1 | -1) => void>>>;

/** The action of a key, and its direction; undefined if the key has none. */
export function actionOf(key: string, isTyping: boolean): { readonly id: ActionId; readonly way: 1 | -1 } | undefined {
  const plain = key.replace(/^Shift (.)$/, (_, letter: string) => letter.toLowerCase());
  for (const [id, { keys, bothWays, whileTyping, isNative }] of Object.entries(ACTIONS) as [ActionId, Action][]) {
    if (isNative || (isTyping && !whileTyping)) continue;
    if (keys.includes(key)) return { id, way: 1 };
    if (bothWays && keys.includes(plain)) return { id, way: -1 };
  }
  return undefined;
}

/** A tooltip with the key of an action: `Search the events (S)`. */
export function withKey(text: string, id: ActionId): string {
  const [key] = ACTIONS[id].keys as readonly string[];
  return key === undefined ? text : `${text} (${key.length === 1 ? key.toUpperCase() : key})`;
}
