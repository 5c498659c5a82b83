/** A Web Worker that checks one history. */
import { loadTools } from '../engine/engine.ts';
import type { Order, Report } from './history-check.ts';

const scope = globalThis as unknown as {
  onmessage: ((event: MessageEvent<Order>) => void) | null;
  postMessage(report: Report, transfer?: Transferable[]): void;
};

scope.onmessage = ({ data: { module, text, isLossy } }): void => {
  loadTools(module)
    .then((tools) => tools.historyFile(text, isLossy, (used) => scope.postMessage({ used })).pack())
    .then((packed) => scope.postMessage({ packed }, [packed.buffer]))
    .catch(() => scope.postMessage({ packed: undefined }));
};
