/** One client of the ring: an SVG button with its name and, where there is room, what it asks or got. */
import { nothing, svg, type SVGTemplateResult } from 'lit';
import type { ClientNode, ClusterView } from '../engine/frame.ts';
import type { Translate } from '../i18n/translate.ts';
import { answerText, shortSignsOf, type Call } from '../run/command.ts';
import { isCrowded } from '../run/values.ts';
import { HALO, serverBoxes, type Place } from './geometry.ts';
import { fitted } from '../run/letters.ts';
import { halo, markSigns, markedName } from './party-marks.ts';
import type { Scene } from './ring-layout.ts';
import { hasLabel, type PartyState } from './server-node.ts';

/** The size of the text below a client. */
const FONT = 12;

/** What a client asks, or what it got; and the same for less room. */
function textsOf(call: Call | undefined, t: Translate): readonly [string, string?] {
  if (call === undefined) return [t('ring.client')];
  if (call.returned === undefined) return [shortSignsOf(call.command)];
  if (call.answer === undefined) return [t('ring.client.gave-up')];
  const answer = answerText(call.answer);
  return call.answer.kind === 'value'
    ? [t('ring.client.read', { answer }), `“${answer}”`]
    : [t('ring.client.got', { answer }), answer];
}

/** Whether a client has room for a text below it. */
export function hasCaption(id: number, { clients, size }: Scene): boolean {
  const place = clients[id - 1];
  return place !== undefined && !isCrowded(clients.length) && place.y + place.radius + 18 < size.height;
}

export function clientNode(
  { id, waiting }: ClientNode,
  call: Call | undefined,
  view: ClusterView,
  scene: Scene,
  { selected, tabindex, mark }: PartyState,
  t: Translate,
): SVGTemplateResult | typeof nothing {
  const place = scene.clients[id - 1];
  if (place === undefined) return nothing;
  const r = place.radius;
  const crowded = isCrowded(scene.clients.length);
  const half = crowded ? 16 : r + 8;
  const [text, short = text] = textsOf(call, t);
  const shown = hasCaption(id, scene) ? caption([text, short], roomBelow(place, view, scene)) : undefined;
  // A name begins with the words that are seen, for those who speak to their computer.
  const words = [...new Set([shown?.text ?? text, text])].join(', ');
  return svg`<g
    class="client ${waiting ? 'waiting' : ''} ${selected ? 'selected' : ''}"
    role=${tabindex === undefined ? 'img' : 'button'}
    tabindex=${tabindex ?? nothing}
    transform="translate(${place.x.toFixed(1)} ${place.y.toFixed(1)})"
    data-client=${id}
    aria-label=${markedName(`C${id} ${words}, ${t(waiting ? 'ring.client' : 'ring.client.idle')}`, mark)}
  >
    ${halo(r, mark, selected, half)}
    ${crowded ? nothing : svg`<rect class="hit" x="-25" y="-22" width="50" height="48"></rect>`}
    <rect class="focus-ring" x=${-half - 3} y=${-r - 3} rx="10"
      width=${2 * half + 6} height=${2 * r + 6}></rect>
    <rect class="client-body" x=${-half} y=${-r} rx="8" width=${2 * half} height=${2 * r}></rect>
    <text class="client-name" y=${r / 3} font-size=${Math.max(11, 6 + r / 2)}>C${id} </text>
    ${shown && svg`<text class="client-text ${shown.anchor}" x=${shown.x} y=${r + 16} font-size=${shown.size}>${shown.text}</text>`}
    ${markSigns(r, mark)}
  </g>`;
}

/** The free way to the left and to the right below a client: up to the edge, a server, or its neighbour's half. */
function roomBelow(place: Place, view: ClusterView, scene: Scene): readonly [number, number] {
  const top = place.y + place.radius + 4;
  const taken = [
    ...scene.servers
      .flatMap((each, i) => serverBoxes(each).slice(0, hasLabel(view, i) ? undefined : -1))
      .filter((box) => top < box.bottom && box.top < top + FONT)
      .flatMap(({ left, right }) => [left, right]),
    ...scene.servers.flatMap((each) => endsOfHalo(each, top)),
    ...scene.clients.filter(({ id, y }) => id !== place.id && y === place.y).map(({ x }) => (x + place.x) / 2),
  ];
  const ends = [0, scene.size.width, ...taken].map((x) => x - place.x);
  return [Math.max(...ends.filter((x) => x < 0)) + 3, Math.min(...ends.filter((x) => 0 < x)) - 3];
}

/** Where a line of text with this top enters and leaves the halo of a server. */
function endsOfHalo({ x, y, radius }: Place, top: number): readonly number[] {
  const away = Math.max(top - y, 0, y - top - FONT);
  if (radius + HALO <= away) return [];
  const half = Math.sqrt((radius + HALO) ** 2 - away ** 2);
  return [x - half, x + half];
}

/** Centred if there is room, else moved away from the nearer end, then smaller, and cut only after that. */
function caption(
  [long, short]: readonly [string, string],
  [from, to]: readonly [number, number],
): { readonly text: string; readonly x: number; readonly anchor: string; readonly size: number } {
  const size = 0.52 * FONT * fitted(short, 28).width <= to - from ? FONT : FONT - 1;
  const letter = 0.52 * size;
  const most = Math.min(28, (to - from) / letter);
  const { text, width } = fitted(fitted(long, most).text === long ? long : short, most);
  const half = (width * letter) / 2;
  const [x, anchor] = -half < from ? [from, 'start'] : to < half ? [to, 'end'] : [0, ''];
  return { text, x, anchor, size };
}
