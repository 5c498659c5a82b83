import { readFileSync, readdirSync } from 'node:fs';

import { beforeAll, expect, test } from 'vitest';

import { Session, initSync } from '../../wasm/pkg/page/kvraft_wasm.js';
import { Engine } from '../src/engine/engine.ts';
import { readLink, writeLink } from '../src/simulation/run-link.ts';
import { linkIn } from '../src/simulation/url-options.ts';

// Old links open for ever, here as in native builds (tests/tests/scenarios/links.rs).

const folder = new URL('../../tests/links/', import.meta.url);
const corpus = readdirSync(folder).map((name) => {
  const [link = '', ...meaning] = readFileSync(new URL(name, folder), 'utf8').split(/\r?\n/);
  return [name, link, meaning.join('\n')] as const;
});

beforeAll(() => {
  initSync({ module: readFileSync(new URL('../../wasm/pkg/page/kvraft_wasm_bg.wasm', import.meta.url)) });
});

test.each(corpus)('%s opens what it means, with or without a moment behind it', (_, link, meaning) => {
  for (const text of [link, writeLink(link, { bookmarks: [{ tick: 5, name: 'here' }], at: 1200 })]) {
    const { run } = readLink(linkIn(`#r=${text}`) ?? '');
    const engine = new Engine(Session.open_link(run));
    expect(JSON.parse(engine.script() ?? '')).toEqual(JSON.parse(meaning));
    engine.free();
  }
});

test('a link does not end in a sign that a sentence may have, also if a bookmark does', () => {
  const bookmarks = [{ tick: 5, name: 'It is lost (again).' }];
  const link = writeLink('AQ', { bookmarks });
  expect([link.at(-1), readLink(link).bookmarks]).toEqual(['e', bookmarks]);
});
