import { expect, test } from 'vitest';

import { namesIn } from '../src/panels/names.ts';
import { directed } from './directed.ts';

const logs = {
  S1: { term: 2, entries: [1, 1, 2] },
  S2: { term: 3, entries: [1, 1, 3] },
  S3: { term: 3, entries: [1] },
};

// Each name with the term of its colour, or 0 for none, and the servers that it lights up.
test.each([
  ["S1's term 3 and 2 votes", ['S1: 2 on 1', 'term 3: 3 on 2,3']],
  ['Entry 2, index 3.', ['Entry 2: 1 on 1,2', 'index 3: 0 on 1,2']],
  ['entry 3 of term 2, entries 1 to 2', ['entry 3 of term 2: 2 on 1', 'entries 1 to 2: 1 on 1,2,3']],
  ['terms 1, 2 and 3', ['terms 1: 1 on ', '2: 2 on 1', '3: 3 on 2,3']],
  ['S2有任期 3 的条目 3，和索引1、2', ['S2: 3 on 2', '任期 3 的条目 3: 3 on 2', '索引1: 1 on 1,2,3', '2: 1 on 1,2']],
  [
    'S4, S0, S12, S1x, AWS3, term 9, entry 0, entry 4, entry 3 of term 1, nextIndex 2, term 1.5, entries 1 to 999999999',
    [],
  ],
])('the names in “%s”', async (text, expected) => {
  const { run } = await directed();
  run.open.file(JSON.stringify({ format: 1, servers: 3, logs }));
  const read = (from: number, to: number) => run.engine?.logs(from, to);
  const names = namesIn(text, { servers: run.view.servers, newest: read(2, 3), read });
  expect(names.map(({ text: name, hue, named }) => `${name}: ${hue + 1} on ${named.servers.join()}`)).toEqual(expected);
});
