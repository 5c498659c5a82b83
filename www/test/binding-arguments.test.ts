// @module-tag tools
// `Session` and the tools check their arguments.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

import { HistoryFile, Session, explore, initSync } from '../../wasm/pkg/tools/kvraft_tools.js';

const built = (name: string) => readFileSync(new URL(`../../wasm/pkg/tools/${name}`, import.meta.url));
initSync({ module: built('kvraft_tools_bg.wasm') });

function afterPut(): Session {
  const session = new Session({ servers: 3 });
  session.run('put x 1');
  session.advance(1000, Infinity);
  return session;
}

/** Calls a method as plain JavaScript may. */
function call(owner: object, method: string, ...given: readonly unknown[]): unknown {
  return Reflect.apply(Reflect.get(owner, method), owner, given);
}

function refusal(name: string): unknown {
  return expect.objectContaining({ name: 'LabError', code: 'bad-options', path: name });
}

/** The methods of a class that have parameters, from its declarations. So a new method is tested, too. */
function methodsOf(owner: string) {
  const body = String(built('kvraft_tools.d.ts')).split(`export class ${owner} {`)[1]?.split('\n}')[0] ?? '';
  return [...body.matchAll(/^ {4}(?:static )?(\w+)\((.+)\): /gm)].map(([, method = '', list = '']) => ({
    method,
    parameters: [...list.matchAll(/(\w+)(\??): (\w+)/g)].map(([, name = '', mark, type = '']) => ({
      name,
      type,
      isOptional: mark === '?',
    })),
  }));
}

const WRONG: Record<string, readonly unknown[]> = { number: [Number.NaN, 'one', '', {}, true], string: [1, {}] };

test.each<[string, (session: Session) => object | undefined]>([
  ['Session', (session) => session],
  ['Chronicle', (session) => session.chronicle()],
  ['History', (session) => session.history()],
  ['Life', (session) => session.life(1, 1)],
  ['HistoryFile', () => new HistoryFile('0 :invoke :cas [0 1]\n0 :ok :cas [0 1]')],
])('each method of %s names a wrong argument, and changes nothing', (name, make) => {
  const session = afterPut();
  const before = [session.now(), session.hash()];
  const instance = make(session) ?? {};
  const usual: Record<string, unknown> = { number: 1, string: '', Session: session, Float64Array: new Float64Array(8) };
  expect(methodsOf(name)).not.toEqual([]);
  for (const { method, parameters } of methodsOf(name)) {
    const owner = method in instance ? instance : Session;
    const right = parameters.map(({ type }) => usual[type]);
    for (const [at, parameter] of parameters.entries()) {
      const missing = parameter.isOptional ? [] : [undefined, null];
      for (const wrong of WRONG[parameter.type]?.concat(missing) ?? []) {
        const given = right.map((value, position) => (position === at ? wrong : value));
        expect(() => call(owner, method, ...given), method).toThrow(refusal(parameter.name));
      }
    }
  }
  expect([session.now(), session.hash()]).toEqual(before);
});

test('a number may be a string, as a form gives it', () => {
  const session = afterPut();
  call(session, 'seek', '500');
  expect([session.now(), call(session, 'inspect', '2')]).toEqual([500, session.inspect(2)]);
});

test('a duration, a limit or an id is never negative', () => {
  const session = afterPut();
  expect(() => session.advance(-1)).toThrow('The argument `ticks` must be a number that is 0 or more.');
  expect(() => session.events(0, -1)).toThrow(refusal('limit'));
  expect(() => session.inspect(-1)).toThrow(refusal('server'));
  expect(() => session.inspect(2 ** 32 + 1)).toThrow(refusal('server'));
  expect(() => explore('v3:0', -1, 0)).toThrow(refusal('count'));
});

test('time passes without a limit of events, and a fraction of a tick is dropped', () => {
  const session = new Session({});
  expect([session.advance(1000), session.advance(2.5), session.advance(1000, 0) < 1000]).toEqual([1000, 2, true]);
});

test('Infinity is no limit', () => {
  const session = afterPut();
  const count = session.event_count();
  expect(session.events(0, Infinity)).toHaveLength(count);
  expect(session.events()).toHaveLength(count);
  expect(session.latest_except('', 0, Infinity)).toHaveLength(count);
  expect(session.chronicle().read(session, 0, Infinity)).toHaveLength(8 * count);
  expect(session.marks(Infinity)).toEqual([]);
  expect(session.logs(1, Infinity)).toEqual(session.logs());
  expect(session.complete('cra', Infinity)).toEqual(session.complete('cra', 3));
  expect(explore('v3:0', Infinity, 0).seeds).toBe(1);
});

test('a negative position is the start', () => {
  const session = afterPut();
  expect(session.events(-50, 3)).toEqual(session.events(0, 3));
  expect(session.events_between(-1, 0)).toEqual([]);
  session.seek(-1);
  expect(session.now()).toBe(0);
});

test('a String object is a string', () => {
  expect(call(afterPut(), 'run', Object('heal'))).toEqual({ kind: 'done', line: 'heal' });
});
