/** An open menu of the cluster, and the thing that it belongs to. Pure. */
import type { MessageInFlight } from '../engine/frame.ts';
import type { Selection } from '../ui/view-events.ts';
import type { Point } from './geometry.ts';
import type { Target } from './hit-test.ts';
import type { MenuPage } from './menu-items.ts';

export type Menu =
  | { readonly server: number; readonly page: MenuPage }
  | { readonly message: MessageInFlight; readonly x: number; readonly y: number }
  | { readonly client: number }
  | { readonly link: readonly [number, number]; readonly x: number; readonly y: number };

export function menuOf(target: Target, at: Point): Menu {
  if (target.kind === 'server') return { server: target.id, page: 'main' };
  if (target.kind === 'client') return { client: target.id };
  return target.kind === 'message' ? { message: target.message, ...at } : { link: target.link, ...at };
}

/** Undefined for a link, which cannot be selected. */
export function ownerOf(menu: Menu): Selection | undefined {
  if ('server' in menu) return { kind: 'server', id: menu.server };
  if ('client' in menu) return { kind: 'client', id: menu.client };
  return 'message' in menu ? { kind: 'message', message: menu.message } : undefined;
}
