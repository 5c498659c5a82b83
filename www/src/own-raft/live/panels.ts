/** The panels of a live run. All are those of the laboratory, or of a recorded run. */
import { html, nothing, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { keyed } from 'lit/directives/keyed.js';

import type { Variable } from '../../engine/evidence.ts';
import '../../panels/console.ts';
import '../../panels/logs.ts';
import '../../panels/so-far.ts';
import type { KvraftSoFar } from '../../panels/so-far.ts';
import '../../panels/stores.ts';
import type { PaneParts } from '../../ui/panes.ts';
import type { ShownPanels } from '../../ui/shown-panels.ts';
import '../recorded/diagram.ts';
import type { KvraftRecordedDiagram } from '../recorded/diagram.ts';
import { inspector } from '../recorded/facts.ts';
import { judgeList } from '../finding/finding-list.ts';
import '../recorded/lines.ts';
import { plain, type Speech } from '../speech.ts';
import { standing } from '../trace/summary.ts';
import type { Actor } from './actor.ts';
import { slowMotionOf } from './failovers.ts';
import type { Feed } from '../feed/feed.ts';
import { captionAt, marksUpTo } from './headline.ts';
import { lastStep } from './last-step.ts';
import type { Player } from '../feed/playhead.ts';
import { sayLive } from '../feed/texts.ts';
import type { Viewer } from './viewer.ts';

export const PANELS = {
  fixed: ['stores', 'logs', 'step', 'so-far'],
  switches: ['inspect', 'space-time', 'events', 'console', 'judges'],
} as const;
export type Panel = (typeof PANELS)[keyof typeof PANELS][number];

/** What the panels show. */
export interface Panels {
  readonly feed: Feed;
  readonly player: Player;
  readonly actor: Actor;
  readonly shown: ShownPanels<Panel>;
  readonly speech: Speech;
  readonly theme: string;
  readonly viewer: Viewer | undefined;
  readonly isDragged: boolean;
  /** Chooses the key that the servers show. */
  readonly choose: (key: string) => void;
}

export function partsOf(panel: Panel, screen: Panels, showFinding: () => void): PaneParts {
  const { viewer, speech, actor, player, shown, feed, theme } = screen;
  const { t } = speech;
  if (panel === 'console') {
    const complete = (line: string): readonly string[] => feed.steering?.complete(line) ?? [];
    return {
      view: html`<kvraft-console .entries=${actor.transcript.entries} .listed=${actor.listed} .complete=${guard([feed], () => complete)}></kvraft-console>`,
    };
  }
  if (viewer === undefined) return { view: nothing };
  const { picture, visit, recording } = viewer;
  const goToWrite = (server: number, variable: Variable, upTo = visit.record): void => {
    const write = upTo < 0 ? undefined : recording.core.lastWrite(upTo, server, variable);
    if (write !== undefined) player.goTo(write.record);
  };
  switch (panel) {
    case 'logs':
      return { view: logs(viewer, screen) };
    case 'step':
      return stepPane(viewer, screen, (server, variable) => goToWrite(server, variable, viewer.step.record - 1));
    case 'so-far':
      return { view: html`<kvraft-so-far></kvraft-so-far>`, beside: promises(viewer, screen) };
    case 'stores':
      return {
        view: picture.hasStores
          ? html`<kvraft-stores .servers=${picture.values.servers} .view=${picture.view} .key=${actor.key} .choose=${screen.choose}></kvraft-stores>
              ${feed.hasService === true ? html`<p class="muted none">${sayLive(speech)(picture.hasOwnStores ? 'live.stores.own' : 'live.stores.derived')}</p>` : nothing}`
          : html`<p class="muted none">${sayLive(speech)('live.stores.unknown')}</p>`,
      };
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
        player.goTo(record);
        shown.open('step');
      };
      const lines = html`<kvraft-recorded-lines .recording=${recording} .speech=${speech} .record=${visit.record} .last=${recording.last} .open=${open}
        .isMoving=${player.playback.playing || screen.isDragged}></kvraft-recorded-lines>`;
      return { view: keyed(viewer, lines) };
    }
    default:
      return panel satisfies never;
  }
}

function logs({ picture, recording }: Viewer, { speech, player }: Panels): unknown {
  const { logs: now, view } = picture;
  const facts = view.servers.map(({ labels, status, lastApplied, lastIndex }) => [
    labels,
    status,
    lastApplied,
    lastIndex,
  ]);
  const version = JSON.stringify([facts, view.cuts, now?.leader]);
  return guard(
    [version, recording, player.jumps, speech],
    () =>
      now &&
      html`<kvraft-logs .read=${now.read} .view=${now.view} .leader=${now.leader} .partial=${now.partial} .timeJumpCount=${player.jumps}></kvraft-logs>`,
  );
}

function stepPane(viewer: Viewer, { speech, player }: Panels, pick: Parameters<typeof lastStep>[2]): PaneParts {
  const say = sayLive(speech);
  const { step, hasStep, recording } = viewer;
  const button = (way: 1 | -1, name: 'earlier' | 'later'): TemplateResult => {
    const go = (): void => {
      const record = viewer.stepBeside(way);
      if (record === undefined) player.playback.pause();
      else player.goTo(record);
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
export function failoverButton({
  viewer,
  player,
  speech,
}: Pick<Panels, 'viewer' | 'player' | 'speech'>): TemplateResult {
  const failover = viewer?.failovers.all.filter(({ from }) => Math.floor(from) <= player.now).at(-1);
  if (viewer === undefined || failover === undefined) return html``;
  return html`<button class="exit primary" data-testid="live-failover" @click=${() => player.replay(failover.from, slowMotionOf(failover, viewer.recording))}>${sayLive(speech)('live.failover.replay')}</button>`;
}

export function fillPanels(root: ParentNode, { viewer, speech, feed, player }: Panels): void {
  if (viewer === undefined) return;
  const { picture, calls, visit } = viewer;
  const marks = marksUpTo(viewer);
  const scenario = feed.steering?.scenario;
  const told = scenario?.captions.slice(0, captionAt(scenario, player.now) + 1) ?? [];
  const replies = calls.filter(({ returned }) => returned !== undefined);
  const key = [
    player.jumps,
    speech.language,
    marks.at(-1)?.event,
    replies.length,
    replies.at(-1)?.call,
    told.length,
  ].join();
  root.querySelector<KvraftSoFar>('kvraft-so-far')?.showPast(key, speech.t, () => ({
    marks,
    calls: replies,
    captions: told.map(({ at, text }) => ({ tick: at, text: plain(speech.tell(text)) })),
  }));
  const diagram = root.querySelector<KvraftRecordedDiagram>('kvraft-recorded-diagram');
  if (diagram !== null) visit.order.grow();
  diagram?.showMoment({ ...picture.view, now: visit.record, clients: [] }, undefined);
}
