/** The actions behind the page's buttons, keys and palette. */
import type { LitElement } from 'lit';
import { ACTIONS, type ActionId } from '../player/actions.ts';
import type { PaletteHost } from '../dialogs/command-palette.ts';
import { PRESETS, chosenAfter } from '../engine/settings.ts';
import type { Language } from '../i18n/language.ts';
import { loadLanguage } from '../i18n/translate.ts';
import { fetchNotation, type Level } from '../narration/event-text.ts';
import type { KvraftSearch, SearchHost } from '../panels/event-search.ts';
import type { JudgeActions } from '../panels/judges.ts';
import type { ClusterScreen } from '../screen/cluster-screen.ts';
import { remember } from '../storage/keeper.ts';
import type { KvraftConsole } from '../panels/console.ts';
import { runTyped } from '../player/console.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import type { Theme } from '../simulation/url-options.ts';
import { TESTS } from '../ui/room-address.ts';
import type { DialogHost } from './dialog-host.ts';
import type { HeaderActions } from './header.ts';
import type { LessonHost } from './lesson-host.ts';
import { canWorkOffline, saveForOffline } from './offline.ts';
import type { Opener } from './opener.ts';
import type { PageState } from './page-state.ts';

export class PageActions {
  readonly #page: PageState;
  readonly #run: SimulatedRun;
  readonly #screen: ClusterScreen<SimulatedRun>;
  readonly #opener: Opener;
  readonly #dialogs: DialogHost;
  readonly #lessons: LessonHost;

  constructor(page: PageState, screen: ClusterScreen<SimulatedRun>, opener: Opener, dialogs: DialogHost, lessons: LessonHost) {
    const { run } = screen;
    const { narrator } = run;
    this.#page = page;
    this.#run = run;
    this.#screen = screen;
    this.#opener = opener;
    this.#dialogs = dialogs;
    this.#lessons = lessons;
    screen.ownActions = {
      ...screen.ownActions,
      reset: () => opener.restart({}),
      'new-seed': () => opener.withCore(() => opener.restart(run.open.newSeed())),
      palette: () => void dialogs.showPalette(run.t('palette.label')),
      names: () => (page.names = !page.names),
      search: () => void this.search(),
      console: () => void this.#openConsole(),
      help: () => void dialogs.showHelp(page.shownActions()),
      print: () => window.print(),
      follow: () => void page.followWrite(),
      figure: () => void page.makeFigure(),
      build: () => void page.openBuild(),
      'own-raft': () => void page.openOwnRaft(),
      'lab-tests': () => void page.openTests(),
      level: () => this.speakTo(narrator.level === 'expert' ? 'newcomer' : 'expert'),
    };
  }

  /** Runs an action for its key, its button or its palette entry. One on the run waits for the core. */
  readonly run = (id: ActionId, way: 1 | -1 = 1): void => {
    const effect = (): void => void this.#screen.actions[id]?.(way);
    if ('on' in ACTIONS[id]) this.#opener.withCore(effect);
    else effect();
  };

  readonly dismissNotice = (): void => {
    this.#page.problems = [];
    this.#page.trouble = undefined;
  };

  readonly mendBugs = (): void => this.#setBugs([]);

  #setBugs(bugs: readonly string[]): void {
    void this.#opener.try('', () => this.#run.open.setBugs(bugs), false);
  }

  /** Sets the audience of the narrator. */
  speakTo(level: Level): void {
    this.#screen.run.narrator.level = level;
    remember('level', level);
    this.#screen.refill();
    if (level === 'expert') void fetchNotation().then(() => this.#screen.refill());
  }

  async switchLanguage(next: Language = this.#page.language === 'en' ? 'zh-CN' : 'en'): Promise<void> {
    await loadLanguage(next);
    this.#page.language = next;
    remember('lang', next);
  }

  switchTheme(theme: Theme = nextTheme(this.#page.theme)): void {
    this.#page.theme = theme;
    remember('theme', theme);
  }

  showAllEvents(all: boolean): void {
    this.#page.allEvents = all;
    this.#screen.run.narrator.hasAllEvents = all;
  }

  /** Opens or closes the search in events; its code is fetched on first use. */
  async search(opens = true): Promise<void> {
    const page = this.#page;
    page.searching = opens;
    if (!opens) {
      await page.updateComplete;
      page.renderRoot.querySelector<HTMLElement>('.find')?.focus();
      return;
    }
    page.choose('events');
    await this.#dialogs.lateFields.open('kvraft-search', this.#run.t('events.search'), async (ahead) => {
      await import('../panels/event-search.ts');
      await page.updateComplete;
      const search = page.renderRoot.querySelector<KvraftSearch & LitElement>('kvraft-search');
      await search?.updateComplete;
      search?.focus(ahead);
    });
  }

  /** Its code may still be on its way. What is typed meanwhile goes into it. */
  async #openConsole(): Promise<void> {
    const page = this.#page;
    page.choose('console');
    await this.#dialogs.lateFields.open('kvraft-console', this.#run.t('tab.console'), async (ahead) => {
      // An import takes a task even if its code is there, and meanwhile keys would go to the page.
      if (ahead !== undefined) await Promise.all([loadLanguage(page.language), import('./panels.ts')]);
      await page.updateComplete;
      const field = page.renderRoot.querySelector<KvraftConsole>('kvraft-console');
      await field?.updateComplete;
      const { text = '', entered = false } = ahead?.() ?? {};
      if (entered) void runTyped(this.#screen.run, text);
      if (entered || text === '') field?.focus();
      else field?.offer(text);
    });
  }

  readonly searchHost: SearchHost = {
    engine: () => this.#run.engine,
    cast: () => ({ ...this.#run.start, servers: this.#run.view.servers.length }),
    here: () => this.#run.view.eventCount,
    showAll: () => this.showAllEvents(true),
    close: () => void this.search(false),
  };

  readonly judges: JudgeActions = {
    go: ({ judge, tick }) => this.#run.travel.toFinding(judge, tick),
    shrink: () => void this.#dialogs.shrinkRun(),
    share: () => void this.#dialogs.open('share'),
  };

  readonly header: HeaderActions = {
    language: () => void this.switchLanguage(),
    theme: () => this.switchTheme(),
    saveOffline: canWorkOffline() ? () => void this.#saveOffline() : undefined,
    run: this.run,
  };

  async #saveOffline(): Promise<void> {
    this.#page.note = 'note.saving';
    this.#page.note = (await saveForOffline()) ? 'note.saved' : 'note.not-saved';
  }

  readonly palette: PaletteHost = {
    read: () => ({
      view: this.#run.view,
      playing: this.#run.playback.playing,
      branches: this.#run.travel.branches,
      bookmarks: this.#run.bookmarks.list,
      bugs: this.#run.shownBugs,
      language: this.#page.language,
      isCovered: this.#page.isCovered || this.#page.guide?.kind === 'lesson',
    }),
    engine: () => this.#run.engine,
    parse: (line) => this.#run.open.core.withIds(line, this.#run.story?.names ?? []),
    run: this.run,
    forget: (tick) => {
      this.#run.bookmarks.remove(tick);
      this.#page.requestUpdate();
    },
    sheet: (name, field) => void this.#dialogs.open(name, field),
    view: (panel) => this.#page.choose(panel),
    story: (id, step) => void this.#lessons.openAt('scenario', id, step, true),
    guide: (kind, id, step) => void this.#lessons.openAt(kind, id, step, true),
    tests: (row) => void this.#page.openTests(`${TESTS}&row=${row}`),
    bugs: (bugs) => this.#setBugs(bugs),
    preset: (preset) => {
      const { settings } = this.#run;
      void this.#opener.try(preset, () => this.#run.open.configure(chosenAfter(settings, PRESETS[preset])));
    },
    theme: (theme) => this.switchTheme(theme),
    language: (language) => void this.switchLanguage(language),
    servers: (servers) => this.#opener.restart({ servers }),
  };
}

function nextTheme(theme: Theme): Theme {
  const order: readonly Theme[] = ['auto', 'light', 'dark'];
  return order[(order.indexOf(theme) + 1) % order.length] ?? 'auto';
}
