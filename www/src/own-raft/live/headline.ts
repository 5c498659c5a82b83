/** The words above a live run: its trouble, its broken promise, its scenario, or else its situation. Pure. */
import type { MarkView } from '../../engine/engine.ts';
import type { Params } from '../../i18n/translate.ts';
import type { Headline } from '../../run/headline.ts';
import { firstSentence } from '../../simulation/captions.ts';
import { plain, type Speech } from '../speech.ts';
import type { Feed, Steering } from '../feed/feed.ts';
import { situationOf } from './situation.ts';
import { sayLive } from '../feed/texts.ts';
import type { Viewer } from './viewer.ts';
import { wrongRead } from './wrong-read.ts';

type Scenario = NonNullable<Steering['scenario']>;

/** The number of characters of a value in a headline. Appends differ at the end. */
const VALUE_MAX = 24;
const inQuotes = (value: string): string =>
  JSON.stringify(value.length <= VALUE_MAX ? value : `…${value.slice(-VALUE_MAX)}`);

/** The position of the last caption up to a time; -1 before the first. */
const captionAt = ({ captions }: Scenario, now: number): number => captions.filter(({ at }) => at <= now).length - 1;

const marksUpTo = ({ marks, visit }: Viewer): readonly MarkView[] => marks.filter(({ event }) => event <= visit.record);

/** `about` says why the latest action has had no effect yet. */
export function headlineOf(
  feed: Feed,
  viewer: Viewer | undefined,
  about: string | undefined,
  speech: Speech,
): Headline {
  const say = sayLive(speech);
  const { kind, steering } = feed;
  const trouble = feed.trouble && plain(feed.trouble(speech));
  if (steering?.progress !== undefined) return { title: say('live.replay'), more: say('live.replay.more') };
  if (viewer === undefined) {
    return { title: say(trouble === undefined ? `live.starting.${kind}` : `live.cannot.${kind}`), more: trouble ?? '' };
  }
  const { broken, visit, picture } = viewer;
  const { now } = picture.view;
  const remark = steering?.remark && plain(steering.remark(speech));
  if (broken !== undefined && broken.record <= visit.record) {
    const title = say('live.broken', { promise: speech.judge(broken.property ?? '') });
    const alarm = {
      isAlarm: true,
      why: 'violation',
      accused: broken.server === undefined ? [] : [`S${broken.server}`],
    };
    const isOfStore = feed.hasService === true && broken.property === 'linearizability';
    const wrong = isOfStore ? wrongRead(feed.calls, viewer.recording.timeOf(broken.record)) : undefined;
    if (wrong !== undefined) {
      const facts = { c: `C${wrong.client}`, read: inQuotes(wrong.read), expected: inQuotes(wrong.expected ?? '') };
      const told = say(wrong.expected === undefined ? 'live.read.unexplained' : 'live.read.wrong', facts);
      return { title: told, more: title, ...alarm };
    }
    return { title, more: plain(speech.tell(broken.headline)), ...alarm };
  }
  const isAtEnd = Math.floor(feed.end) <= now;
  if (trouble !== undefined && feed.hasEnded && isAtEnd) return { title: say(`live.stopped.${kind}`), more: trouble };
  if (steering?.scenario !== undefined) return inScenario(steering.scenario, now, speech);
  const marks = marksUpTo(viewer);
  const elected = marks.filter((mark) => mark.kind === 'leader').at(-1)?.event;
  const { name, subject, params, why } = situationOf({
    view: picture.view,
    values: picture.values,
    marks,
    calls: viewer.calls,
    // A program's failover is in slow motion already.
    failover: kind === 'servers' ? viewer.failovers.all.find(({ record }) => record === elected) : undefined,
  });
  const s = subject === undefined ? '' : say(`live.subject.${kind}`, { s: subject });
  const title = (say as (key: string, params: Params) => string)(`live.now.${name}`, { ...params, s });
  if (name === 'failover') {
    const measured = say('live.failover.more', { s, old: params?.['old'] ?? '' });
    return { title, more: `${measured} ${trouble ?? ''}`.trim(), why };
  }
  return { title, more: trouble ?? about ?? (isAtEnd ? remark : undefined) ?? say(`live.more.${kind}`), why };
}

function inScenario(scenario: Scenario, now: number, speech: Speech): Headline {
  const { title, captions, outcome } = scenario;
  const at = captionAt(scenario, now);
  const name = speech.tell(title);
  const isOver = outcome !== undefined && outcome.at <= now;
  const told = isOver ? outcome.text : captions[at]?.text;
  const text = plain(told === undefined ? name : speech.tell(told));
  const [first, rest] = firstSentence(text);
  const note = at < 0 ? '' : speech.t('scenario.place', { number: at + 1, all: Math.max(scenario.stages, at + 1) });
  return {
    title: first,
    more: rest,
    isTold: true,
    scenario: { name, about: sayLive(speech)('live.scenario.other'), note, ways: { back: at > 0, next: !isOver } },
  };
}
