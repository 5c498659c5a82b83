/** A partition separates only servers, so the way of a client leads over its wall on a bridge. It loads with the first wall. */
import { svg, type SVGTemplateResult } from 'lit';
import type { ClusterView, Party } from '../engine/frame.ts';
import type { Call } from '../run/command.ts';
import { isCut } from '../run/majority.ts';
import { isCrowded } from '../run/values.ts';
import { hasCaption } from './client-node.ts';
import { WORDY, distance, onCurve, pathOf, pointsOf, type Point } from './geometry.ts';
import { laneOf, type Scene } from './ring-layout.ts';
import './wall-search.ts';

type Seats = Pick<Scene, 'servers' | 'clients'>;

/** A bridge reaches this far from its wall. A way that stays half as far away needs none. */
const REACH = 26;
/** Between small servers, a bridge for both lanes would hide most of the wall. It has only the lane of requests. */
const NARROW_REACH = 9;
const isNarrow = ({ servers }: Seats): boolean => (servers[0]?.radius ?? WORDY) < WORDY;
/** The number of points of a way, and of a wall, that are compared. */
const POINTS = 80;

/** The paths for each scene, by client and server. */
const known = new WeakMap<Scene, Map<string, string>>();

function knownBridge(client: Party, server: Party, scene: Scene): string {
  const own = known.get(scene) ?? new Map<string, string>();
  const key = `${client} ${server}`;
  if (!own.has(key)) known.set(scene, own.set(key, bridge(client, server, scene)));
  return own.get(key) ?? '';
}

/** The clients that show a reply from a server behind a wall. Without a bridge, it would seem to be from their own side. */
export function answeredAcross(
  view: ClusterView,
  scene: Scene,
  calls: readonly (Call | undefined)[],
): readonly number[] {
  if (scene.walls.length === 0) return [];
  return view.clients
    .filter(({ id }) => calls[id - 1]?.answer !== undefined && hasCaption(id, scene))
    .filter(({ id, target }) => !isCut(view, -id, target) && knownBridge(-id, target, scene) !== '')
    .map(({ id }) => id);
}

/** The SVG path of the bridges on all ways that clients are using, or are `answered` on. A cut link has no bridge. */
export function bridgesOf(view: ClusterView, scene: Scene, answered: readonly number[] = []): string {
  if (scene.walls.length === 0) return '';
  const paths = new Set<string>();
  const use = (client: Party, server: Party): unknown => paths.add(knownBridge(client, server, scene));
  for (const { id, waiting, target } of view.clients)
    if ((waiting || answered.includes(id)) && !isCut(view, -id, target)) use(-id, target);
  for (const { from, to, lost } of view.messages)
    if (from * to < 0 && !lost) use(Math.min(from, to), Math.max(from, to));
  return [...paths].join('');
}

/** Two rails and a deck. Those of a crowd would hide the whole wall, so each of its lines only gets a narrow gap. */
export function bridgeLine(path: string, scene: Seats): SVGTemplateResult | undefined {
  if (path === '') return undefined;
  if (isCrowded(scene.clients.length)) return svg`<path class="wall-gap" stroke-width="2" d=${path}></path>`;
  const [rails, deck] = isNarrow(scene) ? [10, 7.5] : [28, 24];
  return svg`<path class="bridge" stroke-width=${rails} d=${path}></path>
    <path class="wall-gap" stroke-width=${deck} stroke-linecap="round" d=${path}></path>`;
}

/** The parts of a way that are near a wall, between the lanes of requests and replies. In a crowd, the whole lane. */
function bridge(client: Party, server: Party, scene: Scene): string {
  const [there, back] = [laneOf(client, server, scene), laneOf(server, client, scene)];
  if (there === undefined || back === undefined) return '';
  if (isCrowded(scene.clients.length)) return pathOf(there);
  const walls = scene.walls.flatMap((wall) => pointsOf(wall, POINTS));
  const reach = isNarrow(scene) ? NARROW_REACH : REACH;
  let [path, wasNear, crosses] = ['', false, false];
  for (let i = 0; i <= POINTS; i++) {
    const [a, b] = [onCurve(there, i / POINTS), onCurve(back, 1 - i / POINTS)];
    const at: Point = isNarrow(scene) ? a : { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 };
    const near = walls.filter((each) => Math.abs(each.x - at.x) < reach && distance(each, at) < reach);
    if (0 < near.length) path += `${wasNear ? 'L' : 'M'}${at.x.toFixed(2)} ${at.y.toFixed(2)}`;
    wasNear = 0 < near.length;
    crosses ||= near.some((each) => distance(each, at) < reach / 2);
  }
  return crosses ? path : '';
}
