/** A live run in the frame. */
import { html, nothing, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';

import { actionBar } from '../../cluster/action-bar.ts';
import { paintInWorker } from '../../cluster/painter-thread.ts';
import '../../cluster/ring.ts';
import type { KvraftRing } from '../../cluster/ring.ts';
import { linesOf } from '../../player/steps.ts';
import '../../dialogs/branches.ts';
import type { FuturesActions } from '../../dialogs/branches.ts';
import '../../panels/headline.ts';
import type { Headline } from '../../panels/headline.ts';
import '../../panels/scrubber.ts';
import type { KvraftScrubber } from '../../panels/scrubber.ts';
import '../../panels/store-form.ts';
import '../../panels/store-key.ts';
import { FORK, type KvraftTransport } from '../../panels/transport.ts';
import type { Call } from '../../run/command.ts';
import type { Step } from '../../run/step.ts';
import { frame, type Places, type Scene } from '../../ui/frame.ts';
import type { Selection } from '../../ui/view-events.ts';
import type { Steering } from '../feed/feed.ts';
import { captionAt } from './headline.ts';
import { failoverButton, fillPanels, partsOf, type Panel, type Panels } from './panels.ts';
import { sayLive } from '../feed/texts.ts';

/** The ways from the live screen to the other views of the room. */
export interface Exits {
  readonly finding: () => void;
  readonly scenarios: () => void;
  /** Only a program has them. */
  readonly tests?: () => void;
  readonly hunt?: () => void;
}

export interface LiveScreen extends Panels {
  readonly exits: Exits;
  readonly said: Headline;
  readonly announced: string;
  readonly selection: Selection | undefined;
}

/** A line of the kind that each large button consists of. */
const SAMPLES: Partial<Record<Step, string>> = { crash: 'crash', write: 'put', cut: 'partition', lose: 'loss' };
const NONE: readonly never[] = [];
const PLACES: Places<Panel> = {
  pair: ['stores', 'logs'],
  aside: ['step', 'so-far'],
  dock: ['space-time', 'events'],
  side: ['inspect', 'judges', 'console'],
};

export function liveLayout(screen: LiveScreen): TemplateResult {
  const { shown, speech, viewer, feed, exits } = screen;
  const { t } = speech;
  const progress = feed.steering?.progress;
  const whole = frame<Panel>(
    {
      shown,
      places: PLACES,
      name: (panel) => (panel === 'step' ? sayLive(speech)('live.step') : t(`tab.${panel}`)),
      parts: (panel) => partsOf(panel, screen, exits.finding),
      servers: viewer?.recording.run.servers ?? 5,
      isBusy: progress !== undefined,
      headline: html`<kvraft-headline role="region" aria-label=${t('narrator.label')} ?scripted=${feed.steering?.scenario !== undefined} .said=${screen.said} .act=${exits.scenarios}>
          ${exitButtons(screen)}
        </kvraft-headline>
        <div class="hidden-text" role="status">${screen.announced}</div>`,
      before:
        progress === undefined
          ? nothing
          : html`<progress data-testid="live-progress" aria-label=${screen.said.title} value=${progress}></progress>`,
      scene: scene(screen),
      transport: transport(screen),
    },
    t,
  );
  return html`${whole} ${feed.steering && branches(feed.steering, screen)}`;
}

function exitButtons({ exits, said, feed, viewer, player, speech, shown }: LiveScreen): TemplateResult {
  const say = sayLive(speech);
  const outcome = feed.steering?.scenario?.outcome;
  const hasFinding =
    said.isAlarm === true ||
    (outcome?.kind === 'finding' && outcome.at <= player.now) ||
    (viewer !== undefined && feed.steering?.isGivenUp === false && feed.trouble !== undefined);
  const button = (name: 'finding' | 'tests' | 'hunt', isPrimary: boolean): unknown =>
    exits[name] &&
    html`<button class=${isPrimary ? 'exit primary' : 'exit'} data-testid="live-${name}" @click=${exits[name]}>${say(`live.exit.${name}`)}</button>`;
  if (hasFinding) return html`${button('finding', true)}`;
  if (feed.kind === 'servers') return failoverButton({ viewer, player, speech });
  // A scenario has its own buttons; the menu in the header has these two at any time.
  const isCrowded = said.scenario !== undefined && (shown.isTabbed || said.scenario.ways?.next === true);
  return isCrowded ? html`` : html`${button('tests', false)} ${button('hunt', true)}`;
}

function pastNotice({ player, feed, speech, isDragged }: LiveScreen): unknown {
  const { t } = speech;
  if (!player.isBack || isDragged || feed.steering?.scenario !== undefined) return nothing;
  const note = t(player.playback.playing ? 'past.playing' : 'past.note');
  const back = (): void => {
    player.toEnd();
    if (feed.steering === undefined) player.playback.play();
  };
  return html`<p class="past" role="status" data-testid="past">
    <span>${feed.steering === undefined ? sayLive(speech)('live.past.servers') : note}</span>
    <button data-testid="to-now" @click=${back}>${t('past.back')}</button>
  </p>`;
}

function scene(screen: LiveScreen): Scene {
  const { feed, actor, viewer, speech, shown } = screen;
  const { t } = speech;
  const { acted } = actor;
  const { picture, broken, visit } = viewer ?? {};
  const isOff = viewer === undefined || feed.steering?.progress !== undefined;
  const has = (step: Step): boolean =>
    viewer === undefined ? feed.steering !== undefined : feed.allows(SAMPLES[step] ?? '');
  const isAccused = broken?.server !== undefined && broken.record <= (visit?.record ?? 0);
  const latest = picture?.latest ?? NONE;
  const calls = (): readonly (Call | undefined)[] => latest;
  const allows = (line: string): boolean => feed.allows(line);
  const canRepair = !isOff && feed.allows('heal') && (linesOf('repair', acted) ?? []).length > 0;
  return {
    picture: html`<kvraft-ring .selection=${screen.selection} .acts=${feed.steering !== undefined} .allows=${guard([feed], () => allows)} .paintInWorker=${paintInWorker}
        .calls=${guard([latest.map((call) => `${call?.call} ${call?.returned}`).join()], calls)} .accused=${isAccused ? [`S${broken.server}`] : NONE}
        .hides=${picture?.hasStores === false ? ['values'] : NONE} .inspects=${shown.has('inspect') ? NONE : ['server']}></kvraft-ring>
      ${picture?.hasStores === true ? html`<kvraft-key-choice class="corner" .values=${picture.values} .choose=${screen.choose}></kvraft-key-choice>` : nothing}
      <div class="corner end">
        <button data-testid="act-repair" ?hidden=${!canRepair} @click=${() => actor.step('repair')}>${t('step.repair')}</button>
      </div>`,
    past: pastNotice(screen),
    form: form(screen),
    actions: actionBar(
      { pending: actor.pending, isLossy: acted.loss > 0, has, isOff: () => isOff, act: actor.step },
      t,
    ),
  };
}

function form({ feed, actor, choose }: LiveScreen): TemplateResult {
  return html`<kvraft-store-form .clients=${feed.clients} .key=${actor.key} .note=${actor.note} .send=${actor.send} .choose=${choose}></kvraft-store-form>`;
}

function transport({ player, feed, viewer, speech }: LiveScreen): TemplateResult {
  const { t } = speech;
  const { playing, backwards, speed, late } = player.playback;
  const { scenario, branches: all = NONE } = feed.steering ?? {};
  const told = scenario?.captions ?? NONE;
  const captions = () => told.map(({ at }) => ({ tick: at, say: {}, part: undefined }));
  const written = () =>
    feed.calls.flatMap(({ returned, answer }) =>
      answer?.kind === 'ok' ? { tick: Math.floor(returned ?? 0), event: 0, kind: 'committed' } : [],
    );
  const wordOf = (): KvraftScrubber['wordOf'] => (kind) => t(`word.${kind}`);
  return html`<div class="transport brief">
    <kvraft-transport brief .playing=${playing} .backwards=${backwards} .speed=${speed} .late=${late && !player.isPaced}
      .pace=${player.isPaced ? t('calm.auto') : undefined} .disabled=${viewer === undefined}>
      <kvraft-scrubber .disabled=${viewer === undefined} .marks=${viewer?.marks ?? NONE} .requests=${guard([feed.calls], written)} .wordOf=${guard([t], wordOf)}
        .captions=${guard([told.length], captions)} .caption=${scenario === undefined ? -1 : captionAt(scenario, player.now)}></kvraft-scrubber>
      <button class="plain" popovertarget="futures" data-testid="futures-button" aria-label=${t('futures.button', { count: all.length })} title=${t('futures.label')} ?hidden=${all.length < 2}>
        <svg viewBox="0 0 16 16" class="lines" aria-hidden="true"><path d=${FORK}></path></svg>${all.length}
      </button>
    </kvraft-transport>
  </div>`;
}

function branches(steering: Steering, { player, speech: { t } }: LiveScreen): TemplateResult {
  const actions = (): FuturesActions => ({
    read: () => steering.branches,
    current: () => steering.branch,
    now: () => player.now,
    name: (id, name) => steering.name(id, name),
    switchTo: (id) => {
      player.playback.pause();
      void steering.switchTo(id);
    },
  });
  return html`<kvraft-futures id="futures" popover role="dialog" aria-label=${t('futures.label')} .act=${guard([steering], actions)}
    .version=${`${steering.branch} ${steering.branches.length}`}></kvraft-futures>`;
}

/** Gives the views what they take by a call, not by a property. Call it after each update. */
export function paintPanels(root: ParentNode, screen: LiveScreen, isCalm: boolean): void {
  const { now, end, playback } = screen.player;
  const ring = root.querySelector<KvraftRing>('kvraft-ring');
  if (ring !== null) Object.assign(ring, { still: !playback.playing, calm: isCalm });
  root.querySelector<KvraftTransport>('kvraft-transport')?.paint(now);
  root.querySelector<KvraftScrubber>('kvraft-scrubber')?.paint(now, screen.player.isBack ? end : now, playback.playing);
  fillPanels(root, screen);
}
