/** Runs one test in a sandbox of its own, so that its memory is given back. */
import type { Program } from '../program/program.ts';
import { moduleTested } from '../sandbox/reports.ts';
import { Sandbox } from '../sandbox/sandbox.ts';
import type { Reason } from '../sandbox/trouble.ts';
import type { Ticket } from '../program/ticket.ts';

export interface Ended {
  /** The trace as far as it came. */
  readonly trace: Blob;
  readonly trouble: Reason | undefined;
}

export async function runInSandbox(program: Program, ticket: Ticket, signal: AbortSignal): Promise<Ended> {
  const pieces: string[] = [];
  const sandbox = new Sandbox(program, signal);
  const onPiece = (text: string): void => void pieces.push(text);
  const outcome = await sandbox.ask({ job: 'module-test', ticket }, { shape: moduleTested, onPiece });
  sandbox.close();
  const trace = new Blob(pieces);
  if (outcome.kind === 'stopped') return { trace, trouble: { why: 'stopped' } };
  return { trace, trouble: outcome.kind === 'ended' ? outcome.stop : outcome };
}
