// @module-tag tools
import { describe, expect, it } from 'vitest';

import { ending, libtest, playwright, vitest } from '../scripts/test/outcome.mjs';

/** The output of cargo for two crates, with one failure. */
const CARGO = `
running 2 tests
test log::keeps_its_terms ... ok
test log::truncates ... FAILED

failures:

---- log::truncates stdout ----

thread 'log::truncates' panicked at core/src/log.rs:12:5:
assertion \`left == right\` failed
  left: 3
 right: 4
note: run with \`RUST_BACKTRACE=1\` environment variable to display a backtrace


failures:
    log::truncates

test result: FAILED. 1 passed; 1 failed; 0 ignored; 0 measured; 0 filtered out; finished in 0.01s

running 3 tests
test speed ... ignored, a measurement
test many ... ignored, long: it takes a minute
test result: ok. 3 passed; 0 failed; 0 ignored; 0 measured; 0 filtered out; finished in 0.00s
`;

/** Vitest's report of a file with a failure, and of one that cannot be loaded. */
const VITEST = {
  testResults: [
    { name: 'test/zy.test.ts', status: 'failed', message: "Cannot find module './nothing'", assertionResults: [] },
    {
      name: 'test/zz.test.ts',
      status: 'failed',
      assertionResults: [
        { fullName: 'sums add up', status: 'failed', failureMessages: ['AssertionError: expected 1 to be 2\n    at test/zz.test.ts:2:48'] },
        { fullName: 'sums are fine', status: 'passed', failureMessages: [] },
        { fullName: 'sums come later', status: 'skipped' },
      ],
    },
  ],
};

const location = { file: '/lab/tests/e2e/rest.spec.ts', line: 67 };
/** Playwright's report of a file in which one test fails and the next one never runs. */
const PLAYWRIGHT = {
  suites: [
    {
      specs: [spec(9, 'starts', 'expected', [{ errors: [] }]), spec(20, 'is not for this browser', 'skipped', [{}])],
      suites: [
        {
          specs: [
            spec(40, 'the run goes on', 'unexpected', [{ errors: [{ message: '\u001b[2mError:\u001b[22m not visible\n\n  65 |  async leader()', location }] }]),
            spec(50, 'and on', 'skipped', []),
          ],
        },
      ],
    },
  ],
};

function spec(line: number, title: string, status: string, results: { errors?: { message: string; location: typeof location }[] }[]) {
  return { file: 'e2e/rest.spec.ts', line, title, tests: [{ projectName: 'chromium', status, results }] };
}

describe('the results of', () => {
  it('cargo test, also in the browser', () => {
    const told = libtest(CARGO);
    expect(told).toMatchObject({ passed: 4, failed: 1, skipped: ['speed: a measurement'] });
    expect(told?.failures).toHaveLength(1);
    expect(told?.failures[0]).toMatch(/^log::truncates\n {4}thread .*core\/src\/log\.rs:12:5:\n {4}assertion.*\n {4}left: 3\n {4}right: 4\n/);
    expect(told?.failures[0]).not.toContain('failures:');

    const wasm = CARGO.replace('... FAILED', '... FAIL').replace('stdout ----', 'output ----');
    expect(libtest(wasm)).toEqual(told);
  });

  it('Vitest, including a file that cannot be loaded', () => {
    expect(vitest(VITEST)).toEqual({
      passed: 1,
      failed: 2,
      failures: [
        "test/zy.test.ts\n    Cannot find module './nothing'",
        'sums add up\n    AssertionError: expected 1 to be 2\n    at test/zz.test.ts:2:48',
      ],
      skipped: ['sums come later'],
    });
  });

  it('Playwright, including a test that never ran, without source excerpts', () => {
    expect(playwright(PLAYWRIGHT)).toEqual({
      passed: 1,
      failed: 2,
      failures: [
        '[chromium] › e2e/rest.spec.ts:40 › the run goes on\n    Error: not visible\n    at /lab/tests/e2e/rest.spec.ts:67',
      ],
      skipped: ['[chromium] › e2e/rest.spec.ts:20 › is not for this browser'],
    });
    const error = { message: 'Timed out waiting for the server' };
    expect(playwright({ suites: [], errors: [error] })).toMatchObject({ passed: 0, failed: 1, failures: [expect.stringContaining('Timed out')] });
  });

  it('a runner that reported no test', () => {
    expect(libtest('error: could not compile\n')).toBeUndefined();
    expect(ending('cargo test', 'one\n\nerror: could not compile\n')).toBe('cargo test\n    one\n    error: could not compile');
    expect(ending('size', '')).toBe('size');
  });

  it('a runner with a long failure: its first ten lines', () => {
    const long = CARGO.replace('  left: 3\n', '  left: 3\n'.repeat(50));
    expect(libtest(long)?.failures[0]?.split('\n')).toHaveLength(11);
  });
});
