/** The events that the element fires while its run goes on. */
import { changesOf } from '../run/changes.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import { violationOf } from './api-results.ts';
import type { KvraftEvent } from './api.ts';

/** The most events reported in one frame. */
const TOLD = 256;

/** Returns the function to call after each frame. */
export function eventsOf(run: SimulatedRun, host: HTMLElement): () => void {
  const fire = (name: string, detail: object): unknown =>
    host.dispatchEvent(new CustomEvent(name, { detail: Object.freeze(detail), bubbles: true, composed: true }));
  const [changed, violations] = [changesOf(run), new Set<string>()];
  let told = { time: -1, playing: false, events: 0 };
  return () => {
    const [{ engine, view, playback }, changes, before] = [run, changed(), told];
    if (engine === undefined) return;
    const { time, playing } = (told = { time: view.now, playing: playback.playing, events: view.eventCount });
    // A listener may begin another run, so everything is read first.
    const events =
      changes.events && !changes.jump ? engine.latest(Math.max(before.events, told.events - TOLD), TOLD) : [];
    const found = changes.violations ? engine.violations().map(violationOf) : [];
    if (changes.run) violations.clear();
    if (changes.run || time !== before.time || playing !== before.playing) fire('kvraft-time', { time, playing });
    for (const { sequence, tick, kind, server, client, term, index, text } of events)
      fire('kvraft-event', { sequence, time: tick, kind, server, client, term, index, text } satisfies KvraftEvent);
    for (const violation of found) {
      const key = JSON.stringify(violation);
      if (!violations.has(key)) fire('kvraft-violation', violation);
      violations.add(key);
    }
  };
}
