/** The moments that explain a bug beside the correct run, each in plain words. Pure. */
import type { EventView, ViolationView } from '../engine/engine.ts';
import { traitsOf } from '../engine/event-codes.ts';
import { beside as english } from '../i18n/en/beside.ts';
import type { Params, Say, TextKey, Translate } from '../i18n/translate.ts';
import { narrate } from '../narration/event-text.ts';
import { breachText } from '../narration/violation-text.ts';
import { commandText } from '../run/command.ts';
import type { Pair, Parting } from './paired-runs.ts';

export interface PairMoment {
  readonly name: 'parting' | 'violation' | 'loss';
  readonly tick: number;
  readonly title: string;
  readonly more: string;
}

/** In order of time. The runs part before the violation, unless no event shows the bug. */
export function momentsOf({ parting, violation, lost }: Pair, say: Say<typeof english>, t: Translate): PairMoment[] {
  if (violation === undefined) return [];
  const moments: PairMoment[] = [];
  if (parting !== undefined && parting.tick < violation.tick) {
    moments.push({ name: 'parting', tick: parting.tick, ...partingWords(parting, say, t) });
  }
  const plain = ({ code, facts, text, long_text = text, entries = [] }: ViolationView): string => {
    const named = Object.fromEntries(entries.map(([name, index, term]) => [name, say('entry', { index, term })]));
    const said = breachText({ code, text: long_text, facts: { ...facts, ...named } }, t);
    return said.charAt(0).toUpperCase() + said.slice(1);
  };
  const otherwise = lost?.isSafe === undefined ? '' : say(lost.isSafe ? 'loss.safe' : 'loss.open');
  const key = `harm.${violation.judge}`;
  moments.push({
    name: 'violation',
    tick: violation.tick,
    title: say(Object.hasOwn(english, key) ? (key as 'harm.one-vote') : 'moment.violation'),
    more: `${plain(violation)} ${lost?.missed.tick === violation.tick ? otherwise : ''}`,
  });
  if (lost?.removed !== undefined && violation.tick < lost.removed.tick) {
    const title = say('loss', {
      index: lost.index,
      command: lost.entry.command ? commandText(lost.entry.command) : lost.entry.text,
    });
    moments.push({ name: 'loss', tick: lost.removed.tick, title, more: `${plain(lost.removed)} ${otherwise}` });
  }
  return moments;
}

/** Translates like `t`, but says "a message" instead of a message's id. */
function withoutIds(say: Say<typeof english>, t: Translate): Translate {
  const message = say('message');
  const translate = (key: TextKey, params: Params = {}): string => {
    const { from = '', what = '', to = '' } = params;
    return key === 'story.sent' ? say('sent', { from, what, to }) : t(key, { ...params, message, copy: message });
  };
  return Object.assign(translate, t);
}

function partingWords(parting: Parting, say: Say<typeof english>, t: Translate): Pick<PairMoment, 'title' | 'more'> {
  const events = [parting.broken, parting.correct];
  const isDecision = (event: EventView | undefined): boolean => event !== undefined && 0 < traitsOf(event.kind).weight;
  // If one run decides something, the messages of the other explain nothing. Nor do the numbers of messages.
  const [broken, correct] = events.map((event) => {
    if (event === undefined || (!isDecision(event) && events.some(isDecision))) return undefined;
    return narrate(event, { leads: false }, withoutIds(say, t)).text;
  });
  const more = say('parting.first');
  if (broken === undefined)
    return { title: correct === undefined ? say('parting.order') : say('only.correct', { text: correct }), more };
  if (correct === undefined) return { title: say('only.broken', { text: broken }), more };
  return {
    title: say('parting.broken', { text: broken }),
    more: broken === correct ? say('parting.fields') : say('parting.correct', { text: correct }),
  };
}
