/** Events from the views to the page. They bubble through shadow roots and have typed details. */
import type { MessageInFlight } from '../engine/frame.ts';
import type { ActionId } from '../player/actions.ts';
import type { CallId } from '../run/command.ts';

/** The selected thing, which the inspector shows. Without a selection it shows the leader. */
export type Selection =
  | { readonly kind: 'server'; readonly id: number }
  | { readonly kind: 'client'; readonly id: number }
  | { readonly kind: 'message'; readonly message: MessageInFlight }
  /** Without a term: the entry that is probably final. */
  | { readonly kind: 'entry'; readonly index: number; readonly term?: number };

/** The thing that a name in a text means. Without a term and indexes, it is a server. */
export interface Named {
  /** The server itself, the servers in the term, or those that hold the entries. A client is negative. */
  readonly servers: readonly number[];
  readonly term?: number | undefined;
  readonly indexes?: readonly number[];
}

/** The search hits, by their positions in the run, in order of time. */
export interface Found {
  readonly positions: readonly number[];
  readonly current: number | undefined;
}

export interface Signals {
  /** Text that was typed or pasted into the console. */
  'lab-type': { readonly text: string };
  /** Commands, run one after the other as if typed, and undone together. */
  'lab-run': { readonly lines: readonly string[] };
  'lab-select': { readonly selection: Selection | undefined };
  /** The reader points at a name in a text, or no longer. */
  'lab-point': { readonly named: Named | undefined };
  'lab-action': { readonly id: ActionId };
  /** Opens a server's row, or closes the open one. */
  'lab-open': { readonly server: number | undefined };
  'lab-follow': CallId;
  /** The reader has chosen another client in the form, or has finished typing in a field. */
  'lab-form': null;
  /** Opens the lab's tests at this fragment. */
  'lab-tests': string;
  'lab-pause': null;
  /** The reader takes the scrubber, drags it to a tick, and releases it. */
  'lab-hold': { readonly holds: boolean };
  /** Pauses while the reader chooses an action for a message, which would otherwise arrive. */
  'lab-wait': { readonly waits: boolean };
  'lab-seek': { readonly tick: number };
  /** Goes to a caption of the scenario, by its place in the list. */
  'lab-caption': { readonly index: number };
  /** Goes to just after an event, by its position in the run. */
  'lab-event': { readonly event: number };
  /** The search hits with the current one; null without a search. */
  'lab-found': Found | null;
  /** Goes to just before an event, while the message was still in flight, and selects the message. */
  'lab-message': { readonly event: number; readonly message: number };
  /** The diagram takes the place of the cluster, or returns it. */
  'lab-widen': null;
  'lab-speed': { readonly speed: number };
}

/** For properties whose values are made anew for each update. */
export const differs = (a: unknown, b: unknown): boolean => JSON.stringify(a) !== JSON.stringify(b);

export function signal<K extends keyof Signals>(
  from: EventTarget,
  name: K,
  detail: Signals[K],
): void {
  from.dispatchEvent(new CustomEvent(name, { detail, bubbles: true, composed: true }));
}

/** Goes to a tick, and pauses. */
export function stayAt(from: EventTarget, tick: number): void {
  signal(from, 'lab-pause', null);
  signal(from, 'lab-seek', { tick });
}

/** Adds a listener for one signal, with its detail typed. */
export function onSignal<K extends keyof Signals>(
  target: EventTarget,
  name: K,
  handle: (detail: Signals[K]) => void,
): void {
  target.addEventListener(name, (event) => handle((event as CustomEvent<Signals[K]>).detail));
}
