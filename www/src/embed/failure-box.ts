/** The message that takes the place of a figure which cannot be shown. */
import type { Language } from '../i18n/language.ts';
import { problemText, type BlockLines, type Problem } from './attributes.ts';
import { child } from './child.ts';
import { say, tell, type Failure } from './failure-texts.ts';

export interface FailedFigure {
  readonly failure: Failure;
  /** The number of failures in a row. */
  readonly failures: number;
  readonly block: BlockLines | undefined;
  readonly problems: readonly Problem[];
  readonly language: Language;
  readonly retry: () => void;
}

export function addFailureBox(
  parent: Node,
  { failure, failures, block, problems, language, retry }: FailedFigure,
): void {
  const { headline, advice, detail } = tell(failure, language, block !== undefined);
  const box = child(parent, 'div', 'failed');
  box.setAttribute('role', 'alert');
  box.dataset['code'] = failure.code;
  child(box, 'strong').textContent = headline;
  child(box, 'span').textContent = advice;
  if (detail !== '') child(box, 'code').textContent = detail;
  if (block !== undefined) {
    for (const problem of problems) child(box, 'span').textContent = problemText(problem, language);
    const lines = child(box, 'ol', 'block');
    lines.tabIndex = 0;
    for (const line of block.text.split('\n')) child(lines, 'li').textContent = line;
  }
  // The same text would fail again.
  if (failure.code === 'too-old' || (block !== undefined && failure.isTyped && failure.code !== 'load')) return;
  // Browsers remember a failed import, and a crashed core may not start again, so only a reload of the page helps.
  const isStuck = failures > 1 && ['parts', 'load', 'stopped'].includes(failure.code);
  const again = child(box, 'button');
  again.setAttribute('type', 'button');
  again.textContent = say(language, isStuck ? 'reload' : 'retry');
  again.addEventListener('click', () => (isStuck ? location.reload() : retry()));
}
