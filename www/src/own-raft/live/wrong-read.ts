/** The read with which a history has stopped being linearizable. Pure. */
import { wordsIn } from '../../simulation/values.ts';
import { KEPT } from '../feed/calls.ts';
import type { FeedCall } from '../feed/feed.ts';

export interface WrongRead {
  readonly client: number;
  readonly read: string;
  /** Undefined if calls on the key overlap, so that several answers may be right. */
  readonly expected: string | undefined;
}

/** `time` is that of the finding. */
export function wrongRead(calls: readonly FeedCall[], time: number): WrongRead | undefined {
  const [last, other] = calls.filter(
    ({ command, returned = -1 }) => command.startsWith('get ') && Math.floor(returned) === Math.floor(time),
  );
  if (last?.result === undefined || other !== undefined) return undefined;
  const [, key] = wordsIn(last.command);
  let [value, free, isSure] = ['', 0, calls.length < KEPT];
  for (const { command, call, returned = Infinity } of [...calls].sort((a, b) => a.call - b.call)) {
    const [verb, name, written = ''] = wordsIn(command);
    if (name !== key || verb === 'get' || time < call) continue;
    isSure &&= free <= call && returned <= last.call;
    [value, free] = [verb === 'append' ? value + written : written, returned];
  }
  return { client: last.client, read: last.result, expected: isSure && value !== last.result ? value : undefined };
}
