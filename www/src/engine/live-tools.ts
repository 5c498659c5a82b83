/** The tools of a live run. */
import { loadTools } from './engine.ts';

export type { LiveNodes } from '../../../wasm/pkg/tools/kvraft_tools.js';

/** Without `module`, the tools are fetched. A worker gets them compiled. */
export async function loadLiveTools(module?: WebAssembly.Module) {
  await loadTools(module);
  const { LiveNodes } = await import('../../../wasm/pkg/tools/kvraft_tools.js');
  return { LiveNodes };
}
