/** Additions to the ring that only the page has, so that an embedded figure does not load them. */
import type { CSSResult } from 'lit';
import type { ClusterView } from '../engine/frame.ts';
import type { Translate } from '../i18n/translate.ts';
import type { Size } from './geometry.ts';
import type { Scene, Seating } from './ring-layout.ts';

export interface RingDecor {
  readonly styles: CSSResult;
  /** Changes whenever the drawings do. */
  key(view: ClusterView): string;
  /** The places of servers and clients; undefined for the usual ones. */
  seat(view: ClusterView, size: Size): Seating | undefined;
  /** The same view, with values on its messages. */
  label(view: ClusterView): ClusterView;
  /** The value shown in a server, for its accessible name. */
  stored(server: number): string;
  /** The drawings in place of the links, and above the servers. */
  below(view: ClusterView, scene: Scene): unknown;
  above(view: ClusterView, scene: Scene, t: Translate): unknown;
}
