/** The read with which a history has stopped being linearizable. Pure. */
import { answerText, type Call } from '../../run/command.ts';
import { KEPT } from '../feed/calls.ts';

export interface WrongRead {
  readonly client: number;
  readonly read: string;
  /** Undefined if calls on the key overlap, so that several answers may be right. */
  readonly expected: string | undefined;
}

/** `time` is that of the finding. */
export function wrongRead(calls: readonly Call[], time: number): WrongRead | undefined {
  const [last, other] = calls.filter(
    ({ command, returned = -1 }) => command.verb === 'get' && Math.floor(returned) === Math.floor(time),
  );
  if (last?.answer === undefined || other !== undefined) return undefined;
  const read = answerText(last.answer);
  let [value, free, isSure] = ['', 0, calls.length < KEPT];
  for (const { command, call, returned = Infinity } of [...calls].sort((a, b) => a.call - b.call)) {
    const { verb, key, value: written = '' } = command;
    if (key !== last.command.key || verb === 'get' || time < call) continue;
    isSure &&= free <= call && returned <= last.call;
    [value, free] = [verb === 'append' ? value + written : written, returned];
  }
  return { client: last.client, read, expected: isSure && value !== read ? value : undefined };
}
