/** Makes a slide of a history that was typed as bars. Fetched for the first text that may be one. */
import { loadAnswers } from '../engine/answers.ts';
import { historyText } from '../plain/answer-texts.ts';

/** A scenario file with the history and its verdict; undefined for another text. Throws a `LabError` for a wrong line. */
export async function historySlide(history: string, title: string): Promise<string | undefined> {
  const answers = await loadAnswers();
  if (!answers.isTypedHistory(history)) return undefined;
  const answer = answers.judgeHistory(history);
  const sentences = (['en', 'zh-CN'] as const).map((language) => {
    const { verdict, details, premises } = historyText(answer, language);
    return [language, [verdict, ...details, ...premises].join(' ')] as const;
  });
  const step = { at: 0, say: Object.fromEntries(sentences), show: { history, violations: true, wait: 0 } };
  return JSON.stringify({ format: 1, title, clients: 0, steps: [step], until: 0 });
}
