// @vitest-environment jsdom
// jsdom's `FileReader` follows a byte order mark, as a browser's does.
import { expect, test, vi } from 'vitest';

import { joinSource, type Evidence } from '../src/engine/evidence.ts';

test('a long source file in UTF-16 is not cut to a length that the core accepts', async () => {
  const addSource = vi.fn<(name: string, text: string) => undefined>();
  const source = new File([Buffer.from(`\ufeff${'a'.repeat(5 << 20)}`, 'utf16le')], 'raft.go');
  await joinSource({ file: { addSource } } as unknown as Evidence, source);
  expect(addSource.mock.lastCall?.[1].length).toBe(5 << 20);
});
