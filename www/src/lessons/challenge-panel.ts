/** The panel of a challenge: goals, allowed actions, hints, and the proof of a solution. Fetched on demand. */
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { download } from '../ui/download.ts';
import { toLabError } from '../engine/errors.ts';
import { errorText, timeText } from '../i18n/translate.ts';
import { Translated } from '../ui/translated.ts';
import type { ChallengeSession } from './challenge-session.ts';
import { guideStyles } from './lessons.styles.ts';
import { shared } from '../ui/shared.styles.ts';
import { textIn, type Story, type Texts } from '../simulation/scenario.ts';
import { fetchChallenges, type ChallengeEntry } from './lesson-list.ts';
import type { GuideActions } from './lesson-panel.ts';
import { isOwn } from './own-files.ts';
import { isSolved } from './saved-progress.ts';
import { inline } from './markdown.ts';
import { levelText, ownPlaceText, sayIn, shownText } from './learn-texts.ts';
import { copyText } from '../ui/copy.ts';
import { withCode } from '../ui/with-code.ts';

export class KvraftChallenge extends Translated {
  static override styles = [shared, guideStyles];
  static override properties = {
    session: { attribute: false },
    story: { attribute: false },
    act: { attribute: false },
    said: { state: true },
    others: { state: true },
  };

  declare session: ChallengeSession;
  declare story: Story | undefined;
  /** The ways to the rest of the page. A challenge in someone else's page has none. */
  declare act: GuideActions | undefined;
  declare said: string;
  declare others: readonly ChallengeEntry[];

  #shownOutcome: Element | null = null;

  constructor() {
    super();
    this.said = '';
    this.others = [];
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (!this.hasUpdated && this.act !== undefined) void fetchChallenges().then((others) => (this.others = others));
    if (!changed.has('session')) return;
    this.said = '';
    this.session.onchange = () => this.requestUpdate();
  }

  /** In a low panel the outcome would be out of sight. */
  protected override updated(): void {
    const outcome = this.renderRoot.querySelector('[role=status] > *');
    const isNew = outcome !== this.#shownOutcome;
    const wanted = outcome?.matches('.won') ? outcome.querySelector('.row > :first-child') : outcome;
    if (isNew && this.act !== undefined) wanted?.scrollIntoView({ block: 'nearest' });
    // The notes around a figure must not move.
    else if (isNew) this.renderRoot.querySelector('.body')?.scrollTo(0, 0);
    this.#shownOutcome = outcome;
  }

  override render(): TemplateResult {
    const { session, story, language, act } = this;
    const { view } = session;
    const say = sayIn(this);
    const text = (texts: Texts): string => textIn(texts, language);
    const title = story === undefined ? view.id : text(story.title);
    const moves =
      view.moves === undefined
        ? say('moves.done', { done: session.moves })
        : say('moves', { done: session.moves, most: view.moves });
    return html`
      <div class="head">
        <span class="kind">${say('challenge')} · ${(act && ownPlaceText(session.id, this)) ?? levelText(view.level, this)}</span>
        <span class="gap"></span>
        <button data-testid="challenge-again" @click=${() => session.again()}>${say('challenge.again')}</button>
        <button class="plain" ?hidden=${act === undefined} aria-label=${say('challenge.close')} title=${say('challenge.close')} data-testid="guide-close" @click=${() => act?.close()}>
          <span aria-hidden="true">✕</span>
        </button>
      </div>
      <div class="body ${act === undefined ? 'in-figure' : ''}" tabindex="0" role="group" aria-label=${title}>
        <h2 ?hidden=${act === undefined}>${title}</h2>
        <div role="status">${this.#outcome()}</div>
        <div class="text">
          <p>${story === undefined ? '' : text(story.caption)} <span class="muted">${story?.source ?? ''}</span></p>
        </div>
        <div class="task">
        <h3 id="goals">${say('goals')}</h3>
        <ol class="goals" aria-labelledby="goals" data-testid="goals">
          ${view.goals.map((goal, at) => {
            const reached = at < session.reached;
            return html`<li class=${reached ? 'reached' : ''} data-reached=${reached}>
              <span class="mark" aria-hidden="true">${reached ? '✓' : at + 1}</span>
              <span>${text(goal)}<span class="hidden-text"> (${say(reached ? 'reached' : 'open')})</span></span>
            </li>`;
          })}
        </ol>
        ${view.never.length === 0 ? nothing : this.#never(text)}
        </div>
        <div class="rules">
        <p class="lines">
          <span>${say('allowed')}</span>
          ${view.allow.length === 0 ? say('allowed.all') : view.allow.map((verb) => html`<code>${verb}</code>`)}
        </p>
        <p class="muted">${say(act === undefined ? 'allowed.how.figure' : 'allowed.how')}</p>
        <p class="muted" data-testid="moves">${moves}${session.solvedBefore && session.attempt?.verdict !== 'solved' ? html` · ${say('solved.before')}` : nothing}</p>
        ${session.attempt?.verdict === 'solved' ? nothing : this.#hints(text)}
        </div>
      </div>
    `;
  }

  #never(text: (texts: Texts) => string): TemplateResult {
    const { session } = this;
    const say = sayIn(this);
    return html`<h3 id="never">${say('never')}</h3>
      <ul class="goals" aria-labelledby="never">
        ${session.view.never.map((never, at) => {
          const spoiled = session.spoiled === at;
          return html`<li class=${spoiled ? 'spoiled' : ''} data-spoiled=${spoiled}>
            <span class="mark" aria-hidden="true">${spoiled ? '!' : '–'}</span>
            <span>${text(never)}<span class="hidden-text"> (${say(spoiled ? 'spoiled' : 'fine')})</span></span>
          </li>`;
        })}
      </ul>`;
  }

  #outcome(): TemplateResult | typeof nothing {
    const { session } = this;
    const say = sayIn(this);
    const { attempt, deadEnd } = session;
    const failed = (id: string, text: string): TemplateResult => html`<div class="failed">
      <p data-testid=${id}>${withCode(text)}</p>
      <div class="row"><button data-testid="failed-again" @click=${() => this.#again()}>${say('challenge.again')}</button></div>
    </div>`;
    if (session.spoiled !== undefined) return failed('spoiled', say('undo.note'));
    if (deadEnd?.kind === 'time') return failed('dead-end', say('lost.time', { time: timeText(deadEnd.until) }));
    if (deadEnd !== undefined) return failed('dead-end', say(`lost.${deadEnd.kind}`, { goal: deadEnd.goal }));
    if (attempt === undefined) return nothing;
    if (attempt.verdict !== 'solved') {
      const reason = attempt.refusal === undefined ? '' : errorText(toLabError(attempt.refusal), this.language);
      return failed('refused', say('refused', { reason }));
    }
    const facts = { moves: attempt.moves, time: timeText(Math.max(...attempt.goals)) };
    const shown = shownText(session.id, this);
    return html`<div class="won" data-testid="solved">
      ${shown ? html`<span><b>${say('shown')}</b> ${shown}</span>` : html`<b>${say('solved.own')}</b>`}
      <span class="muted">${say('solved.note', facts)}</span>
      ${this.act && html`<div class="row">${this.#next()} <button @click=${() => this.act?.list()}>${say('others')}</button></div>`}
      <details>
        <summary data-testid="hand-in">${say('solved.hand-in')}</summary>
        <div class="row">
          <button data-testid="solved-copy" @click=${() => void this.#copy()}>${say('solved.copy')}</button>
          <button data-testid="solved-save" @click=${() => this.#save()}>${say('solved.save')}</button>
          <span class="muted">${this.said}</span>
        </div>
        <p class="muted">${say('solved.check')}</p>
        <p class="command">kvraft-lab check --challenge ${isOwn(session.id) ? `${session.view.id}.json` : session.id} ${FILE(session.view.id)}</p>
      </details>
    </div>`;
  }

  /** The pressed button disappears, and the focus must not. */
  #again(): void {
    this.renderRoot.querySelector<HTMLElement>('.body')?.focus({ preventScroll: true });
    this.session.again();
  }

  /** Offers the next challenge that is not solved yet. */
  #next(): TemplateResult | typeof nothing {
    const { others, session, language } = this;
    const at = others.findIndex(({ id }) => id === session.id);
    const next = [...others.slice(at + 1), ...others].find(({ id }) => id !== session.id && !isSolved(id));
    if (next === undefined || isOwn(session.id)) return nothing;
    return html`<button class="primary" data-testid="challenge-next" @click=${() => this.act?.open('challenge', next.id)}>
      ${sayIn(this)('challenge.next', { title: next.title[language] ?? next.id })}
    </button>`;
  }

  #hints(text: (texts: Texts) => string): TemplateResult | typeof nothing {
    const { session } = this;
    const say = sayIn(this);
    const all = session.view.hints.length;
    if (all === 0) return nothing;
    return html`<div aria-live="polite">
        <ul class="hints">
          ${session.view.hints.slice(0, session.hints).map(
            (hint, at) => html`<li>
              <span class="muted">${say('hint', { at: at + 1, all })}</span><br />${inline(text(hint))}
            </li>`,
          )}
        </ul>
      </div>
      ${
        session.hints === all
          ? nothing
          : html`<div class="row">
              <button data-testid="hint" @click=${() => session.hint()}>
                ${say(session.hints === 0 ? 'hint.show' : 'hint.more')}
              </button>
            </div>`
      }`;
  }

  async #copy(): Promise<void> {
    const copied = await copyText(this.session.link());
    this.said = sayIn(this)(copied ? 'solved.copied' : 'solved.by-hand');
  }

  #save(): void {
    download(new Blob([this.session.file()], { type: 'application/json' }), FILE(this.session.view.id));
  }
}

const FILE = (id: string): string => `${id}-solution.json`;

customElements.define('kvraft-challenge', KvraftChallenge);
