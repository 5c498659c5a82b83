/** The controls with which the reader answers or acts. */
import { html, nothing, type TemplateResult } from 'lit';
import type { Translate } from '../i18n/translate.ts';
import { sayIn } from './learn-texts.ts';
import { marksOf } from './lesson-file.ts';
import { WAIT } from './lesson-run.ts';
import type { LessonSession } from './lesson-session.ts';
import { inline } from './markdown.ts';
import { asksForParty, type Scene } from './scene.ts';

export function answerRow({ session, phase, t }: Scene): unknown {
  const { block, picked } = session;
  if (block === undefined) return nothing;
  if (phase === 'open') {
    if (block.kind === 'try') return commandLine(session, t);
    if (block.kind === 'order') return looseMarks(session);
    if (asksForParty(session)) return nothing;
    if (block.pick !== undefined) {
      return html`<button class="answer" data-testid="lesson-confirm" @click=${() => session.confirm()}>
        ${sayIn(t)('pick.confirm', { count: picked.length })}
      </button>`;
    }
  }
  const { right } = session.broken ?? session.take;
  return block.answers.map(({ text }, at) => {
    const isMine = session.broken === undefined && session.chosen === at;
    const verdict = phase !== 'told' ? undefined : right.includes(at) ? 'right' : isMine ? 'wrong' : undefined;
    return html`<button class="answer ${verdict ?? (isMine ? 'chosen' : '')}" data-answer=${at} ?disabled=${phase !== 'open'} @click=${() => session.choose(at)}>
      <span>${inline(text)}</span>${verdict === undefined ? nothing : html`<span class="hidden-text">(${sayIn(t)(verdict)})</span>`}
    </button>`;
  });
}

function commandLine(session: LessonSession, t: Translate): TemplateResult {
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    const form = event.currentTarget as HTMLFormElement;
    session.act(String(new FormData(form).get('line')).trim());
    if (session.refusal === undefined) form.reset();
  };
  const label = sayIn(t)('task.line');
  return html`<form @submit=${submit}>
    <input name="line" class="mono" required autocomplete="off" autocapitalize="off" spellcheck="false" aria-label=${label} placeholder=${label} data-testid="lesson-line" />
    <button>${sayIn(t)('task.run')}</button>
    <button type="button" @click=${() => session.act(WAIT)}>${sayIn(t)('task.wait')}</button>
  </form>`;
}

/** The marks that are not in place yet, mixed: every second one backwards, then the others backwards. */
function looseMarks(session: LessonSession): readonly TemplateResult[] {
  const marks = [...marksOf(session.lesson.parts.slice(0, session.step)).entries()];
  const mixed = marks.sort(([a], [b]) => (b % 2) - (a % 2) || b - a).filter(([at]) => session.placed <= at);
  return mixed.map(([at, text]) => html`<button class="answer" data-mark=${at} @click=${() => session.place(at)}>${text}</button>`);
}
