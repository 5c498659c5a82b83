/** A run in which the revisions of servers and of Clerks both show. Never change it: `golden/seeds-0.1.6.txt` has its hashes. */
import type { Session } from '../../wasm/pkg/page/kvraft_wasm.js';

const STEPS = [
  'timeout 1',
  500,
  'put x 1',
  'partition 1 2',
  1000,
  'put x 2 @1',
  1000,
  'heal',
  'disk 20000 20000 on 3',
  'compact 3',
  'crash 4',
  'crash 5',
  'put x 3',
  9000,
];

export function hashAfterScript(
  run: Pick<Session, 'hash'> & { run(line: string): unknown; now(): number; seek(tick: number): unknown },
): string {
  for (const step of STEPS) {
    if (typeof step === 'number') run.seek(run.now() + step);
    else run.run(step);
  }
  return run.hash();
}
