/** The cluster in a lesson: a few large servers, their clients, and messages that say what they carry. */
import { html, nothing, svg, type TemplateResult } from 'lit';
import { leaderOf, standingOf, type MessageInFlight, type Party, type ServerNode } from '../engine/frame.ts';
import { glyphOf, messageName, partyName } from '../narration/message-text.ts';
import { hueOf } from '../ui/tokens.ts';
import { isNews } from './film.ts';
import { own } from './learn-texts.ts';
import { asksForParty, brief, entryAt, isDim, showsTerms, type Scene } from './scene.ts';

type Drawn = TemplateResult | typeof nothing;

interface Place {
  readonly x: number;
  readonly y: number;
  readonly r: number;
}

interface Layout {
  readonly of: (party: Party) => Place;
  readonly centre: Place;
  /** The size of texts, in px. */
  readonly font: number;
}

/** The servers lie on an ellipse, S1 nearest to the clients at the left. */
function layoutOf(servers: number, clients: number, width: number, height: number): Layout {
  const room = servers <= 3 ? Math.min(width / 9.4, height / 6) : (Math.min(width / 11.5, height / 8) * 5) / Math.max(5, servers);
  const r = Math.max(14, Math.min(80, room));
  const font = Math.max(12, Math.min(17, r / 3.6));
  const span = Math.min(width, height * (servers === 1 ? 1.2 : clients === 0 ? 1.5 : 1.9));
  const edge = (width - span) / 2;
  const [left, right] = [edge + r + (clients === 0 ? 14 : span * 0.24), edge + span - r - 14];
  const angle = (id: number): number => (2 * Math.PI * (id - 1)) / servers;
  const across = (right - left) / (1 - Math.cos(angle(Math.floor(servers / 2) + 1)) || 1);
  const down = (height / 2 - r - 16 - font / 2) / (servers === 3 ? Math.sin(angle(2)) : 1);
  const centre = { x: left + across, y: height / 2 - font / 2, r: Math.max(32, r * 0.7) };
  // A second client is above the first, so that its way to S2 does not lead through S1.
  const clientY = (id: number): number => (clients <= 2 ? centre.y - (id - 1) * height * 0.34 : ((id - 0.6) * height) / clients);
  const of = (party: Party): Place => {
    if (party < 0) return { x: edge + font * 2.7, y: clientY(-party), r: font * 1.9 };
    if (servers === 1) return { ...centre, r };
    return { x: centre.x - across * Math.cos(angle(party)), y: centre.y - down * Math.sin(angle(party)), r };
  };
  return { of, centre, font };
}

export function clusterPicture(scene: Scene, width: number, height: number): TemplateResult {
  const { servers, clients, messages } = scene.shot.view;
  const layout = layoutOf(servers.length, clients.length, width, height);
  return html`<svg role="group" aria-label=${scene.t('ring.label')} font-size=${layout.font}>
    <g aria-hidden="true">${links(scene, layout)}</g>
    ${dial(scene, layout)} ${clients.map(({ id }) => client(scene, layout, id))}
    ${servers.map((each) => server(scene, layout, each))}
    <g aria-hidden="true" class="messages">${messages.map((each) => message(scene, layout, each))}</g>
  </svg>`;
}

/** The point at a share of the way between the edges of two places. */
function between(from: Place, to: Place, share: number): readonly [number, number] {
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
  const part = (from.r + 8 + (length - from.r - to.r - 16) * share) / length;
  return [from.x + (to.x - from.x) * part, from.y + (to.y - from.y) * part];
}

function links({ shot: { view } }: Scene, { of }: Layout): readonly Drawn[] {
  const pairs = view.servers.flatMap(({ id }) => view.servers.slice(id).map((other) => [id, other.id] as const));
  const calls = view.clients.map(({ id, target }) => [-id, target] as const);
  return [...pairs, ...calls].map(([one, other]) => {
    const cuts = view.cuts.filter(({ from, to }) => (from === one && to === other) || (from === other && to === one));
    const way = `M${between(of(one), of(other), 0).join()}L${between(of(one), of(other), 1).join()}`;
    if (cuts[0] === undefined) return svg`<path class="link" d=${way} />`;
    // Followers send each other nothing, so a cross between them would only be clutter.
    if ([one, other].every((id) => view.servers[id - 1]?.role === 'follower')) return svg`<path class="link cut" d=${way} />`;
    // A cut in one direction is marked near its sender.
    const cross = between(of(cuts[0].from), of(cuts[0].to), cuts.length === 1 ? 0.25 : 0.5);
    return svg`<path class="link cut" d=${way} /><path class="cross" d=${`M${cross.join()}m-5 -5l10 10m0 -10l-10 10`} />`;
  });
}

/** What a click on a party does, and its name for screen readers. */
function offerOf({ session, phase, shot }: Scene, party: Party): readonly [string, () => void] | undefined {
  const { block } = session;
  const s = partyName(party);
  if (phase !== 'open' || block === undefined) return undefined;
  if (block.kind === 'try' && 0 < party) {
    const verb = shot.servers[party - 1]?.status === 'crashed' ? 'restart' : 'crash';
    return [own.say(`task.${verb}`, { s }), () => session.act(`${verb} ${party}`)];
  }
  const answer = asksForParty(session) ? block.answers.findIndex(({ text }) => text === s) : -1;
  return answer < 0 ? undefined : [s, () => session.choose(answer)];
}

function party(scene: Scene, id: Party, { x, y, r }: Place, facts: readonly string[], body: Drawn): Drawn {
  const name = partyName(id);
  const [label = name, act] = offerOf(scene, id) ?? [];
  const onKey = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    act?.();
  };
  return svg`<g
    class="party ${act === undefined && isDim(scene, name) ? 'dim' : ''}"
    data-party=${name}
    transform="translate(${x} ${y})"
    role=${act === undefined ? 'img' : 'button'}
    tabindex=${act === undefined ? nothing : 0}
    aria-label=${[label, ...facts].filter((fact) => fact !== '').join(', ')}
    @click=${act}
    @keydown=${onKey}
  >${act === undefined ? nothing : svg`<circle class="offer" r=${r + 12} />`}${body}</g>`;
}

function client(scene: Scene, { of, font }: Layout, id: number): Drawn {
  const call = scene.shot.clients[id - 1]?.history.at(-1);
  const state = call?.outcome === 'pending' ? own.say('client.waits') : (call?.result.replace(/ ?\(.*/, '') ?? '');
  const { r } = of(-id);
  const body = svg`<rect class="body" x=${-r} y=${-r * 0.7} width=${2 * r} height=${r * 1.4} rx="10" />
    <text class="name">${`C${id} `}</text><text class="below" y=${r * 0.7 + font}>${state}</text>`;
  return party(scene, -id, of(-id), [state], body);
}

function server(scene: Scene, { of, font }: Layout, node: ServerNode): Drawn {
  const { session, shot, t, time, phase } = scene;
  const { id, role, status, term } = node;
  const { r } = of(id);
  const { panels } = session;
  const standing = standingOf(node, leaderOf(shot.view));
  const state = status !== 'up' ? t(`status.${status}`) : t(`role.${standing === 'voter' || role === 'leader' ? role : standing}`);
  const pairs = shot.servers[id - 1]?.store.map(({ key, value }) => `${key}=${value}`) ?? [];
  // The end of the step before would give the answer away, too.
  const isCovered = session.lesson.parts[session.step + (phase === 'open' ? 0 : 1)]?.block?.cover.includes(`S${id}`) === true;
  const content = pairs.slice(0, 2).join(' ') + (2 < pairs.length ? '…' : '') || own.say('store.empty');
  const store = !panels.has('stores') || status === 'crashed' ? '' : isCovered ? '?' : content;
  const termText = showsTerms(session) ? t('ring.term', { term }) : '';
  const rows = [['name', `S${id}`], [isCovered ? 'covered' : 0 < pairs.length ? 'store' : '', store], ['', termText]].filter(([, text]) => text !== '');
  const rowAt = (row: number): number => (row - (rows.length - 1) / 2) * Math.max(font * 1.2, r * 0.44);
  const left = panels.has('timers') && status === 'up' && role !== 'leader' ? Math.max(0, node.timerDue - time) : undefined;
  // Small pictures have no room to name the usual role.
  const caption = role === 'leader' ? `★ ${state}` : r < (shot.servers.length < 5 ? 36 : 48) && state === t('role.follower') ? '' : state;
  const timer = left === undefined ? '' : `${(left / 1000).toFixed(1)} s`;
  const body = svg`<g class="server ${role} ${status}" data-hue=${status === 'crashed' ? -1 : hueOf(term)}>
    <circle class="body" r=${r} />
    ${left === undefined ? nothing : arc('timer', r + 6, 0, left / longestTimeout(session.lesson.setup))}
    ${isCovered ? svg`<rect class="cover" x=${-r * 0.55} y=${rowAt(1) - font * 0.75} width=${r * 1.1} height=${font * 1.5} rx="6" />` : nothing}
    ${rows.map(([kind, text], row) => svg`<text class="inside ${kind}" y=${rowAt(row)}>${`${text} `}</text>`)}
    <text class="below" y=${r + 12 + font * 0.7}>${caption}</text>
  </g>`;
  return party(scene, id, of(id), [store, termText, state, timer], body);
}

/** All timers are drawn on one scale, so that the shortest arc is the first to run out. */
function longestTimeout(setup: string): number {
  const { config } = JSON.parse(setup) as { readonly config?: { readonly election_timeout?: number | number[] } };
  return Math.max(...[config?.election_timeout ?? 300].flat());
}

/** A part of a circle, clockwise from the top; `from` and `length` are shares of the whole. */
function arc(kind: string, r: number, from: number, length: number): Drawn {
  return svg`<circle class=${kind} r=${r} pathLength="100" stroke-dasharray="${100 * length} 100" transform="rotate(${360 * from - 90})" />`;
}

/** The copies of an entry that the leader knows of, which may be fewer than there are. */
function dial({ session, shot }: Scene, { centre: { x, y, r }, font }: Layout): Drawn {
  const index = session.block?.dial;
  const leader = shot.servers[(leaderOf(shot.view)?.id ?? 0) - 1];
  if (index === undefined || leader === undefined) return nothing;
  const reached = [leader.disk.last_index, ...leader.peers.map((peer) => peer.match_index)];
  const [have, all] = [reached.filter((each) => index <= each).length, reached.length];
  return svg`<g class="dial" data-testid="dial" transform="translate(${x} ${y})" data-hue=${hueOf(entryAt(shot, leader.id, index)?.term ?? 0)}>
    <circle class="face" r=${r} />
    ${reached.map((_, at) => arc(at < have ? 'known' : 'unknown', r, at / all + 0.01, 1 / all - 0.02))}
    <text class="store" y=${-font * 0.55}>${own.say('dial', { have, all })}</text>
    <text class="note" y=${font * 0.6}>${own.say('dial.note', { s: `S${leader.id}` })}</text>
  </g>`;
}

function message(scene: Scene, { of, font }: Layout, flying: MessageInFlight): Drawn {
  const { from, to, sent, due, lost, term, kind } = flying;
  const share = Math.min(1, (scene.time - sent) / Math.max(1, due - sent)) * (lost ? 0.5 : 1);
  if (share === 0) return nothing;
  const [x, y] = between(of(from), of(to), share);
  const look = `message ${/response|reply/.test(kind) ? 'response' : ''} ${lost ? 'dim' : ''}`;
  const label = isNews(flying, scene.shot.view) && !(lost && 0 < from && 0 < to) ? labelOf(scene, flying) : '';
  // Chinese characters are about twice as wide as Latin ones.
  const width = label === '' ? 10 : font * (1 + 0.6 * label.replace(/[\u4e00-\u9fff]/g, 'xx').length);
  const height = label === '' ? 10 : font * 1.7;
  return svg`<g class=${look} data-hue=${term === 0 ? nothing : hueOf(term)} transform="translate(${x} ${y})">
    <rect x=${-width / 2} y=${-height / 2} width=${width} height=${height} rx="7" /><text>${label}</text>
  </g>`;
}

function labelOf({ shot, t }: Scene, flying: MessageInFlight): string {
  const { from, a, b } = flying;
  const glyph = glyphOf(flying, shot.view);
  if (glyph.kind === 'client-reply' && glyph.yes) return own.say('chip.reply');
  if ('yes' in glyph) return glyph.yes ? '✓' : '✕';
  if (glyph.kind === 'vote-request') return own.say('chip.vote');
  if (glyph.kind === 'snapshot') return own.say('chip.snapshot');
  if (glyph.kind === 'client-request') return brief(shot.clients[-from - 1]?.request ?? '');
  if (glyph.kind !== 'entries') return t(messageName(flying));
  if (1 < a) return own.say('chip.entries', { first: b + 1, last: b + a });
  const entry = entryAt(shot, from, b + 1);
  return entry === undefined || entry.client === 0 ? own.say('chip.entry', { index: b + 1 }) : brief(entry.text);
}
