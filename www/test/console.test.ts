import { expect, test } from 'vitest';

import { teachingPartition } from '../src/player/steps.ts';
import { pageWords, parsePageCommand } from '../src/player/console-commands.ts';
import { LabError, toLabError } from '../src/engine/errors.ts';
import { menuItems } from '../src/cluster/menu-items.ts';
import { excerpt, quotedOffer, Transcript } from '../src/run/transcript.ts';
import { aCluster, aServer } from './views.ts';

const failure = (call: () => unknown): LabError => {
  try {
    call();
  } catch (error) {
    return toLabError(error);
  }
  throw new Error('it did not fail');
};

test('the page knows its own commands and leaves the rest to the core', () => {
  expect(parsePageCommand('  HELP ')).toEqual({ kind: 'help' });
  expect(parsePageCommand('help  partition ')).toEqual({ kind: 'help', about: 'partition' });
  expect(parsePageCommand('speed 1/4')).toEqual({ kind: 'speed', speed: 0.25 });
  expect(parsePageCommand('seed 007')).toEqual({ kind: 'seed', seed: '7' });
  for (const time of ['2 000', '2\u202f000', '2,000', '2000']) {
    expect(parsePageCommand(`goto ${time}`)).toMatchObject({ kind: 'goto', tick: 2000 });
  }
  expect(parsePageCommand('put x 1')).toBeUndefined();
  expect(parsePageCommand('')).toBeUndefined();
});

test.each([
  ['seed', 'missing-argument', 5],
  ['seed -1', 'bad-seed', 6],
  ['seed 99999999999999999999', 'bad-seed', 6],
  ['speed 😀', 'bad-speed', 7],
  ['play now', 'extra-argument', 6],
  ['seed 1 2', 'extra-argument', 8],
])('%s is a mistake with a code and a place', (line, code, column) => {
  expect(failure(() => parsePageCommand(line))).toMatchObject({ code, column });
});

test('errors of the core keep their code, place and hint', () => {
  const thrown = Object.assign(new Error('No.'), {
    name: 'LabError',
    code: 'bad-escape',
    column: 3,
    facts: { suggestion: 'put', expected: ['key'] },
  });
  expect(toLabError(thrown)).toMatchObject({
    code: 'bad-escape',
    column: 3,
    suggestion: 'put',
    facts: { expected: ['key'] },
    message: 'No.',
  });
  expect(toLabError('oops')).toMatchObject({ code: 'internal', message: 'oops' });
});

test('a request waits in the transcript until its client has the reply', () => {
  const transcript = new Transcript();
  transcript.add({
    kind: 'request',
    client: 1,
    number: 1,
    call: 100,
    note: undefined,
    until: undefined,
    reply: undefined,
  });
  expect(transcript.settle(1, { operation: () => undefined, attempts: () => 1 })).toBe(false);
  expect(transcript.waiting).toBe(true);
  const done = {
    client: 1,
    number: 1,
    command: 'put x 1',
    call: 100,
    returned: 143,
    result: 'OK',
    outcome: 'done' as const,
  };
  expect(transcript.settle(1, { operation: () => done, attempts: () => 3 })).toBe(true);
  expect(transcript.entries[0]).toMatchObject({
    reply: { result: 'OK', took: 43, attempts: 3, known: true },
  });
  expect(transcript.waiting).toBe(false);
});

test('a reset drops waiting requests and keeps answered ones', () => {
  const transcript = new Transcript();
  transcript.add({ kind: 'input', line: 'put x 1' });
  transcript.add({
    kind: 'request',
    client: 1,
    number: 1,
    call: 0,
    note: undefined,
    until: undefined,
    reply: undefined,
  });
  transcript.abandon();
  expect(transcript.entries.map((entry) => entry.kind)).toEqual(['input']);
});

test('a megabyte is shown in part', () => {
  const { text, cut } = excerpt('x'.repeat(1_000_000));
  expect(text.length).toBeLessThan(200);
  expect(cut).toBe(1_000_000);
});

test('for a value with spaces the error suggests quotes', () => {
  expect(quotedOffer('put x hello world', 'extra-argument')).toBe('put x "hello world"');
  expect(quotedOffer('c2 append x "hello world', 'unclosed-quote')).toBe(
    'c2 append x "hello world"',
  );
  expect(quotedOffer('crash 1 2', 'extra-argument')).toBeUndefined();
  expect(quotedOffer('put x', 'missing-argument')).toBeUndefined();
});

test('the menu offers only what the state of a server allows', () => {
  const lines = (facts: Parameters<typeof aServer>[1]): readonly string[] =>
    menuItems(
      aCluster(3, { servers: [aServer(1, facts), aServer(2), aServer(3)] }),
      1,
      'main',
    ).flatMap((item) => (item.kind === 'action' ? item.lines : []));
  expect(lines({})).toEqual(['crash 1', 'pause 1', 'timeout 1', 'wipe 1', 'isolate 1']);
  expect(lines({ role: 'leader' })).not.toContain('timeout 1');
  expect(lines({ status: 'crashed' })).toEqual(['restart 1', 'wipe 1', 'isolate 1']);
  expect(lines({ status: 'paused' })).toContain('resume 1');
  expect(lines({ lastApplied: 1 })).toContain('compact 1');
  expect(lines({ lastApplied: 1, status: 'crashed' })).not.toContain('compact 1');
});

test('while there is a leader, leadership can be transferred to any other running server', () => {
  const lines = (id: number, facts: Parameters<typeof aServer>[1]) =>
    menuItems(
      aCluster(3, { servers: [aServer(1, facts), aServer(2), aServer(3)] }),
      id,
      'main',
    ).flatMap((item) => (item.kind === 'action' ? item.lines : []));
  expect(lines(2, { role: 'leader' })).toContain('transfer 2');
  expect(lines(1, { role: 'leader' })).not.toContain('transfer 1');
  expect(lines(2, {})).not.toContain('transfer 2');
});

test.each([
  ['sp', ['speed']],
  ['loss 10 ', []],
  ['put x s', []],
  ['get ', []],
])('after %j may stand %j', (line, words) => {
  const typed = line.split(' ').at(-1) ?? '';
  expect(pageWords(line).filter((word) => word.startsWith(typed) && word !== '')).toEqual(words);
});

test('the suggested partition puts the leader into the minority', () => {
  expect(teachingPartition(aCluster(5), 5)).toBe('partition 5 1 | 2 3 4');
  expect(teachingPartition(aCluster(3), undefined)).toBe('partition 1 | 2 3');
});
