/** The place of an error. Pure. */
import type { Language } from './language.ts';

/** The core names a line of a story as `line 3`. A place in JSON, such as `steps[2]`, is the same in each language. */
export function placeText(path: string, language: Language): string {
  return language === 'en' ? path : path.replace(/^line (\d+)/, '第 $1 行');
}
