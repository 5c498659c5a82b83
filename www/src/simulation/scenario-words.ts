/** What a scenario makes of the headline: a small line above it, and its caption as the large sentence. No DOM. */
import type { Headline } from '../run/headline.ts';
import { firstSentence } from './captions.ts';
import type { Simulation } from './simulation.ts';
import { textIn } from './scenario.ts';

/** `usual` is the headline without a scenario; `brokenAt` is the tick of the violation that it reports, if it does. */
export function inScenario(usual: Headline, run: Simulation, brokenAt: number | undefined): Headline {
  const { story, captions, language, t } = run;
  // The sentences of a challenge are its goals, which its panel shows.
  if (story === undefined || run.guide !== undefined) return usual;
  const name = textIn(story.title, language) || t('story.unnamed');
  const about = `${textIn(story.caption, language)} ${story.source}`.trim();
  const { list, index } = captions;
  if (list.length === 0)
    return { ...usual, scenario: { name, about, note: run.touched ? t('scenario.changed') : about } };

  const caption = list[index];
  const { ways } = captions;
  const note = caption === undefined ? story.source : t('scenario.place', { number: index + 1, all: list.length });
  const scenario = { name, about, note, ways };
  const text = textIn(caption?.say ?? story.caption, language);
  const [title, more] = firstSentence(text);
  if (brokenAt !== undefined) {
    // A caption from before the violation knows nothing of it.
    const isTold = caption !== undefined && brokenAt <= caption.tick;
    // A slide keeps its own point. The first after the violation has the colour of one, unless that was given.
    const isAlarm = (list[index - 1]?.tick ?? 0) < brokenAt;
    if (isTold && captions.isPresented)
      return { ...usual, title, more, scenario, isTold, isAlarm, explained: usual.title };
    return {
      ...usual,
      scenario,
      more: isTold ? text : usual.more,
      isTold,
      next: usual.next === 'play' ? undefined : usual.next,
    };
  }
  const next = ways.next ? undefined : usual.next;
  if (text === '') return { ...usual, scenario, next };
  return { title, more, scenario, isTold: true, why: usual.why, explained: usual.title, next };
}
