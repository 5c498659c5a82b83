/** What the pictures of a lesson need to know of a moment. Pure. */
import type { LogsView } from '../engine/engine.ts';
import type { Translate } from '../i18n/translate.ts';
import type { Shot } from './film.ts';
import type { LessonSession } from './lesson-session.ts';

type EntryView = LogsView['servers'][number]['entries'][number];

export interface Scene {
  readonly session: LessonSession;
  readonly shot: Shot;
  /** The virtual time; it runs on between shots. */
  readonly time: number;
  /** `open`: the step waits for the reader. `playing`: its event happens. `told`: it is explained. */
  readonly phase: 'open' | 'playing' | 'told';
  readonly t: Translate;
}

/** Whether a server or client is not among those that the step is about. */
export function isDim({ session }: Scene, name: string): boolean {
  const look = session.block?.look ?? [];
  return 0 < look.length && !look.some((each) => each.split(':')[0] === name);
}

/** Whether all answers are servers or clients, so that the reader clicks on one. */
export function asksForParty({ block }: LessonSession): boolean {
  return block?.kind === 'ask' && block.answers.every(({ text }) => /^[SC]\d+$/.test(text));
}

export function entryAt({ logs }: Shot, server: number, index: number): EntryView | undefined {
  const log = logs.servers[server - 1];
  return log?.entries[index - Math.max(logs.from, log.first_index)];
}

/** A command, short enough for an entry: `x=1`, `x+=A`, `get x`. */
export function brief(command: string): string {
  const [verb, key, value] = command.split(' ');
  if (verb === 'put') return `${key}=${value}`;
  if (verb === 'append') return `${key}+=${value}`;
  return verb === 'get' ? `get ${key}` : (verb ?? '');
}

export function showsTerms({ panels }: LessonSession): boolean {
  return panels.has('terms') || panels.has('timers');
}
