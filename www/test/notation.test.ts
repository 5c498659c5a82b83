/** All pictures write a command in one way, and never cut it inside a letter. */
import { expect, test } from 'vitest';

import { commandText, shortened, shortSignsOf, signsOf } from '../src/run/command.ts';
import { cutEnd, fitted } from '../src/run/letters.ts';
import { carriedBy, readValues } from '../src/run/values.ts';
import { directed } from './directed.ts';
import { ORDINARY, ORDINARY_LINES } from './ordinary-data.ts';

test.each(['👩‍💻', '🇳🇱', '👍🏽', 'e\u0301'])('no cut falls inside %s', (letter) => {
  const text = letter.repeat(50);
  for (let most = 10; most < 20; most++) {
    for (const cut of [shortened(text, most), cutEnd(text, most), fitted(text, most).text]) {
      expect(cut.replaceAll(letter, '')).toBe('…');
    }
  }
});

test('a long key leaves room for the sign and the value', () => {
  expect(shortSignsOf({ verb: 'append', key: 'participants/2024', value: ',bob' })).toBe('participa…+=,bob');
});

test('an AppendEntries writes its command as the log does', async () => {
  const { run, at } = await directed();
  const carried = new Set<string | undefined>();
  for (const [i, line] of ORDINARY_LINES.slice(1, 7).entries()) {
    const start = 300 + 200 * i;
    at(start, line);
    for (let tick = start + 5; tick < start + 100; tick += 5) {
      at(tick);
      const values = readValues(run.engine!, run.view);
      for (const each of run.view.messages) if (0 < each.from) carried.add(carriedBy(each, run.view, values));
    }
  }
  expect([...carried].filter(Boolean)).toEqual(ORDINARY.slice(1, 7).map(signsOf));
});

test('a key or value that runs from right to left does not turn the signs around it', () => {
  const command = { verb: 'append', key: 'اسم', value: ' 123' } as const;
  expect(signsOf(command)).toBe('\u2068اسم\u2069+= 123');
  expect(commandText(command)).toBe('\u2068اسم\u2069 += " 123"');
});
