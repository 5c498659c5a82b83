/**
 * The value of `follow` in a URL or an element: `1.2.4` is station 4 of C1's request 2, and `write`, `append` and `read` send a new request.
 * In `1.3.9.duplicate.6.2`, station 9 is a step of that outcome. Its cause is at station 6, and the reader chose it for request 2.
 * Pure.
 */
import type { CallId } from '../run/command.ts';

export interface FollowPlace extends CallId {
  /** From 1; 0 between two stations, where the run's own moment counts. */
  readonly station: number;
  readonly outcome?: { readonly name: string; readonly first: number; readonly own: number } | undefined;
}

const NEW_REQUESTS = ['write', 'append', 'read'] as const;
export type NewRequest = (typeof NEW_REQUESTS)[number];
export type FollowWish = FollowPlace | NewRequest;

const PLACE = /^([1-9]\d{0,2})\.([1-9]\d{0,14})(?:\.(0|[1-9]\d{0,4})(?:\.([a-z-]+)\.(\d{1,5})\.([1-9]\d{0,14}))?)?$/;

export function parseFollow(text: string): FollowWish | undefined {
  const request = NEW_REQUESTS.find((each) => each === text);
  if (request !== undefined) return request;
  const [, client, number, station = '1', name, first, own] = PLACE.exec(text) ?? [];
  if (client === undefined) return undefined;
  const place = { client: Number(client), number: Number(number), station: Number(station) };
  return name === undefined ? place : { ...place, outcome: { name, first: Number(first), own: Number(own) } };
}

export function followText(wish: FollowWish): string {
  if (typeof wish === 'string') return wish;
  const { client, number, station, outcome } = wish;
  return [client, number, station, ...(outcome ? [outcome.name, outcome.first, outcome.own] : [])].join('.');
}
