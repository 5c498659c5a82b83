/** One server of the ring: an SVG button whose accessible name says what it shows, with its signs beside it. */
import { nothing, svg, type SVGTemplateResult } from 'lit';
import { named } from '../i18n/server-names.ts';
import {
  hasBit,
  majoritiesOf,
  standingOf,
  type ClusterView,
  type DiskFaults,
  type ServerNode,
  type Standing,
} from '../engine/frame.ts';
import type { TextKey, Translate } from '../i18n/translate.ts';
import { ROOMY, WORDY, labelLine, scaleOf, type Place } from './geometry.ts';
import { partyName } from '../narration/message-text.ts';
import { storedOn, type Values } from '../run/values.ts';
import { hueOf } from '../ui/tokens.ts';
import { fitted } from '../run/letters.ts';
import { halo, markSigns, markedName, type Detail, type Mark } from './party-marks.ts';
import { valueChips } from './value-chips.ts';

export interface PartyState {
  readonly selected?: boolean;
  /** Undefined if it is no button. */
  readonly tabindex?: number | undefined;
  readonly mark?: Mark | undefined;
}

export interface NodeState extends PartyState {
  /** Undefined if it has no menu. */
  readonly menuOpen?: boolean | undefined;
  /** Whether a violation names it. */
  readonly accused?: boolean;
  /** Undefined if the picture shows no values. */
  readonly values?: Values | undefined;
  readonly hides?: readonly Detail[];
  /** The share of its timer that is left, in a picture that does not move. */
  readonly timer?: number;
}

/** The distance between a server's body and its timer. */
export const TIMER = 7;
const STAR = 'M0 -9L2.6 -3.1 9 -2.6 4.1 1.6 5.7 7.9 0 4.5 -5.7 7.9 -4.1 1.6 -9 -2.6 -2.6 -3.1Z';

/** Whether the server at this position has its role written below it. A plain follower needs no word. */
export function hasLabel(view: ClusterView, at: number): boolean {
  const server = view.servers[at];
  if (server === undefined) return false;
  return server.role !== 'follower' || server.status !== 'up' || standingOf(server, view) !== 'voter';
}

/** A small server drops its value, then its words. Its signs are the same at every size. */
export function serverNode(
  server: ServerNode,
  place: Place,
  view: ClusterView,
  state: NodeState,
  t: Translate,
): SVGTemplateResult {
  const { mark, tabindex, menuOpen, hides = [] } = state;
  const r = place.radius;
  const k = scaleOf(r);
  const standing = standingOf(server, view);
  const terse = r < WORDY;
  const values = state.values && (mark?.isCovered ? 'covered' : state.values);
  const roomy = values !== undefined && ROOMY <= r;
  const hasTerm = !hides.includes('terms');
  const name = named(partyName(server.id, view.first), t);
  const words = wordsOf(server, name, standing, hasTerm, t);
  // A small server has room for "term 9", but only for the number of term 10.
  const spellsTerm = !terse || (WORDY - 2 <= r && server.term < 10);
  const [nameLine, termLine] = roomy ? [-0.4 * r, 0.44 * r + 8] : terse && spellsTerm ? [-2, 10.5] : [0, 14.5 * k];
  const pair = values === 'covered' ? undefined : values && storedOn(values, server.id);
  const stored = values === 'covered' ? '?' : pair && `${pair.key} = ${pair.value}`;
  const at = `translate(${place.x.toFixed(1)} ${place.y.toFixed(1)})`;
  const leads = server.role === 'leader' && server.status === 'up';
  const isDown = server.status === 'crashed';
  const looks = Object.entries({
    little: r < 20,
    selected: state.selected,
    unsure: server.isUnsure,
    untimed: isDown || hides.includes('timers') || (server.labels !== undefined && !leads),
    roomy,
  }).flatMap(([look, applies]) => (applies ? look : []));
  return svg`<g
    class="server ${looks.join(' ')}"
    role=${tabindex === undefined ? 'img' : 'button'}
    tabindex=${tabindex ?? nothing}
    transform=${at}
    data-server=${server.id}
    data-role=${server.role}
    data-standing=${standing}
    data-status=${server.status}
    data-term=${server.term}
    data-hue=${hueOf(server.term)}
    aria-haspopup=${menuOpen === undefined ? nothing : 'menu'}
    aria-expanded=${menuOpen ?? nothing}
    aria-label=${markedName(stored ? `${words.name}, ${fitted(stored, 40).text}` : words.name, mark)}
  >
    ${halo(r, mark, state.selected)}
    <circle class="hit" r=${r + 9}></circle>
    <circle class="focus-ring" r=${r + 14}></circle>
    <circle class="track" r=${r + TIMER}></circle>
    <circle class="arc" r=${r + TIMER} pathLength="1" stroke-dasharray="${state.timer ?? 0} 2"
      transform="rotate(-90)" data-arc=${server.id}></circle>
    <circle class="body" r=${r}></circle>
    ${state.accused ? svg`<circle class="accused" r=${r + TIMER}></circle>` : nothing}
    ${standing === 'learner' ? svg`<circle class="inner" r=${r - 5}></circle>` : nothing}
    ${isDown ? downMark(r) : nothing}
    <text class="name" y=${roomy || hasTerm ? nameLine : 6 * k}>${name} </text>
    ${!spellsTerm || !hasTerm ? nothing : svg`<text class="term" y=${termLine}>${words.term} </text>`}
    ${
      server.role === 'leader' && !isDown
        ? svg`<path class="star" d=${STAR} transform="translate(0 ${-r - 5}) scale(${Math.max(1, r / 32)})"></path>`
        : nothing
    }
    ${server.role === 'candidate' && !isDown ? votes(server, view, r) : nothing}
    ${
      server.status === 'paused'
        ? svg`<path class="pause-mark" d="M-7 -7h5v14h-5zM2 -7h5v14h-5z" transform="translate(${-r * 0.78} ${-r * 0.78})"></path>`
        : nothing
    }
    ${terse || !hasLabel(view, server.id - 1) ? nothing : svg`<text class="role" y=${labelLine(r)}>${words.role} </text>`}
  </g>
  <g
    class="signs ${r < 20 ? 'little' : ''} ${leads ? 'leads' : ''} ${server.status}"
    aria-hidden="true"
    data-hue=${hueOf(server.term)}
    transform=${at}
  >
    ${!spellsTerm && hasTerm ? svg`<text class="term" y=${Math.max(10, r * 0.6)}>${server.labels?.term ?? server.term}</text>` : nothing}
    ${roomy ? valueChips(server, r, values, t) : nothing}
    ${server.pendingWrites > 0 ? disk(server.pendingWrites, r) : nothing}
    ${server.clock === 100 ? nothing : clockBadge(server.clock, r)}
    ${hasFault(server.disk) ? diskBadge(server.disk, r) : nothing}
    ${markSigns(r, mark)}
  </g>`;
}

/** The label below a server. */
export function roleOf(server: ServerNode, standing: Standing, t: Translate): string {
  if (server.status === 'crashed') return t('status.crashed');
  // A removed server that has missed the commit of its removal keeps asking for pre-votes.
  const part: TextKey =
    standing === 'voter' || (server.role !== 'follower' && !server.asksFirst)
      ? server.asksFirst
        ? 'role.asks-first'
        : `role.${server.role}`
      : `role.${standing}`;
  return server.status === 'paused' ? `${t(part)} · ${t('status.paused')}` : (server.labels?.role ?? t(part));
}

function wordsOf(server: ServerNode, name: string, standing: Standing, hasTerm: boolean, t: Translate) {
  const term = t('ring.term', server.labels ?? { term: server.term });
  const log = t('ring.log', server.labels ?? { last: server.lastIndex, commit: server.commitIndex });
  const role = roleOf(server, standing, t);
  const more = [
    ...(server.role === 'candidate' ? majoritiesOf(server, server.votes) : []).map(({ have, needed }) =>
      t('ring.votes', { have, majority: needed }),
    ),
    server.pendingWrites > 0 ? t('ring.pending', { count: server.pendingWrites }) : '',
    server.storeKeys === 0 ? '' : t('ring.keys', { count: server.storeKeys }),
    server.clock === 100 ? '' : t('ring.clock', { percent: server.clock }),
    server.disk.lies ? t('ring.disk.lies') : '',
    server.disk.disorder ? t('ring.disk.disorder') : '',
    server.disk.full ? t('ring.disk.full') : '',
  ].filter((text) => text !== '');
  // The accessible name begins with the visible words, in their order (WCAG 2.5.3).
  const facts = hasTerm ? `${term} ${role}` : role;
  return { term, role, name: [`${name} ${facts} ${log}`, ...more].join(', ') };
}

/** The cross at the rim, where it covers no text. */
function downMark(r: number): SVGTemplateResult {
  return svg`<g class="down-mark" transform="translate(0 ${-r - 3}) scale(${Math.max(r / 56, Math.min(0.7, r / 30))})">
    <circle r="13"></circle><path class="cross-out" d="M-4.5 -4.5l9 9m0 -9l-9 9"></path>
  </g>`;
}

/**
 * A dot for each voter: vote received, vote still in flight, or no vote. The difference between the first two is what
 * readers should notice.
 */
function votes(server: ServerNode, view: ClusterView, r: number): SVGTemplateResult {
  const travelling = new Set(
    view.messages
      .filter((m) => m.to === server.id && m.a === 1 && !m.lost)
      .filter((m) =>
        server.asksFirst
          ? m.kind === 'pre-vote-response'
          : m.kind === 'vote-response' && m.term === server.term,
      )
      .map((m) => m.from),
  );
  const voters = view.servers.filter((each) => hasBit(server.voters, each.id));
  const dot = Math.min(4.25, r / 7);
  // Along the rim, where they need no more room than a star.
  const out = r + TIMER + 4 + dot;
  const step = Math.min((2 * dot + 4) / out, (2 * Math.PI) / voters.length);
  return svg`${voters.map((each, i) => {
    const look = hasBit(server.votes, each.id) ? 'have' : travelling.has(each.id) ? 'travelling' : 'none';
    const angle = (i - (voters.length - 1) / 2) * step;
    return svg`<circle class="vote ${look}" cx=${out * Math.sin(angle)} cy=${-out * Math.cos(angle)} r=${dot}></circle>`;
  })}`;
}

function disk(count: number, r: number): SVGTemplateResult {
  // The term of a small server reaches its rim.
  const [x, y] = r < WORDY ? [r + 6, r * 0.6] : [r * 0.82, r * 0.82];
  return svg`<g transform="translate(${x.toFixed(1)} ${y.toFixed(1)})">
    <path class="disk" d="M-8 -6v11c0 2 3.6 3.5 8 3.5s8 -1.5 8 -3.5v-11"></path>
    <ellipse class="disk" cy="-6" rx="8" ry="3.5"></ellipse>
    <text class="disk-count" y="6">${count}</text>
  </g>`;
}

function hasFault(disk: DiskFaults): boolean {
  return disk.lies || disk.disorder || disk.full;
}

/** The sign of a clock that runs too fast or too slow. */
function clockBadge(percent: number, r: number): SVGTemplateResult {
  const at = (r * 0.84).toFixed(1);
  return svg`<g class="badge" data-badge="clock" transform="translate(${at} -${at})">
    <rect x="-10" y="-9" width="56" height="18" rx="9"></rect>
    <path d="M0 -5a5 5 0 1 0 .1 0zM0 -2.5v2.5h2"></path>
    <text x="26" y="4">${percent} %</text>
  </g>`;
}

/** The sign of a disk fault: ? confirms too early, ⇄ reorders writes, ! is full. */
function diskBadge(faults: DiskFaults, r: number): SVGTemplateResult {
  // It stays clear of the term, which fills the width of a small server.
  const [x, y] = [Math.max(r * 0.84, Math.min(r + 6, 30)), r * 0.84].map((each) => each.toFixed(1));
  const signs = [faults.lies ? '?' : '', faults.disorder ? '⇄' : '', faults.full ? '!' : ''];
  const text = signs.filter((each) => each !== '').join(' ');
  const width = 26 + 9 * text.length;
  return svg`<g class="badge" data-badge="disk" transform="translate(-${x} ${y})">
    <rect x=${10 - width} y="-10" width=${width} height="20" rx="10"></rect>
    <path transform="translate(${20 - width} 0)" d="M-5 -4v7c0 1.3 2.2 2.2 5 2.2s5 -.9 5 -2.2v-7a5 2.2 0 1 0 -10 0a5 2.2 0 1 0 10 0"></path>
    <text x=${20 - 4.5 * text.length - 11} y="4">${text}</text>
  </g>`;
}
