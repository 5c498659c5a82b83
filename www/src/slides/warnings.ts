/** Tells the author of a scenario what its slides would otherwise hide. */
import { html, nothing, type TemplateResult } from 'lit';
import { errorText, timeText } from '../i18n/translate.ts';
import { sayIn } from '../narration/figure-texts.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';

/** More would leave no room for the picture. */
const SHOWN = 3;

export function warningsOf({ captions, engine, t }: SimulatedRun): readonly string[] {
  const [say, { untaken, expectations = [], troubles = [], missing = [] } = {}] = [sayIn(t), captions.rehearsal];
  const script = missing.length === 0 ? undefined : engine?.script();
  const { steps = [] } = JSON.parse(script ?? '{}') as { readonly steps?: readonly object[] };
  const slideOf = (step: number): number => steps.slice(0, step + 1).filter((each) => 'say' in each).length;
  return [
    ...(untaken === undefined ? [] : [say('untaken', { place: `steps[${untaken}]` })]),
    ...expectations.flatMap(({ verdict, decided = 0 }, at) =>
      verdict === 'failed' ? say('failed', { place: `expect[${at}]`, time: timeText(decided) }) : [],
    ),
    ...troubles.map(
      ({ tick, place, why }) => `${t('expect.trouble', { time: timeText(tick), place })} ${errorText(why, t.language)}`,
    ),
    ...missing.map(({ step, name }) => say('missing', { slide: slideOf(step), name })),
  ];
}

export function warnings(run: SimulatedRun): TemplateResult | typeof nothing {
  const all = warningsOf(run);
  if (all.length === 0) return nothing;
  const more = all.length <= SHOWN ? '' : sayIn(run.t)('more', { count: all.length - SHOWN });
  return html`<p class="notice" role="status" data-testid="warnings">${all.slice(0, SHOWN).join(' ')} ${more}</p>`;
}
