/** A Web Worker that explores random clusters or shrinks a failing run until it is terminated. */
import { loadTools } from '../engine/engine.ts';
import { toLabError } from '../engine/errors.ts';
import { explorer, shrinker, SLICE, type Order, type Report } from './explore-workers.ts';

const scope = globalThis as unknown as {
  onmessage: ((event: MessageEvent<Order>) => void) | null;
  postMessage(report: Report): void;
};

scope.onmessage = ({ data: order }) => void work(order);

async function work(order: Order): Promise<void> {
  let stage: 'load' | 'run' = 'load';
  try {
    const tools = await loadTools(order.module);
    stage = 'run';
    const go = order.kind === 'explore' ? explorer(tools, order) : shrinker(tools, order.run);
    const next = (): void => {
      try {
        const report = go(SLICE);
        scope.postMessage(report);
        // Pause between portions, so that the worker can receive messages.
        if (report.kind !== 'shrunk' || !report.view.done) setTimeout(next);
      } catch (error) {
        tell(stage, error);
      }
    };
    next();
  } catch (error) {
    tell(stage, error);
  }
}

function tell(stage: 'load' | 'run', caught: unknown): void {
  const { code, message } = toLabError(caught);
  scope.postMessage({ kind: 'failed', stage, code, detail: message });
}
