/** One piece of a row of the logs: its look, and its words for screen readers. */
import { html, nothing, type TemplateResult } from 'lit';
import { named } from '../i18n/server-names.ts';
import type { Translate } from '../i18n/translate.ts';
import { changesMembers, type LogView } from '../run/entry-fate.ts';
import { hueOf } from '../ui/tokens.ts';
import type { Measure } from '../run/cut-text.ts';
import { READABLE, widthOf } from './log-columns.ts';
import { briefOf, fitted, membersAreCut, verbFits } from './log-command.ts';
import type { Piece } from './log-pieces.ts';
import { LARGE, type Plan } from './log-plan.ts';

/** The differences of a recorded run, whose logs are known only in part. */
export interface PartialLogs {
  /** The index in the first column: 0 or 1. Columns are read from 1 on in either case. */
  readonly firstIndex: number;
  /** The words for a missing entry, for a log with nothing up to `durable_index`, and for empty logs. */
  readonly unknown: string;
  readonly copy: string;
  readonly empty: string;
}

/** What all rows share. */
export interface Drawing {
  readonly plan: Plan;
  readonly partial: PartialLogs | undefined;
  /** The difference between the index that a column shows and its number. */
  readonly offset: number;
  /** The width of a command in a cell of the usual size. */
  readonly measure: Measure;
  readonly t: Translate;
}

const roomOf = (piece: Piece, plan: Plan): number => widthOf(piece, plan) / (plan.size === 'large' ? LARGE : 1);

export function showsCommand(piece: Piece, plan: Plan): boolean {
  return plan.label !== 'term' && READABLE <= Math.round(roomOf(piece, plan));
}

export function cellOf(
  piece: Piece,
  log: LogView,
  looks: string,
  { plan, offset, measure, t }: Drawing,
): TemplateResult | typeof nothing {
  const { kind, term, entry } = piece;
  if (kind === 'none') return nothing;
  const [width, room] = [widthOf(piece, plan), roomOf(piece, plan)];
  let [verb, text, corner, look] = ['', '', '', `cell ${kind} ${looks}`];
  if (kind === 'snapshot') {
    text = width < 72 ? '…' : t('logs.snapshot');
    if (190 <= width) text = t('logs.snapshot.to', { last: log.first_index - 1 + offset });
  } else if (entry === undefined || !showsCommand(piece, plan) || membersAreCut(entry, room, measure)) {
    if (plan.label === 'command-only') text = '…';
    else if (0 < term && String(term).length * 7 + 5 < width) text = String(term);
  } else {
    const brief = briefOf(entry);
    text = (plan.hidesKey && entry.command?.value) || fitted(entry, room, measure);
    if (entry.members !== undefined) text = named(text, t);
    // The signs of a command say the same as its verb, and so does the round cell of the members.
    verb = text !== '' && !verbFits(entry, room, measure) ? '' : brief.verb;
    corner = plan.label === 'command' ? String(term) : '';
    look += ` command ${brief.isIdle ? 'idle' : ''} ${verb === '' || text === '' ? 'single' : ''}`;
  }
  if (entry !== undefined && !plan.isBars && changesMembers(entry)) look += ' members';
  if (entry?.is_skipped && !plan.isBars) look += ' idle skipped';
  // prettier-ignore
  return html`<span class=${look} data-hue=${hueOf(term)} data-verb=${verb} data-term=${corner}><b>${text || verb}</b></span>`;
}

export function wordsOf(piece: Piece, log: LogView, drawing: Drawing): string {
  const { plan, partial, offset, t } = drawing;
  const { kind, term, entry, look } = piece;
  const [first, last] = [piece.from + offset, piece.to + offset];
  const words = [
    entry?.members === undefined ? (entry?.text ?? '') : named(entry.text, t),
    first === last ? t('logs.entry', { index: first }) : t('logs.entries', { first, last }),
    term === 0 || plan.label === 'command-only' ? '' : t('ring.term', { term }),
  ];
  if (entry?.is_skipped) words.push(t('logs.skipped'));
  else if (kind === 'snapshot') words.push(t('logs.snapshot.to', { last: log.first_index - 1 + offset }));
  else if (look !== undefined && look !== 'pending') words.push(t(`logs.cell.${look}`));
  else words.push(kind === 'unknown' ? (partial?.unknown ?? '') : t(`logs.${kind}`));
  if (entry !== undefined && log.durable_index < piece.from) {
    words.push(partial?.copy ?? t('logs.volatile'));
  }
  return words.filter((word) => word !== '').join(t('list.comma'));
}
