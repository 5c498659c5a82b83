/** What happens in the introduction, and when. The build plays it too, to draw the first picture. */
import { LATEST_REVISION } from '../engine/settings.ts';
import type { SituationName } from './situation.ts';

/** With this seed each election has one candidate. A test checks the ticks below against the core. */
export const INTRODUCTION_START = { servers: 5, clients: 2, seed: '12', revision: LATEST_REVISION };

/** The lines before the first picture, each with its tick. C2 makes the last write, so that the reader's C1 is free. */
export const EARLIER_LINES: readonly (readonly [tick: number, line: string])[] = [
  [210, 'c1 put city Oslo'],
  [255, 'c2 put tea hot @1'],
  [375, 'c1 put pet cat'],
  [514, 'c2 put city Rio'],
];

/** The tick of the first picture. Two servers have the last write, and it is on its way to the others. */
export const FIRST_TICK = 541;

/** What the form offers to write. */
export const INTRODUCTION_FORM = { key: 'city', value: 'Rome' };

export interface Beat {
  readonly tick: number;
  /** Real ms until the next beat. */
  readonly lasts: number;
  readonly line?: string;
  readonly says: SituationName;
}

export const BEATS: readonly Beat[] = [
  { tick: FIRST_TICK, lasts: 5000, says: 'intro' },
  { tick: 561, lasts: 3600, says: 'intro.write' },
  { tick: 616, lasts: 1200, says: 'intro.write' },
  { tick: 684, lasts: 2400, says: 'intro.crash', line: 'crash leader' },
  { tick: 835, lasts: 2200, says: 'intro.crash' },
  { tick: 870, lasts: 2600, says: 'survived' },
  { tick: 940, lasts: 2400, says: 'survived', line: 'restart 1' },
  { tick: 1040, lasts: 0, says: 'turn' },
];
