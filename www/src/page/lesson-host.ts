/** Opens a lesson in place of the panels, or a challenge beside them, and connects it with the page's run. */
import { html, nothing, type TemplateResult } from 'lit';
import { toLabError, type LabError } from '../engine/errors.ts';
import type { Translate } from '../i18n/translate.ts';
import type { GuideActions, LessonActions } from '../lessons/lesson-panel.ts';
import type { LessonSession } from '../lessons/lesson-session.ts';
import { attachChallenge, openGuide, type Guide } from '../lessons/open-lesson.ts';
import { isProgressRefused } from '../lessons/saved-progress.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import { readOptions } from '../simulation/url-options.ts';
import type { Opener } from './opener.ts';
import type { PageState } from './page-state.ts';

export class LessonHost {
  readonly #page: PageState;
  readonly #run: SimulatedRun;
  readonly #opener: Opener;
  readonly #actions: GuideActions & LessonActions;
  /** The run of the guide at the last update. */
  #identity: unknown;
  #hasWarned = false;
  /** The challenge that is fetched for a run that belongs to it. */
  #attached: { readonly identity: unknown; readonly done: Promise<void> } | undefined;
  /** The lesson that was left last. Back returns to it as it was. */
  #left: LessonSession | undefined;

  constructor(page: PageState, run: SimulatedRun, opener: Opener, showList: () => void) {
    this.#page = page;
    this.#run = run;
    this.#opener = opener;
    opener.history.reopen = async (id, url) => {
      await this.open('lesson', id, true, this.#left?.id === id ? this.#left : undefined);
      // A finished lesson would start again.
      const { step } = readOptions(new URL(url).search).options;
      if (step && page.guide?.kind === 'lesson') page.guide.visit(step - 1);
    };
    opener.openGuide = async ({ place, id }, step = 1) => {
      const guide = await openGuide(run, place, id, page.language);
      this.#show(guide);
      if (1 < step && guide.kind === 'lesson') guide.visit(step - 1);
    };
    const ways: GuideActions = {
      close: () => void opener.leaveScenario(),
      open: (kind, id, step) => void this.openAt(kind, id, step, true),
      list: showList,
    };
    this.#actions = {
      ...ways,
      page: ways,
      moved: () => page.requestUpdate(),
      experiment: (session) => {
        void opener.try(session.id, async () => {
          await opener.openWanted({ servers: 5, clients: 2, link: session.experiment() });
          opener.history.noteExperiment('lesson');
          return 'paused';
        });
      },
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
      this.#show(guide);
    };
    return this.#opener.try(id, open, tell);
  }

  /** Opens an item of the contents, at a step if one is given. Steps count from 1. */
  async openAt(kind: Guide['kind'] | 'scenario', id: string, step = 0, tell = false): Promise<LabError | undefined> {
    const error = await (kind === 'scenario' ? this.#opener.openScenario(id, tell) : this.open(kind, id, tell));
    if (error !== undefined || step === 0) return error;
    if (kind === 'scenario') this.#run.captions.go(step - 1);
    else if (this.#page.guide?.kind === 'lesson') this.#page.guide.visit(step - 1);
    return undefined;
  }

  #show(guide: Guide | undefined): void {
    const left = this.#page.guide;
    if (left?.kind === 'challenge') left.close();
    // A step that was only visited is not the reader's place.
    else if (left !== undefined && (!left.isVisiting || this.#left?.id !== left.id)) this.#left = left;
    this.#page.guide = guide;
    this.#identity = this.#run.identity;
  }

  /**
   * Keeps the guide in step with its run: a run of a challenge gets that challenge wherever it came from, and another
   * run closes any guide. Resolves when the guide is shown.
   */
  follow(): Promise<void> | undefined {
    const { guide } = this.#page;
    const { identity, guide: { place, id = '' } = {} } = this.#run;
    if (guide !== undefined && !this.#hasWarned && isProgressRefused()) {
      this.#hasWarned = true;
      this.#page.note = 'note.progress-refused';
    }
    if (guide !== undefined && (place !== guide.kind || id !== guide.id)) this.#show(undefined);
    else if (guide?.kind === 'challenge' && identity !== this.#identity) {
      this.#identity = identity;
      guide.follow();
    }
    if (place !== 'challenge' || this.#page.guide !== undefined || this.#run.rules !== undefined) return undefined;
    if (this.#attached?.identity !== identity) this.#attached = { identity, done: this.#attach(id, identity) };
    return this.#attached?.done;
  }

  async #attach(id: string, identity: unknown): Promise<void> {
    try {
      const session = await attachChallenge(this.#run, id);
      if (this.#run.identity !== identity || this.#page.guide !== undefined) return session.close();
      session.follow();
      this.#show(session);
    } catch (error) {
      this.#page.trouble = { name: id, error: toLabError(error) };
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
