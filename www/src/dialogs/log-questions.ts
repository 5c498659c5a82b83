/** The two questions of the election's sheet that the module with the answers decides. */
import { html, type TemplateResult } from 'lit';

import type { Answers, ArisingView, FatesView, GivenLogsView } from '../engine/answers.ts';
import { election as english } from '../i18n/en/election.ts';
import { texts } from '../i18n/texts.ts';
import { election as chinese } from '../i18n/zh-cn/election.ts';
import { arisingAnswer, fatesAnswer, renamed, type Watch } from '../plain/answer-views.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';

const sayIn = texts(english, chinese);

interface Arising {
  readonly file: string;
  readonly logs: GivenLogsView;
  readonly view: ArisingView;
}

/** Keeps each answer while its question stays the same, because a search may take a moment. */
export class LogQuestions {
  readonly #answers: Answers;
  #arising: Arising | undefined;
  #fates: { readonly moment: string; readonly view: FatesView | undefined } | undefined;

  constructor(answers: Answers) {
    this.#answers = answers;
  }

  /** About the logs with which the run's file begins. */
  arising(run: SimulatedRun, watch: Watch): TemplateResult {
    const { language, view } = run;
    return html`<p class="muted" ?hidden=${view.now === 0}>${sayIn({ language })('at-start')}</p>
      ${arisingAnswer(this.#arisingOf(run).view, language, watch)} ${renamed(this.#arisingOf(run).logs, language)}`;
  }

  /** The other answers mean little for logs that cannot arise. */
  warning(run: SimulatedRun): TemplateResult | undefined {
    if (run.story?.logs === undefined || this.#arisingOf(run).view.verdict !== 'no') return undefined;
    return html`<p data-testid="impossible"><b>${sayIn(run)('impossible')}</b></p>`;
  }

  /** What the reader of the run's given logs has assumed. */
  premises(run: SimulatedRun): GivenLogsView['premises'] | undefined {
    return run.story?.logs === undefined ? undefined : this.#arisingOf(run).logs.premises;
  }

  #arisingOf({ origin }: SimulatedRun): Arising {
    const file = origin.kind === 'file' ? origin.json : '';
    if (this.#arising?.file !== file) {
      this.#arising = { file, logs: this.#answers.read(file), view: this.#answers.canArise(file) };
    }
    return this.#arising;
  }

  /** About the present moment. */
  fates({ engine, language }: SimulatedRun, watch: Watch): TemplateResult {
    const numbers = engine?.moment();
    if (numbers === undefined) return html`<p data-testid="no-fates">${sayIn({ language })('no-fates')}</p>`;
    const moment = numbers.join();
    if (this.#fates?.moment !== moment) this.#fates = { moment, view: this.#answers.fatesOf(numbers) };
    return fatesAnswer(this.#fates.view, language, watch);
  }
}
