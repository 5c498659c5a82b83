/** Puts the finding of a run into the reader's language, because the core has its sentence only in English. */
import type { Core, FindingView } from '../engine/engine.ts';
import type { Translate } from '../i18n/translate.ts';
import { breachText } from '../narration/violation-text.ts';

interface StoryFile {
  readonly until: number;
  readonly steps: readonly { readonly say?: Record<string, string> }[];
}

/** The scenario file `story`, whose last step says the violation in the language of `t` too. */
export function withViolationIn(t: Translate, story: string, core: Pick<Core, 'play'>): string {
  if (t.language === 'en') return story;
  const file = JSON.parse(story) as StoryFile;
  const say = file.steps.at(-1)?.say;
  const engine = core.play(story);
  engine.seek(file.until);
  const violation = engine.violations().find(({ text }) => text === say?.['en']);
  engine.free();
  if (say === undefined || violation === undefined) return story;
  say[t.language] = breachText(violation, t);
  return JSON.stringify(file);
}

/** The scenario file `story`, whose caption with the `finding` is in the language of `t` too. */
export function withFindingIn(t: Translate, story: string, { sentence, code, facts }: FindingView): string {
  const file = JSON.parse(story) as StoryFile;
  const say = file.steps.find((step) => step.say?.['en'] === sentence)?.say;
  if (say !== undefined && t.language !== 'en') say[t.language] = breachText({ text: sentence, code, facts }, t);
  return JSON.stringify(file);
}
