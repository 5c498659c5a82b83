/** The tools of a live run. */
import { loadTools } from './engine.ts';

export type {
  Live,
  LiveActionView,
  LiveNodes,
  LiveScenarioView,
  LiveView,
  StagedView,
} from '../../../wasm/pkg/tools/kvraft_tools.js';

/** Without `module`, the tools are fetched. A worker gets them compiled. */
export async function loadLiveTools(module?: WebAssembly.Module) {
  await loadTools(module);
  const { Live, LiveNodes, live_module_of, live_scenarios } = await import('../../../wasm/pkg/tools/kvraft_tools.js');
  return { Live, LiveNodes, live_module_of, live_scenarios };
}
