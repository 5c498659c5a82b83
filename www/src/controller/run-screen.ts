/** The part of the screen that page and figure share: a run's headline, its pace, the marks of its time line, and its store. */
import { FLOWS_FROM } from '../cluster/message-flows.ts';
import type { KvraftRing } from '../cluster/ring.ts';
import { namedIn } from '../narration/violation-text.ts';
import type { Headline, KvraftHeadline } from '../panels/headline.ts';
import '../panels/headline.ts';
import type { KvraftLogs } from '../panels/logs.ts';
import { namesIn, type Pictured } from '../panels/names.ts';
import type { KvraftScrubber } from '../panels/scrubber.ts';
import type { Step } from '../run/step.ts';
import type { Lab } from '../simulation/lab.ts';
import type { Moment } from '../simulation/playback.ts';
import { NO_VALUES } from '../run/values.ts';
import type { ActionRuns } from '../ui/actions.ts';
import { Director } from './director.ts';
import type { Presenter } from './presenter.ts';
import { requestMarks } from './request-marks.ts';
import { inScenario } from './scenario-words.ts';
import { wordsOf, type Situation } from './situation.ts';
import { StoreHost, type StorePlace } from './store-host.ts';
import { stepCaption } from './view-handlers.ts';

export interface ScreenPlace extends StorePlace {
  /** Changes a headline so that it offers only steps that make sense in this place. */
  readonly adapt: (said: Headline) => Headline;
}

/** The real ms for which a new branch is announced while time runs. */
const BRANCH_NEWS = 6000;

export class RunScreen {
  readonly director: Director;
  readonly store: StoreHost;

  readonly #lab: Lab;
  readonly #presenter: Presenter;
  readonly #place: ScreenPlace;
  /** The values of the last frame. */
  #values = NO_VALUES;
  #marked = '';
  /** The run at the last action or jump, and until which real time its new branch is announced. */
  #branched = { branches: 1, acted: 0, timeJumpCount: 0, until: 0 };

  constructor(lab: Lab, presenter: Presenter, place: ScreenPlace) {
    this.#lab = lab;
    this.#presenter = presenter;
    this.#place = place;
    this.director = new Director(lab, presenter.reader);
    this.store = new StoreHost(place, lab, this.director);
  }

  /** The actions on captions. Without captions, and in a dialog, their keys scroll as usual. */
  get captionRuns(): ActionRuns {
    const { captions } = this.#lab;
    if (captions.list.length === 0 || this.#find(':popover-open') !== null) return {};
    return { 'next-caption': () => stepCaption(this.#lab, 1), 'previous-caption': () => stepCaption(this.#lab, -1) };
  }

  /** Executes a step that stays within the run. */
  readonly act = (step: Step): void => {
    const { violation } = this.director;
    if (step === 'moment' && violation !== undefined) this.#lab.travel.toFinding(violation.judge, violation.tick);
    else this.director.act(step);
  };

  /** Call it before each frame is drawn. */
  prepare(moment: Moment): void {
    this.director.follow();
    this.#presenter.reader.read(moment);
    const { values } = this.director;
    // An entry appears in the logs in the same frame as in the picture, while the eye can follow it.
    if (values !== this.#values && this.#lab.playback.speed < FLOWS_FROM) this.#presenter.showLogs();
    if (values !== this.#values && this.director.isPaced) this.store.show();
    const before = this.#values.servers;
    const hasNews = values.servers.some(
      ({ role, commit_index: commit }, i) =>
        role === 'leader' && (role !== before[i]?.role || commit !== before[i].commit_index),
    );
    this.#values = values;
    // So does the headline of a commit or a won election, even if a busy machine updates other texts seldom.
    if (hasNews && this.director.isPaced) this.#presenter.refreshNow();
  }

  /** Updates the texts, and returns the sentence for screen readers. */
  readonly tell = (moment: Moment): string => {
    const lab = this.#lab;
    const situation = this.director.tell(moment);
    const { violation } = this.director;
    const { name, why, next } = situation;
    const words = wordsOf(situation, lab.t);
    const isAlarm = violation !== undefined;
    const usual = this.#presenter.level === 'expert' && !isAlarm ? this.#presenter.told() : words.more;
    const more = this.#aboutAction() ?? usual;
    const told = inScenario({ title: words.title, more, isAlarm, why, next }, lab, violation?.tick);
    const said = this.#place.adapt({
      ...told,
      more: this.#presenter.stepped() ?? this.#aboutBranch(moment) ?? told.more,
    });
    const names = said.isTold === true ? this.#namesOf(said) : undefined;
    this.say({ ...said, names });
    const logs = this.#find<KvraftLogs>('kvraft-logs');
    if (logs !== null)
      logs.named = names && [...names.title, ...names.more].flatMap(({ named }) => named.indexes ?? []);
    this.#mark(situation);
    const ring = this.#find<KvraftRing>('kvraft-ring');
    if (ring !== null)
      Object.assign(ring, {
        hints: name === 'turn',
        accused: this.director.hasWipes ? [] : namedIn(violation),
      });
    return `${said.title} ${said.more}`;
  };

  say(said: Headline): void {
    const headline = this.#find<KvraftHeadline>('kvraft-headline');
    if (headline !== null) headline.said = said;
  }

  #namesOf({ title, more, isAlarm }: Headline): Headline['names'] {
    const { view, engine } = this.#lab;
    const pictured: Pictured = {
      servers: view.servers,
      newest: this.#values.window,
      read: (from, to) => engine?.logs(from, to),
    };
    // The title of a broken promise keeps its one colour.
    return { title: isAlarm ? [] : namesIn(title, pictured), more: namesIn(more, pictured) };
  }

  /** The reason why the latest action has had no effect, if it has not. */
  #aboutAction(): string | undefined {
    const { pending, isRefused } = this.director;
    const step = pending.at(-1);
    const say = this.#lab.t;
    if (step === undefined) return isRefused ? say('calm.refused') : undefined;
    return say(`calm.waits.${step.startsWith('write') ? 'write' : step.startsWith('cut') ? 'cut' : 'crash'}`);
  }

  /** Announces a branch that the reader's latest action has begun. */
  #aboutBranch({ realTime, playing }: Moment): string | undefined {
    const { travel, acted, timeJumpCount, t } = this.#lab;
    const before = this.#branched;
    const isNew = before.branches < travel.branches && before.acted < acted;
    if (isNew || before.acted !== acted || before.timeJumpCount !== timeJumpCount) {
      this.#branched = { branches: travel.branches, acted, timeJumpCount, until: isNew ? realTime + BRANCH_NEWS : 0 };
    }
    const { until } = this.#branched;
    return 0 < until && (!playing || realTime < until) ? t('calm.branch') : undefined;
  }

  /** Gives the time line its words, and the marks of requests. */
  #mark(situation: Situation): void {
    const lab = this.#lab;
    const scrubber = this.#find<KvraftScrubber>('kvraft-scrubber:defined');
    const marked = `${lab.timeJumpCount} ${lab.view.clientVersion} ${situation.name}`;
    if (scrubber === null || (scrubber.wordOf !== undefined && marked === this.#marked)) return;
    this.#marked = marked;
    scrubber.wordOf ??= (kind) => lab.t(`word.${kind}`);
    const requests = requestMarks(lab, situation);
    if (0 < requests.length + scrubber.requests.length) scrubber.requests = requests;
  }

  #find<E extends Element>(selector: string): E | null {
    return this.#place.root().querySelector<E>(selector);
  }
}
