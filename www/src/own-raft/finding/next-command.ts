/** The next command to run, for tests of Go. */
import { html, nothing, type TemplateResult } from 'lit';

import type { Evidence, JudgedRun } from '../../engine/evidence.ts';
import { commandLine, installLink } from '../command-line.ts';
import { HUNT } from '../program/hunt-name.ts';
import type { Speech } from '../speech.ts';
import { commandFor, longest, mostUrgent, TEST_COMMAND } from '../trace/summary.ts';

/** How the next run arrives: by another drop, by itself, or from a program in the page. */
export type Origin = 'file' | 'watched' | 'program';

export interface NextCommand {
  readonly why: 'file' | 'watched' | 'hunt' | 'text' | 'rare';
  readonly command: string;
}

/** `open` is the run that is shown, if one is. */
export function nextCommand(
  { runs, style }: Evidence,
  open: JudgedRun | undefined,
  origin: Origin,
): NextCommand | undefined {
  const run = open ?? longest(runs);
  const command = run && commandFor(run);
  if (origin === 'program' || command === undefined) return undefined;
  const isClean = mostUrgent(runs) === undefined;
  if (run?.name === HUNT) return isClean ? undefined : { why: 'hunt', command };
  const why = style === 'trace' ? (isClean ? 'rare' : origin) : 'text';
  // A run with a seed came from virtual time, where a seed does not repeat a run exactly.
  const isMany = why === 'rare' || run?.seed !== undefined;
  const many = `${open === undefined ? TEST_COMMAND : command} --seeds 100`;
  return { why, command: isMany ? many : command };
}

export function again({ why, command }: NextCommand, speech: Speech): TemplateResult {
  const link = why === 'text' ? installLink(speech) : nothing;
  return html`<div class="again" data-testid="own-again">
    <p class="muted">${speech.say(`again.${why}`)} ${link}</p>
    ${commandLine(command, speech)}
  </div>`;
}
