/** A live run in the frame. */
import { html, nothing, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';

import { paintInWorker } from '../../cluster/painter-thread.ts';
import '../../cluster/ring.ts';
import '../../dialogs/branches.ts';
import type { FuturesActions } from '../../dialogs/branches.ts';
import { announcer, branchButton, cornerButtons, pastNotice, storeForm, actionBar } from '../../screen/templates.ts';
import { frame, type Places, type Scene } from '../../ui/frame.ts';
import type { Selection } from '../../ui/view-events.ts';
import type { Steering } from '../feed/feed.ts';
import type { LiveRun } from './live-run.ts';
import { failoverButton, partsOf, type Panel, type Panels } from './panels.ts';
import { sayLive } from '../feed/texts.ts';
import { pagePanelsAt, titleOfPagePanel } from '../../screen/panels.ts';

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
  readonly selection: Selection | undefined;
}

const NONE: readonly never[] = [];
const PLACES: Places<Panel> = {
  aside: ['logs', 'step', 'so-far'],
  dock: pagePanelsAt('dock').filter((panel) => panel !== 'history'),
  side: pagePanelsAt('side'),
};

export function liveLayout(screen: LiveScreen): TemplateResult {
  const { shown, speech, run, controls, exits } = screen;
  const { t, viewer, feed } = run;
  const progress = feed.steering?.progress;
  const whole = frame<Panel>(
    {
      shown,
      places: PLACES,
      name: (panel) => (panel === 'step' ? sayLive(speech)('live.step') : t(titleOfPagePanel(panel))),
      parts: (panel) => partsOf(panel, screen, exits.finding),
      servers: viewer?.recording.run.servers ?? 5,
      isBusy: progress !== undefined,
      headline: html`<kvraft-headline role="region" aria-label=${t('narrator.label')} ?scripted=${feed.steering?.scenario !== undefined} .act=${exits.scenarios}>
          ${exitButtons(screen)}
        </kvraft-headline>
        ${announcer}`,
      before:
        progress === undefined
          ? nothing
          : html`<progress data-testid="live-progress" aria-label=${controls.said.title} value=${progress}></progress>`,
      scene: scene(screen),
      transport: html`<div class="transport brief">${controls.transport(['play'], branchButton(run))}</div>`,
    },
    t,
  );
  return html`${whole} ${feed.steering && branches(feed.steering, run)}`;
}

function exitButtons({ exits, controls: { said }, run, speech, shown }: LiveScreen): TemplateResult {
  const { feed, viewer, playhead } = run;
  const say = sayLive(speech);
  const outcome = feed.steering?.scenario?.outcome;
  const hasFinding =
    said.isAlarm === true ||
    (outcome?.kind === 'finding' && outcome.at <= playhead.now) ||
    (viewer !== undefined && feed.steering?.isGivenUp === false && feed.trouble !== undefined);
  const button = (name: 'finding' | 'tests' | 'hunt', isPrimary: boolean): unknown =>
    exits[name] &&
    html`<button class=${isPrimary ? 'exit primary' : 'exit'} data-testid="live-${name}" @click=${exits[name]}>${say(`live.exit.${name}`)}</button>`;
  if (hasFinding) return html`${button('finding', true)}`;
  if (feed.kind === 'servers') return failoverButton(run);
  // A scenario has its own buttons; the menu in the header has these two at any time.
  const isCrowded = said.scenario !== undefined && (shown.isTabbed || said.scenario.ways?.next === true);
  return isCrowded ? html`` : html`${button('tests', false)} ${button('hunt', true)}`;
}

function scene({ run, controls: { player }, shown, selection }: LiveScreen): Scene {
  const { feed, captions } = run;
  return {
    picture: html`<kvraft-ring .selection=${selection} .acts=${feed.steering !== undefined} .allows=${run.allows} .paintInWorker=${paintInWorker}
        .hides=${['values']} .inspects=${shown.has('inspect') ? NONE : ['server']}></kvraft-ring>
      ${shown.isTabbed ? nothing : cornerButtons(player)}`,
    past: captions ? nothing : pastNotice(player, feed.steering ? undefined : sayLive(run.t)('live.past.servers')),
    form: storeForm(player),
    actions: actionBar(player, (step) => step !== 'work', shown.isTabbed),
  };
}

function branches(steering: Steering, { playhead, t }: LiveRun): TemplateResult {
  const actions = (): FuturesActions => ({
    read: () => steering.branches,
    now: () => playhead.now,
    name: (id, name) => steering.name(id, name),
    switchTo: (id) => {
      playhead.playback.pause();
      void steering.switchTo(id);
    },
  });
  return html`<kvraft-futures id="futures" popover role="dialog" aria-label=${t('futures.label')} .act=${guard([steering], actions)}
    .current=${steering.branch}></kvraft-futures>`;
}
