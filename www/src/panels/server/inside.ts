/** What an open row and a followed call add to the servers' rows. */
import type { OperationView } from '../../engine/engine.ts';
import type { Exchange } from './exchange.ts';
import type { RequestPath } from './request-path.ts';
import type { ServerState } from './server-state.ts';
import type { Whereabouts } from './whereabouts.ts';

export type LayerPart = 'start' | 'waiting' | 'persister' | 'applyCh' | 'sessions';

export interface Inside {
  /** The server whose row is open. */
  readonly server: ServerState | undefined;
  /** The call that the picture is about, its way through that server, and its entry. */
  readonly call?: OperationView | undefined;
  readonly path?: RequestPath | undefined;
  readonly entry?: Whereabouts | undefined;
  /** The Clerks beside the rows. Without them, there is no room for messages either. */
  readonly clerks?: readonly Clerk[] | undefined;
  /** While a call is followed: the indexes of its entries, and the server of its current station. */
  readonly followed?: readonly number[] | undefined;
  /** The last index that its stations speak of. */
  readonly through?: number | undefined;
  readonly current?: number | undefined;
  /** Whether the step is about the session table, which is then drawn even if it is empty. */
  readonly isAboutSessions?: boolean;
  /** Whether a lesson hides the store, because it asks for the value. */
  readonly isCovered?: boolean;
  /** The parts that a lesson has not explained yet. */
  readonly hidden?: Pick<ReadonlySet<LayerPart>, 'has'>;
}

export interface Clerk {
  readonly client: number;
  /** The server that it asks, or has asked last. */
  readonly server: number;
  readonly call: OperationView | undefined;
  readonly exchange: Exchange | undefined;
}
