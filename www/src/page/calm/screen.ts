/** Connects the calm screen with the page: passes each frame to its views, and executes its steps. */
import type { ReactiveController } from 'lit';
import { FLOWS_FROM } from '../../cluster/message-flows.ts';
import type { KvraftRing } from '../../cluster/ring.ts';
import type { Presenter } from '../../controller/presenter.ts';
import { namedIn } from '../../narration/violation-text.ts';
import type { KvraftScrubber } from '../../panels/scrubber.ts';
import type { Lab } from '../../simulation/lab.ts';
import type { Moment } from '../../simulation/playback.ts';
import { NO_VALUES } from '../../simulation/values.ts';
import type { ActionRuns } from '../../ui/actions.ts';
import type { PageState } from '../page-state.ts';
import { DiagramChoices } from './diagram-choices.ts';
import type { KvraftSoFar } from '../../panels/so-far.ts';
import { Director } from './director.ts';
import type { Headline, KvraftHeadline } from '../../panels/headline.ts';
import '../../panels/headline.ts';
import { requestMarks } from './request-marks.ts';
import { inScenario } from './scenario-words.ts';
import { SimulatedPanels } from './shown-panels.ts';
import { wordsOf, type Situation } from './situation.ts';
import { samplesOf } from '../../cluster/steps.ts';
import { StoreHost } from './store-host.ts';
import { calmTexts, type Step } from '../../i18n/calm-texts.ts';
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
  readonly #open: Openers;
  /** The console's latest line at the last update. */
  #answer: unknown;
  /** The values of the last frame. */
  #values = NO_VALUES;
  #judged = '';
  #marked = '';
  #caption: number | undefined;
  #arrangement = '';
  #selection: PageState['selection'];

  constructor(page: PageState, lab: Lab, presenter: Presenter, open: Openers) {
    this.#page = page;
    this.#lab = lab;
    this.#presenter = presenter;
    this.#open = open;
    this.choices = new ViewChoices(() => page.requestUpdate());
    this.shown = new SimulatedPanels(page, this.choices, this.refill);
    this.diagrams = new DiagramChoices(page, this.choices);
    this.director = new Director(lab, presenter.reader);
    this.store = new StoreHost(page, lab, this.director);
    page.addController(this);
    page.names = this.choices.has('names');
  }

  /** Lessons have an arrangement of their own. */
  get isShown(): boolean {
    return this.#page.guide?.kind !== 'lesson';
  }

  /** Whether a step may be offered; a challenge allows only some. */
  allows(step: Step): boolean {
    const { guide } = this.#page;
    return guide?.kind !== 'challenge' || samplesOf(step, this.#lab).every(guide.allows);
  }

  /** Whether the reader has opened nothing besides what a first visit shows. */
  get isBare(): boolean {
    return this.isShown && this.choices.toString() === '';
  }

  /** The number of the caption that the address names: the current one while the scenario is paused before its end. */
  get caption(): number | undefined {
    const { captions, playback, view, story, origin } = this.#lab;
    const hasAddress = origin.kind === 'file' && (origin.id ?? origin.link) !== undefined;
    const isInside = captions.isChosen || (0 < view.now && view.now < (story?.until ?? 0));
    return hasAddress && isInside && !playback.playing && 0 <= captions.index ? captions.index + 1 : undefined;
  }

  /** The actions on captions. Without captions, and in a dialog, their keys scroll as usual. */
  get captionRuns(): ActionRuns {
    const { captions } = this.#lab;
    if (captions.list.length === 0 || this.#find(':popover-open') !== null) return {};
    return { 'next-caption': () => captions.step(1), 'previous-caption': () => captions.step(-1) };
  }

  /** Fills panels whose code has just arrived. */
  readonly refill = (): void => {
    this.#presenter.refill();
    this.#page.requestUpdate();
  };

  readonly act = (step: Step): void => {
    const { violation } = this.director;
    if (step === 'skip') this.director.skip();
    else if (step === 'scenarios') this.#find<HTMLElement>('#stories')?.showPopover();
    else if (step === 'diagram') this.#page.choose('space-time');
    else if (step === 'bug' || step === 'beside') this.#open.beside(this.#lab.bugs[0] ?? FIRST_BUG);
    else if (step === 'learn' || step === 'disks') this.#open.lesson(LESSONS[step]);
    else if (step === 'moment' && violation !== undefined) this.#lab.travel.toFinding(violation.judge, violation.tick);
    else this.director.act(step);
  };

  hostConnected(): void {
    this.#page.renderRoot.addEventListener('toggle', this.#onToggle, { capture: true });
  }

  /** The menu closes together with a dialog that was opened from it. */
  readonly #onToggle = (event: Event): void => {
    const isDialog = (event.target as Element).matches('[role=dialog]');
    if (isDialog && (event as ToggleEvent).newState === 'closed' && this.#find('[role=dialog]:popover-open') === null) {
      this.#find<HTMLElement>('.choices:popover-open')?.hidePopover();
    }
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
    const { names, selection } = this.#page;
    this.#lab.playback.pacer = isShown ? this.director.span : undefined;
    this.#presenter.narrator = isShown ? this.#tell : undefined;
    this.#presenter.otherLists = isShown ? [this.store.show, () => this.#find<KvraftSoFar>('kvraft-so-far:defined')?.show(this.#lab)] : [];
    const arrangement = isShown ? shown.toString() : '';
    if (arrangement !== this.#arrangement) this.#presenter.refill();
    this.#arrangement = arrangement;
    if (!isShown) return;
    shown.fetch();
    this.choices.set('names', names);
    if (this.#lab.load.kind !== 'ready') this.#say({ title: this.#presenter.told().text, more: '' });
    // On a phone the inspector is below the other panel.
    if (selection !== this.#selection && selection?.kind === 'entry') this.#find('#inspect')?.scrollIntoView({ block: 'nearest' });
    this.#selection = selection;
  }

  /** Call it before each frame is drawn. */
  prepare(moment: Moment): void {
    this.director.follow();
    if (!this.isShown) return;
    this.#presenter.reader.read(moment);
    const { values } = this.director;
    // An entry appears in the logs in the same frame as in the picture, while the eye can follow it.
    if (values !== this.#values && this.#lab.playback.speed < FLOWS_FROM) this.#presenter.showLogs();
    if (values !== this.#values && this.director.isPaced) this.store.show();
    const before = this.#values.servers;
    const hasNews = values.servers.some(({ role, commit_index: commit }, i) => role === 'leader' && (role !== before[i]?.role || commit !== before[i].commit_index));
    this.#values = values;
    // So does the headline of a commit or a won election, even if a busy machine updates other texts seldom.
    if (hasNews && this.director.isPaced) this.#presenter.refreshNow();
  }

  /** Updates the texts, and returns the sentence for screen readers. */
  readonly #tell = (moment: Moment): string => {
    const lab = this.#lab;
    const { director } = this;
    const situation = director.tell(moment);
    const { violation } = director;
    const words = wordsOf(situation, lab.t);
    const isAlarm = violation !== undefined;
    const usual = this.#presenter.level === 'expert' && !isAlarm ? this.#presenter.told().text : words.more;
    const more = this.#aboutAction() ?? usual;
    const next = situation.next === 'diagram' && this.shown.has('space-time') ? 'bug' : situation.next;
    const said = inScenario({ title: words.title, more, isAlarm, why: situation.why, next }, lab, violation?.tick);
    this.#say(said);
    if (this.caption !== this.#caption) this.#page.requestUpdate();
    this.#caption = this.caption;
    this.#mark(situation);
    this.diagrams.follow();
    const ring = this.#find<KvraftRing>('kvraft-ring');
    if (ring !== null) Object.assign(ring, { hints: situation.name === 'turn', accused: namedIn(violation?.facts ?? {}) });
    this.#countPromises();
    return `${said.title} ${said.more}`;
  };

  /** The reason why the latest action has had no effect, if it has not. */
  #aboutAction(): string | undefined {
    const { pending, isRefused } = this.director;
    const step = pending.at(-1);
    const say = calmTexts(this.#lab.t);
    if (step === undefined) return isRefused ? say('calm.refused') : undefined;
    return say(`calm.waits.${step.startsWith('write') ? 'write' : step.startsWith('cut') ? 'cut' : 'crash'}`);
  }

  /** Gives the time line its words, and the marks of requests. */
  #mark(situation: Situation): void {
    const lab = this.#lab;
    const scrubber = this.#find<KvraftScrubber>('kvraft-scrubber:defined');
    const marked = `${lab.timeJumpCount} ${lab.view.clientVersion} ${situation.name}`;
    if (scrubber === null || (scrubber.wordOf !== undefined && marked === this.#marked)) return;
    this.#marked = marked;
    scrubber.wordOf ??= (kind) => calmTexts(lab.t)(`word.${kind}`);
    const requests = requestMarks(lab, situation);
    if (0 < requests.length + scrubber.requests.length) scrubber.requests = requests;
  }

  #countPromises(): void {
    const { engine, view, timeJumpCount } = this.#lab;
    const judged = `${timeJumpCount} ${view.violations}`;
    if (engine === undefined || judged === this.#judged) return;
    this.#judged = judged;
    const judges = engine.judges();
    const broken = judges.filter(({ violations }) => 0 < violations).length;
    if (broken === this.promises.broken && judges.length === this.promises.all) return;
    this.shown.call('judges', 0 < broken);
    this.promises = { all: judges.length, broken };
    this.#page.requestUpdate();
  }

  #say(said: Headline): void {
    const headline = this.#find<KvraftHeadline>('kvraft-headline');
    if (headline !== null) headline.said = said;
  }

  #find<E extends Element>(selector: string): E | null {
    return this.#page.renderRoot.querySelector<E>(selector);
  }
}
