/** One cell in the table of logs: its look, and its words for screen readers. */
import { html, nothing, type TemplateResult } from 'lit';
import type { Translate } from '../i18n/translate.ts';
import { hueOf } from '../ui/tokens.ts';
import type { EntryLook } from '../simulation/entry-fate.ts';

/** Everything that a cell shows. */
export interface CellFacts {
  /** The number in the server's name. */
  readonly server: number;
  /** Undefined if no entry is known here. */
  readonly look: EntryLook | undefined;
  readonly term: number;
  readonly isDurable: boolean;
  readonly changesMembers: boolean;
  readonly isFresh: boolean;
  readonly isSelected: boolean;
  /** Whether the log reaches this index. */
  readonly isInLog: boolean;
  /** Whether the leader's matchIndex, or its nextIndex, points here. */
  readonly isMatch: boolean;
  readonly isNext: boolean;
  readonly hasCursor: boolean;
}

/** In logs that are known only in part: the words for a missing entry, and for one after `durable_index`. */
export interface PartialWords {
  readonly unknown: string;
  readonly copy: string;
}

export interface LogCell {
  readonly facts: CellFacts;
  readonly marks: string;
  readonly label: string;
  readonly content: TemplateResult | typeof nothing;
}

export function isAlike(one: CellFacts, other: CellFacts): boolean {
  let name: keyof CellFacts;
  for (name in one) if (one[name] !== other[name]) return false;
  return true;
}

export function logCell(facts: CellFacts, partial: PartialWords | undefined, t: Translate): LogCell {
  const { server, look, term } = facts;
  const words: string[] = [];
  const marks: string[] = [];
  let content: LogCell['content'] = nothing;
  if (look !== undefined) {
    words.push(t('ring.term', { term }), look === 'pending' ? t('logs.uncommitted') : t(`logs.cell.${look}`));
    if (!facts.isDurable) words.push(partial?.copy ?? t('logs.cell.volatile'));
    if (facts.changesMembers) words.push(t('logs.cell.members'));
    const looks = [
      'cell',
      look,
      facts.isDurable ? '' : 'dashed',
      facts.changesMembers ? 'round' : '',
      facts.isFresh ? 'fresh' : '',
      facts.isSelected ? 'selected' : '',
    ];
    content = html`<span class=${looks.join(' ')} data-hue=${hueOf(term)}>${term}</span>`;
  } else if (partial !== undefined && facts.isInLog) {
    words.push(partial.unknown);
    content = html`<span class="muted">?</span>`;
  }
  if (facts.isMatch) {
    marks.push('match');
    words.push(t('logs.cell.match'));
  }
  if (facts.isNext) {
    marks.push('next');
    words.push(t('logs.cell.next'));
  }
  if (facts.hasCursor) marks.push('cursor');
  const label = words.length === 0 ? t('logs.cell.none', { server }) : t('logs.cell.at', { server, words: words.join(', ') });
  return { facts, marks: marks.join(' '), label, content };
}
