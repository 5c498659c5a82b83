// Ids that contain a start id, and votes that count starts, are not for people.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

import { initSync, Session } from '../../wasm/pkg/page/kvraft_wasm.js';

initSync({ module: readFileSync(new URL('../../wasm/pkg/page/kvraft_wasm_bg.wasm', import.meta.url)) });

test.each(['on', 'off'])('after a restart, reads, pre-votes and votes have plain numbers: start_id %s', (option) => {
  const steps = [
    { at: 0, do: 'timeout 1' },
    { at: 300, do: ['crash 3', `option 3 start_id ${option}`, 'restart 3'] },
    { at: 500, do: 'get x via index @3' },
    { at: 800, do: 'timeout 3' },
  ];
  const session = Session.play(JSON.stringify({ format: 1, servers: 3, preset: 'production', steps }));
  const shown = new Set<string>();
  for (let ms = 0; ms < 900; ms += 3) {
    session.advance(3, Infinity);
    for (let message = 0; message < 150; message++) shown.add(session.fields(message).join(' '));
    shown.add(`votedFor ${session.inspect(3).voted_for}`);
  }
  expect([...shown]).toContainEqual(expect.stringContaining(' read 1 '));
  expect([...shown].filter((text) => /\d{7}/.test(text))).toEqual([]);
});
