/** Keeps a run as releases up to 0.1.7 did: with its lines in the order in which they were typed. */
import type { Engine } from '../src/engine/engine.ts';
import type { EarlierRun } from '../src/simulation/kept-run.ts';
import { hashAt } from '../src/simulation/run-record.ts';

/** Call it before the first line. The result gives the run as it is then. */
export function keptAsEarlier(engine: Engine): () => EarlierRun {
  const lines: Record<string, unknown>[] = [];
  const run = engine.run.bind(engine);
  engine.run = (line) => {
    const branch = engine.branch();
    const { tick, events } = hashAt(engine);
    const place = { branch, tick, events, actions: engine.actionCount() };
    const seen = engine.inPast() ? engine.branches()[branch] : undefined;
    const outcome = run(line);
    lines.push({ line, ...place, seen });
    return outcome;
  };
  return () => {
    const record = lines.length === 0 ? undefined : { lines, branches: engine.branches(), current: engine.branch() };
    return { moment: { ...hashAt(engine), link: engine.link(), record }, playing: false };
  };
}
