/** The stepper of a followed call: all its stops, or the few of an outcome, and the menu "What if?". */
import { html, nothing, type TemplateResult } from 'lit';

import { repair } from '../../player/steps.ts';
import type { SimulatedRun } from '../../simulation/simulated-run.ts';
import '../stepper.ts';
import type { StepActions, Steps } from '../stepper.ts';
import { outcomesFor, recordOf, type Outcome, type Summary } from './outcomes.ts';
import type { StationKind, Stop } from './route.ts';
import { sayIn } from './texts.ts';
import './what-if-menu.ts';
import type { Choice } from './what-if-menu.ts';
import type { WhatIf } from './what-if.ts';

export interface FollowedState {
  readonly run: SimulatedRun;
  readonly whatIf: WhatIf;
  /** Whether an outcome is shown with all stops. */
  readonly showsEvery: boolean;
  /** Whether the reader may change the run. */
  readonly acts: boolean;
}

export interface FollowedActions {
  readonly go: (at: number | undefined) => void;
  readonly play: (outcome: Outcome) => void;
  /** Changes the run in another way. */
  readonly change: (act: () => void) => void;
  readonly toggleEvery: () => void;
  readonly experiment: () => void;
  /** Opens the lessons after the last outcome. A figure has none. */
  readonly learn?: (() => void) | undefined;
}

export function followedStepper(state: FollowedState, act: FollowedActions): TemplateResult {
  const { run, whatIf, showsEvery } = state;
  const { following, summary, request } = whatIf;
  const say = sayIn(run.t);
  const few = showsEvery ? undefined : summary?.steps;
  const shown = few ?? following.stops.map((_, at) => at);
  const back = few ? few.filter((at) => at < following.at).at(-1) : following.next(-1);
  const next = few ? few.find((at) => following.at < at) : following.next(1);
  const mayChange = state.acts && run.rules === undefined;
  const outcomes = mayChange && request !== undefined ? outcomesFor(request, run.view) : [];
  const coming = outcomes[summary === undefined ? 0 : outcomes.indexOf(summary.outcome) + 1];
  const onward = coming === undefined ? act.learn : (): void => act.play(coming);
  const onwardText = say(
    coming === undefined ? 'onward.learn' : summary === undefined ? 'onward.first' : 'onward.next',
  );
  const leaves = few !== undefined && whatIf.isAway;
  const steps: Steps = {
    count: shown.length,
    at: shown.filter((at) => at <= following.at).length - 1,
    labels: shown.map((at) => say(`station.${labelOf(following.stops[at], at, few && summary)}`)),
    ways: { back: back !== undefined || leaves, next: next !== undefined },
    nextText: next === undefined && onward !== undefined ? onwardText : undefined,
  };
  const actions: StepActions = {
    go: (step) => act.go(shown[step]),
    move: (way) =>
      way < 0 && back === undefined && leaves ? act.change(() => whatIf.leave()) : act.go(way < 0 ? back : next),
    onward,
    experiment: act.experiment,
  };
  const choices = mayChange ? choicesOf(state, outcomes, act) : [];
  return html`<kvraft-stepper .steps=${steps} .act=${actions}>
    ${summary && html`<button slot="track" class="plain" data-testid="every-step" aria-pressed=${showsEvery} @click=${act.toggleEvery}>${say('every-step')}</button>`}
    ${choices.length === 0 ? nothing : html`<kvraft-what-if .choices=${choices}></kvraft-what-if>`}
  </kvraft-stepper>`;
}

/** Among the few steps of an outcome, a series of attempts is the only sign of the retry. */
function labelOf(stop: Stop | undefined, at: number, summary: Summary | undefined): StationKind | 'cause' {
  if (at === summary?.first) return 'cause';
  return summary !== undefined && stop?.attempts !== undefined && at !== summary.result
    ? 'retry'
    : (stop?.kind ?? 'wait');
}

function choicesOf(
  { run, whatIf }: FollowedState,
  outcomes: readonly Outcome[],
  act: FollowedActions,
): readonly (readonly Choice[])[] {
  const { call, server, isWithinStep } = whatIf.following;
  const say = sayIn(run.t);
  const action = (id: string, text: string, change: () => void): Choice => ({
    id,
    text,
    choose: () => act.change(change),
  });
  const here: Choice[] = [];
  if (whatIf.isAway) here.push(action('leave', say('what-if.leave'), () => whatIf.leave()));
  if (!isWithinStep && run.view.servers[(server ?? 0) - 1]?.status === 'up') {
    here.push(action('crash', say('what-if.crash', { s: `S${server}` }), () => whatIf.actHere([`crash ${server}`])));
  }
  if (!isWithinStep && repair(run.view) !== undefined)
    here.push(action('repair', say('what-if.repair'), () => whatIf.repairHere()));
  const ofGroup = (group: 'fault' | 'read'): readonly Choice[] =>
    outcomes
      .filter((id) => recordOf(id).group === group)
      .map((id) => ({ id, text: say(`what-if.${id}`, { c: `C${call.client}` }), choose: () => act.play(id) }));
  return [here, ofGroup('fault'), ofGroup('read')].filter(({ length }) => 0 < length);
}
