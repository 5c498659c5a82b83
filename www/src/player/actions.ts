/**
 * The one table of actions: the keyboard, the transport bar, the palette, the help and the tooltips read it. An action
 * on a run has its effect here; a screen adds the effects of those that open or show something.
 */
import type { reference } from '../i18n/en/reference.ts';
import { hasCluster } from '../run/cluster-run.ts';
import { after, type Way, type Run, type Turn } from '../run/run.ts';
import type { PageCommand } from './console-commands.ts';
import { tell, hasCommand, runCommand } from './console.ts';

type Effect = (way: Way) => unknown;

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
  /** Its effect on a run; none if the run lacks what it needs. */
  readonly on?: (run: Run, isMotionReduced: boolean) => Effect | false | undefined;
}

const playing =
  (run: Run): Effect =>
  () => {
    if (run.isOver && !run.playback.playing) run.seek(0);
    run.playback.toggle();
  };

const stepping =
  (way: Way) =>
  (run: Run): Effect =>
  () =>
    run.step(way);

const toCaption =
  (way: Way) =>
  ({ captions }: Run, isMotionReduced: boolean): Effect | false =>
    captions !== undefined && 0 < captions.list.length && (() => captions.step(way, !isMotionReduced));

const turning =
  (turn: Turn | 'mark', only?: Way) =>
  (run: Run): Effect | undefined =>
    run.turn &&
    ((way) =>
      after(run.turn?.(turn, only ?? way), (isFound) => {
        if (!isFound && hasCluster(run)) tell(run, run.t(0 < way ? 'turn.none' : 'turn.none.before'));
      }));

const asCommand =
  (command: PageCommand) =>
  (run: Run): Effect | false =>
    hasCluster(run) && hasCommand(run, command.kind) && (() => runCommand(run, command));

export const ACTIONS = {
  palette: { label: 'key.palette', keys: ['Ctrl K'], whileTyping: true },
  play: { label: 'key.play', keys: ['Space', 'k'], on: playing },
  step: { label: 'key.step', keys: ['.'], on: stepping(1) },
  back: { label: 'key.step', keys: [','], on: stepping(-1) },
  earlier: { label: 'key.marks', keys: ['['], on: turning('mark', -1) },
  later: { label: 'key.marks', keys: [']'], on: turning('mark', 1) },
  'previous-caption': { label: 'key.captions', keys: ['←', 'PageUp'], on: toCaption(-1) },
  'next-caption': { label: 'key.captions', keys: ['→', 'PageDown'], on: toCaption(1) },
  rewind: {
    label: 'key.rewind',
    keys: ['j'],
    on:
      ({ playback }: Run) =>
      () =>
        playback.toggle(true),
  },
  election: { label: 'key.turns', keys: ['e'], bothWays: true, on: turning('election') },
  commit: { label: 'key.turns', keys: ['c'], bothWays: true, on: turning('commit') },
  crash: { label: 'key.turns', keys: ['x'], bothWays: true, on: turning('crash') },
  violation: { label: 'key.turns', keys: ['v'], bothWays: true, on: turning('violation') },
  message: { label: 'key.turns', keys: ['n'], bothWays: true, on: turning('message') },
  bookmark: { label: 'key.bookmark', keys: ['b'], on: asCommand({ kind: 'bookmark', name: '' }) },
  undo: { label: 'key.undo', keys: ['Ctrl Z'], on: asCommand({ kind: 'undo' }) },
  'next-message': { label: 'key.messages', keys: ['m'], bothWays: true },
  names: { label: 'key.labels', keys: ['t'] },
  search: { label: 'key.search', keys: ['s'] },
  console: { label: 'key.console', keys: ['/'] },
  help: { label: 'key.help', keys: ['?'] },
  deselect: { label: 'key.escape', keys: ['Esc'] },
  print: { keys: ['Ctrl P'], isNative: true },
  reset: { keys: [] },
  'new-seed': { keys: [] },
  level: { keys: [] },
  follow: { keys: [] },
  figure: { keys: [] },
  build: { keys: [] },
  'own-raft': { keys: [] },
  'lab-tests': { keys: [] },
} as const satisfies Readonly<Record<string, Action>>;

export type ActionId = keyof typeof ACTIONS;

/** What the actions do, forwards (1) or backwards (-1). The browser handles the keys of missing actions. */
export type ActionRuns = Readonly<Partial<Record<ActionId, Effect>>>;

/** The actions that a run has at this moment. */
export function actionsOn(run: Run, isMotionReduced = false): ActionRuns {
  const effects = Object.entries<Action>(ACTIONS).map(([id, { on }]) => [id, on?.(run, isMotionReduced)] as const);
  return Object.fromEntries(effects.filter(([, effect]) => effect));
}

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
