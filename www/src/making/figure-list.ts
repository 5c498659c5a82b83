/** The list of the figures that the browser keeps, from which the reader continues or deletes one. */
import { html, nothing, type TemplateResult } from 'lit';
import { dateText } from '../i18n/language.ts';
import { wordsIn } from '../slides/step-picture.ts';
import { fieldsIn } from '../storage/browser.ts';
import type { Kept } from '../storage/keeper.ts';
import { crossButton, type Form } from './fields.ts';
import { figures, keptFigures, type Figure } from './kept-figures.ts';
import type { ScenarioFile } from './scenario-file.ts';

export class FigureList {
  /** The figure that was just deleted. */
  #deleted: Kept<Figure> | undefined;

  render(form: Form): TemplateResult | typeof nothing {
    const { draft, say } = form;
    const { language } = draft.run;
    const all = keptFigures();
    const deleted = this.#deleted;
    if (all.length === 0 && deleted === undefined) return nothing;
    const nameOf = ({ text }: Figure): string =>
      wordsIn((fieldsIn(text) as ScenarioFile).title, language) || say('title.first');
    const row = (figure: Kept<Figure>): TemplateResult => html`<div class="row">
      <button class="figure" @click=${() => form.attempt(() => draft.open(figure.text), 'add')}>
        <span>${nameOf(figure)}</span> <small>${dateText(figure.time, language)}</small>
      </button>
      ${crossButton(say('kept.delete', { name: nameOf(figure) }), () => form.attempt(() => this.#delete(figure), 'undelete'))}
    </div>`;
    return html`<div class="kept" role="group" aria-labelledby="kept" data-testid="kept-figures">
      <b id="kept">${say('kept')}</b> ${all.map(row)}
      ${
        deleted &&
        html`<small>${say('kept.deleted', { name: nameOf(deleted) })}
          <button id="undelete" class="plain" @click=${() => form.attempt(() => this.#undelete(deleted), 'logs')}>${say('undo')}</button></small>`
      }
    </div>`;
  }

  #delete(figure: Kept<Figure>): void {
    figures.delete(figure.id);
    this.#deleted = figure;
  }

  #undelete({ id, text }: Kept<Figure>): void {
    figures.put(id, { text });
    this.#deleted = undefined;
  }
}
