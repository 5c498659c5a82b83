/** Decides how the page shows the simulator: as a slide, or with the panels that the reader has opened. */
import type { ReactiveController } from 'lit';
import { recalledLesson } from '../../lessons/saved-progress.ts';
import type { Changes } from '../../run/changes.ts';
import type { Headline } from '../../run/headline.ts';
import type { Step } from '../../run/step.ts';
import type { ClusterScreen } from '../../screen/cluster-screen.ts';
import type { SimulatedRun } from '../../simulation/simulated-run.ts';
import type { PageState } from '../page-state.ts';
import type { ScenarioSlide } from '../scenario-slide.ts';
import { historyEntry, type ScreenHistory } from '../screen-history.ts';
import { FollowHost } from '../follow-host.ts';
import { DiagramChoices } from './diagram-choices.ts';
import { SimulatedPanels } from './shown-panels.ts';
import { ViewChoices } from './view-choices.ts';

const FIRST_LESSON = 'one-server';

/** What a next step may open in place of the panels, or above them. */
interface Openers {
  readonly beside: (bug: string) => void;
  readonly lesson: (id: string) => void;
  readonly history: ScreenHistory;
}

export interface StepsTitle {
  readonly title: string;
  /** The place of a lesson in the course. */
  readonly place?: string | undefined;
}

export class PageLayout implements ReactiveController {
  readonly screen: ClusterScreen<SimulatedRun>;
  readonly choices: ViewChoices;
  readonly shown: SimulatedPanels;
  readonly follower: FollowHost;
  readonly diagrams: DiagramChoices;
  /** The number of checked properties, and of those that are violated. */
  properties = { all: 0, broken: 0 };

  readonly #page: PageState;
  readonly #run: SimulatedRun;
  readonly #open: Openers;
  #caption: number | undefined;
  #slide: ScenarioSlide | undefined;
  #fetched: Promise<void> | undefined;
  #hasFailed = false;

  constructor(page: PageState, screen: ClusterScreen<SimulatedRun>, open: Openers) {
    [this.#page, this.screen, this.#run, this.#open] = [page, screen, screen.run, open];
    this.choices = new ViewChoices(() => page.requestUpdate());
    this.shown = new SimulatedPanels(page, this.choices);
    this.follower = new FollowHost(page, screen, open.history);
    this.shown.onserver = (id) => void this.follower.open(id);
    this.shown.onreveal = () => {
      this.follower.close();
      this.takeOver();
    };
    this.diagrams = new DiagramChoices(page, this.choices);
    screen.adapt = (said) => this.#adapt(said);
    screen.ontold = (changes) => this.#follow(changes);
    screen.onanswer = () => this.shown.call('console');
    page.addController(this);
    page.names = this.choices.has('names');
  }

  /** Lessons have an arrangement of their own. */
  get isShown(): boolean {
    return this.#page.guide?.kind !== 'lesson';
  }

  /** Whether a scenario is shown one step at a time. */
  get isSlide(): boolean {
    const { captions, load } = this.#run;
    return captions.isPresented && 0 < captions.list.length && load.kind !== 'failed' && !this.#page.own;
  }

  /** Undefined unless a scenario is shown that way, and the code for it has arrived. */
  get slide(): ScenarioSlide | undefined {
    return this.isSlide ? this.#slide : undefined;
  }

  /** Fetches that code, which also marks given logs. Without it, scenarios play in the whole page. */
  fetchSlide(): Promise<void> {
    return (this.#fetched ??= import('../scenario-slide.ts')
      .then(({ ScenarioSlide }) => void (this.#slide = new ScenarioSlide(this.#page, this)))
      .catch(this.takeOver)
      .then(() => {
        this.#hasFailed = this.#slide === undefined;
        if (this.#hasFailed) this.#fetched = undefined;
        this.#page.requestUpdate();
      }));
  }

  /** Shows the whole page at this moment. */
  readonly takeOver = (): void => {
    this.#run.captions.isPresented = false;
    this.#page.requestUpdate();
  };

  /** Leaves the slides. A figure that is being edited stays in its entry of the history, which has no copy of the draft. */
  readonly experiment = (): void => {
    if (this.#run.draft === undefined) this.#open.history.branchOff({ left: 'slides' });
    this.takeOver();
  };

  /** The title of the lesson, the slides or the followed call; undefined while the whole page is shown. */
  get titleOfSteps(): StepsTitle | undefined {
    const { guide, own } = this.#page;
    if (own) return undefined;
    if (guide?.kind === 'lesson') return { title: guide.lesson.title, place: guide.placeText(this.#page.language) };
    const title = this.isSlide ? this.#run.title || this.#run.t('story.unnamed') : this.follower.rows?.title;
    return title === undefined ? undefined : { title };
  }

  #adapt(said: Headline): Headline {
    const { guide } = this.#page;
    if (guide?.kind === 'challenge' && guide.attempt?.verdict === 'solved') {
      return { title: this.#run.t('calm.solved'), more: said.title, why: said.why, explained: said.title };
    }
    if (this.isSlide) return { ...said, scenario: undefined, next: undefined };
    const hasSlides = said.scenario?.ways !== undefined && historyEntry().left !== 'slides';
    if (hasSlides && said.next !== 'beside' && said.next !== 'scenarios') return { ...said, next: 'present' };
    const isDone =
      said.next === 'diagram'
        ? this.shown.has('space-time')
        : said.next === 'begin' && recalledLesson(FIRST_LESSON)?.finished;
    return isDone ? { ...said, next: 'course' } : said;
  }

  /** The number of the caption that the address names: the current one while the scenario is paused before its end. */
  get caption(): number | undefined {
    const { captions, playback, view, story } = this.#run;
    const isInside = this.isSlide || captions.isChosen || (0 < view.now && view.now < (story?.until ?? 0));
    return isInside && !playback.playing && 0 <= captions.index ? captions.index + 1 : undefined;
  }

  readonly act = (step: Step): void => {
    const { run, player } = this.screen;
    if (step === 'skip') run.narrator.introduction?.finish();
    else if (step === 'moment') run.narrator.toViolation();
    else if (step === 'present') this.#present();
    else if (step === 'scenarios' || step === 'course') this.#find('#learn')?.showPopover();
    else if (step === 'follow') void this.follower.begin('append');
    else if (step === 'diagram') this.#page.choose('space-time');
    else if (step === 'beside') this.#open.beside(this.#run.bugs[0] ?? '');
    else if (step === 'begin') this.#open.lesson(FIRST_LESSON);
    else if (step === 'disks') this.#open.lesson('disks');
    else player.act(step);
  };

  #present(): void {
    const { captions } = this.#run;
    captions.isPresented = true;
    captions.go(Math.max(0, captions.index));
    this.#page.selection = undefined;
    this.#page.requestUpdate();
  }

  hostConnected(): void {
    this.#page.renderRoot.addEventListener('beforetoggle', this.#onToggle, { capture: true });
  }

  /** The menu hides behind a dialog that was opened from it, and closes together with that dialog. */
  readonly #onToggle = (event: Event): void => {
    if (!(event.target as Element).matches('[role=dialog]')) return;
    const opens = (event as ToggleEvent).newState === 'open';
    // Not a menu that the same click opens afterwards.
    const menu = opens ? undefined : this.#find('.choices:popover-open');
    setTimeout(() => {
      const isCovered = Boolean(this.#find('[role=dialog]:popover-open'));
      this.#find('#more-menu')?.classList.toggle('behind', isCovered);
      if (!isCovered) menu?.hidePopover();
    });
  };

  hostUpdated(): void {
    if (this.isSlide || (this.isShown && this.#run.story?.logs && !this.#hasFailed)) void this.fetchSlide();
    this.#slide?.follow(this.isSlide);
    if (!this.isShown) return;
    this.shown.fetch();
    this.choices.set('names', this.#page.names);
  }

  #follow({ violations }: Changes): void {
    this.#slide?.follow(this.isSlide);
    if (this.caption !== this.#caption) this.#page.requestUpdate();
    this.#caption = this.caption;
    this.diagrams.follow();
    if (violations) this.#countProperties();
  }

  #countProperties(): void {
    const all = this.#run.engine?.judges() ?? [];
    const broken = all.filter(({ violations }) => 0 < violations).length;
    if (broken === this.properties.broken && all.length === this.properties.all) return;
    // What the checkers report after a wiped disk does not explain where the value went. The headline does.
    this.shown.call('judges', 0 < broken && this.screen.run.narrator.wipes === undefined);
    this.properties = { all: all.length, broken };
    this.#page.requestUpdate();
  }

  #find(selector: string): HTMLElement | null {
    return this.#page.renderRoot.querySelector(selector);
  }
}
