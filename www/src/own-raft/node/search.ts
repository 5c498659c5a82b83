/** Tests a node in a Worker. */
import { compileTools } from '../../engine/tools-module.ts';
import { WatchedWorker } from '../watched-worker.ts';
import { WAIT, type Ended, type Order, type Outcome, type Position, type Search } from './orders.ts';

const start = (): Worker => new Worker(new URL('./node.worker.ts', import.meta.url), { type: 'module' });

export async function search(
  wanted: Search,
  signal: AbortSignal,
  onProgress: (at: Position) => void,
): Promise<Outcome> {
  const worker = new WatchedWorker<Omit<Order, 'stuckAt'>, Ended>(start, WAIT, signal);
  try {
    return await worker.ask({ ...wanted, tools: await compileTools() }, onProgress);
  } catch (error) {
    return { kind: 'trouble', why: 'worker', detail: String(error) };
  } finally {
    worker.close();
  }
}
