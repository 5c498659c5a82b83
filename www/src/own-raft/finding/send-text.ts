/** A finding or the account of a failed test as plain text, for a mail or a forum. Pure. */
import type { AccountView, ExcerptView, ExplanationView, PhraseView } from '../../engine/evidence.ts';
import { lengthText } from '../failed-test/account-shares.ts';
import type { Recording } from '../trace/recording.ts';
import { plain, type Speech } from '../speech.ts';
import { headlineOf } from './verdict.ts';

/** The lines of source before and after a place. */
const AROUND = 3;

type Lines = readonly (string | undefined)[];

/** Paragraphs without their missing lines. Control characters of a trace could act in a terminal. */
function textOf(paragraphs: readonly Lines[]): string {
  const clean = (line: string): string => line.replaceAll(/(?!\t)[\p{Cc}\p{Bidi_Control}]/gu, ' ').trimEnd();
  const written = paragraphs.map((lines) =>
    lines.flatMap((line) => (line === undefined || line === '' ? [] : [clean(line)])).join('\n'),
  );
  return `${written.filter((text) => text !== '').join('\n\n')}\n`;
}

export function excerptLines(excerpt: ExcerptView | undefined): readonly string[] {
  if (excerpt === undefined) return [];
  const { from, marked, lines } = excerpt;
  const width = String(from + lines.length - 1).length;
  return lines.map((line, i) => `${from + i === marked ? '>' : ' '} ${String(from + i).padStart(width)} | ${line}`);
}

function origin({ run }: Recording, { say, t }: Speech): string {
  return [t('title'), run.name, run.seed === undefined ? '' : say('seed', { seed: run.seed })]
    .filter((part) => part !== '')
    .join(' · ');
}

const again = (command: string | undefined, { say }: Speech): Lines =>
  command === undefined ? [] : [say('send.again'), `  ${command}`];

export function findingText(
  explanation: ExplanationView,
  recording: Recording,
  command: string | undefined,
  speech: Speech,
): string {
  const { say } = speech;
  const { label, separate, steps, cause, rule, places, finding } = explanation;
  const tell = (phrase: PhraseView | undefined): string | undefined => phrase && plain(speech.tell(phrase));
  const excerpt = (at: string): readonly string[] => excerptLines(recording.core.excerpt(at, AROUND));
  const waits = finding.cycle.map((wait) =>
    say('send.waits', { who: [wait.function, wait.at].filter(Boolean).join(' '), what: wait.waits ?? '?' }),
  );
  return textOf([
    [
      say('send.headline', { label: tell(label) ?? '', headline: plain(headlineOf(explanation, speech)) }),
      origin(recording, speech),
      tell(separate),
    ],
    steps.map(
      ({ record, text, is_cause }, i) =>
        `${is_cause ? '>' : ' '} ${i + 1}. [${recording.when(record, speech)}] ${tell(text)}`,
    ),
    waits.map((line) => `  ${line}`),
    [
      tell(cause),
      rule && say('send.rule', { rule: tell(rule) ?? '' }),
      tell(explanation.line_unknown),
      places.length === 0 ? [explanation.look && tell(explanation.look), finding.at].join(' ') : undefined,
    ],
    ...places.map(({ at, function: name, why }, i) => [
      `${at}${name === undefined ? '' : ` (${name})`}: ${tell(why)}`,
      ...(i === 0 ? excerpt(at) : []),
    ]),
    again(command, speech),
  ]);
}

export function accountText(
  account: AccountView,
  recording: Recording,
  command: string | undefined,
  speech: Speech,
): string {
  const { say } = speech;
  const { headline, summary, window: period, shares, advice, ruled_out } = account;
  const tell = (phrase: PhraseView | undefined): string | undefined => phrase && plain(speech.tell(phrase));
  const times =
    period === undefined || shares.length === 0
      ? []
      : [
          [tell(period.title), tell(period.conditions)].filter(Boolean).join(' · '),
          ...shares.map(
            (share) => `${share.is_largest ? '>' : ' '} ${lengthText(share, period).padStart(7)}  ${tell(share.label)}`,
          ),
        ];
  return textOf([
    [tell(headline), origin(recording, speech)],
    summary.map(tell),
    times,
    ...advice.map(({ title, evidence, at }, i) => [
      i === 0 ? say('account.try') : undefined,
      `${i + 1}. ${tell(title)}`,
      `   ${tell(evidence)}`,
      ...(at === undefined
        ? []
        : [`   ${at}`, ...excerptLines(recording.core.excerpt(at, AROUND)).map((line) => `   ${line}`)]),
    ]),
    ruled_out.map((phrase) => `${say('account.not')} ${tell(phrase)}`),
    recording.report.explanations
      .filter((each) => each.is_separate && each.class === 'broken-promise')
      .map(
        (each) =>
          `${say('account.separate', { time: recording.when(each.finding.record, speech) })} ${tell(each.headline)}`,
      ),
    again(command, speech),
  ]);
}

/** The name of the file for a TA. Of the test's name only letters and digits get into it. */
export function fileNameOf({ name, seed }: { readonly name: string; readonly seed?: string | undefined }): string {
  const parts = [
    name.replaceAll(/[^\p{L}\p{N}]+/gu, '-').slice(0, 60) || 'run',
    ...(seed === undefined ? [] : ['seed', seed]),
  ];
  return `${parts.join('-')}.jsonl.gz`;
}
