/** The result of a file in which no run needs attention: its tests, what holds, and what to do next. */
import { html, nothing, type TemplateResult } from 'lit';

import type { DiagnosisView, Evidence, JudgedRun } from '../../engine/evidence.ts';
import { commandLine } from '../command-line.ts';
import { again, nextCommand, type Origin } from '../finding/next-command.ts';
import { overview } from './overview.ts';
import type { Speech } from '../speech.ts';
import { longest } from '../trace/summary.ts';
import { balance, testName } from '../finding/verdict.ts';

export interface AllRuns {
  readonly evidence: Evidence;
  readonly origin: Origin;
  readonly tests: unknown;
  readonly visit: (run: JudgedRun, note?: DiagnosisView) => void;
}

export function allRuns({ evidence, origin, tests, visit }: AllRuns, speech: Speech): TemplateResult {
  const { say } = speech;
  const { runs } = evidence;
  const [run, next] = [longest(runs), nextCommand(evidence, undefined, origin)];
  return html`${balance(runs, undefined, speech)}
    <div class="all-runs">
      <div class="panel list">${tests}</div>
      ${overview(runs, visit, speech)}
      <div class="panel advice">
        ${
          run &&
          html`<section>
            <h3>${say('overview.look')}</h3>
            <p>${say('overview.look.note')}</p>
            <p class="buttons"><button data-testid="own-look" @click=${() => visit(run)}>${say('overview.open', { test: testName(run, speech) })}</button></p>
          </section>`
        }
        ${next && html`<section>${again(next, speech)}</section>`}
        ${forTeachers(evidence, origin, speech)}
      </div>
    </div>`;
}

/** The command that gives the same result. */
export function forTeachers({ style }: Evidence, origin: Origin, speech: Speech): TemplateResult | typeof nothing {
  if (origin === 'program' || style !== 'trace') return nothing;
  return html`<section class="again">
    <p class="muted"><b>${speech.say('ci')}</b> ${speech.say('ci.note')}</p>
    ${commandLine('kvraft-lab check raft.jsonl', speech)}
  </section>`;
}
