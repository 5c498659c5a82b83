/** What the page opens, for each kind of URL and of kept run. */
import { expect, test } from 'vitest';

import { openingOf, type Visit } from '../src/page/opening.ts';
import { wantedIn } from '../src/simulation/wanted-run.ts';

const MOMENT = { link: 'abc', tick: 500, events: 900, hash: '0011223344556677' };
const PLAYING = { moment: MOMENT, playing: true };
const PAUSED = { moment: MOMENT, playing: false };
const LONG = { moment: { ...MOMENT, events: 3_000_001 }, playing: true };

function open(url: string, more: Partial<Visit> = {}) {
  const { search, hash } = new URL(url, 'https://example.edu/');
  return openingOf({ search, hash, kept: undefined, hasPanels: false, prefersReducedMotion: false, ...more });
}

const kind = (name: string, more = {}) => ({ source: { kind: name, ...more } });

test.each<[string, Partial<Visit>, object]>([
  ['', {}, { ...kind('introduction'), plays: true, isBare: true, kept: { kind: 'none' } }],
  ['?lang=zh-CN&theme=dark', {}, { ...kind('introduction'), isBare: true }],
  ['', { hasPanels: true }, { ...kind('introduction'), isBare: false }],
  ['', { prefersReducedMotion: true }, { ...kind('introduction'), plays: false }],
  ['?seed=42', {}, { ...kind('plain'), plays: true, isBare: true, options: { seed: '42' } }],
  ['?speed=1', {}, kind('plain')],
  ['?seed=x', {}, { ...kind('plain'), isBare: false, problems: [{ expected: 'expected.seed' }] }],
  ['?seed=42&at=700', {}, { ...kind('plain'), options: { at: 700 } }],
  ['?network.loss=10', {}, { ...kind('settings'), isBare: false }],
  ['?scenario=figure-8&bugs=vote-twice', {}, kind('scenario', { id: 'figure-8' })],
  ['?scenario=figure-8&challenge=x&lesson=disks', {}, { ...kind('lesson', { id: 'disks' }), plays: false }],
  ['?scenario=figure-8&challenge=x', {}, { ...kind('challenge', { id: 'x' }), plays: true }],
  ['?lesson=disks#r=AbC', {}, { ...kind('link', { link: 'AbC' }), plays: true }],
  ['#build&stage=vote', {}, { ...kind('plain'), plays: false, isBare: false }],
  ['#own-raft', { kept: PLAYING }, { kept: { kind: 'restore', plays: false } }],
  ['', { kept: PLAYING }, { ...kind('plain'), isBare: false, kept: { kind: 'restore', run: PLAYING, plays: true } }],
  ['?seed=42', { kept: PAUSED }, { kept: { kind: 'restore', plays: false } }],
  ['?seed=42', { kept: PLAYING, prefersReducedMotion: true }, { kept: { kind: 'restore', plays: false } }],
  ['?challenge=x', { kept: PLAYING }, { ...kind('challenge'), kept: { kind: 'restore' } }],
  ['?lesson=disks', { kept: PLAYING }, { kept: { kind: 'none' } }],
  ['?seed=42', { kept: LONG }, { kept: { kind: 'offer' }, plays: false }],
  ['?seed=42', { kept: 'damaged' }, { ...kind('plain'), kept: { kind: 'damaged' }, plays: true }],
])('"%s" with %j', (url, visit, opening) => expect(open(url, visit)).toMatchObject(opening));

test.each([
  ['?at=5', undefined, 5],
  ['?at=5', 'AbC', 5],
  // The link's own moment counts.
  ['?at=5', 'AbC&at=9', undefined],
  ['?beside=vote-twice&at=700', undefined, undefined],
])('"%s" with the link %s asks for the moment %s', (search, link, at) => {
  expect(wantedIn(open(search).options, { link }).place?.at).toBe(at);
});

/** What mail, chat, search and course systems add to a URL. */
const FOREIGN =
  'utm_source utm_campaign fbclid gclid ref from source src sid feed spm si s t v ts id tab page share_source scene viewid stamp';

test.each(FOREIGN.split(' '))('the parameter %s changes nothing', (name) => {
  expect(open(`?${name}=1&${name}=2`)).toEqual(open(''));
  expect(open(`?scenario=figure-8&${name}=course`)).toEqual(open('?scenario=figure-8'));
});

test.each(['#_=_', '#top', '#wechat_redirect', '#at=5'])('the fragment %s changes nothing', (hash) => {
  expect({ ...open(hash), fragment: '' }).toEqual(open(''));
});

test.each(['Seed', 'sead', 'server', 'sevrers', 'scenarios', 'network.lose', 'bug'])(
  '%s looks misspelt, and only warns',
  (name) => {
    expect(open(`?${name}=1`)).toMatchObject({
      ...kind('introduction'),
      problems: [{ name, expected: 'expected.known' }],
    });
  },
);

test.each(['client=safari', 'server=eu-west', 'steps=all', 'views=12'])(
  '%s changes nothing, because the similar parameter has no such value',
  (parameter) => expect(open(`?${parameter}`)).toEqual(open('')),
);
