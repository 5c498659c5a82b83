/** The steps of a draft. The slide that is shown has fields for its caption and its labels. */
import { html, nothing, type TemplateResult } from 'lit';
import { givenViolations } from '../slides/given-logs.ts';
import { wordsIn } from '../slides/step-picture.ts';
import { crossButton, typed, type Form } from './fields.ts';
import { reworded, slidesOf, type FileStep } from './scenario-file.ts';

export function stepList(form: Form): TemplateResult {
  const { file, shown } = form.draft;
  const slides = slidesOf(file);
  const items = file.steps?.map((step, position) => [
    step.do ? actions(form, step, position) : nothing,
    slides.includes(position) ? slide(form, step, position, slides.indexOf(position), position === shown) : nothing,
  ]);
  return html`<ol aria-label=${form.say('steps')}>${items}</ol>`;
}

/** Labels a thing on the slide that is shown. A label that has no text yet moves there. */
export function addLabel(form: Form, on: string): void {
  const { draft } = form;
  const { shown } = draft;
  if (shown === undefined) return;
  const labels = draft.file.steps?.[shown]?.show?.labels?.filter(({ say }) => wordsIn(say, 'en') !== '') ?? [];
  form.attempt(
    () => draft.changeShow(shown, { labels: [...labels, { on, say: '' }] }, `label ${shown} ${labels.length}`),
    `label-${labels.length}`,
  );
}

function actions(form: Form, step: FileStep, position: number): TemplateResult {
  const [{ draft, say }, number] = [form, position + 1];
  return html`<li class="row" data-testid="actions">
    <input class="mono" aria-label=${say('actions', { number })} spellcheck="false" .value=${[step.do].flat().join('; ')}
      @change=${typed(form, (text) => draft.changeStep(position, { do: text.trim() || undefined }))} />
    ${time(form, step, position)}
    ${crossButton(say('actions.delete', { number }), () => form.attempt(() => draft.changeStep(position, { do: undefined }), 'undo'))}
  </li>`;
}

function time(form: Form, { at }: FileStep, position: number): TemplateResult | typeof nothing {
  if (at === undefined) return nothing;
  // Steps are taken in their order, whatever their times.
  const { [position - 1]: before, [position + 1]: after } = form.draft.file.steps ?? [];
  return html`<input class="short" type="number" required min=${before?.at ?? 0} max=${after?.at ?? nothing} aria-label=${form.say('time', { number: position + 1 })} .value=${String(at)}
    @change=${typed(form, (text) => form.draft.changeStep(position, { at: Number(text), after: undefined }))} />ms`;
}

function slide(form: Form, step: FileStep, position: number, index: number, isShown: boolean): TemplateResult {
  const [{ draft, say }, number] = [form, index + 1];
  const remove = (): void => draft.changeStep(position, { say: undefined, show: undefined });
  return html`<li class="slide" data-testid="draft-slide" aria-current=${isShown ? 'step' : nothing}>
    <div class="row">
      <button class="plain name" @click=${() => form.attempt(() => draft.go(index))}><b>${number}</b><span>${wordsIn(step.say, draft.run.language)}</span></button>
      ${isShown && !step.do ? time(form, step, position) : nothing}
      ${crossButton(say('slide.delete', { number }), () => form.attempt(remove, 'undo'))}
    </div>
    ${isShown ? slideFields(form, step, position) : nothing}
  </li>`;
}

function slideFields(form: Form, step: FileStep, position: number): TemplateResult {
  const [{ draft, say }, { language }, { labels = [], violations = true } = {}] = [form, form.draft.run, step.show];
  // A step without a text would be no slide.
  const caption = typed(
    form,
    (text) =>
      text.trim() && draft.changeStep(position, { say: reworded(step.say, text, language) }, `caption ${position}`),
  );
  const rows = labels.map((label, at) => {
    const replace = (by: typeof labels, field?: string): void =>
      draft.changeShow(position, { labels: labels.flatMap((each) => (each === label ? by : each)) }, field);
    const words = typed(form, (text) =>
      replace([{ ...label, say: reworded(label.say, text, language) }], `label ${position} ${at}`),
    );
    return html`<div class="row">
      <input class="short mono" aria-label=${say('label.on')} title=${say('label.on')} .value=${label.on} @change=${typed(form, (on) => replace([{ ...label, on }]))} />
      <input id="label-${at}" aria-label=${say('label.text', { name: label.on })} .value=${wordsIn(label.say, language)} @input=${words} @compositionend=${words} />
      ${crossButton(say('label.delete', { name: label.on }), () => form.attempt(() => replace([]), 'caption'))}
    </div>`;
  });
  const mark = (): void => draft.changeShow(position, { violations: violations ? false : undefined });
  return html`<textarea id="caption" rows="2" aria-label=${say('caption')} .value=${wordsIn(step.say, language)} @input=${caption} @compositionend=${caption}></textarea>
    ${rows}
    <div class="row"><small>${say('label.help')}</small><button @click=${() => addLabel(form, 'S1')}>${say('label.add')}</button></div>
    <label class="switch" ?hidden=${0 < draft.run.view.now || givenViolations(draft.run).length === 0}>
      <input type="checkbox" .checked=${violations} @change=${() => form.attempt(mark)} />${say('violations')}
    </label>`;
}
