/** The actions on a server, a link, a client or a message, as lines of the action language. Pure. */
import { leaderOf, numberOf, serversOf, type ClientNode, type ClusterView, type MessageInFlight } from '../engine/frame.ts';
import type { Params, TextKey } from '../i18n/translate.ts';
import { RANDOM_REQUESTS } from '../player/steps.ts';
import { quoted } from '../run/command.ts';
import { reachOf } from '../run/majority.ts';
import { SERVERS_MAX } from '../simulation/url-options.ts';

export type MenuItem =
  | {
      readonly kind: 'action';
      readonly label: TextKey;
      readonly params?: Params;
      /** Commands as typed in the console, run one after the other. */
      readonly lines: readonly string[];
    }
  | { readonly kind: 'page'; readonly label: TextKey; readonly page: MenuPage };

export type MenuPage = 'main' | 'cuts';

/** Its ends are named as in commands. */
function isCutFrom(view: ClusterView, from: number, to: number): boolean {
  return view.cuts.some((cut) => numberOf(cut.from, view) === from && numberOf(cut.to, view) === to);
}

/** The actions on the link between two servers. */
export function linkItems(view: ClusterView, one: number, other: number): readonly MenuItem[] {
  const [a, b] = [numberOf(one, view), numberOf(other, view)];
  const isCut = (from: number, to: number): boolean => isCutFrom(view, from, to);
  const ways = [
    [a, b],
    [b, a],
  ] as const;
  const both = isCut(a, b) && isCut(b, a) ? 'mend' : 'cut';
  return [
    {
      kind: 'action',
      label: `menu.${both}-both`,
      params: { a: `S${a}`, b: `S${b}` },
      lines: [`${both} ${a} ${b}`, `${both} ${b} ${a}`],
    },
    ...ways.map(([from, to]): MenuItem => {
      const verb = isCut(from, to) ? 'mend' : 'cut';
      return {
        kind: 'action',
        label: `menu.${verb}`,
        params: { a: `S${from}`, b: `S${to}` },
        lines: [`${verb} ${from} ${to}`],
      };
    }),
    ...ways.flatMap(([from, to]): readonly MenuItem[] => {
      const way = { a: `S${from}`, b: `S${to}` };
      return [
        { kind: 'action', label: 'menu.delay', params: way, lines: [`delay 100 300 on ${from} ${to}`] },
        { kind: 'action', label: 'menu.lossy', params: way, lines: [`loss 50 on ${from} ${to}`] },
      ];
    }),
    { kind: 'action', label: 'menu.link-calm', lines: ['calm'] },
  ];
}

/** The actions on a client. It writes and reads the key that the servers show. */
export function clientItems({ id, waiting }: ClientNode, key = 'x'): readonly MenuItem[] {
  const word = quoted(key);
  const action = (label: TextKey, line: string): MenuItem => {
    return { kind: 'action', label, lines: [`c${id} ${line}`] };
  };
  return [
    action('menu.put', `put ${word} 1`),
    action('menu.get', `get ${word}`),
    ...(waiting ? [action('menu.again', 'again')] : []),
    action('menu.work', RANDOM_REQUESTS),
    action('menu.rest', 'rest'),
    action('menu.impatient', 'patience 500'),
    action('menu.patient', 'patience 8000'),
  ];
}

/** If the servers have names of their own, no new server is offered, because no line could name it. */
export function menuItems(view: ClusterView, id: number, page: MenuPage, hasNames = false): readonly MenuItem[] {
  if (page === 'cuts') return cutItems(view, id);
  return mainItems(view, id).filter(({ label }) => !hasNames || label !== 'menu.new-server');
}

function mainItems(view: ClusterView, at: number): readonly MenuItem[] {
  const [server, id] = [view.servers[at - 1], numberOf(at, view)];
  if (server === undefined) return [];
  const action = (label: TextKey, line: string): MenuItem => ({ kind: 'action', label, lines: [line] });
  const items: MenuItem[] = [];
  const [leader, bit] = [leaderOf(view), 1 << (at - 1)];
  if (server.status === 'crashed') {
    // A server cannot start with a full disk.
    const room = server.disk.full ? [`full ${id} off`] : [];
    items.push({ kind: 'action', label: 'menu.restart', lines: [...room, `restart ${id}`] });
  } else {
    items.push(action('menu.crash', `crash ${id}`));
    items.push(
      server.status === 'paused'
        ? action('menu.resume', `resume ${id}`)
        : action('menu.pause', `pause ${id}`),
    );
    if (server.status === 'up' && server.role !== 'leader') {
      if (server.voters & bit) items.push(action('menu.timeout', `timeout ${id}`));
      if (leader !== undefined && leader.voters & reachOf(leader, view) & bit) items.push(action('menu.transfer', `transfer ${id}`));
    }
    // Without an applied entry there is nothing to put into a snapshot.
    if (server.status === 'up' && 0 < server.lastApplied) {
      items.push(action('menu.compact', `compact ${id}`));
    }
  }
  items.push(action('menu.wipe', `wipe ${id}`));
  if (1 < view.servers.length) {
    items.push(action('menu.isolate', `isolate ${id}`));
    items.push({ kind: 'page', label: 'menu.cuts', page: 'cuts' });
  }
  if (0 < view.cuts.length) items.push(action('menu.heal', 'heal'));
  return [...items, ...memberItems(view, at)];
}

/** The changes of members that can be committed: the leader reaches a majority of the old voters, and of the new ones. */
function memberItems(view: ClusterView, id: number): readonly MenuItem[] {
  const leader = leaderOf(view);
  if (leader === undefined || !view.mayChangeMembers) return [];
  const { voters, learners } = leader;
  const [bit, next, reach] = [1 << (id - 1), view.servers.length + 1, reachOf(leader, view)];
  const canCommit = (set: number): boolean => serversOf(set).length < 2 * serversOf(set & reach).length;
  const item = (isOffered: boolean | number, label: TextKey, line: string): readonly MenuItem[] =>
    isOffered && canCommit(voters) ? [{ kind: 'action', label, lines: [line] }] : [];
  return [
    ...item(~voters & reach & bit, 'menu.add', `add ${id}`),
    ...item((voters | learners) & bit && canCommit(voters & ~bit), 'menu.remove', `remove ${id}`),
    ...item(next <= SERVERS_MAX, 'menu.new-server', `add ${next}`),
  ];
}

/** The actions on a message in flight. */
export function messageItems({ id, held }: MessageInFlight): readonly MenuItem[] {
  const action = (label: TextKey, verb: string): MenuItem => {
    return { kind: 'action', label, lines: [`${verb} m${id}`] };
  };
  return [
    action('menu.deliver', 'deliver'),
    held ? action('menu.release', 'release') : action('menu.hold', 'hold'),
    action('menu.copy', 'copy'),
    action('menu.drop', 'drop'),
  ];
}

function cutItems(view: ClusterView, id: number): readonly MenuItem[] {
  const items: MenuItem[] = [{ kind: 'page', label: 'menu.back', page: 'main' }];
  for (const other of view.servers) {
    if (other.id === id) continue;
    const [a, b] = [numberOf(id, view), numberOf(other.id, view)];
    for (const [from, to] of [
      [a, b],
      [b, a],
    ] as const) {
      const cut = isCutFrom(view, from, to);
      items.push({
        kind: 'action',
        label: cut ? 'menu.mend' : 'menu.cut',
        params: { a: `S${from}`, b: `S${to}` },
        lines: [`${cut ? 'mend' : 'cut'} ${from} ${to}`],
      });
    }
  }
  return items;
}

/** Whether a command may be offered. */
export type Allows = (line: string) => boolean;

/** The items without forbidden actions, and without the page of cuts if those are forbidden. */
export function allowedItems(items: readonly MenuItem[], allows: Allows = () => true): readonly MenuItem[] {
  return items.filter((item) => (item.kind === 'action' ? item.lines.every(allows) : allows('cut 1 2')));
}
