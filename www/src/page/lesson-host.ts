/** Opens a lesson in place of the panels, or a challenge beside them, and connects it with the page's run. */
import { html, nothing, type TemplateResult } from 'lit';
import type { LabError } from '../engine/errors.ts';
import type { Translate } from '../i18n/translate.ts';
import type { ChallengeActions } from '../lessons/challenge-panel.ts';
import type { GuideActions, LessonActions } from '../lessons/lesson-panel.ts';
import type { LessonSession } from '../lessons/lesson-session.ts';
import { openGuide, type Guide } from '../lessons/open-lesson.ts';
import { isProgressRefused } from '../lessons/saved-progress.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import { showMoment } from '../simulation/shared-run.ts';
import { readOptions } from '../simulation/url-options.ts';
import type { Opener } from './opener.ts';
import type { PageState } from './page-state.ts';
import { amendEntry } from './screen-history.ts';

export class LessonHost {
  readonly #page: PageState;
  readonly #run: SimulatedRun;
  readonly #opener: Opener;
  readonly #actions: ChallengeActions & LessonActions;
  /** The run of the guide at the last update. */
  #identity: unknown;
  #hasWarned = false;
  /** The lesson that was left for an experiment. */
  #left: LessonSession | undefined;

  constructor(page: PageState, run: SimulatedRun, opener: Opener, showList: () => void) {
    this.#page = page;
    this.#run = run;
    this.#opener = opener;
    opener.history.reopen = async (kind, id, url) => {
      await this.open(kind, id, true, this.#left?.id === id ? this.#left : undefined);
      // A finished lesson would start again.
      const { step } = readOptions(new URL(url).search).options;
      if (step && page.guide?.kind === 'lesson') page.guide.go(step - 1);
    };
    const ways: GuideActions = {
      close: () => opener.leaveScenario(),
      open: (kind, id) => void this.openAt(kind, id, 0, true),
      list: showList,
    };
    this.#actions = {
      ...ways,
      page: ways,
      moved: () => page.requestUpdate(),
      experiment: (session) => {
        const experiment = session.experiment();
        this.#left = session;
        opener.playLink(experiment.link);
        amendEntry({ experiment });
        void showMoment(run, experiment.tick);
      },
      file: () => run.engine?.export() ?? '',
    };
  }

  /** The number of the open lesson's step, for the address. */
  get step(): number | undefined {
    const { guide } = this.#page;
    return guide?.kind === 'lesson' ? guide.step + 1 : undefined;
  }

  open(kind: Guide['kind'], id: string, tell: boolean, left?: LessonSession): Promise<LabError | undefined> {
    const page = this.#page;
    const open = async (): Promise<void> => {
      const guide = await openGuide(this.#run, kind, id, page.language, left);
      if (page.guide?.kind === 'challenge') page.guide.close();
      this.#opener.closeHistory();
      page.guide = guide;
      this.#identity = this.#run.identity;
    };
    return this.#opener.try(id, open, tell);
  }

  /** Opens an item of the contents, at a step if one is given. Steps count from 1. */
  async openAt(kind: Guide['kind'] | 'scenario', id: string, step = 0, tell = false): Promise<LabError | undefined> {
    const error = await (kind === 'scenario' ? this.#opener.openScenario(id, tell) : this.open(kind, id, tell));
    if (error !== undefined || step === 0) return error;
    if (kind === 'scenario') this.#run.captions.go(step - 1);
    else if (this.#page.guide?.kind === 'lesson') this.#page.guide.go(step - 1);
    return undefined;
  }

  /** Keeps the guide in step with its run: restarting the run restarts a challenge, and another run closes any guide. */
  follow(): void {
    const { guide } = this.#page;
    if (guide === undefined) return;
    if (!this.#hasWarned && isProgressRefused()) {
      this.#hasWarned = true;
      this.#page.note = 'note.progress-refused';
    }
    // A lesson would hide a history that was dropped on it.
    if (guide.kind === 'lesson' && this.#page.historyFile !== undefined) this.#opener.leaveScenario();
    const { place, id } = this.#run.guide ?? {};
    if (place !== guide.kind || id !== guide.id) {
      if (guide.kind === 'challenge') guide.close();
      this.#page.guide = undefined;
    } else if (guide.kind === 'challenge' && this.#run.identity !== this.#identity) {
      this.#identity = this.#run.identity;
      if (!guide.isOwn(this.#identity)) guide.follow();
    }
  }

  render(t: Translate): TemplateResult | typeof nothing {
    const { guide } = this.#page;
    if (guide === undefined) return nothing;
    return html`<section class=${guide.kind === 'lesson' ? 'lesson' : 'guide'} aria-label=${t(`guide.${guide.kind}`)} id="guide">
      ${
        guide.kind === 'lesson'
          ? html`<kvraft-lesson .session=${guide} .act=${this.#actions}></kvraft-lesson>`
          : html`<kvraft-challenge .session=${guide} .story=${this.#run.story} .act=${this.#actions}></kvraft-challenge>`
      }
    </section>`;
  }
}
