// @module-tag tools
import { runInThisContext } from 'node:vm';

import { expect, test } from 'vitest';

import { record } from '../src/own-raft/sandbox/inside/lines/recorder.ts';

const classWith = (body: string): string => `class Raft { log = [1]; term = 0; step(line) {\n${body}\n} }`;
const step = (code: string): unknown => runInThisContext(`{ ${code}; new Raft().step({}) }`);

function placesOf(body: string): unknown {
  const recorder = record('a', classWith(body));
  recorder.begin();
  step(recorder.code);
  return recorder.places();
}

test.each([
  'let a = 1\nthis.term++\n;[a] = [a + this.term]\nreturn a',
  'if (line) if (!line) return 1\nelse return 2\nelse return 3',
  'a: b: for (let i = 0; i < 3; i++) for (;;) { this.term += i; continue a }\nreturn++this.term',
  'do this.term++\nwhile (this.term < 3) return[this.term]=[this.term]',
  'const f = (a) => (b) => ({ success: a + b }), g = () => this.term = 4; return [f(1)(2), g(), f.name]',
  'switch (2) { case 1: return 1; case 2: let a = 2; default: return h(a) }\nfunction h(a) { return`${a}` }',
  'const f = (a) => (a++, String(a)), g = () => line.no?.(); if (g()) return(f)(1)\nreturn(f(1), line && f`2`)',
  'this.log = null; return this.log?.pop().term',
  'try { throw { a: 1 } } catch ({ a, b = this.term++ }) { return { a, b } } finally { for (const _ of []); }',
  'function* g() { return{ success: yield 1 } } return [...g(), /a/.test("a"), [, 1]]',
])('rewriting keeps the lines and the result of %j', (body) => {
  const text = classWith(body);
  const { code } = record('a', text);
  expect(code).not.toBe(text);
  expect(code.split('\n')).toHaveLength(text.split('\n').length);
  expect(step(code)).toEqual(step(text));
});

test('a script that cannot be parsed stays as it is', () => {
  expect(record('a', 'if (')).toMatchObject({ code: 'if (', source: '{"e":"source","file":"a","text":"if ("}\n' });
});

test('a step has the lines that ran, and only the writes that happened', () => {
  const body = `if (!line)
      this.term = 1;
    line.no && this.term++;
    this.log.length = 0;
    for (const i of [1, 2]) this.log.push(i);
    [this.next, line.term] = [[], 1];
    Object.assign(this, { commitIndex: 1 });
    return { success: true };`;
  expect(placesOf(body)).toEqual({
    in: 'Raft.step',
    ran: { a: [1, 2, 4, 5, 6, 7, 8, 9] },
    wrote: { log: ['a:5', 'a:6'], next: ['a:7'], commit: ['a:8'], reply: ['a:9'] },
  });
});

test('the source line says what each statement sets and uses', () => {
  const body = `const { term } = line;
    if (this.log[0].term < term) this.step(term);
    else return { success: this.log.some((line) => line === 1) };`;
  const { functions, flow } = JSON.parse(record('a', classWith(body)).source) as Record<string, unknown>;
  expect(functions).toEqual([['Raft.step', 1, 5]]);
  expect(flow).toEqual([
    [1, 'func', 0, 'Raft.step()', ''],
    [2, 'do', 1, 'term#55', 'line#39'],
    [3, 'if', 1, '', '< Raft.log Entry.term term#55 Message.term'],
    [3, 'do', 3, '', 'Raft.step() term#55 Message.term'],
    [3, 'part', 4, 'line#39', 'term#55 Message.term'],
    [4, 'else', 3, '', ''],
    [4, 'exit', 6, 'Raft.step()', 'some() Raft.log func#161()'],
    [4, 'part', 7, 'Message.success', 'some() Raft.log func#161()'],
    [4, 'func', 8, 'func#161()', ''],
    [4, 'exit', 9, 'func#161()', '== line#162'],
  ]);
});

test('the statements that never ran are known, also before the first step', () => {
  const recorder = record('a', classWith('if (!line) {\n// Why.\nthis.term = 1;\n}\nreturn 1;'));
  step(recorder.code);
  expect(recorder.unreached()).toEqual([4]);
});
