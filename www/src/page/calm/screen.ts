/** Connects the calm screen with the page: passes each frame to its views, and executes its steps. */
import type { ReactiveController } from 'lit';
import type { Presenter } from '../../controller/presenter.ts';
import type { Step } from '../../run/step.ts';
import type { Lab } from '../../simulation/lab.ts';
import type { Moment } from '../../simulation/playback.ts';
import type { ActionRuns } from '../../ui/actions.ts';
import type { PageState } from '../page-state.ts';
import type { ScenarioSlide } from '../scenario-slide.ts';
import { DiagramChoices } from './diagram-choices.ts';
import type { KvraftSoFar } from '../../panels/so-far.ts';
import type { Director } from '../../controller/director.ts';
import { RunScreen } from '../../controller/run-screen.ts';
import { SimulatedPanels } from './shown-panels.ts';
import { linesOf } from '../../player/steps.ts';
import type { StoreHost } from '../../controller/store-host.ts';
import type { Headline } from '../../panels/headline.ts';
import { ViewChoices } from './view-choices.ts';

/** The bug that is offered to a reader who could not break the correct cluster. */
const FIRST_BUG = 'vote-twice';
/** The lessons that next steps lead to. */
const LESSONS = { learn: 'one-server', disks: 'disks' };

/** What a next step may open in place of the screen, or above it. */
interface Openers {
  readonly beside: (bug: string) => void;
  readonly lesson: (id: string) => void;
}

export class CalmScreen implements ReactiveController {
  readonly choices: ViewChoices;
  readonly shown: SimulatedPanels;
  readonly director: Director;
  readonly store: StoreHost;
  readonly diagrams: DiagramChoices;
  /** The number of judges, and of those that report a violation. */
  promises = { all: 0, broken: 0 };

  readonly #page: PageState;
  readonly #lab: Lab;
  readonly #presenter: Presenter;
  readonly #run: RunScreen;
  readonly #open: Openers;
  /** The console's latest line at the last update. */
  #answer: unknown;
  #judged = '';
  #caption: number | undefined;
  #arrangement = '';
  #slide: ScenarioSlide | undefined;
  #fetched: Promise<void> | undefined;

  constructor(page: PageState, lab: Lab, presenter: Presenter, open: Openers) {
    this.#page = page;
    this.#lab = lab;
    this.#presenter = presenter;
    this.#open = open;
    this.choices = new ViewChoices(() => page.requestUpdate());
    this.shown = new SimulatedPanels(page, this.choices, this.refill);
    this.shown.onreveal = this.takeOver;
    this.diagrams = new DiagramChoices(page, this.choices);
    this.#run = new RunScreen(lab, presenter, {
      root: () => page.renderRoot,
      challenge: () => (page.guide?.kind === 'challenge' ? page.guide : undefined),
      adapt: (said) => this.#adapt(said),
    });
    this.director = this.#run.director;
    this.store = this.#run.store;
    page.addController(this);
    page.names = this.choices.has('names');
  }

  /** Lessons have an arrangement of their own. */
  get isShown(): boolean {
    return this.#page.guide?.kind !== 'lesson';
  }

  /** Whether a scenario is shown one step at a time. */
  get isSlide(): boolean {
    const { captions, load } = this.#lab;
    return captions.isPresented && 0 < captions.list.length && load.kind !== 'failed' && !this.#page.own;
  }

  /** Undefined unless a scenario is shown that way, and the code for it has arrived. */
  get slide(): ScenarioSlide | undefined {
    return this.isSlide ? this.#slide : undefined;
  }

  /** Fetches that code. Without it, scenarios play in the whole page. */
  fetchSlide(): Promise<void> {
    return (this.#fetched ??= import('../scenario-slide.ts')
      .then(({ ScenarioSlide }) => void (this.#slide = new ScenarioSlide(this.#page, this.#lab, this)))
      .catch(this.takeOver)
      .then(() => {
        if (this.#slide === undefined) this.#fetched = undefined;
        this.#page.requestUpdate();
      }));
  }

  /** Shows the whole page at this moment. */
  readonly takeOver = (): void => {
    this.#lab.captions.isPresented = false;
    this.#page.requestUpdate();
  };

  /** Whether a step may be offered. In a challenge, a step that chooses its servers or its value could be the solution. */
  allows(step: Step): boolean {
    const { guide } = this.#page;
    return guide?.kind !== 'challenge' || (step === 'repair' && linesOf(step, this.#lab)?.every(guide.allows) === true);
  }

  #adapt(said: Headline): Headline {
    const { guide } = this.#page;
    if (guide?.kind === 'challenge' && guide.attempt?.verdict === 'solved') {
      return { title: this.#lab.t('calm.solved'), more: said.title, why: said.why, explained: said.title };
    }
    if (this.isSlide) return { ...said, scenario: undefined, next: undefined };
    if (said.scenario?.ways !== undefined && said.next !== 'beside' && said.next !== 'scenarios')
      return { ...said, next: 'present' };
    return said.next === 'diagram' && this.shown.has('space-time') ? { ...said, next: 'bug' } : said;
  }

  /** Whether the reader has opened nothing besides what a first visit shows. */
  get isBare(): boolean {
    return this.isShown && this.choices.toString() === '';
  }

  /** The number of the caption that the address names: the current one while the scenario is paused before its end. */
  get caption(): number | undefined {
    const { captions, playback, view, story, origin } = this.#lab;
    const hasAddress = origin.kind === 'file' && (origin.id ?? origin.link) !== undefined;
    const isInside = this.isSlide || captions.isChosen || (0 < view.now && view.now < (story?.until ?? 0));
    return hasAddress && isInside && !playback.playing && 0 <= captions.index ? captions.index + 1 : undefined;
  }

  get captionRuns(): ActionRuns {
    return this.#run.captionRuns;
  }

  /** Fills panels whose code has just arrived. */
  readonly refill = (): void => {
    this.#presenter.refill();
    this.#page.requestUpdate();
  };

  readonly act = (step: Step): void => {
    if (step === 'skip') this.director.skip();
    else if (step === 'present') this.#present();
    else if (step === 'scenarios') this.#find<HTMLElement>('#stories')?.showPopover();
    else if (step === 'diagram') this.#page.choose('space-time');
    else if (step === 'bug' || step === 'beside') this.#open.beside(this.#lab.bugs[0] ?? FIRST_BUG);
    else if (step === 'learn' || step === 'disks') this.#open.lesson(LESSONS[step]);
    else this.#run.act(step);
  };

  #present(): void {
    const { captions } = this.#lab;
    captions.isPresented = true;
    captions.go(Math.max(0, captions.index));
    this.#page.selection = undefined;
    this.#page.requestUpdate();
  }

  hostConnected(): void {
    this.#page.renderRoot.addEventListener('beforetoggle', this.#onToggle, { capture: true });
  }

  /** The menu closes together with a dialog that was opened from it. */
  readonly #onToggle = (event: Event): void => {
    const isDialog = (event.target as Element).matches('[role=dialog]');
    if (!isDialog || (event as ToggleEvent).newState !== 'closed') return;
    // Not a menu that the same click opens afterwards.
    const menu = this.#find<HTMLElement>('.choices:popover-open');
    setTimeout(() => this.#find('[role=dialog]:popover-open') ?? menu?.hidePopover());
  };

  hostUpdate(): void {
    this.shown.hasStore = 0 < this.#lab.start.clients;
    // A command from a menu or the search may have an answer that only the console shows.
    const answer = this.#lab.transcript.entries.at(-1);
    if (answer !== this.#answer && (answer?.kind === 'error' || answer?.kind === 'help')) this.shown.call('console');
    this.#answer = answer;
  }

  hostUpdated(): void {
    const { isShown, shown } = this;
    const { names } = this.#page;
    this.#lab.playback.pacer = isShown ? this.director.span : undefined;
    this.#presenter.narrator = isShown ? this.#tell : undefined;
    this.#presenter.otherLists = isShown
      ? [this.store.show, () => this.#find<KvraftSoFar>('kvraft-so-far:defined')?.show(this.#lab)]
      : [];
    if (this.isSlide) void this.fetchSlide();
    this.slide?.follow();
    const arrangement = isShown ? `${shown.toString()} ${this.slide !== undefined}` : '';
    // The views of a slide change from step to step.
    if (arrangement !== this.#arrangement || this.isSlide) this.#presenter.refill();
    this.#arrangement = arrangement;
    if (!isShown) return;
    shown.fetch();
    this.choices.set('names', names);
    if (this.#lab.load.kind !== 'ready') this.#run.say({ title: this.#presenter.told(), more: '' });
  }

  /** Call it before each frame is drawn. */
  prepare(moment: Moment): void {
    if (this.isShown) this.#run.prepare(moment);
    else this.director.follow();
  }

  /** Updates the texts, and returns the sentence for screen readers. */
  readonly #tell = (moment: Moment): string => {
    const sentence = this.#run.tell(moment);
    this.slide?.follow();
    if (this.caption !== this.#caption) this.#page.requestUpdate();
    this.#caption = this.caption;
    this.diagrams.follow();
    this.#countPromises();
    return sentence;
  };

  #countPromises(): void {
    const { engine, view, timeJumpCount } = this.#lab;
    const judged = `${timeJumpCount} ${view.violations}`;
    if (engine === undefined || judged === this.#judged) return;
    this.#judged = judged;
    const judges = engine.judges();
    const broken = judges.filter(({ violations }) => 0 < violations).length;
    if (broken === this.promises.broken && judges.length === this.promises.all) return;
    // What the checkers report after a wiped disk does not explain where the value went. The headline does.
    this.shown.call('judges', 0 < broken && !this.director.hasWipes);
    this.promises = { all: judges.length, broken };
    this.#page.requestUpdate();
  }

  #find<E extends Element>(selector: string): E | null {
    return this.#page.renderRoot.querySelector<E>(selector);
  }
}
