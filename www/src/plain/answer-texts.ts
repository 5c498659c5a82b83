/** The core's answers about given logs and histories, as sentences in the reader's language. Pure. */
import type { ArisingView, EntriesFateView, FatesView, HistoryAnswerView } from '../engine/answers.ts';
import { answers as english } from '../i18n/en/answers.ts';
import type { Language } from '../i18n/language.ts';
import { texts } from '../i18n/texts.ts';
import { answers as chinese } from '../i18n/zh-cn/answers.ts';
import { unusedText } from './unused-texts.ts';

export const sayIn = texts(english, chinese);

export interface AnswerText {
  readonly verdict: string;
  /** The sentences that follow the verdict. */
  readonly details: readonly string[];
  /** What the answer assumes, and the text that it has not used. */
  readonly premises: readonly string[];
}

export interface FatesText {
  readonly rows: readonly FateRow[];
  /** What each fate in the rows means. */
  readonly meanings: readonly { readonly fate: string; readonly meaning: string }[];
  /** What the rows do not say. */
  readonly note: string | undefined;
  readonly premises: readonly string[];
}

export interface FateRow {
  readonly of: EntriesFateView;
  /** Such as `2–4`. */
  readonly entries: string;
  readonly servers: string;
  readonly fate: string;
}

const FATES = ['safe', 'open', 'lost', 'unknown'] as const;
/** The most calls that a sentence lists. */
const ORDER_MAX = 12;

export function arisingText(answer: ArisingView, language: Language): AnswerText {
  const say = sayIn({ language });
  const { verdict, servers, scenario, premises } = answer;
  const details = [
    ...whyNot(answer, language),
    ...(verdict === 'unknown' ? [say('arise.limit')] : []),
    ...(answer.without_no_op ? [say('arise.no-op')] : []),
    ...(verdict === 'yes' && scenario === undefined ? [say('arise.long')] : []),
  ];
  const assumed = [...(premises.omitted.length === 0 ? [] : [say('arise.omitted')]), ...unusedText(premises, language)];
  return { verdict: say(`arise.${verdict}`, { servers }), details, premises: assumed };
}

/** What a reader must know before another answer about logs that cannot arise. Undefined for other logs. */
export function impossibleText(answer: ArisingView, language: Language): AnswerText | undefined {
  const verdict = sayIn({ language })('arise.impossible', { servers: answer.servers });
  return answer.reason && { verdict, details: whyNot(answer, language), premises: [] };
}

function whyNot({ reason, larger }: ArisingView, language: Language): readonly string[] {
  if (reason === undefined) return [];
  const beyond = larger && sayIn({ language })(`larger.${larger.verdict}`, { servers: larger.servers ?? 0 });
  return [reasonText(reason, language), ...(beyond === undefined ? [] : [beyond])];
}

/** A later core may have a code without a text here. */
function reasonText({ code, text, facts }: NonNullable<ArisingView['reason']>, language: Language): string {
  const key = `reason.${code}`;
  return Object.hasOwn(english, key) ? sayIn({ language })(key as keyof typeof english, facts) : text;
}

/** `answer` is undefined for logs that violate Log Matching. */
export function fatesText(answer: FatesView | undefined, language: Language): FatesText {
  const say = sayIn({ language });
  if (answer === undefined) return { rows: [], meanings: [], note: say('fates.unmatched'), premises: [] };
  const { entries, first_index: index } = answer;
  const rows = entries.map((of) => ({
    of,
    entries: of.first === of.last ? `${of.first}` : `${of.first}–${of.last}`,
    servers: serverNames(of.servers, answer, language),
    fate: say(`fate.${of.fate}`),
  }));
  const used = FATES.filter((fate) => entries.some((each) => each.fate === fate));
  const meanings = used.map((fate) => ({ fate: say(`fate.${fate}`), meaning: say(`meaning.${fate}`) }));
  const premises = futurePremises(answer, 'fates', language);
  if (index > 1) return { rows, meanings, premises, note: say('fates.before', { index }) };
  return { rows, meanings, premises, note: rows.length === 0 ? say('fates.none') : undefined };
}

/** Who can be elected, and with whose votes. */
export function electionText(answer: FatesView | undefined, language: Language): AnswerText {
  const say = sayIn({ language });
  if (answer === undefined) return { verdict: say('fates.unmatched'), details: [], premises: [] };
  const { electable, candidates, premises } = answer;
  const names = (servers: readonly number[]): string => serverNames(servers, answer, language);
  const votes = candidates.map(({ server, voters }) =>
    say('election.votes', { server: names([server]), voters: names(voters) }),
  );
  return {
    verdict: electable.length === 0 ? say('election.nobody') : say('election.some', { servers: names(electable) }),
    details: [say('election.rule', { needed: Math.floor(premises.servers / 2) + 1, all: premises.servers }), ...votes],
    premises: futurePremises(answer, 'election', language),
  };
}

export function futurePremises(
  answer: Pick<FatesView, 'premises' | 'names'>,
  question: 'election' | 'fates',
  language: Language,
): readonly string[] {
  const say = sayIn({ language });
  const { servers, is_size_stated: isStated, down, omitted } = answer.premises;
  return [
    say(isStated ? 'premise.size' : 'premise.rows', { servers }),
    ...(down.length === 0 ? [] : [say(`premise.down.${question}`, { servers: serverNames(down, answer, language) })]),
    ...(omitted.length === 0 ? [] : [say('premise.omitted', { servers: serverNames(omitted, answer, language) })]),
    ...unusedText(answer.premises, language),
  ];
}

export function historyText(answer: HistoryAnswerView, language: Language): AnswerText {
  return {
    verdict: sayIn({ language })(`history.${answer.verdict}`),
    details: historyDetails(answer, language),
    premises: historyPremises(answer, language),
  };
}

/** Why a history has no verdict. */
export function whyUnknown(
  doubt: { has_reply: boolean; needs_first_value?: string | undefined; needed_first_value?: string | undefined },
  language: Language,
): string {
  const [say, { needs_first_value: key, needed_first_value: value }] = [sayIn({ language }), doubt];
  if (value !== undefined) return say('history.needed', { value: value || '""' });
  if (key !== undefined) return say('history.needs', { key });
  return say(doubt.has_reply ? 'arise.limit' : 'history.no-reply');
}

function historyDetails(answer: HistoryAnswerView, language: Language): string[] {
  const say = sayIn({ language });
  const { verdict, clients, bars, order, culprits } = answer;
  const names = bars.map(({ client, label }) => `${clients[client]} ${label}`);
  const legal = (bar: number, replies: readonly string[], isCut: boolean): readonly string[] => {
    const facts = { name: names[bar] ?? '', values: replies.join(say('or')) };
    if (replies.length === 0) return isCut ? [say('history.replies-unknown', facts)] : [];
    return [say(isCut ? 'history.could-more' : 'history.could', facts)];
  };
  if (verdict === 'unknown') return [whyUnknown(answer, language)];
  if (verdict === 'linearizable') {
    const calls = order.map((bar) => bars[bar]?.label).join(say('list'));
    const asked = bars.flatMap(({ replies, are_replies_cut: isCut }, bar) => legal(bar, replies, isCut));
    return [order.length > ORDER_MAX ? say('history.long-order') : say('history.order', { calls }), ...asked];
  }
  const reads = culprits.flatMap(({ bar, could_have_seen: values, is_cut: isCut }) => legal(bar, values, isCut));
  return [say('history.culprits'), ...failingKeys(answer.keys, language), ...reads];
}

/** How many keys fail, in a history that has several. */
export function failingKeys(keys: HistoryAnswerView['keys'], language: Language): string[] {
  if (keys === undefined || keys.all < 2) return [];
  const say = sayIn({ language });
  const count = say('history.keys', { failing: keys.failing, all: keys.all });
  return keys.undecided === 0 ? [count] : [count, say('history.keys-unknown', { count: keys.undecided })];
}

function historyPremises({ premises, needs_first_value: needed }: HistoryAnswerView, language: Language): string[] {
  const say = sayIn({ language });
  const firstValues = (kind: 'stated' | 'assumed'): readonly string[] => {
    const values = premises.first_values
      .filter((each) => each.is_stated === (kind === 'stated'))
      .map(({ key, value }) =>
        value === undefined ? say('premise.no-value', { key }) : say('premise.value', { key, value }),
      );
    return values.length === 0 ? [] : [say(`premise.${kind}`, { values: values.join(say('comma')) })];
  };
  const label = premises.divided_label;
  return [
    ...firstValues('stated'),
    ...(needed === undefined ? firstValues('assumed') : []),
    ...(label === undefined ? [] : [say('premise.label', { ...label })]),
    ...unusedText(premises, language),
  ];
}

function serverNames(servers: readonly number[], { names }: Pick<FatesView, 'names'>, language: Language): string {
  return servers.map((server) => names[server - 1]).join(sayIn({ language })('list'));
}
