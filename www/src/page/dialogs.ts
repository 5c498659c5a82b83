/** The templates of all dialogs, connected with the page's actions. */
import { html, type TemplateResult } from 'lit';
import type { FuturesActions } from '../dialogs/branches.ts';
import type { ContentsActions } from '../dialogs/contents.ts';
import type { ExploreActions } from '../dialogs/explore.ts';
import type { SettingsActions } from '../dialogs/settings.ts';
import type { ShareActions } from '../dialogs/share.ts';
import type { StatisticsActions } from '../dialogs/statistics.ts';
import { isLocal, publicPage } from '../embed/hosted-page.ts';
import { scenarioOf } from '../engine/playable.ts';
import { timeText, type Translate } from '../i18n/translate.ts';
import type { ClusterScreen } from '../screen/cluster-screen.ts';
import { testOf } from '../simulation/origin.ts';
import { pageAddress } from '../simulation/url-options.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import type { BesideHost } from './beside-host.ts';
import type { PageLayout } from './layout/page-layout.ts';
import type { LessonHost } from './lesson-host.ts';
import type { Opener } from './opener.ts';
import type { PageState } from './page-state.ts';
import { forgetAll } from './preferences.ts';

export interface DialogActions {
  readonly learn: ContentsActions;
  readonly share: ShareActions;
  readonly statistics: StatisticsActions;
  readonly futures: FuturesActions;
  readonly settings: SettingsActions;
  readonly explorer: ExploreActions;
  readonly election: ClusterScreen<SimulatedRun>;
  readonly watch: (scenario: string) => void;
}

export interface DialogNeeds {
  readonly page: PageState;
  readonly screen: ClusterScreen<SimulatedRun>;
  readonly opener: Opener;
  readonly lessons: LessonHost;
  readonly beside: BesideHost;
  readonly layout: () => PageLayout;
}

export function dialogActions({ page, screen, opener, lessons, beside, layout }: DialogNeeds): DialogActions {
  const { run } = screen;
  const { narrator } = run;
  const openText = (text: string | Blob, name: string) => opener.open(text, name, false);
  return {
    learn: {
      open: (kind, id, step) => lessons.openAt(kind, id, step),
      breakOn: (bugs) => opener.try('', () => run.open.setBugs(bugs), false),
      beside: (bug) => beside.open(bug),
      openText,
      restart: () => opener.restart({}),
      leave: () => void opener.leaveScenario(),
    },
    share: {
      seen: () => ({ run, page: publicPage(pageAddress()), shows: (panel) => layout().shown.has(panel) }),
      lessonStep: () => lessons.step,
      openText,
      trace: (format) => run.engine?.trace(format) ?? [],
      more: {
        now: () => run.view.now,
        isLocal: () => isLocal(pageAddress()),
        logs: () => (run.story?.logs && run.origin.kind === 'file' ? run.origin.json : undefined),
        test: () => (run.origin.kind === 'file' && testOf(run.origin) && !run.touched ? scenarioOf(run.origin.json) : undefined),
        drawing: () => screen.find('kvraft-ring')?.drawing,
        rows: () => screen.find('kvraft-logs'),
        step: () => page.renderRoot.querySelector<HTMLElement>('[data-testid=slide]'),
        told: () => `${timeText(run.view.now)} · ${narrator.latest()}`,
        play: () => run.playback.play(),
      },
    },
    statistics: { engine: () => run.engine, view: () => run.view },
    futures: {
      read: () => run.engine?.branches() ?? [],
      now: () => run.engine?.now() ?? 0,
      switchTo: (id) => {
        // A branch without actions has the scenario's slides.
        layout().takeOver();
        run.travel.switchTo(id);
      },
      name: (id, name) => run.nameBranch(id, name),
      identity: () => run.identity,
      *compare(one, other) {
        return yield* run.engine?.compare(one, other) ?? [];
      },
      go: (branch, event) => {
        run.travel.switchTo(branch);
        run.travel.toEvent(event);
      },
    },
    settings: {
      apply: (settings, { servers, clients }) =>
        opener.try('', () => run.open.configure(settings, { servers, clients }), false),
      reseed: (seed) => opener.restart({ seed }),
      randomSeed: () => run.open.newSeed().seed,
      forget: forgetAll,
    },
    election: screen,
    watch: (scenario) => void opener.watch(scenario),
    explorer: {
      openText,
      play: () => opener.start(),
      run: () => ({ identity: run.identity, branch: run.travel.branch, engine: run.engine }),
    },
  };
}

/** `onToggle` is called whenever a dialog opens or closes. */
export function dialogs(
  { guide }: PageState,
  run: SimulatedRun,
  act: DialogActions,
  onToggle: (event: Event) => void,
  t: Translate,
): TemplateResult {
  return html`
    <kvraft-learn
      id="learn"
      popover
      role="dialog"
      aria-label=${t('learn.label')}
      .guide=${guide}
      .story=${run.story}
      .bugs=${run.shownBugs}
      .act=${act.learn}
      @beforetoggle=${onToggle}
    ></kvraft-learn>
    <kvraft-share
      id="share"
      popover
      role="dialog"
      aria-label=${t('share.label')}
      .act=${act.share}
      @beforetoggle=${onToggle}
    ></kvraft-share>
    <kvraft-statistics
      id="statistics"
      popover
      role="dialog"
      aria-label=${t('events.statistics')}
      .act=${act.statistics}
      @beforetoggle=${onToggle}
    ></kvraft-statistics>
    <kvraft-futures
      id="futures"
      popover
      role="dialog"
      aria-label=${t('futures.label')}
      .act=${act.futures}
      .current=${run.travel.branch}
      @beforetoggle=${onToggle}
    ></kvraft-futures>
    <kvraft-settings
      id="settings"
      popover
      role="dialog"
      aria-label=${t('settings.label')}
      .settings=${run.settings}
      .size=${run.start}
      .seed=${run.start.seed}
      .story=${run.story !== undefined}
      .act=${act.settings}
      @beforetoggle=${onToggle}
    ></kvraft-settings>
    <kvraft-election
      id="election"
      popover
      role="dialog"
      aria-label=${t('calm.election')}
      .screen=${act.election}
      .watch=${act.watch}
      @beforetoggle=${onToggle}
    ></kvraft-election>
    <kvraft-explorer
      id="explorer"
      popover
      role="dialog"
      aria-label=${t('explore.label')}
      .bugs=${run.faults}
      .inLesson=${guide?.kind === 'lesson'}
      .identity=${run.identity}
      .act=${act.explorer}
      @beforetoggle=${onToggle}
    ></kvraft-explorer>
  `;
}
