/** What a plain figure shows, and what it can ask. */
import { html, type TemplateResult } from 'lit';

import type { Answers, PremisesView } from '../engine/answers.ts';
import { electionText, impossibleText } from './answer-texts.ts';
import { arisingAnswer, fatesAnswer, historyAnswer, verdictLine, type Watch } from './answer-views.ts';
import { historySvg } from './history-svg.ts';
import { logsSvg } from './logs-svg.ts';
import type { Look, Picture } from './svg-text.ts';

export type Question = 'arise' | 'fates' | 'election' | 'linearizable';

export interface Subject {
  readonly premises: PremisesView;
  picture(look: Look): Picture;
  /** The search for an answer about logs runs at the first call. */
  answer(question: Question, look: Look, watch: Watch): TemplateResult;
}

/** `text` is typed logs, or a scenario file. Throws a `LabError` if it cannot be read. */
export function logsSubject(answers: Answers, text: string): Subject {
  const logs = answers.read(text);
  const arising = kept(() => answers.canArise(text));
  const fates = kept(() => answers.fates(text));
  return {
    premises: logs.premises,
    picture: (look) => logsSvg(logs, look),
    answer(question, { language }, watch) {
      if (question === 'arise') return arisingAnswer(arising(), language, watch);
      const warning = impossibleText(arising(), language);
      const answer =
        question === 'fates' ? fatesAnswer(fates(), language, watch) : verdictLine(electionText(fates(), language));
      return html`${warning && verdictLine(warning)}${answer}`;
    },
  };
}

/** Throws a `LabError` if `text` cannot be read. */
export function historySubject(answers: Answers, text: string): Subject {
  const history = answers.judgeHistory(text);
  return {
    premises: history.premises,
    picture: (look) => historySvg(history, 'question', look),
    answer: (_question, look) => historyAnswer(history, look),
  };
}

function kept<T>(compute: () => T): () => T {
  let result: { readonly value: T } | undefined;
  return () => (result ??= { value: compute() }).value;
}
