// @module-tag tools
import { afterEach, expect, test, vi } from 'vitest';

import { Connection, type Progress } from '../src/own-raft/watch/connection.ts';
import { forgetLink, linkOf, takeLink } from '../src/own-raft/watch/link.ts';
import { openWatch } from '../src/own-raft/watch/open.ts';
import { requestOf } from '../src/own-raft/watch/request.ts';
import { lineOf } from '../src/run/command.ts';

// No trace is read here.
vi.mock('../src/engine/evidence.ts', () => ({ newGrowingRun: () => new Promise(() => undefined) }));

const LINK = { port: 7300, secret: '0123456789abcdef' };

afterEach(() => void vi.unstubAllGlobals());

test.each([
  '',
  '7300',
  '7300.short',
  '0.SECRET',
  '65536.SECRET',
  'a.test:80.SECRET',
  '80@a.test/.SECRET',
  '80.SECRET/x',
])('a link has a port and a secret, and nothing else: %s', (text) =>
  expect(linkOf(text.replace('SECRET', LINK.secret))).toBeUndefined(),
);

test('the secret moves from the address to the tab, until the reader stops watching', () => {
  const [kept, replaceState] = [new Map<string, string>(), vi.fn<() => void>()];
  vi.stubGlobal('location', { hash: '#own-raft&watch=7300' });
  vi.stubGlobal('history', { state: null, replaceState });
  vi.stubGlobal('sessionStorage', {
    getItem: kept.get.bind(kept),
    setItem: kept.set.bind(kept),
    removeItem: kept.delete.bind(kept),
  });
  expect(takeLink(`#own-raft&watch=7300.${LINK.secret}`)).toEqual(LINK);
  expect(replaceState).toHaveBeenCalledWith(null, '', '#own-raft&watch');
  forgetLink({ ...LINK, port: 7301 });
  expect(takeLink('#own-raft&watch')).toEqual(LINK);
  forgetLink(LINK);
  expect(takeLink('#own-raft&watch')).toBe('missing');
});

test('a request is read as the action language has it', () => {
  expect(requestOf('c2 PUT "a key" "say \\"你好\\"\\n"')).toMatchObject({
    client: 2,
    words: ['put', 'a key', 'say "你好"\n'],
  });
  expect(requestOf('  cas x "" 1 ')).toEqual({
    client: 1,
    words: ['cas', 'x', '', '1'],
    command: { verb: 'cas', key: 'x', expected: '', value: '1' },
  });
});

test.each([
  ['crash 1', 'only-requests'],
  ['c3 get x', 'no-such-client'],
  ...['put x', 'put x a b', 'put x "a', 'put x a"b', 'put x "\\q"', 'put x @3', 'put x #1', 'get ""', 'get"x"'].map(
    (line) => [line, 'bad-request'],
  ),
])('%s is not sent to a real store', (line = '', code) => {
  expect(() => requestOf(line)).toThrow(expect.objectContaining({ code }));
});

test('lines are passed on whole and without the progress, wherever the stream is cut', async () => {
  const [first, second] = ['{"e":"say","text":"好"}\n', '{"e":"say","text":"{\\"now\\":1}"}\n'];
  const bytes = new TextEncoder().encode(
    `${first}{"now":5,"silent":[],"behind":[]}\n${second}{"now":9,"silent":[2],"behind":[]}\n{"e":`,
  );
  for (const size of [1, 7, bytes.length]) {
    const body = new ReadableStream<Uint8Array>({
      start(stream) {
        for (let at = 0; at < bytes.length; at += size) stream.enqueue(bytes.slice(at, at + size));
        stream.close();
      },
    });
    vi.stubGlobal('fetch', async () => new Response(body));
    const seen: { text: string; last?: Progress | undefined } = { text: '' };
    const ending = await new Connection(LINK).follow((lines, progress) => {
      [seen.text, seen.last] = [seen.text + lines, progress ?? seen.last];
    });
    expect([ending, seen]).toEqual(['ended', { text: first + second, last: { now: 9, silent: [2], behind: [] } }]);
  }
});

test('each client sends one request at a time', async () => {
  const replies: ((response: Response) => void)[] = [];
  vi.stubGlobal('location', { pathname: '/', search: '' });
  vi.stubGlobal('history', { replaceState: () => undefined });
  vi.stubGlobal('fetch', () => new Promise((resolve) => void replies.push(resolve)));
  const feed = openWatch(`#own-raft&watch=7300.${LINK.secret}`);
  const sent = (): string[] => feed.calls.map(({ command }) => lineOf(command));
  for (const line of ['put x 1', 'append x 2', 'get x', 'c2 get y']) await feed.act(line);
  expect(sent()).toEqual(['put x 1', 'get y']);
  replies[0]?.(Response.json({ result: 'OK' }));
  await expect.poll(sent).toEqual(['put x 1', 'get y', 'append x 2']);
});
