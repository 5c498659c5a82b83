/** Reads what a module of tests that the tap has built says of itself. Only the sandbox compiles it. */
import { customSection } from '../../engine/wasm-sections.ts';
import { HUNT } from '../program/hunt-name.ts';
import { LIMITS, MIB } from '../sandbox/limits.ts';
import type { Reason } from '../sandbox/trouble.ts';
import { hashOf, isTest } from '../program/ticket.ts';

export interface Suite {
  readonly hash: string;
  /** The names of the tests, in the order of the source; then `Hunt`, if the module has the hunt. */
  readonly tests: readonly [string, ...string[]];
}

export function openSuite(bytes: Uint8Array<ArrayBuffer>): Suite | Reason {
  if (bytes.length > LIMITS.module * MIB) return { why: 'large' };
  try {
    const { version, tests, hunt } = JSON.parse(customSection(bytes, 'kvraft-tap') ?? '{}') as Record<string, unknown>;
    const [first, ...others] = version === 1 && Array.isArray(tests) ? [...tests.filter(isTest), ...(hunt === true ? [HUNT] : [])] : [];
    if (first === undefined) return { why: 'tests' };
    return { hash: hashOf(bytes), tests: [first, ...others] };
  } catch (error) {
    return { why: 'invalid', detail: String(error) };
  }
}
