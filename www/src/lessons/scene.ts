/** What the pictures of a lesson need to know of a moment. Pure. */
import type { MessageInFlight } from '../engine/frame.ts';
import type { Translate } from '../i18n/translate.ts';
import { namedBy, type Label, type StepPicture } from '../slides/step-picture.ts';
import type { Named } from '../ui/view-events.ts';
import type { Shot } from './film.ts';
import type { LessonSession } from './lesson-session.ts';

export interface Scene {
  readonly session: LessonSession;
  readonly shot: Shot;
  /** The virtual time; it runs on between shots. */
  readonly time: number;
  /** `open`: the step waits for the reader. `playing`: its event happens. `told`: it is explained. */
  readonly phase: 'open' | 'playing' | 'told';
  /** The thing whose name the reader points at. */
  readonly lit: Named | undefined;
  /** Whether the window is that of a small phone. */
  readonly isSmall: boolean;
  readonly t: Translate;
}

/** Whether the step is about a server or client, or about one of its entries. */
export function isMeant({ session }: Scene, name: string): boolean {
  return session.block?.look.some((each) => each.split(':')[0] === name) === true;
}

/** The labels of the step, and the things that it is about. They wait for the explanation, because they give the answer away. */
export function explained({ session, phase, shot }: Scene): Pick<StepPicture, 'labels' | 'subject'> {
  const { block, film } = session;
  if (block === undefined || phase !== 'told' || shot !== film.last || session.broken !== undefined || session.strayed) {
    return { labels: [], subject: [] };
  }
  const labels = labelsOf(block);
  return { labels, subject: 0 < block.look.length ? block.look.map(namedBy) : labels.map(({ on }) => on) };
}

export function labelsOf(block: LessonSession['block']): readonly Label[] {
  return block?.labels.map(({ on, text }) => ({ on: namedBy(on), text })) ?? [];
}

/** The servers whose stores are hidden. The end of the step before would give the answer away, too. */
export function coveredIn({ session, phase }: Scene): readonly number[] {
  const { cover = [] } = session.lesson.parts[session.step + (phase === 'open' ? 0 : 1)]?.block ?? {};
  return cover.map((name) => Number(name.slice(1)));
}

/** Whether all answers are servers or clients, so that the reader clicks on one. */
export function asksForParty({ block }: LessonSession): boolean {
  return block?.kind === 'ask' && block.answers.every(({ text }) => /^[SC]\d+$/.test(text));
}

/** The request for a vote that the step shows as a ballot. */
export function requestIn({ block, broken, take }: LessonSession): MessageInFlight | undefined {
  return (broken ?? take).before.view.messages.find(({ kind, to, lost }) => kind === 'request-vote' && to === block?.ballot && !lost);
}
