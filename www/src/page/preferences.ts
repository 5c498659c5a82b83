/** The reader's preferences, and how to delete what the browser keeps. Nothing leaves the browser. */
import type { Language } from '../i18n/language.ts';
import type { Level } from '../narration/event-text.ts';
import { DROPPED_FILES, type Theme } from '../simulation/url-options.ts';
import { DATABASE } from '../storage/browser.ts';
import { forget, forgetKind, recall } from '../storage/keeper.ts';
import { forgetRuns } from './tab-runs.ts';

export function recalledLanguage(): Language | undefined {
  const chosen = recall('lang');
  return chosen === 'en' || chosen === 'zh-CN' ? chosen : undefined;
}

export function recalledTheme(): Theme | undefined {
  const chosen = recall('theme');
  return chosen === 'light' || chosen === 'dark' || chosen === 'auto' ? chosen : undefined;
}

export function recalledLevel(): Level {
  return recall('level') === 'expert' ? 'expert' : 'newcomer';
}

const KEYS = ['lang', 'theme', 'level', 'view', 'deeds', 'lessons', 'lab-words', 'challenges', 'hunts'];

/**
 * Deletes what Settings list. Texts and figures stay, because their editors delete them one by one. So do the sessions
 * of embedded figures.
 */
export function forgetAll(): void {
  for (const key of KEYS) forget(key);
  forgetKind('hunt');
  forgetKind('stage');
  forgetKind(DROPPED_FILES);
  forgetRuns();
  try {
    indexedDB.deleteDatabase(DATABASE);
  } catch {
    // Without storage there is nothing to delete.
  }
}
