/** The texts shared by the list of lessons and challenges and by their panels. */
import { learn as english } from '../i18n/en/learn.ts';
import { texts } from '../i18n/texts.ts';
import { learn as chinese } from '../i18n/zh-cn/learn.ts';
import { isDropped } from '../simulation/url-options.ts';
import { isOwn } from './own-files.ts';

export const sayIn = texts(english, chinese);

type Reader = Parameters<typeof sayIn>[0];

export function levelText(level: number, reader: Reader): string {
  return sayIn(reader)((['level.1', 'level.2', 'level.3'] as const)[level - 1] ?? 'level.1');
}

/** What the solution of a challenge shows about Raft. A challenge that a teacher has added has no such text. */
export function shownText(id: string, reader: Reader): string | undefined {
  const key = `shown.${id}` as Extract<keyof typeof english, `shown.${string}`>;
  return Object.hasOwn(english, key) ? sayIn(reader)(key) : undefined;
}

/** Where a teacher's own lesson or challenge comes from, so that nobody takes it for ours. Undefined for ours. */
export function ownPlaceText(id: string, reader: Reader): string | undefined {
  if (!isOwn(id)) return undefined;
  if (isDropped(id)) return sayIn(reader)('own.dropped');
  const { host, pathname } = new URL(id, document.baseURI);
  return sayIn(reader)('own.url', { url: host + pathname });
}
