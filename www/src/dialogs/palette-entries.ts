/** The list of everything that can be done on the page, for the palette's search. Pure. */
import type { Filling } from '../i18n/message.ts';
import { named } from '../i18n/server-names.ts';
import { parseSeed, parseSpeed } from '../player/numbers.ts';
import { RANDOM_REQUESTS, teachingPartition } from '../player/steps.ts';
import type { Turn } from '../run/run.ts';
import type { Bookmark } from '../simulation/bookmarks.ts';
import { leaderOf, type ClusterView } from '../engine/frame.ts';
import { bestFit } from '../ui/fuzzy-match.ts';
import type { GalleryEntry } from '../simulation/scenario-files.ts';
import { timeText, type EnglishTexts, type Language, type Say, type TextKey, type Translate } from '../i18n/translate.ts';
import type { palette as english } from '../i18n/en/palette.ts';
import { linkItems, menuItems, messageItems } from '../cluster/menu-items.ts';
import { describe } from '../narration/message-text.ts';
import { bugName, type Exhibit } from '../simulation/bug-catalog.ts';
import { SERVERS_MAX, type Theme } from '../simulation/url-options.ts';
import { speedText } from '../run/playback.ts';
import type { Preset } from '../engine/settings.ts';
import { pagePanelsAt, titleOfPagePanel, type PagePanel } from '../screen/panels.ts';
import { type ActionId, ACTIONS } from '../player/actions.ts';
import type { Topic } from './library-search.ts';

export type PaletteText = keyof typeof english;
export type Group = Extract<PaletteText, `group.${string}`>;

/** What happens when an entry is chosen. */
export type EntryAction =
  /** Runs commands, as if typed into the console. */
  | { readonly kind: 'run'; readonly lines: readonly string[] }
  /** Puts the beginning of a command into the console, for the reader to complete. */
  | { readonly kind: 'fill'; readonly line: string }
  | { readonly kind: 'view'; readonly tab: PagePanel }
  | { readonly kind: 'sheet'; readonly sheet: SheetName; readonly field?: string }
  | { readonly kind: 'story' | 'lesson' | 'challenge' | 'test'; readonly id: string; readonly step?: number | undefined }
  | { readonly kind: 'bug'; readonly id: string; readonly on: boolean }
  /** Opens the glossary of the manual. */
  | { readonly kind: 'glossary' }
  | { readonly kind: 'preset'; readonly preset: Preset }
  | { readonly kind: 'theme'; readonly theme: Theme }
  | { readonly kind: 'language'; readonly language: Language }
  | { readonly kind: 'servers'; readonly count: number }
  | { readonly kind: 'page'; readonly what: ActionId }
  | { readonly kind: 'jump'; readonly way: 1 | -1 }
  | { readonly kind: 'turn'; readonly turn: Turn; readonly way: 1 | -1 }
  | { readonly kind: 'forget'; readonly tick: number };

export type SheetName = 'learn' | 'share' | 'futures' | 'settings' | 'explorer' | 'statistics' | 'election';

export interface PaletteEntry {
  /** Independent of the language, so that recent entries can be stored. */
  readonly id: string;
  readonly group: Group;
  readonly text: string;
  /** A description below the text. */
  readonly about?: string;
  /** For an answer: what choosing it opens. */
  readonly opens?: string;
  /** Further texts that the search covers. */
  readonly also: readonly string[];
  readonly keys?: readonly string[];
  /** Whether it comes first for a query that is one of its names. The topics that it `lists` then follow. */
  readonly isCollection?: boolean;
  readonly lists?: Topic['kind'] | undefined;
  readonly action: EntryAction;
}

/** The state of the page on which the list depends. */
export interface Circumstances {
  readonly view: ClusterView;
  readonly playing: boolean;
  readonly branches: number;
  readonly bookmarks: readonly Bookmark[];
  readonly bugs: readonly string[];
  readonly language: Language;
  /** Whether a lesson or the reader's own Raft is shown in place of the simulation. */
  readonly isCovered?: boolean;
}

/** Whether an entry is of use while the simulation is out of sight. */
export function isGeneral({ action, group }: PaletteEntry): boolean {
  if (action.kind === 'sheet') return action.sheet === 'learn';
  if (action.kind === 'page') return action.what === 'help' || action.what === 'lab-tests';
  return group === 'group.answers' || ['story', 'lesson', 'challenge', 'test', 'glossary', 'theme', 'language'].includes(action.kind);
}

/** Data that are fetched for the list. */
export interface Material {
  readonly stories: readonly GalleryEntry[];
  readonly exhibits: ReadonlyMap<string, Exhibit>;
  /** For each setting its key, and its name in both languages, the reader's first. */
  readonly settings: readonly (readonly [key: string, names: readonly string[]])[];
  readonly presets: readonly (readonly [preset: Preset, names: readonly string[]])[];
  /** For each command its syntax, and its description in both languages, the reader's first. */
  readonly commands: readonly (readonly [syntax: string, meanings: readonly string[]])[];
}

/** The texts of one language. */
export interface Translations {
  readonly t: Translate;
  readonly say: Say<typeof english>;
}

/** All entries, in the order shown before anything is typed. */
export function paletteEntries(
  now: Circumstances,
  material: Material,
  texts: Translations,
  other: Translations,
): readonly PaletteEntry[] {
  const make = new EntryBuilder(texts, other);
  return [
    ...timeEntries(now, make),
    ...clusterEntries(now.view, make),
    ...newServerEntries(now.view, make, texts.t),
    ...serverEntries(now.view, make, texts.t),
    ...clientEntries(now.view, make),
    ...messageEntries(now.view, make, texts.t),
    ...viewEntries(now, make),
    ...collectionEntries(make),
    ...pageEntries(now, make),
    ...materialEntries(now, material, make),
    ...linkEntries(now.view, make),
    ...commandEntries(material, make),
  ];
}

/** Creates entries whose texts are in both languages. */
class EntryBuilder {
  readonly #texts: Translations;
  readonly #other: Translations;

  constructor(texts: Translations, other: Translations) {
    this.#texts = texts;
    this.#other = other;
  }

  /** A text of the palette's own catalogs. */
  own<Key extends PaletteText>(key: Key, ...filling: Filling<(typeof english)[Key]>): readonly [string, string] {
    return [this.#texts.say(key, ...filling), this.#other.say(key, ...filling)];
  }

  /** A text of the page's catalogs. */
  page<Key extends TextKey>(key: Key, ...filling: Filling<EnglishTexts[Key]>): readonly [string, string] {
    return [this.#texts.t(key, ...filling), this.#other.t(key, ...filling)];
  }

  entry(
    group: Group,
    [text = '', ...also]: readonly string[],
    given: EntryAction,
    keys?: readonly string[],
  ): PaletteEntry {
    const { serverNames } = this.#texts.t;
    const action = given.kind === 'run' && serverNames ? { ...given, lines: given.lines.map(serverNames.line) } : given;
    const lines = action.kind === 'run' ? action.lines : action.kind === 'fill' ? [action.line] : [];
    const id = 0 < lines.length ? lines.join('; ') : Object.values(action).join(' ');
    // If there are several commands, the search covers only the first.
    const found = [...also, ...lines.slice(0, 1)].filter((each) => each !== text);
    return { id, group, text, also: found, action, ...(keys === undefined ? {} : { keys }) };
  }

  run(group: Group, texts: readonly string[], line: string, keys?: readonly string[]): PaletteEntry {
    return this.entry(group, texts, { kind: 'run', lines: [line] }, keys);
  }
}

/** The speeds in the list; any other speed can be typed. */
const SPEEDS = ['1/100', '1/50', '1/20', '1/10', '1/4', '1', '4', '10', '100'] as const;
const TURNS: readonly Turn[] = ['election', 'commit', 'crash', 'violation', 'message'];

function timeEntries({ playing, bookmarks }: Circumstances, make: EntryBuilder): readonly PaletteEntry[] {
  const run = (texts: readonly string[], line: string, id?: ActionId): PaletteEntry =>
    make.run('group.time', texts, line, id && ACTIONS[id].keys.slice(0, 1));
  return [
    playing ? run([...make.own('pause'), 'stop'], 'stop', 'play') : run(make.own('play'), 'play', 'play'),
    run(make.page('transport.step'), 'step', 'step'),
    run(make.page('transport.back'), 'back', 'back'),
    make.entry('group.time', make.page('transport.later'), { kind: 'jump', way: 1 }, ACTIONS.later.keys),
    make.entry('group.time', make.page('transport.earlier'), { kind: 'jump', way: -1 }, ACTIONS.earlier.keys),
    run(make.own('undo'), 'undo', 'undo'),
    run(make.own('rewind'), 'rewind', 'rewind'),
    run(make.own('bookmark'), 'bookmark', 'bookmark'),
    ...bookmarks.flatMap(({ tick, name }) => [
      run(make.own('bookmark.go', { name }), `goto ${tick}`),
      make.entry('group.time', make.own('bookmark.forget', { name }), { kind: 'forget', tick }),
    ]),
    ...TURNS.flatMap((turn) => {
      const { keys } = ACTIONS[turn];
      const words = turn === 'violation' ? make.own('violation.words') : [];
      return [
        make.entry('group.time', [...make.own(`next.${turn}`), ...words], { kind: 'turn', turn, way: 1 }, keys),
        make.entry(
          'group.time',
          [...make.own(`before.${turn}`), ...words],
          { kind: 'turn', turn, way: -1 },
          keys.map((key) => `Shift ${key.toUpperCase()}`),
        ),
      ];
    }),
    run(make.own('until.leader'), 'until leader'),
    run([...make.own('until.violation'), ...make.own('until.words')], 'until violation'),
    run(make.own('until.converged'), 'until converged'),
    run(make.own('start'), 'goto 0'),
    run(make.own('end'), 'now'),
    run(make.page('transport.reset'), 'reset'),
    ...SPEEDS.map((speed) =>
      run(make.own('speed', { speed: `${speed}×` }), `speed ${speed}`),
    ),
  ];
}

function clusterEntries(view: ClusterView, make: EntryBuilder): readonly PaletteEntry[] {
  const run = (texts: readonly string[], line: string): PaletteEntry =>
    make.run('group.cluster', texts, line);
  const led = leaderOf(view) !== undefined;
  const several = 1 < view.servers.length;
  return [
    ...(led
      ? [
          run(make.own('crash-leader'), 'crash leader'),
          ...(several ? [run(make.own('isolate-leader'), 'isolate leader')] : []),
          run(make.own('heartbeat-leader'), 'heartbeat leader'),
          run(make.own('crash-amid'), 'crash leader after 1'),
        ]
      : []),
    ...provoked(view, make),
    ...(several ? [run(make.own('part'), teachingPartition(view, leaderOf(view)?.id))] : []),
    run(make.own('heal'), 'heal'),
    run(make.own('lose', { percent: 20 }), 'loss 20'),
    run(make.own('lose-none'), 'loss 0'),
    run(make.own('slow'), 'delay 100 300'),
    run(make.own('calm'), 'calm'),
    ...(view.clients.length === 0
      ? []
      : [run(make.own('work'), `all ${RANDOM_REQUESTS}`), run(make.own('rest'), 'all rest')]),
  ];
}

/** The menu of each server has this item, and the list has it once. */
function newServerEntries(view: ClusterView, make: EntryBuilder, t: Translate): readonly PaletteEntry[] {
  return menuItems(view, 1, 'main', t.serverNames !== undefined).flatMap((item) =>
    item.kind === 'action' && item.label === 'menu.new-server'
      ? make.entry('group.cluster', make.page(item.label), { kind: 'run', lines: item.lines })
      : [],
  );
}

/** Entries that provoke elections: split votes, and one with a clear winner. */
function provoked(view: ClusterView, make: EntryBuilder): readonly PaletteEntry[] {
  const able = view.servers.filter(({ status, role }) => status === 'up' && role !== 'leader');
  if (able.length < 2) return [];
  // All servers may vote for the one with the longest log.
  const best = able.reduce((one, other) => (one.lastIndex < other.lastIndex ? other : one));
  const s = `S${best.id}`;
  const led = leaderOf(view) !== undefined;
  return [
    make.entry('group.cluster', make.own('split'), { kind: 'run', lines: able.map(({ id }) => `timeout ${id}`) }),
    make.run('group.cluster', make.own(led ? 'alone.again' : 'alone', { s }), `timeout ${best.id}`),
  ];
}

function serverEntries(view: ClusterView, make: EntryBuilder, t: Translate): readonly PaletteEntry[] {
  return view.servers.flatMap(({ id, disk, clock }) => {
    const s = `S${id}`;
    const ofMenu = menuItems(view, id, 'main').flatMap((item): readonly PaletteEntry[] => {
      if (item.kind === 'page' || item.lines.includes('heal') || item.label === 'menu.new-server') return [];
      const texts = make.page(item.label, item.params).map((text) => `${named(s, t)}: ${text}`);
      return [make.entry('group.servers', texts, { kind: 'run', lines: item.lines })];
    });
    const own = (key: PaletteText, line: string): PaletteEntry =>
      make.run('group.servers', make.own(key, { s }), line);
    return [
      ...ofMenu,
      own('disk.lie', `lie ${id} ${disk.lies ? 'off' : 'on'}`),
      own('disk.full', `full ${id} ${disk.full ? 'off' : 'on'}`),
      clock === 100 ? own('clock.slow', `clock ${id} 50`) : own('clock.true', `clock ${id} 100`),
    ];
  });
}

function linkEntries({ servers, ...view }: ClusterView, make: EntryBuilder): readonly PaletteEntry[] {
  return servers.flatMap(({ id }, i) =>
    servers.slice(i + 1).flatMap((other) =>
      linkItems({ servers, ...view }, id, other.id).flatMap((item): readonly PaletteEntry[] => {
        // Leave out `calm`, which concerns the whole cluster and has its own entry, and items with several commands.
        if (item.kind === 'page' || item.lines.includes('calm') || 1 < item.lines.length) return [];
        return [make.entry('group.links', make.page(item.label, item.params), { kind: 'run', lines: item.lines })];
      }),
    ),
  );
}

function clientEntries(view: ClusterView, make: EntryBuilder): readonly PaletteEntry[] {
  return view.clients.slice(0, SERVERS_MAX).flatMap(({ id, waiting }) => {
    const run = (key: PaletteText, line: string): PaletteEntry =>
      make.run('group.clients', make.own(key, { c: `C${id}` }), `c${id} ${line}`);
    return [
      run('put', 'put x 1'),
      run('get', 'get x'),
      run('client.work', RANDOM_REQUESTS),
      run('client.rest', 'rest'),
      ...(waiting ? [run('client.again', 'again')] : []),
    ];
  });
}

/** The most messages in the list. */
const MESSAGES = 24;

function messageEntries(view: ClusterView, make: EntryBuilder, t: Translate): readonly PaletteEntry[] {
  return view.messages.slice(0, MESSAGES).flatMap((message) =>
    messageItems(message).flatMap((item): readonly PaletteEntry[] => {
      if (item.kind === 'page') return [];
      const what = describe(message, t);
      const texts = make.page(item.label).map((text) => `${text}: ${what}`);
      return [make.entry('group.messages', texts, { kind: 'run', lines: item.lines })];
    }),
  );
}

function viewEntries({ branches }: Circumstances, make: EntryBuilder): readonly PaletteEntry[] {
  const sheets: readonly (readonly [SheetName, TextKey, ...PaletteText[]])[] = [
    ['learn', 'learn.label', 'learn.words', 'group.stories'],
    ['settings', 'settings.label', 'preset.words'],
    ['explorer', 'explore.label', 'explore.words'],
    ['statistics', 'events.statistics', 'statistics.words'],
    ['election', 'calm.election', 'election.words'],
    ['share', 'share.label', 'share.words'],
  ];
  const all = 1 < branches ? [...sheets, ['futures', 'futures.label'] as const] : sheets;
  return [
    ...pagePanelsAt('aside', 'dock', 'side').map((tab) => {
      const [one, other] = make.page(titleOfPagePanel(tab));
      const texts = [make.own('show', { view: one })[0], make.own('show', { view: other })[1]];
      const words = tab === 'judges' ? make.own('judges.words') : tab === 'logs' ? [...make.page('tab.logs'), ...make.page('tab.stores')] : [];
      return make.entry('group.views', [...texts, ...words], { kind: 'view', tab });
    }),
    ...all.map(([sheet, label, ...words]) =>
      make.entry('group.views', [...make.page(label), ...words.flatMap((each) => make.own(each))], {
        kind: 'sheet',
        sheet,
      }),
    ),
  ];
}

/** The glossary, the museum and the challenges. In Learn, a `field` is a part of each topic. */
function collectionEntries(make: EntryBuilder): readonly PaletteEntry[] {
  const entry = (name: 'glossary' | 'museum' | 'challenges', action: EntryAction, lists?: Topic['kind']): PaletteEntry => {
    const words = make.own(`${name}.words`).flatMap((each) => each.split(/, |、/));
    return { ...make.entry('group.views', [...make.own(name), ...words], action), isCollection: true, lists };
  };
  return [
    entry('glossary', { kind: 'glossary' }),
    entry('museum', { kind: 'sheet', sheet: 'learn', field: 'break' }, 'bug'),
    entry('challenges', { kind: 'sheet', sheet: 'learn', field: 'challenge' }, 'challenge'),
  ];
}

function pageEntries({ language }: Circumstances, make: EntryBuilder): readonly PaletteEntry[] {
  const page = (texts: readonly string[], what: ActionId): PaletteEntry =>
    make.entry('group.page', texts, { kind: 'page', what }, ACTIONS[what].keys);
  const themes: readonly Theme[] = ['auto', 'light', 'dark'];
  return [
    page(make.own('new-seed'), 'new-seed'),
    page([...make.page('step.follow'), ...make.own('follow.words')], 'follow'),
    page(make.page('calm.figure'), 'figure'),
    page([...make.own('group.tests'), ...make.own('tests.words')], 'lab-tests'),
    page(make.page('header.build'), 'build'),
    page([...make.page('header.own'), ...make.own('own.words')], 'own-raft'),
    ...themes.map((theme) =>
      make.entry('group.page', [...make.page(`header.theme.${theme}`), ...make.own('theme.words')], {
        kind: 'theme',
        theme,
      }),
    ),
    language === 'en'
      ? make.entry('group.page', make.own('language.zh'), { kind: 'language', language: 'zh-CN' })
      : make.entry('group.page', make.own('language'), { kind: 'language', language: 'en' }),
    page([...make.page('events.search'), ...make.own('search.words')], 'search'),
    page(make.own('console.go'), 'console'),
    page([...make.page('header.help'), ...make.own('help.words')], 'help'),
    page(make.own('print'), 'print'),
    page([...make.page('ring.labels'), ...make.page('ring.labels.label')], 'names'),
    page(make.own('level'), 'level'),
    ...Array.from({ length: SERVERS_MAX }, (_, i) =>
      make.entry('group.page', make.own('servers', { count: i + 1 }), {
        kind: 'servers',
        count: i + 1,
      }),
    ),
  ];
}

function materialEntries(
  { bugs, language }: Circumstances,
  { stories, exhibits, settings, presets }: Material,
  make: EntryBuilder,
): readonly PaletteEntry[] {
  const foreign: Language = language === 'en' ? 'zh-CN' : 'en';
  const inBoth = (title: GalleryEntry['title'], id: string): readonly string[] => [
    title[language] ?? id,
    title[foreign] ?? id,
    id,
  ];
  return [
    ...stories.map(({ id, title }) =>
      make.entry('group.stories', inBoth(title, id), { kind: 'story', id }),
    ),
    ...[...exhibits.keys()].flatMap((bug) => {
      const [here, there] = [language, foreign].map((each) => bugName(bug, exhibits, each));
      const on = !bugs.includes(bug);
      const named = (key: PaletteText): readonly string[] => [
        make.own(key, { bug: here ?? bug })[0],
        make.own(key, { bug: there ?? bug })[1],
        bug,
      ];
      return [
        make.entry('group.bugs', named(on ? 'bug.on' : 'bug.off'), { kind: 'bug', id: bug, on }),
        make.entry('group.bugs', named('bug.story'), { kind: 'story', id: `bugs/${bug}` }),
      ];
    }),
    ...presets.map(([preset, names]) =>
      make.entry('group.settings', [...names, ...make.own('preset.words')], { kind: 'preset', preset }),
    ),
    ...settings.map(([key, names]) =>
      make.entry('group.settings', [...names, key], { kind: 'sheet', sheet: 'settings', field: key }),
    ),
  ];
}

/** For a command with placeholders, such as `put KEY VALUE`, the entry contains only its beginning. */
function commandEntries({ commands }: Material, make: EntryBuilder): readonly PaletteEntry[] {
  return commands.flatMap(([syntax, meanings]) => {
    const [first = '', ...others] = syntax.split(' · ');
    const word = first.split(' ')[0];
    // Further examples become entries only if they show another command, not variants of the first.
    const examples = [first, ...others.filter((each) => isOther(each, word))];
    return examples.map((example) => {
      const line = /[A-Z]/.test(example) ? example.replace(/\b[A-Z].*/, '') : example;
      const texts = meanings.map((text) => `${example} – ${text}`);
      // The example is the id, because two examples may begin with the same words.
      return { ...make.entry('group.commands', texts, { kind: 'fill', line }), id: example };
    });
  });
}

function isOther(example: string, word: string | undefined): boolean {
  const [own] = example.split(' ');
  return own !== word && own !== 'on' && own !== 'lease';
}

/** Entries for the typed text itself: a time, a speed, a seed, or a command. */
export function typedEntries(
  typed: string,
  isCommand: (text: string) => boolean,
  { say }: Pick<Translations, 'say'>,
): readonly PaletteEntry[] {
  const text = typed.trim();
  if (text === '') return [];
  const run = (said: string, line: string): PaletteEntry => {
    return { id: line, group: 'group.typed', text: said, also: [], action: { kind: 'run', lines: [line] } };
  };
  const entries: PaletteEntry[] = [];
  const time = /^(\d{1,9}) *(ms|毫秒)?$/.exec(text)?.[1];
  if (time !== undefined) {
    entries.push(run(say('goto', { time: timeText(Number(time)) }), `goto ${Number(time)}`));
  }
  // A number with many decimals, such as 6.5840, is a course.
  const speed = /[/.×x]/.test(text) && !/^[1-9]\.\d{3,}$/.test(text) ? parseSpeed(text) : undefined;
  if (speed !== undefined) {
    entries.push(run(say('speed', { speed: speedText(speed) }), `speed ${speed}`));
  }
  const seed = /^\d+$/.test(text) ? parseSeed(text) : undefined;
  if (seed !== undefined) entries.push(run(say('seed', { seed }), `seed ${seed}`));
  if (isCommand(text)) entries.push(run(say('typed'), text));
  return entries;
}

/** The most entries shown. */
const SHOWN = 60;

/** The entries that match, best first. Among equals, recent ones come first, then the order of the list decides. */
export function findEntries(
  typed: string,
  entries: readonly PaletteEntry[],
  recent: readonly string[],
): readonly PaletteEntry[] {
  const scored = entries.flatMap((entry, at) => {
    // Entries that act at once come before those that only fill the console.
    const weight = entry.action.kind === 'fill' ? 0.7 : 1;
    const score = weight * bestFit(typed, [entry.text, ...entry.also]);
    const lately = recent.includes(entry.id) ? 1 : 0;
    return score === 0 ? [] : [{ entry, score: score + lately, at }];
  });
  scored.sort((a, b) => b.score - a.score || a.at - b.at);
  return scored.slice(0, SHOWN).map(({ entry }) => entry);
}

/** Recent entries that are possible now, the latest first. */
export function recentEntries(entries: readonly PaletteEntry[], recent: readonly string[]): readonly PaletteEntry[] {
  return recent.flatMap((id): readonly PaletteEntry[] => {
    const entry = entries.find((each) => each.id === id);
    return entry === undefined ? [] : [{ ...entry, group: 'group.recent' }];
  });
}
