/** The tools of a hunt. */
import type { CatchView, NodeExchange } from '../../../wasm/pkg/tools/kvraft_tools.js';
import { loadTools } from './engine.ts';

export type { CatchView, NodeHunt, PhraseView } from '../../../wasm/pkg/tools/kvraft_tools.js';

/** A search for the fewest decisions with which a run still has its finding. */
export interface Shrinking {
  /** The decisions that stay on in the next try; undefined when the search is over. */
  next(): readonly number[] | undefined;
  /** Takes the decisions before the finding, if the try has it. */
  tell(used: readonly number[] | undefined): void;
  free(): void;
}

/** The numbers of decisions as the core takes them. */
export const wide = (decisions: readonly number[]): BigUint64Array => BigUint64Array.from(decisions, BigInt);

export type HuntTools = Awaited<ReturnType<typeof loadHuntTools>>;

export async function loadHuntTools(module: WebAssembly.Module) {
  await loadTools(module);
  const { HuntShrinker, NodeHunt, worst_finding } = await import('../../../wasm/pkg/tools/kvraft_tools.js');
  return {
    huntNodes: (nodes: NodeExchange) => new NodeHunt(nodes),
    worstFinding: (trace: string): CatchView | undefined => worst_finding(trace),
    shrinking(trace: string, tries: number): Shrinking {
      const shrinker = new HuntShrinker(trace, tries);
      return {
        next() {
          const next = shrinker.next_try();
          return next && Array.from(next, Number);
        },
        tell: (used) => shrinker.tell(used && wide(used)),
        free: () => shrinker.free(),
      };
    },
  };
}
