/** The links between servers: a thin visible line each, and a wider one that reacts to the pointer and the keyboard. */
import { svg, type SVGTemplateResult } from 'lit';
import { standingOf, type ClusterView } from '../engine/frame.ts';
import { WORDY, labelLine, pathOf, scaleOf, type Place } from './geometry.ts';
import type { Translate } from '../i18n/translate.ts';
import { partyName } from '../narration/message-text.ts';
import { fitted } from '../run/letters.ts';
import { laneOf, type Scene } from './ring-layout.ts';
import { hasLabel, roleOf } from './server-node.ts';

/** The visible lines, below everything that moves: from leaders and candidates. */
export function linkLines({ servers }: ClusterView, scene: Scene): readonly SVGTemplateResult[] {
  const used = scene.links.filter(({ from, to }) => {
    const [sender, receiver] = [servers[from.id - 1], servers[to.id - 1]];
    return sender?.role !== 'follower' && sender?.status === 'up' && receiver?.status !== 'crashed';
  });
  return used.map(
    ({ from, to, stop = to }) => svg`<line class="link" x1=${from.x} y1=${from.y} x2=${stop.x} y2=${stop.y}></line>`,
  );
}

/** The lines from clients that wait, and from those that are `bridged`. They lie above walls and bridges. */
export function askingLines(
  { clients }: ClusterView,
  scene: Scene,
  bridged: readonly number[] = [],
): readonly SVGTemplateResult[] {
  const lanes = clients.flatMap(
    ({ id, waiting, target }) => ((waiting || bridged.includes(id)) && laneOf(-id, target, scene)) || [],
  );
  return lanes.map((lane) => svg`<path class="asking" d=${pathOf(lane)}></path>`);
}

/** The width of a label at full scale, for each unit of `fitted`. */
const LETTER = 7.5;

/** Hides all lines behind the servers and their labels, which are translucent while they are dimmed or paused. */
export function grounds(view: ClusterView, { servers }: Scene, t: Translate): SVGTemplateResult {
  const shapes = servers.map(({ x, y, radius: r }, i) => {
    const disc = `M${x - r} ${y}a${r} ${r} 0 0 0 ${2 * r} 0a${r} ${r} 0 0 0 ${-2 * r} 0z`;
    const server = view.servers[i];
    if (server === undefined || r < WORDY || !hasLabel(view, i)) return disc;
    const k = scaleOf(r);
    const width = LETTER * k * fitted(roleOf(server, standingOf(server, view), t), Infinity).width;
    return `${disc}M${x - width / 2} ${y + labelLine(r) + 2}h${width}v${-13 * k}h${-width}z`;
  });
  return svg`<path class="ground" d=${shapes.join('')}></path>`;
}

/** The lines that react. Servers in rows have none: hundreds of links would only be in the way. */
export function linkHits(scene: Scene, view: ClusterView, t: Translate): readonly SVGTemplateResult[] {
  return scene.links
    .filter(({ from, to }) => from.id < to.id)
    .map(
      ({ from: a, to: b }) => svg`<line class="link-hit" role="button" tabindex="-1" aria-haspopup="menu"
      data-link="${a.id} ${b.id}" aria-label=${nameOf(a, b, view, t)}
      x1=${a.x} y1=${a.y} x2=${b.x} y2=${b.y}></line>`,
    );
}

function nameOf(a: Place, b: Place, { cuts, first }: ClusterView, t: Translate): string {
  const isCut = (from: number, to: number): boolean => cuts.some((cut) => cut.from === from && cut.to === to);
  const [there, back] = [isCut(a.id, b.id), isCut(b.id, a.id)];
  const names = { a: partyName(a.id, first), b: partyName(b.id, first) };
  if (there && back) return t('ring.link.cut', names);
  if (!there && !back) return t('ring.link', names);
  const [from, to] = there ? [names.a, names.b] : [names.b, names.a];
  return t('ring.link.one-way', { ...names, from, to });
}
