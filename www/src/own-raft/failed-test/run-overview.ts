/** A whole run at a glance: its terms, its longest log, its commit index and its refusals. */
import { LitElement, css, html, nothing, svg, type PropertyValues, type TemplateResult } from 'lit';

import type { OverviewView } from '../../engine/evidence.ts';
import { grouped } from '../../i18n/translate.ts';
import { hueOf } from '../../ui/tokens.ts';
import { depthOf, labelled, percent, placeOf, secondsText, tickText, valueAt, type Period } from './chart-scale.ts';
import { TEXT_HEIGHT, curve, endLabel, type Row } from './chart.ts';
import type { Recording } from '../trace/recording.ts';
import type { Speech } from '../speech.ts';

const UNKNOWN = '–';
/** The px of a digit of a term, and of the gap after it. */
const DIGIT = 9;

const figure = (value: number | undefined): string =>
  value === undefined ? UNKNOWN : value < 0 ? String(value) : grouped(value);

/** A time of a run in the unit of its charts. A log without times counts lines. */
export function momentText(time: number, recording: Recording, speech: Speech): string {
  if (recording.run.clock === 'lines') return recording.when(recording.recordAt(time), speech);
  return secondsText(time, recording.timeOf(recording.last));
}

export class KvraftRunOverview extends LitElement {
  static override properties = {
    recording: { attribute: false },
    speech: { attribute: false },
    time: { attribute: false },
    window: { attribute: false },
  };
  static override styles = css`
    :host {
      display: block;
    }
  `;

  declare recording: Recording;
  declare speech: Speech;
  /** The cursor, in ms. */
  declare time: number;
  declare seek: (time: number) => void;
  /** The period that is tinted. */
  declare window: Period | undefined;
  #overview: OverviewView | undefined;
  #rows: readonly Row[] = [];

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('recording')) this.#overview = this.recording.core.overview();
    if (this.#overview !== undefined && (changed.has('recording') || changed.has('speech'))) {
      this.#rows = rowsOf(this.#overview, this.recording, this.speech);
    }
  }

  override render(): TemplateResult | typeof nothing {
    const { recording, speech, time } = this;
    const overview = this.#overview;
    if (overview === undefined) return nothing;
    const { say } = speech;
    const lead = overview.terms.find(({ from, to }) => from <= time && time <= to);
    const reading = say('whole.reading', {
      time: momentText(time, recording, speech),
      leader: lead === undefined ? say('leads.nobody') : say('leads', { server: `S${lead.leader}`, term: lead.term }),
      last: figure(valueAt(overview.longest_log, time)),
      commit: figure(valueAt(overview.commit, time)),
    });
    const tick = (at: number): string =>
      recording.run.clock === 'lines' ? grouped(recording.core.line(recording.recordAt(at))?.line ?? 0) : tickText(at);
    return html`<kvraft-chart data-testid="own-whole" .rows=${this.#rows} .period=${{ from: 0, to: overview.end }} .tinted=${this.window}
      .time=${time} .seek=${this.seek} .tickText=${tick} .name=${say('whole')} .reading=${reading}></kvraft-chart>`;
  }
}

export function rowsOf(overview: OverviewView, recording: Recording, speech: Speech): readonly Row[] {
  const { say } = speech;
  const { end, terms, longest_log: logs, commit, refusals } = overview;
  const period = { from: 0, to: end };
  const x = (time: number): string => percent(placeOf(time, period));
  const high = Math.max(0, ...[...logs, ...commit].map(({ value }) => value));
  const depth = (value: number): number => depthOf(value, 0, high);
  const [longest, committed] = [logs.at(-1), commit.at(-1)];
  const isApart =
    longest !== undefined &&
    (committed === undefined || TEXT_HEIGHT < Math.abs(depth(longest.value) - depth(committed.value)));
  // That judge needs the responses to AppendEntries, too.
  const hasResponses = recording.run.promises.some(
    ({ property, standing }) => property === 'followers-catch-up' && standing !== 'untold',
  );
  const since = committed && momentText(committed.time, recording, speech).replace(' ', '\u00a0');
  return [
    {
      kind: 'terms',
      labels: [
        {
          name: say('whole.terms'),
          figure: figure(overview.last_term),
          told: say('whole.terms.told', { count: terms.length }),
        },
      ],
      draw: (width) => [
        terms.map(
          ({ term, from, to }) =>
            svg`<line class="reign" data-hue=${hueOf(term)} x1=${x(from)} x2=${x(Math.max(to - end / Math.max(1, width), from + (2 * end) / Math.max(1, width)))} y1="72%" y2="72%"></line>`,
        ),
        labelled(
          terms,
          ({ from }) => width * placeOf(from, period),
          ({ term }) => DIGIT * (String(term).length + 0.5),
        ).map(
          ({ term, from }) => svg`<text class="strong" data-hue=${hueOf(term)} x=${x(from)} y="45%">${term}</text>`,
        ),
      ],
    },
    {
      kind: 'curves',
      labels: [
        { name: say('whole.longest'), figure: figure(longest?.value) },
        {
          name: since === undefined ? say('whole.commit') : say('whole.commit.since', { time: since }),
          figure: figure(committed?.value),
          isStrong: true,
        },
      ],
      draw: () => [
        curve('dashed', logs, end, period, depth),
        curve('solid', commit, end, period, depth),
        isApart ? endLabel(longest.value, depth, '') : nothing,
        committed && endLabel(committed.value, depth, 'strong'),
      ],
    },
    {
      kind: 'ticks',
      labels: [
        { name: say('whole.refusals'), figure: figure(refusals.at(-1)?.value ?? (hasResponses ? 0 : undefined)) },
      ],
      draw: () =>
        refusals.map(({ time }) => svg`<line class="tick" x1=${x(time)} x2=${x(time)} y1="28%" y2="72%"></line>`),
    },
  ];
}

customElements.define('kvraft-run-overview', KvraftRunOverview);
