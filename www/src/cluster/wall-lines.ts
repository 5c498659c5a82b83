/** Draws where the network is broken: a wall with two handles for a partition, a cross on a single cut link. */
import { nothing, svg, type SVGTemplateResult } from 'lit';
import { named } from '../i18n/server-names.ts';
import type { Translate } from '../i18n/translate.ts';
import { partyName } from '../narration/message-text.ts';
import { pathOf, type Curve } from './geometry.ts';
import type { BrokenLink } from './partition-walls.ts';
import type { Scene } from './ring-layout.ts';

export function wallLine(wall: Curve, width: number): SVGTemplateResult {
  return svg`<path class="wall-gap" stroke-width=${3 * width} d=${pathOf(wall)}></path>
    <path class="wall" stroke-width=${width} d=${pathOf(wall)}></path>
    ${[wall.from, wall.to].map(({ x, y }) => svg`<circle class="handle" cx=${x} cy=${y} r=${1.55 * width}></circle>`)}`;
}

/** The cross stays upright: turned with a diagonal link, it would be the plus of a granted vote. */
export function cutLine(link: Omit<BrokenLink, 'from' | 'to'>): SVGTemplateResult {
  const { start, end, middle, bend = middle, both } = link;
  const turn = (Math.atan2(end.y - start.y, end.x - start.x) * 180) / Math.PI;
  return svg`<path class="broken" d=${pathOf({ from: start, bend, to: end })}></path>
    <g class="broken-mark" transform="translate(${middle.x} ${middle.y})">
      <path d="M-6 -6L6 6M6 -6L-6 6"></path>
      ${both ? nothing : svg`<path transform="rotate(${turn})" d="M12 -5l6 5l-6 5"></path>`}
    </g>`;
}

/** `first` is the number in the name of the first server. */
export function wallLines({ walls, servers }: Scene, first: number | undefined, t: Translate): SVGTemplateResult[] {
  const width = Math.max(3, Math.min(5, (servers[0]?.radius ?? 0) / 9));
  const nameOf = (id: number): string => partyName(id, first);
  return walls.map(
    (wall) => svg`<g data-wall=${wall.side.join(' ')} role="img"
      aria-label=${t('ring.side', { servers: wall.side.map(nameOf).join(' ') })}>${wallLine(wall, width)}</g>`,
  );
}

export function cutLines({ broken }: Scene, first: number | undefined, t: Translate): SVGTemplateResult[] {
  return broken.map(
    (link) => svg`<g data-cut="${link.from} ${link.to}" role="img"
      aria-label=${named(`${partyName(link.from, first)} ${link.both ? '⇎' : '↛'} ${partyName(link.to, first)}`, t)}>${cutLine(link)}</g>`,
  );
}

const SCISSORS = 'M15 -7L-8 5a5 5 0 1 0 .1 .1M15 7L-8 -5a5 5 0 1 1 .1 -.1';

/** Scissors that follow a dotted line once, with two of five servers on its left. A solid line would be a wall. */
export function cutHint({ ring: { centre, rx, ry }, size }: Scene): SVGTemplateResult {
  const d = `M${centre.x - rx * 0.62} 14Q${centre.x - rx * 0.45} ${centre.y + ry * 0.1} ${centre.x} ${size.height - 14}`;
  return svg`<path class="hint" data-testid="cut-hint" d=${d}></path>
    <path class="hint scissors" d=${SCISSORS} .style=${`offset-path: path('${d}')`}></path>`;
}
