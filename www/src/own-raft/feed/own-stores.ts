/** What the reader's own stores held at a time. Pure. */
import type { SceneView } from '../../engine/evidence.ts';
import { LIMITS } from '../sandbox/limits.ts';
import type { StoreChange } from '../sandbox/reports.ts';

/** Undefined unless the `data` of every store can be read. */
export function ownStores(
  changes: readonly StoreChange[],
  servers: number,
  time: number,
): SceneView['stores'] | undefined {
  const latest = new Map(changes.filter(({ at }) => at <= time).map(({ server, values }) => [server, values]));
  if (latest.size === 0 || [...latest.values()].includes(undefined)) return undefined;
  return Array.from({ length: servers }, (_, server) => {
    const values = latest.get(server) ?? [];
    return { values: values.slice(0, LIMITS.storeKeys), is_whole: values.length <= LIMITS.storeKeys };
  });
}
