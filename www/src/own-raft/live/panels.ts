/** The panels of a live run. All are those of the laboratory, or of a recorded run. */
import { html, nothing, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { keyed } from 'lit/directives/keyed.js';

import type { Variable } from '../../engine/evidence.ts';
import '../../panels/console.ts';
import '../../panels/logs.ts';
import '../../panels/so-far.ts';
import type { ClusterScreen } from '../../screen/cluster-screen.ts';
import { serverRows } from '../../screen/templates.ts';
import type { PaneParts } from '../../ui/panes.ts';
import type { ShownPanels } from '../../ui/shown-panels.ts';
import '../recorded/diagram.ts';
import { inspector } from '../recorded/facts.ts';
import { judgeList } from '../finding/finding-list.ts';
import '../recorded/lines.ts';
import type { Speech } from '../speech.ts';
import { standing } from '../trace/summary.ts';
import { slowMotionOf } from './failovers.ts';
import { lastStep } from './last-step.ts';
import { sayLive } from '../feed/texts.ts';
import type { LiveRun } from './live-run.ts';
import type { Viewer } from './viewer.ts';
import { SWITCHES } from '../../screen/panels.ts';

export const PANELS = {
  fixed: ['logs', 'step', 'so-far'],
  switches: SWITCHES.filter((panel) => panel !== 'history'),
} as const;
export type Panel = (typeof PANELS)[keyof typeof PANELS][number];

/** What the panels show. */
export interface Panels {
  readonly run: LiveRun;
  readonly controls: ClusterScreen<LiveRun>;
  readonly shown: ShownPanels<Panel>;
  readonly speech: Speech;
  readonly theme: string;
}

export function partsOf(panel: Panel, screen: Panels, showFinding: () => void): PaneParts {
  const { run, controls, speech, shown, theme } = screen;
  const { viewer, playhead, feed, t } = run;
  if (panel === 'console') return { view: html`<kvraft-console .listed=${run.listed}></kvraft-console>` };
  if (viewer === undefined) return { view: nothing };
  const { picture, visit, recording } = viewer;
  const goToWrite = (server: number, variable: Variable, upTo = visit.record): void => {
    const write = upTo < 0 ? undefined : recording.core.lastWrite(upTo, server, variable);
    if (write !== undefined) playhead.goTo(write.record);
  };
  switch (panel) {
    case 'logs': {
      const source = !picture.hasStores ? 'unknown' : picture.hasOwnStores ? 'own' : 'derived';
      const note =
        feed.hasService === true || !picture.hasStores ? sayLive(speech)(`live.stores.${source}`) : undefined;
      return {
        view: html`${serverRows(controls.player, { parts: picture.hasStores ? ['log', 'stores'] : ['log'] })}
          ${note && html`<p class="muted stores-note">${note}</p>`}`,
      };
    }
    case 'step':
      return stepPane(viewer, run, (server, variable) => goToWrite(server, variable, viewer.step.record - 1));
    case 'so-far':
      return { view: html`<kvraft-so-far></kvraft-so-far>`, beside: promises(viewer, screen) };
    case 'inspect': {
      const inspect = (server: number): void => {
        visit.server = server;
        shown.open('inspect');
      };
      const facts = picture.moment && inspector({ visit, speech, moment: picture.moment, goToWrite, inspect });
      return {
        view: html`<div class="scroll" tabindex="0" role="group" aria-label=${t('tab.inspect')}>${facts}</div>`,
      };
    }
    case 'judges':
      return { view: judgeList({ visit, speech, choose: showFinding }) };
    case 'space-time':
      return {
        beside: html`<span class="about">${speech.say('diagram.order')}</span>`,
        view: keyed(
          viewer,
          html`<kvraft-recorded-diagram .recording=${recording} .order=${visit.order} .speech=${speech} .theme=${theme} .modest=${true}></kvraft-recorded-diagram>`,
        ),
      };
    case 'events': {
      const open = (_: string, record = visit.record): void => {
        playhead.goTo(record);
        shown.open('step');
      };
      const lines = html`<kvraft-recorded-lines .recording=${recording} .speech=${speech} .record=${visit.record} .last=${recording.last} .open=${open}
        .isMoving=${playhead.playback.playing || controls.player.isDragged}></kvraft-recorded-lines>`;
      return { view: keyed(viewer, lines) };
    }
    default:
      return panel satisfies never;
  }
}

function stepPane(viewer: Viewer, { speech, playhead }: LiveRun, pick: Parameters<typeof lastStep>[2]): PaneParts {
  const say = sayLive(speech);
  const { step, hasStep, recording } = viewer;
  const button = (way: 1 | -1, name: 'earlier' | 'later'): TemplateResult => {
    const go = (): void => {
      const record = viewer.stepBeside(way);
      if (record === undefined) playhead.playback.pause();
      else playhead.goTo(record);
    };
    return html`<button class="plain ${name}" data-testid="live-${name}" @click=${go}>${say(`live.step.${name}`)}</button>`;
  };
  return {
    beside: [button(-1, 'earlier'), button(1, 'later')],
    view: guard([viewer, hasStep && step.record, speech, recording.sources], () =>
      hasStep ? lastStep(step, speech, pick) : html`<p class="muted none">${say('live.step.none')}</p>`,
    ),
  };
}

/** Whether the checked promises hold. Their number grows with the run, so only the judges' panel lists them. */
function promises({ recording }: Viewer, { speech, shown }: Panels): TemplateResult {
  const say = sayLive(speech);
  const broken = standing(recording.run.promises, 'broken').length;
  const all = broken + standing(recording.run.promises, 'holds').length;
  return html`<button class="plain promises ${broken === 0 ? '' : 'alarm'}" data-testid="promises" aria-expanded=${shown.has('judges')} ?hidden=${all === 0}
    @click=${() => shown.toggle('judges')}>${broken === 0 ? say('live.promises') : say('live.promises.broken', { broken })}</button>`;
}

/** The headline's next step for real servers: the latest failover that has begun at the picture's time. */
export function failoverButton({ viewer, playhead, speech }: LiveRun): TemplateResult {
  const failover = viewer?.failovers.all.filter(({ from }) => Math.floor(from) <= playhead.now).at(-1);
  if (viewer === undefined || failover === undefined) return html``;
  return html`<button class="exit primary" data-testid="live-failover" @click=${() => playhead.replay(failover.from, slowMotionOf(failover, viewer.recording))}>${sayLive(speech)('live.failover.replay')}</button>`;
}
