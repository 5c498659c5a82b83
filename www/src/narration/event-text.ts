/** The sentence for an event, and the rule behind it. Pure. */
import { tuningText } from './tuning-text.ts';
import { breachText } from './violation-text.ts';
import type { EventView, ViolationView, OperationView } from '../engine/engine.ts';
import { EVENT_KINDS, traitsOf, type Weight } from '../engine/event-codes.ts';
import { isTextKey, type Params, type TextKey, type Translate } from '../i18n/translate.ts';

export interface Sentence {
  readonly text: string;
  /** The name of the rule behind the event; see raft-rules.ts. */
  readonly why: string | undefined;
  readonly weight: Weight;
}

/** Events that followers repeat shortly after the leader. Only the leader's are news. */
const ECHOED: readonly string[] = ['committed', 'membership-entered'];

/** The weight of a kind of event; an unknown kind counts as a step. */
export function weightOf(event: EventView, leads = true): Weight {
  if (!leads && ECHOED.includes(event.kind)) return 1;
  // This happens in healthy runs, whenever one message overtakes another.
  if (event.kind === 'append-refused' && event.reason === 'prev-missing') return 1;
  return traitsOf(event.kind).weight;
}

/** The kinds whose weight is below `least`. */
export function kindsBelow(least: Weight): readonly string[] {
  return EVENT_KINDS.filter((kind) => traitsOf(kind).weight < least);
}

/** Facts that an event itself does not contain. */
export interface Context {
  /** Whether the server is the leader; a commit is news only there. */
  readonly leads: boolean;
  /** The call that began or returned: its texts, and its data if they are still known. */
  readonly command?: string | undefined;
  readonly result?: string | undefined;
  readonly call?: OperationView | undefined;
  /** The violation, if a judge reported one. It is not an event of the run, but is told like one. */
  readonly found?: ViolationView;
}

/** The narrator's audience: newcomers get sentences about turning points, experts get every step in notation. */
export type Level = 'newcomer' | 'expert';

let notation: typeof import('./expert-notation.ts') | undefined;

/** Fetches the notation for experts. Until it is loaded, they get sentences. */
export async function fetchNotation(): Promise<void> {
  notation ??= await import('./expert-notation.ts').catch(() => undefined);
}

export function narrate(
  event: EventView,
  context: Context,
  t: Translate,
  level: Level = 'newcomer',
): Sentence {
  const isTraffic = traitsOf(event.kind).weight === 0;
  const key = isTraffic ? trafficOf(event) : sayingOf(event, context);
  const told = isTraffic ? ends(event, t) : facts(event, context, t);
  const terse = level === 'expert' ? (isTraffic ? event.text : terseOf(event, context, told, t)) : undefined;
  return {
    text: terse ?? tuningText(event, t) ?? (key === undefined ? event.text : t(key, told)),
    // Only kinds with a sentence have a rule.
    why: isTextKey(`say.${event.kind}`) ? `${event.kind}.${event.reason ?? ''}` : undefined,
    weight: weightOf(event, context.leads),
  };
}

/** The notation for this event, if its facts are known. */
function terseOf(event: EventView, { command, result }: Context, told: Params, t: Translate): string | undefined {
  if (event.kind === 'called' && command === undefined) return undefined;
  if (event.kind === 'returned' && result === undefined) return undefined;
  // Cuts between a client and a server have sentences of their own.
  if (event.reason === 'request' || event.reason === 'reply') return undefined;
  return notation?.notationOf(event.kind, event.reason, told, t);
}

/** The key of the most specific sentence for this event. */
function sayingOf(event: EventView, context: Context): TextKey | undefined {
  const plain = `say.${event.kind}`;
  const variants = [
    event.kind === 'committed' && !context.leads ? 'follower' : undefined,
    event.kind === 'called' && context.command === undefined ? 'plain' : undefined,
    event.kind === 'returned' && context.result === undefined ? 'plain' : undefined,
    event.reason ?? undefined,
  ];
  for (const variant of variants) {
    const key = `${plain}.${variant ?? ''}`;
    if (isTextKey(key)) return key;
  }
  return isTextKey(plain) ? plain : undefined;
}

function trafficOf({ kind, reason }: EventView): TextKey | undefined {
  const key = kind === 'dropped' ? `story.dropped.${reason}` : `story.${kind}`;
  return isTextKey(key) ? key : undefined;
}

/** Message kinds with different names in events and in frames. */
const NAMES: Readonly<Record<string, string>> = {
  'request-vote-response': 'vote-response',
  'request-pre-vote': 'pre-vote-request',
  'request-pre-vote-response': 'pre-vote-response',
  'append-entries-response': 'append-response',
  'install-snapshot-response': 'snapshot-response',
  'read-index-response': 'read-response',
  request: 'client-request',
  reply: 'client-reply',
};

/** The sender and the receiver of a message. */
function ends({ kind, message, copy, reason, server: own, client, peer }: EventView, t: Translate): Params {
  const who = (id: number | null | undefined): string => (id == null ? `C${client}` : `S${id}`);
  const [from, to] = kind === 'delivered' ? [who(peer), who(own)] : [who(own), who(peer)];
  const name = `message.${NAMES[reason ?? ''] ?? reason}`;
  return { from, to, message: messageName(message), copy: messageName(copy), what: isTextKey(name) ? t(name) : (reason ?? '') };
}

function facts(event: EventView, context: Context, t: Translate): Params {
  return {
    s: server(event.server),
    p: server(event.peer),
    c: event.client == null ? 'C?' : `C${event.client}`,
    term: event.term ?? '?',
    index: event.index ?? '?',
    command: context.command ?? '',
    result: context.result ?? '',
    sides: event.about ?? '',
    members: event.about ?? '',
    heard: event.about ?? '',
    unheard: event.unheard ?? '',
    message: messageName(event.message),
    // The action as a command.
    line: event.about ?? '',
    text: context.found === undefined ? event.text : breachText(context.found, t),
  };
}

function messageName(id: number | null | undefined): string {
  return id == null ? 'm?' : `m${id}`;
}

function server(id: number | null | undefined): string {
  return id == null ? 'S?' : `S${id}`;
}
