/** What the room says about files: why one is not shown, which source it holds, and what the browser keeps. */
import { css, html, nothing, type TemplateResult } from 'lit';

import type { Intake } from './intake.ts';
import { listed } from '../trace/joining.ts';
import type { Keeper } from './keeper.ts';
import { KEPT_MAX, KEPT_MIB_MAX, type KeptFile } from './kept.ts';
import { type Speech } from '../speech.ts';
import { withCode } from '../../ui/with-code.ts';

export interface KeptActions {
  readonly open: (file: KeptFile) => void;
  readonly delete: (file: KeptFile) => void;
  /** Shows the open run again. */
  readonly back: () => void;
  readonly dismiss: () => void;
}

const nameOf = ({ name }: KeptFile, { say }: Speech): string => name || say('kept.pasted');

/** The lines above the run or the door. */
export function notices(intake: Intake, act: KeptActions, speech: Speech): TemplateResult {
  const { say } = speech;
  const { opened, shown, program, problem, waiting, reading } = intake;
  const remarks = intake.remarks.map((remark) => remark(speech));
  if (0 < waiting.length && reading === undefined)
    remarks.push(
      say('drop.waiting', {
        names: listed(
          waiting.map(({ name }) => name),
          speech,
        ),
      }),
    );
  const isHidden = opened !== undefined && shown === undefined && opened.id !== program?.id;
  const excerpts = shown?.excerpts ?? [];
  const close = html`<button class="plain" aria-label=${say('drop.close')} title=${say('drop.close')} @click=${act.dismiss}>✕</button>`;
  return html`<div class="notices" ?hidden=${problem === undefined && remarks.length + excerpts.length === 0 && !isHidden}>
    ${
      problem &&
      html`<div class="problem">
      <p role="alert" data-testid="own-problem"><b>${problem.name}</b> ${withCode(problem.saying(speech))}</p>
      ${shown && html`<p class="muted">${say('drop.stays', { name: nameOf(shown, speech) })}</p>`} ${close}
    </div>`
    }
    ${remarks.length === 0 ? nothing : html`<div class="remark"><p role="status" data-testid="own-remarks">${withCode(remarks.join(' '))}</p>${close}</div>`}
    ${excerpts.length === 0 ? nothing : html`<p class="muted" data-testid="own-excerpts">${say('send.opened', { names: listed(excerpts, speech) })}</p>`}
    ${isHidden ? html`<button class="link" data-testid="own-return" @click=${act.back}>${say('drop.back', { name: nameOf(opened, speech) })}</button>` : nothing}
  </div>`;
}

/** Where the open file is, in the header. */
export function keptStanding(
  file: KeptFile,
  standing: Keeper['standing'],
  act: KeptActions,
  speech: Speech,
): TemplateResult {
  const { say } = speech;
  const text =
    standing === undefined
      ? say('private')
      : standing === 'too-large'
        ? say('kept.too-large', { most: KEPT_MIB_MAX })
        : say(`kept.${standing}`);
  return html`· <span role="status" data-testid="own-kept">${text}</span> ${standing === 'kept' ? deleteButton(file, act, speech) : nothing}`;
}

function deleteButton(file: KeptFile, act: KeptActions, speech: Speech): TemplateResult {
  const label = speech.say('kept.delete.label', { name: nameOf(file, speech) });
  return html`<button class="link" aria-label=${label} title=${label} @click=${() => act.delete(file)}>${speech.say('kept.delete')}</button>`;
}

/** The kept files, for the door. */
export function keptList(files: readonly KeptFile[], act: KeptActions, speech: Speech): TemplateResult | undefined {
  if (files.length === 0) return undefined;
  const when = (time: number): string =>
    new Date(time).toLocaleString(speech.language, { dateStyle: 'medium', timeStyle: 'short' });
  return html`<section class="kept" data-testid="own-kept-files">
    <h3>${speech.say('kept.title')}</h3>
    <p class="muted">${speech.say('kept.note', { count: KEPT_MAX, most: KEPT_MIB_MAX })}</p>
    <ul>
      ${files.map(
        (file) => html`<li>
        <button @click=${() => act.open(file)}><b>${nameOf(file, speech)}</b> <span class="muted">${when(file.time)}</span></button>
        ${deleteButton(file, act, speech)}
      </li>`,
      )}
    </ul>
  </section>`;
}

export const noticeStyles = css`
  .notices {
    display: grid;
    justify-items: start;
    gap: var(--gap-1);
    overflow-wrap: anywhere;
  }
  .notices:has(~ .door) {
    width: 100%;
    max-width: 73rem;
    margin-inline: auto;
  }
  .notices :is(.problem, .remark) {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--gap-3);
    position: relative;
    width: 100%;
    max-width: none;
    min-height: var(--target);
    padding: var(--gap-1) calc(var(--target) + var(--gap-1)) var(--gap-1) var(--gap-3);
    border-radius: var(--round-2);
    background: var(--tint);
  }
  .notices .problem {
    border: 1.5px solid var(--ink);
    font-size: var(--size-3);
  }
  .notices .plain {
    position: absolute;
    right: 0;
    padding: 0;
  }
  .notices .link, .invite .link {
    white-space: normal;
  }
  .kept {
    justify-self: stretch;
    padding-top: var(--gap-2);
    border-top: 1px solid var(--line);
  }
  .invite .kept h3, header p button.link {
    font-size: inherit !important;
  }
  .kept ul {
    display: grid;
    gap: var(--gap-1);
    margin-top: var(--gap-1);
    list-style: none;
  }
  .kept li {
    display: flex;
    gap: var(--gap-1);
  }
  .kept li > :first-child {
    flex: 1;
    justify-content: space-between;
    text-align: start;
    flex-wrap: wrap;
    gap: 0 var(--gap-2);
    white-space: normal;
    overflow-wrap: anywhere;
  }
`;
