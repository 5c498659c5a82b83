/** Draws flows: one line for each direction of a link that carries messages. */
import { onCurve, pathOf, type Point } from './geometry.ts';
import { keyOfLink, widthOf, type Flow } from './message-flows.ts';
import { laneOf, type Scene } from './ring-layout.ts';
import { hueOf } from '../ui/tokens.ts';
import { svgElement } from './message-glyphs.ts';

/** The speed of a flow's dashes in pixels per real ms, and the length after which they repeat. */
const PACE = 0.055;
const DASH = 14;
/** A flow is drawn strongly if at least this share of its messages are not heartbeats. */
const WEIGHTY = 0.08;
const LOSSY = 0.03;

/** The offset of the dashes, equal for all flows. */
export function dashesAt(realTime: number): number {
  return -(realTime * PACE) % DASH;
}

const isIdle = (flow: Flow): boolean => flow.weighty < WEIGHTY;
const isLossy = (flow: Flow): boolean => LOSSY <= flow.lost;
const hueOfFlow = (flow: Flow): number => (flow.term === 0 ? -1 : hueOf(flow.term));
const halfPixelsOf = (flow: Flow): number => Math.round(2 * widthOf(flow));

/** Equal for two flows with the same look. Below 4096, because there are fewer than 32 hues and 32 widths. */
export function styleOfFlow(flow: Flow): number {
  const kind = (isIdle(flow) ? 2 : 0) + (isLossy(flow) ? 1 : 0);
  return (kind * 32 + hueOfFlow(flow) + 1) * 32 + halfPixelsOf(flow);
}

/** Equal for two flows with the same look and position. */
export function keyOfFlow(flow: Flow): number {
  return 4096 * keyOfLink(flow.from, flow.to) + styleOfFlow(flow);
}

/** Draws a flow in its lane, with its dashes moved by `offset`; undefined if the lane is not in the scene. */
export function drawFlow(flow: Flow, scene: Scene, offset = 0): SVGElement | undefined {
  const lane = laneOf(flow.from, flow.to, scene);
  if (lane === undefined) return undefined;
  const { to, heading } = lane;
  const look = `flow${isIdle(flow) ? ' idle' : ''}${isLossy(flow) ? ' lossy' : ''}`;
  const group = svgElement('g', { class: look, 'data-flow': `${flow.from} ${flow.to}`, 'data-hue': hueOfFlow(flow) });
  const at = ({ x, y }: Point): string => `translate(${x.toFixed(1)} ${y.toFixed(1)})`;
  const turn = ((heading * 180) / Math.PI).toFixed(1);
  group.append(
    svgElement('path', {
      class: 'stream',
      d: pathOf(lane),
      'stroke-width': halfPixelsOf(flow) / 2,
      'stroke-dasharray': `${DASH - 5} 5`,
      'stroke-dashoffset': offset.toFixed(1),
    }),
    svgElement('path', { class: 'head', d: 'M-4 -5L5 0L-4 5Z', transform: `${at(to)} rotate(${turn})` }),
    // Lost messages end half way.
    svgElement('path', { class: 'loss', d: 'M-5 -5L5 5M5 -5L-5 5', transform: at(onCurve(lane, 0.5)) }),
  );
  return group;
}
