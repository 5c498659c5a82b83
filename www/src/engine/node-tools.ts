/** The tools that test nodes. */
import { loadTools } from './engine.ts';

export type { NodeExchange, NodeRunView } from '../../../wasm/pkg/tools/kvraft_tools.js';

export async function loadNodeTools(module: WebAssembly.Module) {
  await loadTools(module);
  const { lab_rows, node_tests, run_node_test, notes_if_clean, node_checks, run_node_check, repeat_node_check, measure_nodes } = await import('../../../wasm/pkg/tools/kvraft_tools.js');
  const ofStages = { checks: node_checks, check: run_node_check, repeat: repeat_node_check, measure: measure_nodes };
  return { tests: node_tests, rows: lab_rows, run: run_node_test, notesIfClean: notes_if_clean, ...ofStages };
}
