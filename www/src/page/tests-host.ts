/** Shows the table of the lab's tests in place of the simulator, and the strip above the run of a test. Fetched for either. */
import { css, html, nothing, type TemplateResult } from 'lit';

import type { Course, LabResult, TestChoice } from '../engine/course.ts';
import { toLabError } from '../engine/errors.ts';
import { fetchCourse } from '../engine/playable.ts';
import { withBugs } from '../engine/settings.ts';
import { loadLanguage } from '../i18n/translate.ts';
import { blockOf, choiceIn, fragmentOf, isBug, type ReadChoice } from '../lab-tests/choice.ts';
import { complaintStyles } from '../lab-tests/complaint.ts';
import { runStrip, runStripStyles, type StripActions } from '../lab-tests/run-strip.ts';
import { KvraftLabTests, type TableHost } from '../lab-tests/table.ts';
import { sayIn } from '../lab-tests/texts.ts';
import { fetchLessons, inLanguage, type LessonEntry } from '../lessons/lesson-list.ts';
import { linkTo } from '../lessons/lesson-offers.ts';
import { storyId } from '../simulation/bug-catalog.ts';
import { GROUPS, type BugId, type Group } from '../simulation/bug-groups.ts';
import { testOf } from '../simulation/origin.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import { pageAddress } from '../simulation/url-options.ts';
import { copyText } from '../ui/copy.ts';
import { TESTS } from '../ui/room-address.ts';
import { signal } from '../ui/view-events.ts';
import { CoveringScreen } from './covering-screen.ts';
import type { HeaderActions } from './header.ts';
import type { LessonHost } from './lesson-host.ts';
import type { Opener } from './opener.ts';
import type { PageState } from './page-state.ts';
import { amendEntry, historyEntry } from './screen-history.ts';

/** The lesson about the bugs of each group. */
const LESSONS: Readonly<Record<Group, string>> = {
  elections: 'elections',
  replication: 'log-repair',
  snapshots: 'snapshots',
  membership: 'membership',
  reads: 'reads',
  clients: 'clients',
  disks: 'disks',
};

const styles = css`
  .copied {
    min-width: 0;
    color: var(--muted);
    overflow-wrap: anywhere;
    white-space: pre-wrap;
  }
  @container (max-width: 599px) {
    .bar > .as-block {
      display: none;
    }
  }
`;

export interface TestsNeeds {
  readonly page: PageState;
  readonly run: SimulatedRun;
  readonly opener: Opener;
  readonly lessons: LessonHost;
  readonly uncover: () => void;
}

export class TestsHost {
  readonly #needs: TestsNeeds;
  readonly #screen: CoveringScreen;
  #read: ReadChoice = choiceIn(TESTS);
  /** It stays while a run is shown, with its results. */
  #table: KvraftLabTests | undefined;
  #course: Course | undefined;
  #lessons: readonly LessonEntry[] = [];
  /** What the page says after a copy. */
  #copied = '';

  constructor(needs: TestsNeeds) {
    const { page, run, uncover } = (this.#needs = needs);
    const sheets = [styles, runStripStyles, complaintStyles].flatMap(({ styleSheet }) => styleSheet ?? []);
    page.shadowRoot?.adoptedStyleSheets.push(...sheets);
    this.#screen = new CoveringScreen(page, run, uncover, {
      kind: 'tests',
      follow: (hash) => void this.#show(choiceIn(hash)),
    });
    this.#screen.follow();
    void this.#load();
  }

  open(hash: string): void {
    this.#screen.open(hash, this.#needs.page.cover === 'tests');
    void this.#show(choiceIn(hash));
  }

  leave(): void {
    this.#screen.leave();
  }

  async #load(): Promise<void> {
    const { page } = this.#needs;
    try {
      [this.#course] = await Promise.all([fetchCourse(), loadLanguage(page.language)]);
    } catch (error) {
      page.trouble = { name: sayIn(page)('title'), error: toLabError(error) };
    }
    page.requestUpdate();
  }

  async #show(read: ReadChoice): Promise<void> {
    const { page } = this.#needs;
    [this.#read, this.#copied] = [read, ''];
    await this.#load();
    await page.updateComplete;
    await this.#table?.takeFocus();
    // Without the list, the table has no links to lessons.
    if (this.#lessons.length === 0) this.#lessons = await fetchLessons().catch(() => []);
    this.#table?.requestUpdate();
  }

  #hostOf(course: Course): TableHost {
    const { page, opener } = this.#needs;
    return {
      course,
      choose: (read) => {
        [this.#read, this.#copied] = [read, ''];
        this.#screen.open(fragmentOf(read.choice), true);
      },
      watch: (test, result) => this.#watch(test, result),
      watchBug: (bug) => opener.openScenario(storyId(bug), true),
      lesson: (bug) => {
        const group = (Object.keys(GROUPS) as Group[]).find((each) => GROUPS[each].some((id) => id === bug));
        const lesson = this.#lessons.find(({ id }) => group !== undefined && id === LESSONS[group]);
        if (lesson === undefined) return nothing;
        const text = sayIn(page)('lesson', { name: inLanguage(lesson.title, page.language) });
        const open = (): void => void this.#needs.lessons.open('lesson', lesson.id, true);
        return linkTo({ kind: 'lesson', id: lesson.id }, text, { open });
      },
    };
  }

  async #watch({ test, seed, bugs }: TestChoice, result: LabResult): Promise<void> {
    const { page, run, opener } = this.#needs;
    const wanted = { servers: 5, clients: 2, test, seed, settings: withBugs({}, bugs) };
    if ((await opener.try(test, () => opener.openWanted(wanted))) !== undefined) return;
    const call = result.complaint?.call ?? result.violated_call;
    if (call !== undefined) run.key = run.engine?.operation(call.client, call.number)?.request?.key;
    await page.updateComplete;
    if (historyEntry().screen !== undefined) amendEntry({ left: 'tests' });
    scrollTo(0, 0);
    page.renderRoot.querySelector<HTMLElement>('.test-strip button')?.focus();
  }

  bar(act: HeaderActions): TemplateResult {
    const { page } = this.#needs;
    const [say, { choice }] = [sayIn(page), this.#read];
    const copy = (text: string) => async (): Promise<void> => {
      // If copying fails, the text is shown so that it can be copied by hand.
      this.#copied = (await copyText(text)) ? say('shared') : text;
      page.requestUpdate();
    };
    const middle = html`<h1>${say('title')}</h1>
      <span class="copied" role="status">${this.#copied}</span>
      <button class="plain" data-testid="tests-link" @click=${copy(pageAddress() + fragmentOf(choice))}>${say('share')}</button>
      <button class="plain as-block" data-testid="tests-block" @click=${copy(blockOf(choice))}>${say('share.block')}</button>`;
    return this.#screen.bar(say('back'), middle, act);
  }

  render(): unknown {
    const { page, run } = this.#needs;
    if (this.#course === undefined)
      return page.trouble ? nothing : html`<p class="muted" role="status">${run.t('load.part')}</p>`;
    this.#table ??= Object.assign(new KvraftLabTests(), { host: this.#hostOf(this.#course), role: 'main' });
    return Object.assign(this.#table, { read: this.#read });
  }

  /** `names` are those of the run's bugs. */
  strip(names: readonly string[]): TemplateResult | undefined {
    const { page, run } = this.#needs;
    const test = testOf(run.origin);
    if (test === undefined || this.#course === undefined) return undefined;
    const bugs: readonly BugId[] = test.bugs.filter(isBug);
    const tests = this.#course.rows.find(({ id }) => id === test.test)?.part ?? 'kv';
    const table = fragmentOf({ tests, bugs, seed: test.seed, row: test.test });
    const act: StripActions = {
      back: () => (historyEntry().left === 'tests' ? history.back() : this.open(table)),
      go: (tick, violation) => {
        if (violation === undefined) void run.travel.reach(tick);
        else run.travel.toFinding(violation.judge, tick);
        // Entries that lie far apart are drawn as a bar, without their commands.
        page.selection = violation?.index === undefined ? undefined : { kind: 'entry', index: violation.index };
      },
      follow: (call) => signal(page, 'lab-follow', call),
    };
    return runStrip(run.touched ? undefined : this.#course.play(test).result, names, act, run.t);
  }
}
