// @module-tag tools
/** The first build runs two cargos at once, of which one has its target folder inside that of the other. */
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { expect, onTestFinished, test, vi } from 'vitest';

test('the target folder exists before a cargo starts', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'kvraft-target-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const target = join(folder, 'target');
  vi.doMock('../scripts/cargo.mjs', () => ({ targetFolder: () => target, programIn: () => 'built' }));
  vi.doMock('../scripts/run.mjs', async (original) => ({
    ...(await original<object>()),
    run: () => Promise.resolve({ ok: existsSync(target) }),
  }));
  const { hostProgram } = await import('../scripts/build/wasm.mjs');
  expect(await hostProgram('kvraft-bind')).toBe('built');
});
