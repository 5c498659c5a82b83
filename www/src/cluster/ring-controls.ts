/** The cluster's menus and the previews of its gestures. The ring fetches them when the pointer or the focus comes near. */
import type { ClusterView } from '../engine/frame.ts';
import type { Translate } from '../i18n/translate.ts';
import { partyName } from '../narration/message-text.ts';
import { actionMenu } from './action-menu.ts';
import type { Box, Place, Point } from './geometry.ts';
import { wishOf } from './gesture-preview.ts';
import {
  allowedItems,
  clientItems,
  linkItems,
  menuItems,
  messageItems,
  type Allows,
  type MenuItem,
} from './menu-items.ts';
import type { Menu } from './menu-owner.ts';
import { around, beside, roomFor, type Sight } from './menu-placement.ts';
import { lineOf } from './partition-gesture.ts';
import type { Gesture } from './pointer-gestures.ts';
import type { Scene } from './ring-layout.ts';

export { gestureDrawing, gestureText } from './gesture-preview.ts';

/** The line of the action language that a finished gesture means, if any. */
export function gestureLine(gesture: Gesture, view: ClusterView, scene: Scene): string | undefined {
  const wish = wishOf(gesture, view, scene);
  return wish && lineOf(wish, view);
}

interface MenuFacts {
  readonly view: ClusterView;
  /** The key that the servers show. */
  readonly key: string | undefined;
  readonly acts: boolean;
  readonly allows: Allows | undefined;
  readonly t: Translate;
}

export function menuView(menu: Menu, facts: MenuFacts, act: Parameters<typeof actionMenu>[3]): unknown {
  const [name, items] = nameAndItems(menu, facts);
  return actionMenu(name, facts.acts ? allowedItems(items, facts.allows) : undefined, facts.t, act);
}

function nameAndItems(menu: Menu, { view, key, t }: MenuFacts): readonly [string, readonly MenuItem[]] {
  const nameOf = (id: number): string => partyName(id, view.first);
  if ('server' in menu)
    return [nameOf(menu.server), menuItems(view, menu.server, menu.page, t.serverNames !== undefined)];
  if ('link' in menu) return [menu.link.map(nameOf).join('–'), linkItems(view, ...menu.link)];
  if ('message' in menu) return [`m${menu.message.id}`, messageItems(menu.message)];
  const client = view.clients[menu.client - 1];
  return [`C${menu.client}`, client === undefined ? [] : clientItems(client, key)];
}

interface Surroundings {
  readonly view: ClusterView;
  readonly scene: Scene;
  /** The ring's place in the window. */
  readonly picture: DOMRect;
  /** The point that was pressed to open the menu; undefined after a key. */
  readonly pressed: Point | undefined;
}

/** Shows a menu in the top layer, because the picture may have no room beside the owner. */
export function placeMenu(popup: HTMLElement, menu: Menu, { view, scene, picture, pressed }: Surroundings): void {
  if (!popup.matches(':popover-open')) popup.showPopover();
  // Presentation tools scale whole slides, but not the top layer.
  const zoom = picture.width / scene.size.width;
  const { left, top } = picture;
  const { servers, clients } = scene;
  const boxOf = ({ x, y, radius }: Omit<Place, 'id' | 'angle'>): Box => ({
    left: left + (x - radius - 12) * zoom,
    right: left + (x + radius + 12) * zoom,
    top: top + (y - radius - 12) * zoom,
    bottom: top + (y + radius + 30) * zoom,
  });
  const owner =
    'x' in menu ? { ...menu, radius: 8 } : 'client' in menu ? clients[menu.client - 1] : servers[menu.server - 1];
  if (owner === undefined) return;
  popup.style.maxHeight = '';
  const size = { width: popup.offsetWidth, height: popup.offsetHeight };
  const { x, y, height } = beside(
    around(boxOf(owner), boxOf({ ...(pressed ?? owner), radius: 0 })),
    size,
    roomFor(size, { width: innerWidth, height: innerHeight }, top),
    [
      // The narration is above the picture.
      [{ left, right: innerWidth, top: 0, bottom: top }, 0.15],
      [picture, 0.1],
      ...servers.map((place, i): Sight => [boxOf(place), view.servers[i]?.role === 'leader' ? 3 : 1]),
      ...clients.map((place): Sight => [boxOf(place), 1]),
    ],
  );
  if (height < size.height) popup.style.maxHeight = `${height}px`;
  popup.style.transform = `translate(${x.toFixed(0)}px, ${y.toFixed(0)}px)`;
}
