// Draws the first moment of the introduction into index.html, where it stands until the scripts and the core have arrived.
// Its styles are in src/page/first-picture.css, and src/page/first-picture.ts hands over to the page.
import { decodeFrame, fractionOf } from '../../src/engine/frame.ts';
import { en } from '../../src/i18n/en.ts';
import { first as zh } from '../../src/i18n/zh-cn-first.ts';
import { signsOf } from '../../src/run/command.ts';
import * as script from '../../src/simulation/introduction-script.ts';
import { hueOf, tokens } from '../../src/ui/tokens.ts';
import { pageCore } from './page-core.mjs';

/** @import { EntryView, Session } from '../../../wasm/pkg/page/kvraft_wasm.js' */
/** @import { ClusterView } from '../../src/engine/frame.ts' */
/** @typedef {keyof typeof zh} Key */

const PLACE = '<!-- first picture -->';
const COLOURS = ['paper', 'surface', 'raised', 'ink', 'muted', 'faint', 'line', 'hatch', 'tint', 'on-ink', 'on-term'];

/** @type {(english: string, chinese: string) => string} The styles show one of the two. */
const both = (english, chinese) => `<span lang="en">${english}</span><span lang="zh-CN">${chinese}</span>`;

/** @type {(key: Key, term?: number) => string} */
const say = (key, term) => both(en[key], zh[key]).replaceAll('{term}', String(term));

const LOADING = both('Loading. You can start already.', '正在加载，现在就可以操作。');

/** @type {(selector: string, key: Key, look?: string) => string} A button whose press is kept for the page's button with this selector. */
const button = (selector, key, look = '') => `<button class="${look}" data-press="${selector}">${say(key)}</button>`;

/** @type {(name: string) => string} */
const id = (name) => `[data-testid=${name}]`;

/** @type {(name: string) => string | undefined} */
const token = (name) => new RegExp(`--${name}:\\s*([^;]+)`).exec(tokens.cssText)?.[1];

/** @type {(entry: EntryView | undefined) => string} */
const textOf = (entry) => (entry?.command ? signsOf(entry.command) : 'no-op');

/** @type {(server: number) => number} The degrees of a server's place, clockwise from the top. */
const angleOf = (server) => (360 / script.INTRODUCTION_START.servers) * (server - 1);

/**
 * @param {Session} session
 * @param {ClusterView} view
 */
function ring(session, { servers, clients, messages, now }) {
  const logs = session.logs().servers;
  const seated = servers.map(
    ({ id: server, role, term }) =>
      `<p class="server ${role}" style="--at:${angleOf(server)}deg"><b>S${server}</b>${say('ring.term', term)}${role === 'leader' ? `<i>${say('role.leader')}</i>` : ''}</p>`,
  );
  const leader = servers.find(({ role }) => role === 'leader')?.id ?? 0;
  const lines = servers.map(
    ({ id: server }) => `<i style="--from:${angleOf(leader)}deg;--at:${angleOf(server)}deg"></i>`,
  );
  const copies = messages
    .filter(({ kind, a: entries }) => kind === 'append-entries' && 0 < entries)
    .map((message) => {
      const way = `--from:${angleOf(message.from)}deg;--at:${angleOf(message.to)}deg;--part:${fractionOf(message, now).toFixed(2)}`;
      return `<b class="message open" style="${way}">${textOf(logs[message.from - 1]?.entries.at(-1))}</b>`;
    });
  const corners = clients.map(({ id: client }) => `<p class="client"><b>C${client}</b>${say('ring.client')}</p>`);
  return `<div class="ring" aria-hidden="true">${[...lines.filter((_, at) => at + 1 !== leader), ...seated, ...copies, ...corners].join('')}</div>`;
}

/**
 * @param {Session} session
 * @param {ClusterView} view
 */
function rows(session, { servers }) {
  const logs = session.logs().servers;
  const committed = Math.max(...servers.map(({ commitIndex }) => commitIndex));
  const indexes = Array.from({ length: Math.max(...servers.map(({ lastIndex }) => lastIndex)) }, (_, at) => at + 1);
  /** @type {(look: string, name: string, cells: string[], store: string[]) => string} */
  const row = (look, name, cells, store) =>
    `<div class="${look}"><b>${name}</b>${cells.join('')}<p>${store.map((text) => `<span>${text}</span>`).join('')}</p></div>`;
  const keys = session.inspect(1).store.map(({ key }) => key);
  const heading = row(
    'heading',
    '',
    indexes.map((index) => `<i>${index}</i>`),
    keys,
  );
  const all = servers.map(({ id: server, role }) => {
    const cells = (logs[server - 1]?.entries ?? []).map((entry, at) => {
      const look = committed <= at ? 'open' : entry.command ? 'committed' : 'idle';
      return `<i class="${look}">${textOf(entry)}<small>${entry.term}</small></i>`;
    });
    return row(
      `row ${role}`,
      `S${server}`,
      cells,
      session.inspect(server).store.map(({ value }) => value),
    );
  });
  const titles = `<p class="titles"><b>${say('rows.log')}</b><b>${say('rows.store')}</b></p>`;
  const legend = `<p class="legend"><i class="committed"></i>${say('logs.committed')}<i class="open"></i>${say('logs.open')}</p>`;
  return `<div class="rows" aria-hidden="true">${titles}${heading}${all.join('')}${legend}</div>`;
}

function controls() {
  const fields = /** @type {const} */ (['key', 'value']).map(
    (name) =>
      `<label>${say(`form.${name}`)}<input name="${name}" value="${script.INTRODUCTION_FORM[name]}" autocomplete="off" autocapitalize="off" autocorrect="off" spellcheck="false"></label>`,
  );
  const verbs = /** @type {const} */ (['put', 'append', 'get', 'follow']).map((verb) =>
    button(id(`store-${verb}`), `form.${verb}`),
  );
  const fault = (/** @type {'crash' | 'cut' | 'lose' | 'work'} */ step, look = '') =>
    button(id(`act-${step}`), `step.${step}`, look);
  const repair = `<button class="tabbed" disabled>${say('step.repair')}</button>`;
  const faults = [fault('crash'), fault('cut'), repair, fault('lose'), fault('work', 'tabbed')];
  const play = `<button data-press="${id('play')}"><span class="plays">${say('transport.pause')}</span><span class="stands">${say('transport.play')}</span></button>`;
  return `<div class="faults">${faults.join('')}</div><div class="form"><div>${fields.join('')}${verbs.join('')}</div></div>
<footer>${play}<p role="status">${LOADING}</p></footer>`;
}

function top() {
  const places = [
    button('[popovertarget=learn]', 'learn.label'),
    button(id('build'), 'header.build', 'roomy'),
    button('header .own', 'header.own', 'roomy'),
    button(id('more'), 'calm.more'),
  ];
  const steps = [button(id('next-step'), 'step.begin', 'primary'), button(id('other-step'), 'step.skip')];
  return `<header><h1>KVRaft Lab</h1>${places.join('')}</header>
<div class="headline"><p><b>${say('now.intro')}</b>${say('now.intro.more')}</p><div>${steps.join('')}</div></div>`;
}

async function picture() {
  const session = new (await pageCore()).Session(script.INTRODUCTION_START);
  for (const [tick, line] of script.EARLIER_LINES) {
    session.seek(tick);
    session.run(line);
  }
  session.seek(script.FIRST_TICK);
  const view = decodeFrame(session.frame());
  const hue = `--hue:${token(`term-${hueOf(view.servers[0]?.term ?? 1)}`)}`;
  const colours = [...COLOURS.map((name) => `--${name}:${token(name)}`), hue].join(';');
  return `<main id="first-picture" style="${colours}">${top()}${ring(session, view)}${rows(session, view)}${controls()}</main>`;
}

/** @returns {import('vite').Plugin} */
export function firstPicture() {
  return {
    name: 'first-picture',
    apply: 'build',
    transformIndexHtml: async (html) => (html.includes(PLACE) ? html.replace(PLACE, await picture()) : html),
  };
}
