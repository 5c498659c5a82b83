/** The core's reasons as sentences. Fetched on demand. It chooses words, and decides nothing about Raft. */
import type { Decision } from '../engine/decisions.ts';
import type { EngineReader } from '../engine/engine.ts';
import { reasons } from '../i18n/en/reasons.ts';
import { texts } from '../i18n/texts.ts';
import type { Params, Translate } from '../i18n/translate.ts';
import { reasons as chinese } from '../i18n/zh-cn/reasons.ts';
import { partyName } from '../narration/message-text.ts';
import { answerText, quotedIfNeeded, shortened } from '../run/command.ts';
import type { Headline } from '../run/headline.ts';

const sayIn = texts(reasons, chinese);

/** Of the decisions in one step, the first in this list is its subject. Without any, the step's first decision is. */
const LEADING = [
  'duplicate',
  'became-leader',
  'election-started',
  'pre-vote-started',
  'committed',
  'committed-jointly',
  'truncated',
  'appended',
  'learns-commit',
  'old-entry',
  'no-majority',
  'no-joint-majority',
  'vote-granted',
  'log-behind',
  'prev-missing',
  'prev-differs',
  'snapshot-installed',
];
/** What the simulator or a scenario does. It may differ after a bug, but it is not the bug. */
const OUTSIDE = new Set(['persisted', 'crashed', 'restarted', 'queued', 'lost', 'lost-at-cut', 'lost-when-down']);
/** The most other decisions that a step's headline lists. */
const OTHERS = 3;

/** The values that the sentences about a decision may name. */
export function paramsOf(decision: Decision, t: Translate): Params {
  const { facts, party, peer, to, client, number, answer } = decision;
  const say = sayIn(t) as (key: string, params?: Params) => string;
  const names = { ...facts, number, s: partyName(party), p: partyName(peer), to: partyName(to), c: `C${client}` };
  return {
    ...names,
    entries: say(facts['first'] === facts['index'] ? 'part.entry' : 'part.entries', facts),
    request: say(client === 0 ? 'part.given' : number === 0 ? 'part.opening' : 'part.request', names),
    result: answer ? (number === 0 ? 'OK' : quotedIfNeeded(shortened(answerText(answer)))) : say('part.error'),
  };
}

export function reasonText(decision: Decision, t: Translate): Headline {
  const say = sayIn(t) as (key: string, params?: Params) => string;
  const params = paramsOf(decision, t);
  return { title: say(decision.code, params), more: say(`${decision.code}.why`, params) };
}

/** A step, and how it differs from what servers without bugs would do in the same state. */
export interface ExplainedStep {
  readonly all: readonly Decision[];
  readonly wrong: readonly Decision[];
  readonly missing: readonly Decision[];
}

const keyOf = ({ party, code, facts, client }: Decision): string =>
  [party, code, client, ...Object.values(facts)].join();

/** The step that has the event at this position. */
export function explainStep(engine: EngineReader, event: number): ExplainedStep {
  const all = engine.decisions(event);
  const correct = engine.scenario()?.bugs.length ? engine.decisions(event, true) : all;
  const without = (some: readonly Decision[], others: readonly Decision[]): readonly Decision[] => {
    const keys = new Set(others.map(keyOf));
    return some.filter((one) => 0 < one.party && !OUTSIDE.has(one.code) && !keys.has(keyOf(one)));
  };
  return { all, wrong: without(all, correct), missing: without(correct, all) };
}

export function isByBug(decision: Decision, { wrong }: ExplainedStep): boolean {
  return wrong.some((one) => keyOf(one) === keyOf(decision));
}

/** One decision of a step. If a bug has caused it, the paper's rule would be a false reason. */
export function decisionText(decision: Decision, step: ExplainedStep, t: Translate): Headline {
  const said = reasonText(decision, t);
  if (!isByBug(decision, step)) return said;
  const [correct] = step.missing;
  const say = sayIn(t);
  const more = correct
    ? say('bug.instead', { correct: inFull(correct, t) })
    : say('bug.extra', { s: partyName(decision.party) });
  return { ...said, more };
}

/** A whole step: its main decision with the reason, and then the others. Undefined if nobody has decided anything. */
export function stepText(step: ExplainedStep, t: Translate): Headline | undefined {
  const { all, wrong, missing } = step;
  const main = wrong[0] ?? LEADING.flatMap((code) => all.find((one) => one.code === code) ?? [])[0] ?? all[0];
  if (main === undefined) return undefined;
  const { title, more } = decisionText(main, step, t);
  const others = all
    .filter((one) => one !== main && one.code !== 'applied')
    .slice(-OTHERS)
    .map((one) => reasonText(one, t).title);
  const omitted =
    wrong.length === 0 && missing[0] && sayIn(t)('bug.missing', { correct: reasonText(missing[0], t).title });
  return { title, more: [more, ...(omitted ? [omitted] : others)].join(' ') };
}

function inFull(decision: Decision, t: Translate): string {
  const { title, more } = reasonText(decision, t);
  return `${title} ${more}`;
}
