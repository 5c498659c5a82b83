/** The names of a module's runs, as links and traces have carried them since release 0.1.1. */
import { expect, test } from 'vitest';

import { hashOf, ticketIn, ticketOfTrace, ticketText } from '../src/own-raft/program/ticket.ts';

const RUN = { test: 'TestRejoin3B', seed: 7, module: '0badf00d' };

test.each([
  ['TestRejoin3B.7.0badf00d', RUN],
  ['TestRejoin3B.7.0badf00d.none', { ...RUN, only: [] }],
  ['TestRejoin3B.7.0badf00d.tester-3-12', { ...RUN, only: ['tester', '3', '12'] }],
])('%s names its run in a link and in a trace', async (name, run) => {
  expect(ticketIn(`#own-raft&wasm=${name}`)).toEqual(run);
  expect(await ticketOfTrace(new Blob([`{"wasm":"${name}","v":1}\n`]))).toEqual(run);
  expect(ticketText(run)).toBe(name);
});

test('a module keeps its hash, and a cut name is damaged', () => {
  expect(hashOf(new TextEncoder().encode('foobar'))).toBe('bf9cf968');
  expect(ticketIn('#own-raft&wasm=TestRejoin3B.7.0bad')).toBe('damaged');
});
