/** The calm screen below its top bar: headline, cluster, four actions, logs and time. Other panels come on demand. */
import { html, nothing, type TemplateResult } from 'lit';
import { ringKey } from '../../cluster/ring-key.ts';
import { stageBar } from '../../diagrams/diagram-tabs.ts';
import type { Translate } from '../../i18n/translate.ts';
import type { Lab } from '../../simulation/lab.ts';
import type { PageState } from '../page-state.ts';
import type { CalmScreen } from './screen.ts';
import { repair, type Step } from './situation.ts';
import { areWorking, isPossible } from './steps.ts';
import { calmTexts } from './texts.ts';

/** The contents that both arrangements of the page show. */
export type Contents = Readonly<
  Record<'cluster' | 'past' | 'logs' | 'plot' | 'inspector' | 'eventTools' | 'events' | 'judges' | 'time' | 'caption' | 'guide', unknown>
>;

const ACTIONS = [
  ['crash', 'M8 1.5a6.5 6.5 0 1 0 .01 0zM5.7 5.7l4.6 4.6M10.3 5.7l-4.6 4.6'],
  ['write', 'M2 14l1-3.8L11.2 2L14 4.8L5.8 13zM9.5 4l2.5 2.5'],
  ['cut', 'M10 1.5L6 14.5M1 8h3M12 8h3'],
  ['lose', 'M1 8h5M9 8h.1M12 8h.1M15 8h.1'],
] as const;

export function calmLayout(page: PageState, lab: Lab, screen: CalmScreen, contents: Contents, t: Translate): TemplateResult {
  const say = calmTexts(t);
  const { choices, director } = screen;
  const { stage, panelsLoaded } = page;
  const isOff = (step: Step): boolean => lab.load.kind !== 'ready' || !isPossible(step, lab) || !screen.allows(step);
  // A double click is one action.
  const press = (step: Step) => (event: MouseEvent) => event.detail < 2 && screen.act(step);
  // A command from a menu or the search may have an answer that only the console shows.
  const hasAnswer = ['error', 'help'].includes(lab.transcript.entries.at(-1)?.kind ?? '');
  const isWhole = repair(lab.view) === undefined && lab.loss === 0;
  return html`<main class="calm ${stage === 'logs' && !choices.has('details') ? '' : 'tall'}">
    ${contents.guide}
    <kvraft-headline role="region" aria-label=${t('narrator.label')} ?scripted=${lab.story !== undefined && page.guide === undefined} .t=${t} .act=${screen.act}></kvraft-headline>
    <section class="scene" id="cluster" aria-label=${t('ring.label')}>
      <h2 class="hidden-text">${t('ring.label')}</h2>
      <div class="picture">
        ${contents.cluster} ${contents.past}
        <button class="plain corner" data-testid="act-work" aria-pressed=${areWorking(lab.engine?.recording() ?? '')} ?hidden=${isOff('work')} @click=${press('work')}>
          ${say('step.work')}
        </button>
        <button class="corner end" data-testid="act-repair" ?hidden=${isWhole || isOff('repair')} @click=${press('repair')}>${say('step.repair')}</button>
      </div>
      ${choices.has('signs') ? ringKey(t) : nothing}
      <div class="actions">
        ${ACTIONS.filter(([step]) => screen.allows(step)).map(
          ([step, icon]) => html`<button
            data-testid="act-${step}"
            class=${director.pending.includes(step) ? 'pending' : ''}
            aria-pressed=${step === 'lose' ? 0 < lab.loss : nothing}
            ?disabled=${isOff(step)}
            @click=${press(step)}
          >
            <svg class="lines" viewBox="0 0 16 16" aria-hidden="true"><path d=${icon}></path></svg>${say(`step.${step}`)}
          </button>`,
        )}
      </div>
    </section>
    <div class="aside">
      <section class="upper" id=${stage} aria-label=${t(`tab.${stage}`)}>
        <h2 class="hidden-text">${t(`tab.${stage}`)}</h2>
        ${stageBar(stage, (next) => page.choose(next), t)}
        ${stage !== 'logs' ? contents.plot : choices.has('details') ? contents.logs : html`<kvraft-log-ends class="digest"></kvraft-log-ends>`}
      </section>
      ${lower(page, screen, contents, t)}
      <section class="line ${hasAnswer || choices.has('console') ? 'open' : ''}" aria-label=${t('console.label')}>
        ${panelsLoaded ? html`<kvraft-console .t=${t} .language=${page.language}></kvraft-console>` : nothing}
      </section>
    </div>
    ${contents.caption}
    <section class="time" aria-label=${t('transport.label')}>
      <kvraft-transport ?brief=${!choices.has('controls')} .pace=${director.isPaced ? say('calm.auto') : undefined} .t=${t}>${contents.time}</kvraft-transport>
    </section>
  </main>`;
}

/** The place below the logs, which the story so far, the events, the inspector and the judges share. */
function lower(page: PageState, screen: CalmScreen, contents: Contents, t: Translate): TemplateResult {
  const say = calmTexts(t);
  const { all, broken } = screen.promises;
  const listsEvents = page.searching || screen.choices.has('events');
  const shown = page.searching ? 'list' : page.selection !== undefined ? 'inspector' : screen.showsJudges ? 'judges' : 'list';
  const list = (events: boolean) => () => {
    page.searching = false;
    screen.choices.set('events', events);
  };
  const close = (): void => {
    page.selection = undefined;
    page.renderRoot.querySelector<HTMLElement>('.promises')?.focus({ preventScroll: true });
  };
  return html`
    <section class="lower ${listsEvents ? 'long' : ''}" id="events" aria-label=${t('events.label')} ?hidden=${shown !== 'list'}>
      <div class="switch">
        <button class="tab" aria-pressed=${!listsEvents} @click=${list(false)}>${say('so-far.label')}</button>
        <button class="tab" aria-pressed=${listsEvents} @click=${list(true)}>${t('events.label')}</button>
        ${listsEvents ? contents.eventTools : nothing}
      </div>
      ${listsEvents ? contents.events : html`<kvraft-so-far class="digest"></kvraft-so-far>`}
    </section>
    ${
      shown === 'inspector'
        ? html`<section class="lower card" id="inspect" aria-label=${t('inspect.label')}>
            <div class="switch"><h2 class="heading">${t('inspect.label')}</h2><button class="plain" @click=${close}>${say('calm.close')}</button></div>
            ${contents.inspector}
          </section>`
        : nothing
    }
    <section class="lower card ${broken === 0 ? '' : 'alarm'}" id="judges" aria-label=${t('judges.label')} ?hidden=${shown !== 'judges'}>
      ${contents.judges}
    </section>
    <button class="plain promises ${broken === 0 ? '' : 'alarm'}" data-testid="promises" aria-controls="judges"
      aria-expanded=${shown === 'judges'} ?hidden=${all === 0} @click=${screen.toggleJudges}>
      ${broken === 0 ? say('calm.promises', { all }) : say('calm.promises.broken', { broken, all })}
    </button>
  `;
}
