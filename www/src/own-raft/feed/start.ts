/** The ways in which a live run of a program begins. */
import type { Live, LiveView } from '../../engine/live-tools.ts';
import { timeText } from '../../i18n/translate.ts';
import type { Saying } from '../trace/joining.ts';
import type { TakeOver } from '../controls/source.ts';
import { sayLive } from './texts.ts';

export type Start =
  | { readonly kind: 'fresh'; readonly seed: string }
  /** With `isTrial`, it is played to its outcome at once, because an earlier build has got there. */
  | { readonly kind: 'scenario'; readonly id: string; readonly isTrial?: true }
  /** The actions of a file, of a link, or of the run of an earlier build. */
  | { readonly kind: 'saved'; readonly text: string }
  /** A run of a test or of the hunt, which the reader takes over at a time. A trace also names its build. */
  | ({ readonly kind: 'found' } & TakeOver);

const SERVERS = 5;
const SEED = '1';
export const FRESH: Start = { kind: 'fresh', seed: SEED };

/** Throws a `LabError` if the start names nothing that exists, or is damaged. */
export function driverOf(start: Start, Driver: typeof Live, module: string): Live {
  switch (start.kind) {
    case 'fresh':
      return new Driver(start.seed, SERVERS, module);
    case 'scenario':
      return Driver.scenario(start.id, SEED, module);
    case 'saved':
      return Driver.open(start.text, module);
    case 'found': {
      const { test, seed, only } = start.run;
      return Driver.from_run(test, String(seed), only && [...only], start.time, module);
    }
    default:
      return start satisfies never;
  }
}

/** What the reader must know of a run that has begun with a replay. */
export function remarkOn(start: Start, view: LiveView, isBroken: boolean): Saying | undefined {
  if (start.kind === 'found') {
    const { module = view.module } = start;
    return (speech) => sayLive(speech)(module === view.module ? 'live.taken' : 'live.taken.other', { module });
  }
  if (start.kind !== 'saved') return undefined;
  const played = view.actions.filter(({ done, refused }) => done && refused === undefined);
  const refused = view.actions.filter((action) => action.refused !== undefined);
  const [first] = refused;
  return (speech) => {
    const say = sayLive(speech);
    const facts = { count: played.length, time: timeText(view.now) };
    return [
      say(view.madeWith === undefined ? 'live.played' : 'live.played.other', facts),
      isBroken || view.ended ? '' : say('live.played.holds'),
      first?.refused &&
        say('live.played.refused', { count: refused.length, line: first.line, why: speech.tell(first.refused) }),
    ]
      .filter(Boolean)
      .join(' ');
  };
}

/** The start that an address asks for: `#own-raft&live=…`, or `#own-raft&scenario=…`. */
export function startIn(hash: string): Start | undefined {
  const [, name, value = ''] = /&(live|scenario)=([^&]*)/.exec(hash) ?? [];
  if (name === undefined) return undefined;
  return name === 'live' ? { kind: 'saved', text: `live=${value}` } : { kind: 'scenario', id: value };
}
