/** The controls around a cluster. Each host arranges them, and its `ClusterScreen` keeps them up to date. */
import { html, nothing, type TemplateResult } from 'lit';
import { ref } from 'lit/directives/ref.js';
import '../panels/headline.ts';
import { VERBS, type KvraftStoreForm, type Verb } from '../panels/store-form.ts';
import '../panels/store-key.ts';
import type { ClusterPlayer } from '../player/cluster-player.ts';
import { canDo } from '../player/steps.ts';
import type { ClusterRun } from '../run/cluster-run.ts';
import type { Step } from '../run/step.ts';
import type { KvraftLogs } from '../panels/logs.ts';
import { filled } from '../ui/fill.ts';
import { makeRoomForPast } from '../ui/past-room.ts';

const ICONS: Partial<Record<Step, string>> = {
  crash: 'M8 1.5a6.5 6.5 0 1 0 .01 0zM5.7 5.7l4.6 4.6M10.3 5.7l-4.6 4.6',
  write: 'M2 14l1-3.8L11.2 2L14 4.8L5.8 13zM9.5 4l2.5 2.5',
  cut: 'M10 1.5L6 14.5M1 8h3M12 8h3',
  lose: 'M1 8h5M9 8h.1M12 8h.1M15 8h.1',
};
const LARGE: readonly Step[] = ['crash', 'write', 'cut', 'lose'];
/** A phone has the first three in view. */
const WITH_CORNER: readonly Step[] = ['crash', 'cut', 'repair', 'write', 'lose', 'work'];
const FORK = 'M3.5 14V2.5M3.5 10.5c0 -4 8 -1.5 8 -8M8.7 5L11.5 2.2L14.3 5';

export const announcer = html`<div class="hidden-text" role="status" data-testid="announcer"></div>`;

/** With `calls`, it has a button that follows one. */
export function storeForm(player: ClusterPlayer, calls?: KvraftStoreForm['calls']): TemplateResult | typeof nothing {
  const { run, note, choose, send } = player;
  const allows = (verb: Verb): boolean => run.allows(verb === 'get' ? 'get x' : `${verb} x 1`);
  if (run.clients === 0 || !VERBS.some(allows)) return nothing;
  return html`<kvraft-store-form .clients=${run.clients} .allows=${VERBS.every(allows) ? undefined : allows} .note=${note} .send=${send} .calls=${calls} .values=${run.form} .choose=${choose}></kvraft-store-form>`;
}

/** The servers' rows. Their screen gives them the run. */
export const serverRows = ({ choose }: ClusterPlayer, facts: Partial<KvraftLogs>): TemplateResult =>
  html`<kvraft-logs ${filled<KvraftLogs>({ choose, ...facts })}></kvraft-logs>`;

export const keyChoice = ({ choose }: ClusterPlayer): TemplateResult =>
  html`<kvraft-key-choice class="corner" .choose=${choose}></kvraft-key-choice>`;

/** The large buttons, as far as the screen `has` them. A cluster without room in its corner has those buttons here too. */
export function actionBar(player: ClusterPlayer, has: (step: Step) => boolean, withCorner = false): TemplateResult {
  const { run, pending } = player;
  const isOn: Partial<Record<Step, boolean>> = { lose: 0 < run.loss, work: run.isWorking };
  const steps = (withCorner ? WITH_CORNER : LARGE).filter((step) => run.offers(step) && has(step));
  const buttons = steps.map(
    (step) => html`<button data-testid="act-${step}" class=${pending.includes(step) ? 'pending' : ''}
      aria-pressed=${isOn[step] ?? nothing} ?disabled=${!canDo(step, run)} @click=${press(step, player)}>
      ${withCorner ? nothing : html`<svg class="lines" viewBox="0 0 16 16" aria-hidden="true"><path d=${ICONS[step]}></path></svg>`}${run.t(`step.${step}`)}
    </button>`,
  );
  return html`<div class="actions">${buttons}</div>`;
}

/** The small buttons in the corner of the cluster. */
export function cornerButtons(player: ClusterPlayer, hasWork = false): TemplateResult {
  const { run } = player;
  const button = (step: Step, look: string, isPressed: boolean | typeof nothing): TemplateResult =>
    html`<button class=${look} data-testid="act-${step}" aria-pressed=${isPressed} ?hidden=${!canDo(step, run)} @click=${press(step, player)}>${run.t(`step.${step}`)}</button>`;
  return html`<div class="corner end">${hasWork ? button('work', 'plain', run.isWorking) : nothing} ${button('repair', '', nothing)}</div>`;
}

/** A double click is one action. */
const press =
  (step: Step, { act }: ClusterPlayer) =>
  (event: MouseEvent): unknown =>
    event.detail < 2 && act(step);

/** The notice that the reader is viewing the past, with the way back. `note` replaces the one about branches. */
export function pastNotice({ run, isDragged }: ClusterPlayer, note?: string): TemplateResult | typeof nothing {
  const { t, playback } = run;
  if (!run.inPast || isDragged || run.captions?.isChosen) return nothing;
  return html`<p class="past" role="status" data-testid="past" ${ref(makeRoomForPast)}>
    <span>${note ?? t(playback.playing ? 'past.playing' : 'past.note')}</span>
    <button data-testid="to-now" @click=${() => run.toEnd()}>${t('past.back')}</button>
  </p>`;
}

/** Opens the host's dialog of branches. */
export function branchButton({ branching, t }: ClusterRun): TemplateResult {
  const count = branching?.branches.length ?? 0;
  return html`<button class="plain" popovertarget="futures" data-testid="futures-button" aria-label=${t('futures.button', { count })} title=${t('futures.label')} ?hidden=${count < 2}>
    <svg viewBox="0 0 16 16" class="lines" aria-hidden="true"><path d=${FORK}></path></svg>${count}
  </button>`;
}
