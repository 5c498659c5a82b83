/** The marks beside a server's name in a table. Pure. */
import type { ClusterView, ServerNode } from '../engine/frame.ts';
import { isCut, reachesMajority } from '../simulation/majority.ts';

export const MARKS = { crashed: '✕', leader: '★', isolated: '/' } as const;

/** A server is isolated if cuts keep it from a majority. */
export function marksOf(node: ServerNode, view: ClusterView): (keyof typeof MARKS)[] {
  if (node.status === 'crashed') return ['crashed'];
  const isIsolated = view.servers.some(({ id }) => isCut(view, node.id, id)) && !reachesMajority(node, view);
  return [...(node.role === 'leader' ? (['leader'] as const) : []), ...(isIsolated ? (['isolated'] as const) : [])];
}
