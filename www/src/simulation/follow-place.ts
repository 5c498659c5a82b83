/** The value of `follow` in a URL or an element: `1.2.4` is station 4 of C1's request 2, and `write` sends a new Put. Pure. */
import type { CallId } from '../run/command.ts';

export interface FollowPlace extends CallId {
  /** From 1; 0 between two stations, where the run's own moment counts. */
  readonly station: number;
}

export type FollowWish = FollowPlace | 'write';

export function parseFollow(text: string): FollowWish | undefined {
  if (text === 'write') return text;
  const [, client, number, station = '1'] = /^([1-9]\d{0,2})\.([1-9]\d{0,14})(?:\.(0|[1-9]\d{0,4}))?$/.exec(text) ?? [];
  return client === undefined
    ? undefined
    : { client: Number(client), number: Number(number), station: Number(station) };
}

export const followText = ({ client, number, station }: FollowPlace): string => `${client}.${number}.${station}`;
