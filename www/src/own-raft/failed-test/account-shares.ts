/** Where the last seconds of a failed test went, as the rows of a chart. */
import { nothing, svg } from 'lit';

import type { AccountView, CurveView, ShareView } from '../../engine/evidence.ts';
import { hueOf } from '../../ui/tokens.ts';
import { depthOf, percent, placeOf, secondsText, type Period } from './chart-scale.ts';
import { TEXT_HEIGHT, curve, endLabel, type Row } from './chart.ts';
import { listed } from '../trace/joining.ts';
import { type Speech } from '../speech.ts';
import { withCode } from '../../ui/with-code.ts';

/** The number of a share's stretches that a screen reader hears. */
const TOLD_MAX = 3;
/** The px that the words under the needed index take, and one word or figure. */
const NEEDED_WIDTH = 250;
const WORD_WIDTH = 48;

export const lengthText = ({ ms }: ShareView, { from, to }: Period): string =>
  secondsText(ms, ms < 100 ? 0 : to - from);

export function shareRows({ window: period, curve: reached, shares }: AccountView, speech: Speech): readonly Row[] {
  if (period === undefined) return [];
  const bars = shares.map((share) => barRow(share, period, speech));
  return reached === undefined ? bars : [curveRow(reached, period, speech), ...bars];
}

const ground = (y: string) => svg`<line class="ground" x2="100%" y1=${y} y2=${y}></line>`;

function barRow(share: ShareView, period: Period, speech: Speech): Row {
  const { label, spans, is_largest } = share;
  const times = spans
    .slice(0, TOLD_MAX)
    .map(({ from, to }) =>
      speech.say('share.span', { from: secondsText(from, period.to), to: secondsText(to, period.to) }),
    );
  const told = listed(TOLD_MAX < spans.length ? [...times, '…'] : times, speech);
  return {
    kind: 'bars',
    labels: [{ name: withCode(speech.tell(label)), figure: lengthText(share, period), isStrong: is_largest, told }],
    isTinted: is_largest,
    draw: () => [
      ground('50%'),
      spans.map(({ from, to }) => {
        const [left, right] = [placeOf(from, period), placeOf(to, period)];
        return svg`<rect class="bar" x=${percent(left)} width=${percent(Math.max(0.001, right - left))} y="25%" height="50%" rx="2"></rect>`;
      }),
    ],
  };
}

function curveRow({ leader, term, points, to, needed }: CurveView, period: Period, { say }: Speech): Row {
  const high = Math.max(1, needed?.value ?? 0, ...points.map(({ value }) => value));
  const depth = (value: number): number => depthOf(value, 0, high);
  const last = points.at(-1)?.value ?? 0;
  const words = needed && say('share.needed', { index: needed.value, term });
  const [x, y] = [percent(placeOf(to, period)), percent(depth(last))];
  const goal = (width: number): unknown => {
    if (needed === undefined) return nothing;
    const from = placeOf(needed.time, period);
    const leftOf = (room: number): number => Math.max(0, Math.min(width * from, width - room));
    const isFree = (room: number): boolean =>
      points.every(
        ({ time, value }) =>
          leftOf(room) + room < width * placeOf(time, period) || TEXT_HEIGHT < depth(value) - depth(needed.value),
      );
    // Where the curve leaves no room for the words, one word or none is below the line.
    const [room, text] = (
      [
        [NEEDED_WIDTH, words],
        [WORD_WIDTH, say('share.needed.short')],
      ] as const
    ).find(([each]) => isFree(each)) ?? [0, ''];
    return svg`<g data-hue=${hueOf(term)}>
      ${curve('dashed', [needed], period.to, period, depth)} ${endLabel(needed.value, depth, 'strong')}
      <text x=${leftOf(room)} y=${percent(depth(needed.value))} dy="1.25em">${text}</text>
    </g>`;
  };
  return {
    kind: 'curves',
    labels: [
      { name: say('share.curve', { server: `S${leader}` }), figure: String(last), ...(words && { told: words }) },
    ],
    draw: (width) => [
      ground('100%'),
      goal(width),
      curve('solid', points, to, period, depth),
      svg`<circle class="end" cx=${x} cy=${y} r="3.5"></circle>`,
      needed !== undefined &&
      depth(last) - depth(needed.value) < TEXT_HEIGHT &&
      width * (1 - placeOf(to, period)) < WORD_WIDTH
        ? nothing
        : svg`<text class="strong" x=${x} y=${y} dx="7" dy="0.45em">${last}</text>`,
    ],
  };
}
