/** The marks beside a server's name in a table. Pure. */
import { bitsOf, type ClusterView, type ServerNode } from '../engine/frame.ts';
import { countOf, isCut, reachOf } from '../run/majority.ts';

export const MARKS = { crashed: '✕', leader: '★', isolated: '/' } as const;

export function marksOf(node: ServerNode, view: ClusterView): (keyof typeof MARKS)[] {
  if (node.status === 'crashed') return ['crashed'];
  const marks: (keyof typeof MARKS)[] = node.role === 'leader' ? ['leader'] : [];
  return isIsolated(node, view) ? [...marks, 'isolated'] : marks;
}

/** Whether cuts keep a server from a majority, frozen or not. Where no members are known, as in a recorded run, all are. */
function isIsolated(node: ServerNode, view: ClusterView): boolean {
  const all = view.servers.map(({ id }) => id);
  if (!all.some((id) => isCut(view, node.id, id))) return false;
  const majorities = node.majorities.length === 0 ? [bitsOf(all)] : node.majorities;
  const { have, needed } = countOf({ ...node, majorities }, reachOf(node, view) | bitsOf([node.id]));
  return have < needed;
}
