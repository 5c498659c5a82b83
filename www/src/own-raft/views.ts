/** The views of one recorded run, on one clock. */
import { LitElement, html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import '../cluster/ring.ts';
import type { KvraftRing } from '../cluster/ring.ts';
import '../diagrams/history.ts';
import type { KvraftHistory } from '../diagrams/history.ts';
import { fileHistory, type FileHistory } from '../diagrams/run-reader.ts';
import { NOTHING } from '../diagrams/time-plot.ts';
import type { DiagnosisView } from '../engine/evidence.ts';
import { EMPTY_VIEW, type ClusterView } from '../engine/frame.ts';
import { timeText } from '../i18n/translate.ts';
import '../panels/logs.ts';
import type { LogMark } from '../panels/logs.ts';
import '../panels/scrubber.ts';
import type { KvraftScrubber } from '../panels/scrubber.ts';
import { shared } from '../ui/shared.styles.ts';
import { chooseByArrow } from '../ui/tabs.ts';
import { onSignal, type Signals } from '../ui/view-events.ts';
import { commonStyles } from './common.styles.ts';
import { leadersText, type CorrectRun } from './correct-run.ts';
import './diagram.ts';
import type { KvraftRecordedDiagram } from './diagram.ts';
import { EventOrder } from './event-order.ts';
import { factsTable, inspector, type Scene } from './facts.ts';
import './lines.ts';
import type { Recording } from './recording.ts';
import type { Speech } from './speech.ts';
import { stallPicture } from './stall.ts';
import { entryOf } from './summary.ts';
import { viewsStyles } from './views.styles.ts';

type Upper = 'stall' | 'space-time' | 'logs' | 'history' | 'beside';
type Lower = 'proof' | 'lines' | 'inspect';

/** Recorded ms per real ms while it plays. */
const SPEED = 0.25;
/** The signals of these views. The laboratory behind the room must not get them. */
const SIGNALS: readonly (keyof Signals)[] = ['lab-event', 'lab-seek', 'lab-step', 'lab-step-back', 'lab-select', 'lab-hold', 'lab-play', 'lab-wait'];
const ICONS = { back: 'M3 3h2v10H3zM13 3v10L6 8z', next: 'M11 3h2v10h-2zM3 3v10l7-5z', play: 'M4 2.5v11L13 8z', pause: 'M4 3h3v10H4zM9 3h3v10H9z' };

export class KvraftRecordedViews extends LitElement {
  static override properties = {
    speech: { attribute: false },
    theme: { attribute: false },
    finding: { attribute: false },
    moment: { attribute: false },
    correct: { attribute: false },
    record: { state: true },
    time: { state: true },
    upper: { state: true },
    lower: { state: true },
    server: { state: true },
    frame: { state: true },
  };
  static override styles = [shared, commonStyles, viewsStyles];

  /** Set once, before the first update. */
  declare recording: Recording;
  declare speech: Speech;
  declare theme: string;
  declare finding: DiagnosisView | undefined;
  /** The record of what was found, if that is not `finding`, which then is its cause. */
  declare moment: number | undefined;
  /** Hears each record that is shown. */
  declare moved: (record: number) => void;
  declare correct: CorrectRun | undefined;
  /** The current moment, and the clock, which may be later than that record. */
  declare record: number;
  declare time: number;
  declare upper: Upper;
  declare lower: Lower;
  /** The server in the inspector. */
  declare server: number;
  /** The requested animation frame while it plays. */
  declare frame: number | undefined;
  #order: EventOrder | undefined;
  #history: FileHistory | undefined;
  #view: ClusterView = EMPTY_VIEW;
  #correctView: ClusterView = EMPTY_VIEW;

  constructor() {
    super();
    for (const name of SIGNALS) this.addEventListener(name, (event) => event.stopPropagation());
    onSignal(this, 'lab-event', ({ event }) => this.#go(event));
    onSignal(this, 'lab-seek', ({ tick }) => this.#seek(tick));
    onSignal(this, 'lab-step', () => this.#go(this.record + 1));
    onSignal(this, 'lab-step-back', () => this.#go(this.record - 1));
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#pause();
  }

  /** Shows the run beside the correct one, at a time. */
  showBeside(time: number): void {
    this.upper = 'beside';
    this.#seek(time);
    void this.updateComplete.then(() => this.renderRoot.querySelector<HTMLElement>('[data-tab=beside]')?.focus());
  }

  showRecord(record: number): void {
    this.#go(record);
  }

  get #end(): number {
    return Math.max(1, Math.ceil(this.recording.timeOf(this.recording.last)), this.upper === 'beside' ? (this.correct?.until ?? 0) : 0);
  }

  readonly #go = (record: number): void => {
    this.#pause();
    this.record = Math.max(0, Math.min(this.recording.last, record));
    this.time = this.recording.timeOf(this.record);
  };

  #seek(time: number): void {
    this.#pause();
    this.time = Math.max(0, Math.min(this.#end, time));
    this.record = this.recording.recordAt(this.time);
  }

  #pause(): void {
    if (this.frame !== undefined) cancelAnimationFrame(this.frame);
    this.frame = undefined;
  }

  #play(before?: number): void {
    if (before === undefined && this.record === this.recording.last) this.#seek(0);
    this.frame = requestAnimationFrame((now) => {
      this.#seek(this.time + SPEED * Math.min(100, now - (before ?? now)));
      if (this.time < this.#end && this.checkVisibility()) this.#play(now);
    });
  }

  readonly #inspect = (server: number): void => {
    this.server = server;
    this.lower = 'inspect';
  };

  protected override willUpdate(changed: PropertyValues<this>): void {
    const { recording, finding } = this;
    this.#order ??= new EventOrder(recording);
    if (this.hasUpdated && !changed.has('finding') && !changed.has('moment')) return;
    this.#go(this.moment ?? finding?.record ?? recording.last);
    this.server = finding?.server ?? recording.run.first;
    this.upper = finding?.waiting?.length ? 'stall' : finding?.property === 'linearizability' ? 'history' : 'space-time';
    this.lower = finding?.proof.length && finding.waiting === undefined ? 'proof' : 'lines';
  }

  override render(): TemplateResult {
    const { recording, record, speech, finding, correct, upper } = this;
    const scene = { recording, record, speech, moment: recording.core.moment(record) };
    this.#view = recording.view(record, speech, scene.moment);
    if (upper === 'beside' && correct !== undefined) this.#correctView = correct.viewAt(this.time, speech);
    const tabs: Upper[] = ['space-time', 'logs'];
    if (finding?.waiting?.length) tabs.unshift('stall');
    if (0 < recording.run.calls) tabs.push('history');
    if (correct !== undefined) tabs.push('beside');
    return html`<section class="panel upper">
        ${this.#tabs(tabs, upper, (tab) => (this.upper = tab))}
        <div class="content ${upper}" role="tabpanel" aria-label=${speech.say(`tab.${upper}`)}>${this.#upper(scene)}</div>
      </section>
      ${this.#transport()} ${upper === 'beside' ? this.#bothLogs() : this.#lower(scene)}`;
  }

  #tabs<T extends Upper | Lower>(tabs: readonly T[], shown: T, choose: (tab: T) => void): TemplateResult {
    const { lookUp, t } = this.speech;
    return html`<div class="tabs" role="tablist" aria-label=${t('tab.label')} @keydown=${(event: KeyboardEvent) => chooseByArrow(event, tabs, shown, choose)}>
      ${tabs.map(
        (tab) => html`<button role="tab" data-tab=${tab} aria-selected=${tab === shown} tabindex=${tab === shown ? 0 : -1} @click=${() => choose(tab)}>
          ${lookUp(`tab.${tab}`)}
        </button>`,
      )}
    </div>`;
  }

  #upper(scene: Scene): TemplateResult | typeof nothing {
    const { speech, finding, theme, correct } = this;
    const { t, say, language } = speech;
    switch (this.upper) {
      case 'stall':
        return finding === undefined ? nothing : stallPicture(finding, speech);
      case 'space-time':
        return html`<kvraft-recorded-diagram .recording=${this.recording} .order=${this.#order} .speech=${speech}
            .t=${t} .language=${language} .theme=${theme} .modest=${true}></kvraft-recorded-diagram>
          <div class="beside-lanes">
            <p class="muted">${say('diagram.order')}</p>
            ${factsTable(scene, finding, this.#inspect)}
            <p class="muted"><span class="unknown"></span> ${say('unknown')}</p>
          </div>`;
      case 'logs':
        return this.#logs();
      case 'history':
        return html`<kvraft-history .t=${t} .language=${language} .theme=${theme} .modest=${true}></kvraft-history>`;
      case 'beside': {
        const ended = correct !== undefined && correct.until < this.time ? say('correct.ended', { time: timeText(correct.until) }) : undefined;
        return html`<div class="side" data-testid="own-yours">
            <p><b>${say('yours')}</b> ${leadersText(this.#view, speech)}</p>
            <kvraft-ring class="yours" .t=${t} .acts=${false}></kvraft-ring>
          </div>
          <div class="side" data-testid="own-correct">
            <p><b>${say('correct')}</b> ${ended ?? leadersText(this.#correctView, speech)}</p>
            <kvraft-ring class="correct" .t=${t} .acts=${false}></kvraft-ring>
          </div>`;
      }
      default:
        return this.upper satisfies never;
    }
  }

  #logs(): TemplateResult {
    const { read, view, leader, partial } = this.recording.logs(this.record, this.speech);
    const entry = this.finding && entryOf(this.finding);
    const index = entry && entry.index + 1 - (partial?.firstIndex ?? 1);
    const marks = index === undefined ? [] : view.servers.map(({ id }): LogMark => ({ kind: 'lit', server: id, index }));
    return html`<kvraft-logs .t=${this.speech.t} .read=${read} .view=${view} .leader=${leader} .partial=${partial} .marks=${marks} .timeJumpCount=${this.record}></kvraft-logs>`;
  }

  #bothLogs(): TemplateResult {
    const { say, t } = this.speech;
    return html`<div class="lower halves">
      <section class="panel"><h3>${say('yours')}</h3>${this.#logs()}</section>
      <section class="panel">
        <h3>${say('correct')}</h3>
        <kvraft-logs .t=${t} .read=${this.correct?.logsAt(this.time)} .view=${this.#correctView} .timeJumpCount=${this.time}></kvraft-logs>
      </section>
    </div>`;
  }

  #transport(): TemplateResult {
    const { recording, speech, finding } = this;
    const { say, t } = speech;
    const found = this.moment ?? finding?.record;
    const isExact = recording.run.clock === 'exact';
    const text = (time: number): string => (isExact ? timeText(time) : recording.when(recording.recordAt(time), speech));
    const button = (name: keyof typeof ICONS, act: () => void): TemplateResult =>
      html`<button data-testid="own-${name}" aria-label=${say(`go.${name}`)} title=${say(`go.${name}`)} @click=${act}>
        <svg viewBox="0 0 16 16" aria-hidden="true"><path d=${ICONS[name]}></path></svg>
      </button>`;
    return html`<div class="panel transport" role="group" aria-label=${t('transport.label')}>
      ${button('back', () => this.#go(this.record - 1))}
      ${this.frame === undefined ? button('play', () => this.#play()) : button('pause', () => this.#pause())}
      ${button('next', () => this.#go(this.record + 1))}
      <b class="clock" data-testid="own-time">${text(this.time)}</b>
      <kvraft-scrubber .t=${t} .timeText=${text} .marks=${this.#order?.marks} .end=${this.#end} .until=${this.#end} .disabled=${false}></kvraft-scrubber>
      ${found === undefined ? nothing : html`<button class="plain" data-testid="own-moment" @click=${() => this.#go(found)}>${say('go.moment')}</button>`}
    </div>`;
  }

  #lower(scene: Scene): TemplateResult {
    const { recording, speech, finding, lower } = this;
    const { say, t } = speech;
    const known = scene.moment.servers.find(({ server }) => server === this.server);
    const selected = ({ detail: { selection } }: CustomEvent<Signals['lab-select']>): void => {
      if (selection?.kind === 'server') this.#inspect(selection.id + recording.run.first - 1);
      if (selection?.kind === 'message') this.#go(selection.message.id - 1);
    };
    const selection = lower === 'inspect' ? { kind: 'server', id: recording.idOf(this.server) } : undefined;
    return html`<div class="lower">
      <section class="panel">
        <kvraft-ring class="yours" .t=${t} .acts=${false} .selection=${selection} @lab-select=${selected}></kvraft-ring>
      </section>
      <section class="panel">
        ${this.#tabs<Lower>(finding?.proof.length ? ['proof', 'lines', 'inspect'] : ['lines', 'inspect'], lower, (tab) => (this.lower = tab))}
        <div class="content" role="tabpanel" aria-label=${say(`tab.${lower}`)}>
          ${
            lower === 'inspect'
              ? html`<div class="scroll more" tabindex="0">${known && inspector(scene, known, this.#go)}</div>`
              : html`<kvraft-recorded-lines .recording=${recording} .speech=${speech} .record=${this.record} .finding=${finding}
                  .onlyProof=${lower === 'proof'}></kvraft-recorded-lines>`
          }
        </div>
      </section>
    </div>`;
  }

  protected override updated(changed: PropertyValues<this>): void {
    const { recording, renderRoot } = this;
    if (changed.has('record')) this.moved(this.record);
    this.style.setProperty('--servers', String(recording.run.servers));
    for (const [name, view] of [['.yours', this.#view], ['.correct', this.#correctView]] as const) {
      const ring = renderRoot.querySelector<KvraftRing>(name);
      ring?.arrive(view.now);
      ring?.paint(view, name === '.correct' ? view.now + 0.5 : view.now);
      void ring?.updateComplete.then(() => (ring.still = true));
    }
    renderRoot.querySelector<KvraftScrubber>('kvraft-scrubber')?.paint(Math.floor(this.time), this.#end, this.frame !== undefined);
    renderRoot.querySelector<KvraftRecordedDiagram>('kvraft-recorded-diagram')?.showMoment(this.#view, this.finding);
    const history = renderRoot.querySelector<KvraftHistory>('kvraft-history');
    if (history === null) return;
    const file = (this.#history ??= fileHistory(recording.core.history(), recording.run.name));
    history.show({ ...NOTHING, file, now: file.end, end: file.end, story: recording.run.name });
  }
}

customElements.define('kvraft-recorded-views', KvraftRecordedViews);
