/** What the page says about a history from a file: its verdict, and the calls that contradict each other. Pure. */
import { contradictionOf, RULING, type Contradiction } from '../diagrams/client-calls.ts';
import { fileHistory, type FileHistory } from '../diagrams/run-reader.ts';
import type { HistoryFile } from '../engine/engine.ts';
import { historyFile as en } from '../i18n/en/history-file.ts';
import { texts } from '../i18n/texts.ts';
import type { Language } from '../i18n/translate.ts';
import { historyFile as zhCN } from '../i18n/zh-cn/history-file.ts';
import { failingKeys, sayIn as answerIn, whyUnknown, type AnswerText } from '../plain/answer-texts.ts';
import { cutEnd } from '../run/letters.ts';

export const sayIn = texts(en, zhCN);

/** One of the calls that contradict each other. */
export interface CulpritText {
  /** Its position in the history. */
  readonly at: number;
  /** Its client, its line, its command and its reply. */
  readonly call: string;
  readonly times: string;
  /** The replies that would have been legal; empty if there are none. */
  readonly could: string;
}

export class JudgedHistory {
  readonly drawn: FileHistory;
  readonly verdict: 'linearizable' | 'illegal' | 'unknown';
  readonly contradiction: Contradiction | undefined;
  readonly #record: HistoryFile;

  constructor(record: HistoryFile, name: string) {
    const key = record.rulings().indexOf(RULING.illegal);
    this.#record = record;
    this.drawn = fileHistory(record, name);
    this.contradiction = key < 0 ? undefined : contradictionOf(key, record.culprits(key));
    this.verdict = record.verdict();
  }

  free(): void {
    this.#record.free();
  }

  text(language: Language): AnswerText {
    const [record, say, answer] = [this.#record, sayIn({ language }), answerIn({ language })];
    const key = record.needs_initial();
    const doubt = { has_reply: record.has_reply(), needs_first_value: key, needed_first_value: record.initial() };
    const rulings = record.rulings();
    const count = (ruling: number): number => rulings.filter((each) => each === ruling).length;
    const keys = { all: rulings.length, failing: count(RULING.illegal), undecided: count(RULING.unknown) };
    const illegal = [answer('history.culprits'), ...failingKeys(keys, language)];
    const why = { linearizable: [], illegal, unknown: [whyUnknown(doubt, language)] };
    return {
      verdict: answer(`history.${this.verdict}`),
      details: why[this.verdict],
      premises: [
        // A contradiction counts only if no first value explains it.
        ...(key === undefined && this.verdict !== 'illegal' ? [say('file.every-key')] : []),
        ...(record.missing_reads_empty() ? [say('file.missing-key')] : []),
        ...(record.has_course_model() ? [say('file.course')] : []),
      ],
    };
  }

  sizeText(language: Language): string {
    return sayIn({ language })('file.size', { calls: this.drawn.count, clients: this.drawn.names.length });
  }

  /** The heading of the contradicting calls. */
  contradictionText(language: Language): string | undefined {
    if (this.contradiction === undefined) return undefined;
    const { key, minimal, culprits } = this.contradiction;
    const facts = { key: quoted(this.#record.keys()[key] ?? ''), count: culprits.length };
    return sayIn({ language })(minimal ? 'file.minimal' : 'file.among', facts);
  }

  /** A part of the contradicting calls. */
  culprits(from: number, to: number, language: Language): readonly CulpritText[] {
    const [record, say, answer] = [this.#record, sayIn({ language }), answerIn({ language })];
    const { key = 0, culprits = [] } = this.contradiction ?? {};
    return culprits.slice(from, to).flatMap((at, place) =>
      record.operations(at, at + 1).map(({ client, number: line, command }) => {
        const [call = '', returned] = record.written_times(at);
        const [result = say('file.no-reply'), ...legal] = whereTheyDiffer(record.written_answers(key, from + place));
        const could = legal.length < record.answers_max() ? 'history.could' : 'history.could-more';
        return {
          at,
          call: say('file.call', {
            client: this.drawn.names[client - 1] ?? '',
            line,
            command,
            result,
          }),
          times: returned === undefined ? say('file.since', { call }) : say('file.times', { call, returned }),
          could: legal.length === 0 ? '' : answer(could, { name: command, values: legal.join(answer('or')) }),
        };
      }),
    );
  }
}

/** The most letters of a reply, and how many of them come before the place where long replies differ. */
const REPLY_MAX = 60;
const REPLY_BEFORE = 24;

/** Shortens long replies. After many appends they have the same beginning, which is left out. */
function whereTheyDiffer(replies: readonly string[]): readonly string[] {
  if (replies.every((reply) => reply.length <= REPLY_MAX)) return replies;
  const [first = ''] = replies;
  let same = 0;
  while (same < first.length && replies.every((reply) => reply[same] === first[same])) same++;
  let from = Math.max(0, same - REPLY_BEFORE);
  // Not between the halves of a surrogate pair.
  if (0xffff < (first.codePointAt(from - 1) ?? 0)) from++;
  return replies.map((reply) => (from === 0 ? '' : '…') + cutEnd(reply.slice(from, from + 16 * REPLY_MAX), REPLY_MAX));
}

/** An empty text would be invisible. */
const quoted = (text: string): string => text || '""';
