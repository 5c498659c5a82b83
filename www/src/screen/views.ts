/** The views that a screen fills, by the names of their elements. */
import type { KvraftRing } from '../cluster/ring.ts';
import type { KvraftHistory } from '../diagrams/history.ts';
import type { KvraftSpacetime } from '../diagrams/spacetime.ts';
import type { KvraftConsole } from '../panels/console.ts';
import type { KvraftEvents } from '../panels/events.ts';
import type { KvraftHeadline } from '../panels/headline.ts';
import type { KvraftInspector } from '../panels/inspector.ts';
import type { KvraftJudges } from '../panels/judges.ts';
import type { KvraftLogs } from '../panels/logs.ts';
import type { KvraftScrubber } from '../panels/scrubber.ts';
import type { KvraftSoFar } from '../panels/so-far.ts';
import type { KvraftStoreForm } from '../panels/store-form.ts';
import type { KvraftKeyChoice } from '../panels/store-key.ts';
import type { KvraftTransport } from '../panels/transport.ts';
import type { KvraftStepper } from '../panels/stepper.ts';

export interface Views {
  readonly 'kvraft-console': KvraftConsole;
  readonly 'kvraft-events': KvraftEvents;
  readonly 'kvraft-headline': KvraftHeadline;
  readonly 'kvraft-history': KvraftHistory;
  readonly 'kvraft-inspector': KvraftInspector;
  readonly 'kvraft-judges': KvraftJudges;
  readonly 'kvraft-key-choice': KvraftKeyChoice;
  readonly 'kvraft-logs': KvraftLogs;
  readonly 'kvraft-ring': KvraftRing;
  readonly 'kvraft-scrubber': KvraftScrubber;
  readonly 'kvraft-so-far': KvraftSoFar;
  readonly 'kvraft-spacetime': KvraftSpacetime;
  readonly 'kvraft-stepper': KvraftStepper;
  readonly 'kvraft-store-form': KvraftStoreForm;
  readonly 'kvraft-transport': KvraftTransport;
}
