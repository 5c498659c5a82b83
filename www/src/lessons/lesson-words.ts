/** The words of a step: a headline with a line or two below it, and cards for longer notes. */
import { html, nothing, type TemplateResult } from 'lit';
import type { Token, Tokens } from 'marked';
import { errorText, type Language } from '../i18n/translate.ts';
import type { Pictured } from '../panels/names.ts';
import { withCode } from '../ui/with-code.ts';
import { sayIn } from './learn-texts.ts';
import { marksOf } from './lesson-file.ts';
import type { LessonSession } from './lesson-session.ts';
import { violationWords } from './lesson-violation.ts';
import { inline, markdown, type Plain } from './markdown.ts';
import { asksForParty, requestIn, type Scene } from './scene.ts';

const isHeading = (token: Token | undefined, depth: number): token is Tokens.Heading =>
  token?.type === 'heading' && (token as Tokens.Heading).depth === depth;

/** The text of a step. In the last one, each `###` starts a card. */
function sectionsOf({ lesson, step, block }: LessonSession): readonly (readonly Token[])[] {
  const sections: Token[][] = [[]];
  for (const token of lesson.parts[step]?.text ?? []) {
    if (block === undefined && isHeading(token, 3)) sections.push([]);
    sections.at(-1)?.push(token);
  }
  return sections;
}

/** The code of a step with a `bug`. It stays while the harm is explained. */
function codeOf({ lesson, step, block }: LessonSession): readonly Token[] {
  return block?.bug === undefined ? [] : (lesson.parts[step]?.text.filter(({ type }) => type === 'code') ?? []);
}

/** The things that the words can point at. A question about an earlier lesson is not about the picture. */
export function picturedIn({ session, shot: { view, values } }: Scene): Pictured {
  const { block, panels } = session;
  if (block?.from !== undefined || 0 < (block?.goroutines.length ?? 0) || 1 < sectionsOf(session).length) return { servers: [] };
  const request = requestIn(session);
  if (request !== undefined) {
    const { from, to, term } = request;
    return { servers: view.servers.flatMap((each) => (each.id === from ? { ...each, term } : each.id === to ? each : [])) };
  }
  return { servers: view.servers, newest: panels.has('log') ? values.window : undefined };
}

export function cards({ session }: Scene): TemplateResult | undefined {
  const sections = sectionsOf(session).slice(1);
  if (sections.length === 0) return undefined;
  return html`<div class="cards notes">${sections.map((tokens) => html`<div class="card">${markdown(tokens)}</div>`)}</div>`;
}

/**
 * The headline as Markdown, what is below it, and the premise above a question. `recalled` is the title of the lesson
 * that a quiz recalls.
 */
export function wordsOf({ session, phase }: Scene, language: Language, recalled: string | undefined, plain: Plain): readonly [string, unknown, unknown?] {
  const { block, take, lesson } = session;
  const say = sayIn({ language });
  if (session.broken !== undefined) {
    return [say(block?.bug === undefined ? 'without.title' : 'fix.title'), phase === 'told' ? html`<p>${inline(block?.broken ?? '', plain)}</p>` : nothing];
  }
  if (phase === 'told' && block !== undefined) {
    const found = block.answers[take.right[0] ?? -1]?.text;
    if (session.strayed) {
      const why = say('missed', { line: block.line });
      return [found ?? lesson.title, html`<p data-testid="strayed">${why} ${take.error && errorText(take.error, language)}</p>`];
    }
    const { text: answer = '', because } = block.answers[session.chosen ?? -1] ?? {};
    const headline = block.headline ?? found;
    if (headline !== undefined) {
      return [headline, html`<p>${because === undefined ? nothing : html`<b>${inline(say('because', { answer, because }), plain)}</b>`} ${inline(block.reason ?? '', plain)}</p>${markdown(codeOf(session))}`];
    }
  }
  const [text = []] = sectionsOf(session);
  const [first, ...rest] = text;
  const heading = isHeading(first, 2) ? first.text : undefined;
  const hint = phase === 'open' ? hintOf(session, language) : undefined;
  const below = hint === undefined ? nothing : html`<p class="hint"><strong>${withCode(hint)}</strong></p>`;
  if (block?.question === undefined) return [heading ?? lesson.title, [markdown(heading === undefined ? text : rest, plain), below]];
  return [block.question, below, [recalled === undefined ? nothing : html`<p>${say('recall', { title: recalled })}</p>`, markdown(text, plain)]];
}

/** A question about an earlier lesson and the last step are not about the picture. */
export function violationIn({ session, shot: { violation }, t }: Scene): TemplateResult | typeof nothing {
  const { block, hidden } = session;
  if (violation === undefined || block === undefined || block.from !== undefined || hidden.has('violation')) return nothing;
  const [name, demand] = violationWords(violation, t);
  return html`<p class="violation" data-testid="lesson-violation"><strong>${name}</strong> ${demand}</p>`;
}

/** The marks that the run has passed, each below its step. Undefined in a lesson without marks. */
export function stepLabels({ session, shot, phase, t }: Scene): readonly string[] | undefined {
  const { parts } = session.lesson;
  if (marksOf(parts).length === 0) return undefined;
  const isOrdering = session.block?.kind === 'order' && phase === 'open';
  const known = isOrdering ? session.placed : shot.marks.length;
  return parts.map((part, step) => {
    const before = marksOf(parts.slice(0, step)).length;
    const shown = marksOf([part]).map((mark, at) => (before + at < known ? mark : isOrdering && step < session.step ? '?' : ''));
    return shown.filter((each) => each !== '').join(t('list.comma'));
  });
}

/** It stands above the first step, where the author sees it. */
export function mistakeOf({ mistake, step }: LessonSession, language: Language): unknown {
  if (mistake === undefined || 0 < step) return nothing;
  const say = sayIn({ language });
  const reason =
    mistake.kind === 'refused'
      ? errorText(mistake.error, language)
      : mistake.kind === 'missed'
        ? say('mistake.missed')
        : say('mistake.untrue', { statement: mistake.statement });
  return html`<p role="alert" data-testid="lesson-mistake"><strong>${say('mistake', { line: mistake.line })}</strong> ${inline(reason)}</p>`;
}

function hintOf(session: LessonSession, language: Language): string | undefined {
  const { refusal, misplaced, block, lesson } = session;
  if (refusal !== undefined) return errorText(refusal, language);
  if (misplaced !== undefined) {
    const [before = '', mark = ''] = marksOf(lesson.parts).slice(misplaced - 1);
    return sayIn({ language })('order.later', { mark, before });
  }
  if (0 < session.acts.length) return sayIn({ language })('task.open');
  if (session.undoneIn === session.step - 1) return sayIn({ language })('task.undone');
  if (block?.pick !== undefined) return sayIn({ language })('pick');
  return asksForParty(session) ? sayIn({ language })('click') : undefined;
}
