/** A sentence that the tap wrote into a trace, in the reader's language. Pure. */
import { GO_ADDITIONS, GO_FINDINGS, GO_PHRASES } from '../i18n/go-findings.ts';
import type { Language } from '../i18n/language.ts';

type Formats = readonly (readonly [pattern: RegExp, text: string])[];

/** The tap's sentences are shorter. A longer text from a file could keep the patterns busy. */
const LENGTH_MAX = 600;

/** The longest formats first, because a shorter one may match a part of them. */
function patternsOf(formats: Readonly<Record<string, string>>): Formats {
  return Object.entries(formats)
    .sort(([one], [other]) => other.length - one.length)
    .map(([format, text]) => {
      const pattern = format
        .replaceAll('%.1f', '%d')
        .replaceAll('.', '\\.')
        // The name of a server has no space.
        .replaceAll('%v %s', '(\\S+) %s')
        .replaceAll('%d', '([-\\d.]+)')
        .replaceAll(/%[sv]/g, '(.+)');
      return [new RegExp(`^${pattern}$`), text];
    });
}

const FINDINGS = patternsOf(GO_FINDINGS);
const PHRASES = patternsOf(GO_PHRASES);
const ADDITIONS = patternsOf(GO_ADDITIONS);

function translated(text: string, formats: Formats): string | undefined {
  for (const [pattern, chinese] of formats) {
    const values = pattern.exec(text);
    if (values === null) continue;
    return chinese.replaceAll(/\{(\d)\}/g, (_, at: string) => {
      const value = values[Number(at)] ?? '';
      return translated(value, PHRASES) ?? value;
    });
  }
  return undefined;
}

/** A finding, and the sentences that were appended to it. */
function finding(text: string): string | undefined {
  const cut = text.lastIndexOf('. ') + 1;
  const addition = cut === 0 ? undefined : translated(text.slice(cut + 1), ADDITIONS);
  const before = addition === undefined ? undefined : finding(text.slice(0, cut));
  return before === undefined ? translated(text, FINDINGS) : before + (addition ?? '');
}

/** Undefined if the sentence is not known in that language. */
export function tapSentence(text: string, language: Language): string | undefined {
  if (language === 'en') return text;
  return text.length <= LENGTH_MAX ? finding(text) : undefined;
}
