/** English. Every other language has exactly these keys. */
import type { calm } from './en/calm.ts';
import type { conditions } from './en/conditions.ts';
import { control } from './en/control.ts';
import { entry } from './en/entry.ts';
import type { explore } from './en/explore.ts';
import type { futures } from './en/futures.ts';
import { gestures } from './en/gestures.ts';
import { hand } from './en/hand.ts';
import { page } from './en/page.ts';
import type { reference } from './en/reference.ts';
import type { sharing } from './en/sharing.ts';
import type { stakes } from './en/stakes.ts';
import { store } from './en/store.ts';
import { story } from './en/story.ts';
import type { terse } from './en/terse.ts';
import { until } from './en/until.ts';
import type { why } from './en/why.ts';

/** The texts that a first visit needs. */
export const en = {
  ...page,
  ...store,
  ...story,
  ...control,
  ...entry,
  ...hand,
  ...gestures,
  ...until,
} as const;

export type TextKey = keyof typeof en;

/** Keys whose texts are fetched with the part of the page that uses them. */
export type LaterKey =
  | keyof typeof calm
  | keyof typeof conditions
  | keyof typeof explore
  | keyof typeof futures
  | keyof typeof reference
  | keyof typeof sharing
  | keyof typeof stakes
  | keyof typeof terse
  | keyof typeof why;
