import type { Stop } from '../reports.ts';

/** Thrown when a job cannot be done. The page then ends the sandbox. */
export class Refusal extends Error {
  readonly stop: Stop;

  constructor(stop: Stop) {
    super(stop.detail);
    this.stop = stop;
  }
}
