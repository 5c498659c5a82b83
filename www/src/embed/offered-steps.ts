/** Limits the steps in a headline to those that a figure's controls allow. Pure. */
import type { Headline } from '../run/headline.ts';
import type { Step } from '../run/step.ts';
import type { KvraftControls } from './api.ts';

const IN_TIME: readonly Step[] = ['play', 'moment'];
/** All other steps open something that only the page has. */
const OFFERED: Readonly<Record<KvraftControls, readonly Step[]>> = {
  full: [...IN_TIME, 'write-now', 'cut-now', 'ask-old', 'read', 'heal', 'restart'],
  playback: IN_TIME,
  none: [],
};

export function withOfferedSteps({ next, scenario, ...words }: Headline, controls: KvraftControls): Headline {
  // Back and Next leave no room for a step. The scenario's name is the figure's title.
  if (scenario?.ways !== undefined && controls !== 'none') return { ...words, scenario: { ...scenario, name: '' } };
  return { ...words, next: OFFERED[controls].find((step) => step === (next === 'beside' ? 'moment' : next)) };
}
