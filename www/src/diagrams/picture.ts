/** The data of a picture of the space-time diagram. */
import type { Naming } from '../i18n/server-names.ts';
import type { Found } from '../ui/view-events.ts';
import type { Plot } from './lanes.ts';
import type { Palette } from './canvas-colors.ts';
import type { Store } from './event-store.ts';
import type { Span } from './viewport.ts';

/** Everything needed to paint it. */
export interface Picture {
  readonly store: Store;
  readonly plot: Plot;
  readonly palette: Palette;
  /** The ticks at which a judge reported a violation. */
  readonly violations: readonly number[];
  readonly words: Words;
  /** The search hits. */
  readonly found?: Found | undefined;
  /** The quiet stretches that the reader unfolded. */
  readonly opened?: readonly Span[];
}

/** The diagram's texts in the reader's language. */
export interface Words extends Naming {
  /** The number in the name of the first server, if it is not 1. */
  readonly first?: number | undefined;
  readonly crowd: string;
  readonly cut: string;
  readonly healed: string;
  readonly violation: string;
}
