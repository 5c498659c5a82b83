/** The marks beside a server's name in a table. Pure. */
import { bitsOf, hasBit, leaderOf, type ClusterView, type ServerNode } from '../engine/frame.ts';
import { countOf, isCut, reachOf } from '../run/majority.ts';

export const MARKS = { crashed: '✕', leader: '★', isolated: '/', voteless: '○' } as const;

export function marksOf(node: ServerNode, view: ClusterView): (keyof typeof MARKS)[] {
  if (node.status === 'crashed') return ['crashed'];
  const marks: (keyof typeof MARKS)[] = node.role === 'leader' ? ['leader'] : [];
  if (isVoteless(node, view)) return [...marks, 'voteless'];
  return isIsolated(node, view) ? [...marks, 'isolated'] : marks;
}

/** Whether a server's copy counts for no majority. The leader knows that better than a server that was removed. */
function isVoteless(node: ServerNode, view: ClusterView): boolean {
  const { majorities } = leaderOf(view) ?? node;
  return 0 < majorities.length && !majorities.some((voters) => hasBit(voters, node.id));
}

/** Whether cuts keep a server from a majority, frozen or not. Where no members are known, as in a recorded run, all are. */
function isIsolated(node: ServerNode, view: ClusterView): boolean {
  const all = view.servers.map(({ id }) => id);
  if (!all.some((id) => isCut(view, node.id, id))) return false;
  const majorities = node.majorities.length === 0 ? [bitsOf(all)] : node.majorities;
  const { have, needed } = countOf({ ...node, majorities }, reachOf(node, view) | bitsOf([node.id]));
  return have < needed;
}
