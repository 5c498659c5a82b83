/** The screen of a failed test: the whole run, where its last seconds went, and what to try. */
import { LitElement, html, nothing, type PropertyValues, type TemplateResult } from 'lit';

import type { AccountView, AdviceView, ExplanationView } from '../../engine/evidence.ts';
import { shared } from '../../ui/shared.styles.ts';
import { shareRows } from './account-shares.ts';
import { accountStyles } from './account.styles.ts';
import { tickText } from './chart-scale.ts';
import type { Row } from './chart.ts';
import { commonStyles } from '../common.styles.ts';
import { placeLink, withPlaces, type OpenPlace } from '../trace/place-link.ts';
import type { Recording } from '../trace/recording.ts';
import { momentText } from './run-overview.ts';
import { plain, type Speech } from '../speech.ts';

/** The number of other findings that are named. The list of findings has all. */
const FINDINGS_MAX = 2;

export const accountHeadline = ({ headline }: AccountView, { tell }: Speech): string => tell(headline);

export const accountSummary = ({ summary }: AccountView, { tell, language }: Speech): string =>
  summary.map(tell).join(language === 'en' ? ' ' : '');

export class KvraftAccount extends LitElement {
  static override properties = {
    recording: { attribute: false },
    account: { attribute: false },
    speech: { attribute: false },
    time: { attribute: false },
    separate: { attribute: false },
    hasSource: { state: true },
  };
  static override styles = [shared, commonStyles, accountStyles];

  declare recording: Recording;
  declare account: AccountView;
  declare speech: Speech;
  /** The cursor, in ms. */
  declare time: number;
  declare seek: (time: number) => void;
  declare open: OpenPlace;
  /** The explanations of the run, and the way to one of them. */
  declare separate: readonly ExplanationView[] | undefined;
  declare choose: (explanation: ExplanationView) => void;
  /** Whether the slot `source` is filled. */
  declare hasSource: boolean;
  #rows: readonly Row[] = [];

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('account') || changed.has('speech')) this.#rows = shareRows(this.account, this.speech);
  }

  protected override updated(changed: PropertyValues<this>): void {
    if (changed.has('hasSource') && this.hasSource)
      this.renderRoot.querySelector('.source')?.scrollIntoView({ block: 'nearest' });
  }

  readonly #slotted = (event: Event): void => {
    this.hasSource = 0 < (event.target as HTMLSlotElement).assignedElements().length;
  };

  /** On a phone, the cluster and the logs are far below the advice. */
  async #see(time: number): Promise<void> {
    this.seek(time);
    await new Promise(requestAnimationFrame);
    this.renderRoot.querySelector('.moment')?.scrollIntoView({ block: 'nearest' });
  }

  override render(): TemplateResult {
    const { recording, account, speech, time, hasSource } = this;
    const { say, tell } = speech;
    const isThen = Math.abs(time - recording.timeOf(account.moment)) < 1;
    const back = html`<button class="link" data-testid="own-moment" @click=${() => this.seek(recording.timeOf(account.moment))}>
      ${say('account.back', { time: momentText(recording.timeOf(account.moment), recording, speech) })}
    </button>`;
    return html`<div class="run">
        <section class="whole">
          <h3>${say('whole')} <span class="muted">${say('whole.note')}</span></h3>
          <kvraft-run-overview .recording=${recording} .speech=${speech} .time=${time} .seek=${this.seek} .window=${account.window}></kvraft-run-overview>
        </section>
        ${hasSource ? nothing : this.#shares()}
        <div class="moment" ?hidden=${hasSource}>
          <div class="cluster"><slot name="cluster"></slot></div>
          <section class="logs">
            <div class="title">
              <h3>${say('account.logs', { time: momentText(time, recording, speech) })}</h3>
              ${isThen ? account.moment_note && html`<span class="muted">${withPlaces(tell(account.moment_note), this.open)}</span>` : back}
            </div>
            <div><slot name="logs"></slot></div>
          </section>
        </div>
        <div class="source" ?hidden=${!hasSource}><slot name="source" @slotchange=${this.#slotted}></slot></div>
      </div>
      <div class="advice">${this.#advice()} ${this.#ruledOut()} ${this.#findings()}</div>
      <div class="actions"><slot name="actions"></slot></div>`;
  }

  #shares(): TemplateResult | typeof nothing {
    const {
      recording,
      account: { window: period, shares },
      speech,
      time,
    } = this;
    const { tell } = speech;
    if (period === undefined || this.#rows.length === 0) return nothing;
    const current = shares.find(({ spans }) => spans.some(({ from, to }) => from <= time && time <= to));
    const reading = [momentText(time, recording, speech), ...(current ? [plain(tell(current.label))] : [])].join(' · ');
    return html`<section class="shares">
      <h3>${tell(period.title)} <span class="muted">${period.conditions && tell(period.conditions)}</span></h3>
      <kvraft-chart data-testid="own-shares" .rows=${this.#rows} .period=${period} .time=${time} .seek=${this.seek} .tickText=${tickText}
        .name=${tell(period.title)} .reading=${reading}></kvraft-chart>
    </section>`;
  }

  #advice(): TemplateResult {
    const { recording, account, speech } = this;
    const { say, tell } = speech;
    const item = ({ title, evidence, at, record }: AdviceView, i: number): TemplateResult => {
      const open = (place: string): void => this.open(place, record);
      const time = recording.timeOf(record);
      const text = tell(evidence);
      const see = html`<button class="link" @click=${() => void this.#see(time)}>${say('account.see', { time: momentText(time, recording, speech) })}</button>`;
      return html`<li>
        <i aria-hidden="true">${i + 1}</i>
        <div>
          <h4>${withPlaces(tell(title), open)}</h4>
          <p class="muted">${withPlaces(text, open)}</p>
          <p class="buttons">
            ${at === undefined || text.includes(at) ? nothing : placeLink(at, open)}
            ${at === undefined && record === account.moment ? nothing : see}
          </p>
        </div>
      </li>`;
    };
    const none = say(account.explained_by === undefined ? 'account.try.none' : 'account.try.finding');
    return html`<section data-testid="own-try">
      <h3>${say('account.try')}</h3>
      ${account.advice.length === 0 ? html`<p class="muted none">${none}</p>` : html`<ol>${account.advice.map(item)}</ol>`}
    </section>`;
  }

  #ruledOut(): TemplateResult | typeof nothing {
    const {
      account: { ruled_out },
      speech,
    } = this;
    if (ruled_out.length === 0) return nothing;
    return html`<div class="aside" data-testid="own-not">
      ${ruled_out.map((phrase) => html`<p class="muted"><b>${speech.say('account.not')}</b> ${withPlaces(speech.tell(phrase), this.open)}</p>`)}
    </div>`;
  }

  /** The broken promises and stalls of the run, each as the reason or as separate from it. */
  #findings(): TemplateResult | typeof nothing {
    const { recording, account, speech, separate = [] } = this;
    const { say, tell } = speech;
    const isReason = ({ finding }: ExplanationView): boolean => finding.record === account.explained_by;
    const grave = separate.filter(
      (each) => isReason(each) || each.class === 'broken-promise' || each.class === 'stall',
    );
    const shown = (0 < grave.length ? grave : separate.filter((each) => each.class === 'wrong-step')).slice(
      0,
      FINDINGS_MAX,
    );
    if (shown.length === 0) return nothing;
    return html`<div class="aside" data-testid="own-separate">
      ${shown.map(
        (each) => html`<p class="muted">
        <b>${say(isReason(each) ? 'account.reason' : each.is_separate ? 'account.separate' : 'account.also', { time: momentText(recording.timeOf(each.finding.record), recording, speech) })}</b>
        ${each.class === 'broken-promise' ? html`<span class="alarm" role="img" aria-label=${tell(each.label)}>✗</span>` : nothing}
        ${withPlaces(tell(each.headline), (at) => this.open(at, each.finding.record))}
        <button class="link" @click=${() => this.choose(each)}>${say('account.open')}</button>
      </p>`,
      )}
    </div>`;
  }
}

customElements.define('kvraft-account', KvraftAccount);
