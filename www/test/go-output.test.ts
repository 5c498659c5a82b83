// @module-tag tools
import { expect, test } from 'vitest';

import { outputOf } from '../scripts/test/go.mjs';

const OUTPUT = `=== RUN   TestA
=== PAUSE TestA
=== CONT  TestA
    first
=== CONT  TestAB
    other
=== NAME  TestA
    second
--- FAIL: TestA (0.10s)
FAIL
`;

test('a failed test in Go is reported with its own lines, also if it ran in parallel', () => {
  expect(outputOf('TestA', OUTPUT)).toBe('    first\n    second\n');
});
