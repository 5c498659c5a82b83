/** The preview of a gesture: a line, a loop or a dragged server, and the effect of releasing it. */
import { nothing, svg, type SVGTemplateResult } from 'lit';
import { named } from '../i18n/server-names.ts';
import type { ClusterView } from '../engine/frame.ts';
import type { Translate } from '../i18n/translate.ts';
import { partyName } from '../narration/message-text.ts';
import type { Scene } from './ring-layout.ts';
import { carried, destination, isLoop, partedByStroke, type Wish } from './partition-gesture.ts';
import { partitionSides } from './partition-walls.ts';
import type { Gesture } from './pointer-gestures.ts';

/** The effect of releasing it; undefined if there is none. */
export function wishOf(gesture: Gesture, view: ClusterView, { servers }: Scene): Wish | undefined {
  if (gesture.kind === 'stroke') return partedByStroke(gesture.path, servers);
  const to = destination(gesture.server, gesture.at, servers);
  if (to.kind === 'home') return undefined;
  const sides = partitionSides(view.servers, view.cuts);
  return carried(gesture.server, to.kind === 'with' ? to.other : undefined, sides);
}

export function gestureText(gesture: Gesture, view: ClusterView, scene: Scene, t: Translate): string {
  const wish = wishOf(gesture, view, scene);
  if (wish === undefined) return t(gesture.kind === 'carry' ? 'carry.none' : 'wall.none');
  if (wish.kind === 'heal') return t('carry.heal');
  const sides = wish.sides.map((side) => side.map((id) => partyName(id, view.first)).join(' ')).join(' | ');
  return t('wall.hint', { sides });
}

export function gestureDrawing(gesture: Gesture, scene: Scene, first: number | undefined, t: Translate): SVGTemplateResult | typeof nothing {
  if (gesture.kind === 'carry') {
    const radius = scene.servers[gesture.server - 1]?.radius ?? 30;
    return svg`<g class="carried" transform="translate(${gesture.at.x} ${gesture.at.y})">
      <circle r=${radius}></circle><text class="name" y="5">${named(partyName(gesture.server, first), t)}</text>
    </g>`;
  }
  const { path } = gesture;
  if (path.length === 0) return nothing;
  const points = path.map(({ x, y }) => `${x} ${y}`).join('L');
  return isLoop(path)
    ? svg`<path class="stroke loop" d="M${points}Z"></path>`
    : svg`<path class="stroke" d="M${points}"></path>`;
}
