/** The tools of a hunt. */
import { loadTools } from './engine.ts';

export type {
  HuntGroupView,
  HuntOutcomeView,
  HuntSearch,
  HuntSummaryView,
  NodeHunt,
  PhraseView,
} from '../../../wasm/pkg/tools/kvraft_tools.js';

/** The numbers of decisions as the core takes them. */
export const wide = (decisions: readonly number[]): BigUint64Array => BigUint64Array.from(decisions, BigInt);

export type HuntTools = Awaited<ReturnType<typeof loadHuntTools>>;

export async function loadHuntTools(module: WebAssembly.Module) {
  await loadTools(module);
  const { HuntSearch, NodeHunt, hunt_outcome } = await import('../../../wasm/pkg/tools/kvraft_tools.js');
  return { HuntSearch, NodeHunt, outcomeOf: hunt_outcome };
}
