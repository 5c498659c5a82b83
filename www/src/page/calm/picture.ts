/** The cluster of the calm screen: large servers with their values, and a dial that counts to the majority. */
import { nothing, svg, type SVGTemplateResult } from 'lit';
import { onRing, pathOf, type Place, type Size } from '../../cluster/geometry.ts';
import { RING_MOST } from '../../cluster/grid-layout.ts';
import { fitted } from '../../cluster/message-glyphs.ts';
import { anglesOn, isCentred, laneOf, type Scene, type Seating } from '../../cluster/ring-layout.ts';
import type { RingDecor } from '../../cluster/ring-decor.ts';
import { ROOMY_SERVER } from '../../cluster/server-node.ts';
import { hasBit, type ClusterView, type ServerNode } from '../../engine/frame.ts';
import type { Translate } from '../../i18n/translate.ts';
import { hueOf } from '../../ui/tokens.ts';
import { dialBox, dialPlace, type DialPlace } from './dial-place.ts';
import { tallyOf } from '../../simulation/majority.ts';
import { pictureStyles } from './picture.styles.ts';
import { calmTexts } from './texts.ts';
import { NO_VALUES, carriedBy, isCommitted, latestWrite, storedOn } from '../../simulation/values.ts';

type Drawn = SVGTemplateResult | typeof nothing;

/** The room above a server for its star, and below it for its latest entry and its role. */
const ABOVE = 24;
const BELOW = 38;
/** The least size of a value's letters. */
const SMALLEST = 11;

export class ValuePicture implements RingDecor {
  readonly styles = pictureStyles;
  values = NO_VALUES;
  /** Whether a hand shows how to cut the network. */
  hints = false;
  /** The servers named in a violation. */
  accused: readonly string[] = [];
  #placed: { readonly scene: Scene; readonly dial: DialPlace | undefined } | undefined;

  key(view: ClusterView): string {
    const applied = this.values.servers.map((server) => `${server.last_applied} ${server.last_index} ${storedOn(this.values, server.id)?.text}`);
    return JSON.stringify([this.hints, this.accused, applied, this.values.logs.map((log) => log.at(-1)?.text), tallyOf(view, this.values)]);
  }

  seat({ servers: { length: count }, clients }: ClusterView, { width, height }: Size): Seating | undefined {
    if (count === 0 || 4 < clients.length) return undefined;
    const radius = Math.max(22, Math.min(60, width / 9, height / (count < 5 ? 7.5 : 8.8)) * Math.min(1, (5 / count) ** 0.75));
    const isNarrow = width < 480;
    // A ring of five leaves the corners of a narrow picture to the clients. In a low one, larger rings must do so too.
    const leavesCorners = count === 5 || (5 < count && height < 300);
    const inRow = isNarrow && (!leavesCorners || 2 < clients.length);
    const room = height - 2 * radius - ABOVE - BELOW - (inRow ? 54 : 0);
    const lowest = count % 2 === 0 || 6 < count ? 1 : Math.cos(Math.PI / count);
    const widest = Math.max(40, width / 2 - radius - (isNarrow ? 8 : count === 5 && clients.length < 3 ? 30 : 90));
    const ry = count === 1 ? 0 : Math.max(40, Math.min(room / (1 + lowest), 1.25 * widest));
    const rx = Math.min(widest, 1.7 * ry);
    const ring = { centre: { x: width / 2, y: ABOVE + radius + ry + (room - ry * (1 + lowest)) / 2 }, rx, ry };
    const aside = Math.min(width / 2 - (isNarrow ? 32 : 64), rx + radius + 70);
    return {
      ring,
      compact: true,
      obstacles: [dialBox(ring, radius)],
      servers: anglesOn(ring, count).map((angle, i) => ({ id: i + 1, radius, angle, ...onRing(ring, angle, 0) })),
      clients: clients.map(({ id }) => {
        const side = inRow ? (2 * (id - 1)) / Math.max(1, clients.length - 1) - 1 : id % 2 === 1 ? -1 : 1;
        const y = height - (inRow || id < 3 ? 42 : 112);
        return { id: -id, x: width / 2 + (isCentred(clients.length, count) ? 0 : side * aside), y, radius: isNarrow ? 15 : 19, angle: Math.PI / 2 };
      }),
    };
  }

  label(view: ClusterView): ClusterView {
    return { ...view, messages: view.messages.map((each) => ({ ...each, value: carriedBy(each, view, this.values) })) };
  }

  stored(id: number): string {
    return fitted(storedOn(this.values, id)?.text ?? '', 40).text;
  }

  below(view: ClusterView, scene: Scene): unknown {
    const { servers, links } = scene;
    const line = (a: Place | undefined, b: Place): Drawn =>
      a === undefined ? nothing : svg`<line class="link" x1=${a.x} y1=${a.y} x2=${b.x} y2=${b.y}></line>`;
    const speaks = view.servers.filter(({ role, status }) => role !== 'follower' && status === 'up' && 0 < links.length);
    return [
      speaks.map(({ id }) => servers.map((other) => line(servers[id - 1], other))),
      view.clients.map(({ id, waiting, target }) => {
        const lane = waiting ? laneOf(-id, target, scene) : undefined;
        return lane === undefined ? nothing : svg`<path class="asking" d=${pathOf(lane)}></path>`;
      }),
    ];
  }

  above(view: ClusterView, scene: Scene, t: Translate): unknown {
    return svg`${this.#dial(view, scene, t)}
      <g class="values" aria-hidden="true">
        ${view.servers.map((server, i) => this.#server(server, scene.servers[i], t))}
        ${this.hints ? hint(scene) : nothing}
      </g>`;
  }

  #server({ id, status, role, lastApplied, lastIndex, durableIndex }: ServerNode, place: Place | undefined, t: Translate): Drawn {
    if (place === undefined || place.radius < ROOMY_SERVER) return nothing;
    const { x, y, radius: r } = place;
    const isDown = status === 'crashed';
    const stored = storedOn(this.values, id);
    const logged = latestWrite(this.values, id, lastApplied, isDown ? durableIndex : lastIndex);
    const size = Math.max(12, r * 0.3);
    const word = calmTexts(t)(isDown ? (logged === undefined ? 'calm.off' : 'calm.on-disk') : 'calm.empty');
    return svg`<g class=${isDown ? 'down' : role === 'leader' && status === 'up' ? 'leads' : ''} data-values=${id}
      transform="translate(${x} ${y})" font-size=${size}>
      ${this.accused.includes(`S${id}`) ? svg`<circle class="accused" r=${r + 7}></circle>` : nothing}
      ${stored === undefined ? svg`<text class="word" y="5" font-size=${Math.max(11, size * 0.8)}>${word}</text>` : chip(logged === undefined ? 'stored arrived' : 'stored', stored, 0, size, 1.75 * r)}
      ${0 < (stored?.others ?? 0) ? svg`<text class="word" x=${r * 0.58} y=${-r * 0.36} font-size="11">+${stored?.others}</text>` : nothing}
      ${logged === undefined ? nothing : chip(isCommitted(this.values, logged) ? 'logged safe' : 'logged', logged, Math.max(r + 1, 0.44 * r + 21), size, 2.1 * r)}
    </g>`;
  }

  #dial(view: ClusterView, scene: Scene, t: Translate): Drawn {
    const { servers } = scene;
    const tally = tallyOf(view, this.values);
    if (tally === undefined || RING_MOST < servers.length) return nothing;
    if (this.#placed?.scene !== scene) this.#placed = { scene, dial: dialPlace(scene) };
    if (this.#placed.dial === undefined) return nothing;
    const { x, y, r } = this.#placed.dial;
    const say = calmTexts(t);
    const { kind, have, all, needed, counted, coming, term } = tally;
    const [count, word] = [say('dial.count', { have, all }), say(`dial.${kind}`)];
    const voters = servers.filter(({ id }) => view.servers.some((each) => hasBit(each.voters, id)));
    const at = (turn: number): string => {
      const angle = (2 * Math.PI * turn) / voters.length;
      return `${(r * Math.sin(angle)).toFixed(1)} ${(-r * Math.cos(angle)).toFixed(1)}`;
    };
    const isLarge = 36 <= r;
    const needs = say('dial.needs', { needed });
    return svg`<g class="dial ${kind}" data-testid="dial" data-hue=${hueOf(term)} role="img" aria-label="${count} ${word}, ${needs}"
      transform="translate(${x} ${y})">
      <circle class="face" r=${r}></circle>
      ${kind === 'committed' ? svg`<circle class="wave" r=${r}></circle>` : nothing}
      ${voters.map(({ id }, i) => {
        const look = hasBit(counted, id) ? 'counted' : hasBit(coming, id) ? 'coming' : '';
        return svg`<path class=${look} stroke-width=${r / 6} d="M${at(i - 0.44)}A${r} ${r} 0 0 1 ${at(i)}A${r} ${r} 0 0 1 ${at(i + 0.44)}"></path>`;
      })}
      <g font-size=${Math.max(Math.min(10, r * 0.32), r * 0.24)}>
        ${have < needed && isLarge ? svg`<text class="word" y=${-r * 0.38}>${needs}</text>` : nothing}
        <text class="count" y=${r * 0.06} font-size=${r * 0.4}>${count}</text>
        <text class="word" y=${r * 0.4}>${have < needed && !isLarge && kind !== 'reach' ? needs : word}</text>
      </g>
    </g>`;
  }
}

/** A value in a box at most `room` wide. A long one gets smaller letters before it is cut. */
function chip(look: string, value: { text: string; term: number }, y: number, largest: number, room: number): Drawn {
  const { text, width } = fitted(value.text, (room / SMALLEST - 1) / 0.6);
  const size = Math.max(SMALLEST, Math.min(largest, room / (0.6 * width + 1)));
  const half = (width * 0.3 + 0.48) * size;
  return svg`<g class="chip ${look}" data-hue=${hueOf(value.term)} font-size=${size}>
    <rect x=${-half} y=${y - size * 0.78} width=${2 * half} height=${size * 1.56} rx=${size / 3}></rect>
    <text y=${y + size * 0.35}>${text}</text>
  </g>`;
}

/** A line that draws itself once, with two of five servers on its left. */
function hint({ ring: { centre, rx, ry }, size }: Scene): Drawn {
  const d = `M${centre.x - rx * 0.62} 14Q${centre.x - rx * 0.45} ${centre.y + ry * 0.1} ${centre.x} ${size.height - 14}`;
  return svg`<path class="hint" data-testid="cut-hint" pathLength="1" d=${d}></path>
    <path class="hint finger" pathLength="1" d=${d}></path>`;
}
