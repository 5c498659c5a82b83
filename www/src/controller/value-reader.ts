/** Reads the values of a run once for all its views, and only when they may have changed. */
import { FLOWS_FROM } from '../cluster/message-flows.ts';
import type { Lab } from '../simulation/lab.ts';
import type { Moment } from '../simulation/playback.ts';
import { NO_VALUES, readValues } from '../run/values.ts';

/** Real ms between readings at high speed. */
const REREAD = 480;

export class ValueReader {
  values = NO_VALUES;

  readonly #lab: Lab;
  #read = { jumps: -1, events: -1, at: 0 };

  constructor(lab: Lab) {
    this.#lab = lab;
  }

  read({ realTime, playing }: Moment): void {
    const { engine, view, timeJumpCount: jumps, playback } = this.#lab;
    const isEarly = playing && FLOWS_FROM <= playback.speed && realTime - this.#read.at < REREAD;
    const isSame = jumps === this.#read.jumps && (isEarly || view.eventCount === this.#read.events);
    if (engine === undefined || isSame) return;
    this.#read = { jumps, events: view.eventCount, at: realTime };
    this.values = { ...readValues(engine, view), key: this.values.key };
  }
}
