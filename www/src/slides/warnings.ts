/** Tells the author of a scenario what its slides would otherwise hide. */
import { html, nothing, type TemplateResult } from 'lit';
import { named } from '../i18n/server-names.ts';
import { loadedAnswers, type PremisesView } from '../engine/answers.ts';
import { FIRST_REVISION } from '../engine/settings.ts';
import { errorText, timeText } from '../i18n/translate.ts';
import { sayIn } from '../narration/figure-texts.ts';
import { unplayedText, unusedText } from '../plain/unused-texts.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';

/** More would leave no room for the picture. */
const SHOWN = 3;

/** A view renders often, and its file stays the same. */
const premisesOfFiles = new WeakMap<SimulatedRun['origin'], PremisesView>();

/** The text of a file's typed logs that its run does not use. */
function aboutTypedLogs({ origin, start, language }: SimulatedRun): readonly string[] {
  const answers = loadedAnswers();
  if (answers === undefined || origin.kind !== 'file' || !/"logs"\s*:\s*"/.test(origin.json)) return [];
  const premises = premisesOfFiles.get(origin) ?? answers.read(origin.json).premises;
  premisesOfFiles.set(origin, premises);
  const isFirst = (JSON.parse(origin.json) as { readonly revision?: unknown }).revision === FIRST_REVISION;
  return [...(isFirst ? unplayedText(premises, start.servers, language) : []), ...unusedText(premises, language)];
}

export function warningsOf(run: SimulatedRun): readonly string[] {
  const { captions, engine, t } = run;
  const [say, { untaken, expectations = [], troubles = [], missing = [] } = {}] = [sayIn(t), captions.rehearsal];
  const script = missing.length === 0 ? undefined : engine?.script();
  const { steps = [] } = JSON.parse(script ?? '{}') as { readonly steps?: readonly object[] };
  const slideOf = (step: number): number => steps.slice(0, step + 1).filter((each) => 'say' in each).length;
  return [
    ...aboutTypedLogs(run),
    ...(untaken === undefined ? [] : [say('untaken', { place: `steps[${untaken}]` })]),
    ...expectations.flatMap(({ verdict, decided = 0 }, at) =>
      verdict === 'failed' ? say('failed', { place: `expect[${at}]`, time: timeText(decided) }) : [],
    ),
    ...troubles.map(
      ({ tick, place, why }) =>
        `${t('expect.trouble', { time: timeText(tick), place })} ${named(errorText(why, t.language), t)}`,
    ),
    ...missing.map(({ step, name }) => say('missing', { slide: slideOf(step), name: named(name, t) })),
  ];
}

export function warnings(run: SimulatedRun): TemplateResult | typeof nothing {
  const all = warningsOf(run);
  if (all.length === 0) return nothing;
  const more = all.length <= SHOWN ? '' : sayIn(run.t)('more', { count: all.length - SHOWN });
  return html`<p class="notice" role="status" data-testid="warnings">${all.slice(0, SHOWN).join(' ')} ${more}</p>`;
}
