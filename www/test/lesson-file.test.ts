import { expect, test } from 'vitest';

import { LessonError } from '../src/lessons/block-lines.ts';
import { readLesson } from '../src/lessons/lesson-file.ts';
import { play } from './lessons.ts';

const GOOD = [
  '# Title',
  '',
  '```setup',
  '{ "servers": 1, "clients": 1 }',
  '```',
  '',
  'Text.',
  '',
  '```ask',
  '? Who?',
  '- S1',
  '  if { "leader": "S1" }',
  '- Nobody',
  '  if { "not": { "leader": "any" } }',
  'until { "term": 1 }',
  '```',
  '',
  'End.',
].join('\n');

test('a valid lesson is read', () => {
  const { title, setup, seeded, parts } = readLesson(GOOD, 'good.md');
  expect([title, JSON.parse(setup), seeded]).toEqual(['Title', { format: 1, servers: 1, clients: 1 }, false]);
  expect(parts.map(({ block }) => block?.line)).toEqual([9, undefined]);
});

test.each([
  ['# Title', 'Title', 1, 'begins with its title'],
  ['Text.', '# Another', 7, 'a title already'],
  ['Text.', 'Some <b>text</b>.', 7, 'no HTML'],
  ['```ask', '```asks', 9, 'no block `asks`'],
  ['"servers": 1', '"servers": 1,,', 4, 'not JSON'],
  ['```setup', '```run', 3, '`setup` comes before'],
  ['? Who?', '', 16, 'needs a question'],
  ['- Nobody', '', 14, '`if` is unknown'],
  ['  if { "leader": "S1" }', '', 13, 'needs its `if`'],
  ['{ "term": 1 }', '{ term: 1 }', 15, 'not JSON'],
  ['{ "term": 1 }', '[1]', 15, 'an object'],
  ['until { "term": 1 }', 'wait soon', 15, 'number of ms'],
  ['until { "term": 1 }', 'do put x 1', 16, 'an `until` or a `wait`'],
  ['until { "term": 1 }', 'until { "term": 1 }\nuntil { "term": 2 }', 16, 'twice'],
  ['until', 'till', 15, '`till` is unknown'],
  ['until { "term": 1 }', 'do', 15, 'must follow'],
  ['? Who?', 'show everything', 10, 'one of ring, log'],
  ['? Who?', 'look S1 leader', 10, 'found `leader`'],
  ['? Who?', 'because so', 10, 'below an answer'],
  ['? Who?', 'ready now', 10, 'Nothing may follow'],
  ['? Who?', 'check S1.colour = 2', 10, 'or a fact'],
  ['? Who?', `go long: ${'a(); '.repeat(30)}`, 10, 'at most 3 goroutines'],
  ['? Who?', '? Who?\npick S1', 17, 'needs its `entries`'],
  ['```ask', '```order', 9, 'two `mark` lines'],
  ['\nEnd.', '', 17, 'without a word'],
])('%s → %s: line %i is told', (from, to, line, what) => {
  expect(GOOD).toContain(from);
  const read = (): unknown => readLesson(GOOD.replace(from, to), 'bad.md');
  expect(read).toThrow(LessonError);
  expect(read).toThrow(what);
  expect(read).toThrow(new RegExp(`^bad\\.md:${line}: `));
});

test.each([
  ['{ "servers": 0 }', 'servers'],
  ['{ "server": 1 }', 'servers'],
])('what the core does not accept, it says: %s', (setup, place) => {
  const it = readLesson(GOOD.replace('{ "servers": 1, "clients": 1 }', setup), 'bad.md');
  expect(() => play(it.setup)).toThrow(place);
});
