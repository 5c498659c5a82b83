// @module-tag tools
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';

import { joinTap } from '../scripts/plugins/tap.mjs';

const MAIN = '// About.\npackage main\n\nimport (\n\t"fmt"\n\n\t"os" // for Exit\n)\n\nfunc main() {}\n';

function joined(files: Readonly<Record<string, string>>): string {
  const folder = mkdtempSync(join(tmpdir(), 'kvraft-sources-'));
  try {
    mkdirSync(join(folder, 'probe'));
    for (const [name, text] of Object.entries({ 'main.go': MAIN, ...files })) writeFileSync(join(folder, name), text);
    return joinTap(folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

it('joins files with any form of imports, and only those that Go compiles', () => {
  const text = joined({
    'a.go': 'package main\r\n\r\n// Remark.\r\n\r\nimport "os"\r\nimport str "strings"\r\n\r\nvar a = 1\r\n',
    'b.go': 'package main\n\n// No imports.\nconst b = `\nimport "text"\n`\n',
    'a_test.go': 'unread',
    '.#a.go': 'unread',
    'probe/p.go': 'package probe // `quoted`\n',
    'probe/p_test.go': 'unread',
  });
  expect(text.split('// ---- embedded.go')[0]).toBe(
    '//go:build ignore\n\n// About.\npackage main\n\nimport (\n\t"fmt"\n\t"os"\n\tstr "strings"\n)\n\n' +
      '// ---- main.go ----\n\nfunc main() {}\n\n' +
      '// ---- a.go ----\n\n// Remark.\n\nvar a = 1\n\n' +
      '// ---- b.go ----\n\n// No imports.\nconst b = `\nimport "text"\n`\n\n',
  );
  expect(text).toContain('"p.go": `package probe // ` + "`" + `quoted` + "`" + `\n`,');
  expect(text).not.toContain('unread');
});

it('refuses a file that is for some systems only', () => {
  expect(() => joined({ 'a.go': '//go:build unix\n\npackage main\n' })).toThrow('a.go: a build constraint');
});
