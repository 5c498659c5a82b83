/** The fields for a figure as a whole: its logs, its title and its panels. */
import { LATEST_REVISION } from '../engine/settings.ts';
import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { wordsIn } from '../slides/step-picture.ts';
import { typed, type Form } from './fields.ts';
import { fileOfLogs, reworded, rowsOf, type ScenarioFile } from './scenario-file.ts';
import { STEP_PANELS } from '../screen/panels.ts';
import type { StepPanel } from '../slides/step-picture.ts';
import { understood } from './understood.ts';

const EXAMPLE = 'S1: 5 6 7\nS2: 5 8\nS3: 5 8';
/** The ring and the logs each have a second form. */
const PANELS = STEP_PANELS.flatMap((name): StepPanel[] =>
  name === 'ring' ? [name, 'majority'] : name === 'log' ? ['terms', name] : [name],
);
/** The logs are drawn in one of two ways. */
const RIVALS: Readonly<Record<string, string>> = { terms: 'log', log: 'terms' };

export function logsField(form: Form): TemplateResult | typeof nothing {
  const [{ draft, say }, { run, file }] = [form, form.draft];
  const isNew = run.draft === undefined;
  const rows = isNew
    ? ''
    : rowsOf(typeof file.logs === 'object' ? (JSON.parse(run.engine?.script() ?? '{}') as ScenarioFile) : file);
  if (rows === undefined) return nothing;
  const change = typed(form, (logs) => {
    if (logs.trim() === '') return;
    if (isNew) draft.open(JSON.stringify(fileOfLogs(logs, say('title.first'), say('caption.first'))), 'logs');
    else draft.change({ ...file, revision: LATEST_REVISION, logs, servers: undefined, first_index: undefined }, 'logs');
  });
  const { clients } = run.start;
  const toggleClient = (): void => draft.change({ ...draft.withActions(), clients: 1 - clients });
  return html`<label for="logs">${say('logs')}</label>
    <textarea id="logs" class="mono" rows=${Math.max(3, rows.split('\n').length)} wrap="off" spellcheck="false" aria-describedby="logs-help"
      placeholder=${EXAMPLE} .value=${rows} @input=${change} @compositionend=${change}></textarea>
    <small id="logs-help">${say('logs.help')}</small>
    ${understood(isNew ? undefined : file, run.language)}
    <label class="switch" ?hidden=${isNew || 1 < clients}>
      <input type="checkbox" .checked=${live(0 < clients)} @change=${() => form.attempt(toggleClient)} />${say('client')}
    </label>`;
}

export function titleField(form: Form): TemplateResult {
  const [{ draft, say }, { title }, { language }] = [form, form.draft.file, form.draft.run];
  const change = typed(form, (text) =>
    draft.change({ ...draft.withActions(), title: reworded(title, text, language) }, 'title'),
  );
  return html`<label class="row">${say('title')}<input .value=${wordsIn(title, language)} @input=${change} @compositionend=${change} /></label>`;
}

/** A scenario draws the panels of all its steps, so that nothing moves from slide to slide. */
export function panelsField(form: Form): TemplateResult {
  const [{ draft, say }, { panels, file }] = [form, form.draft];
  const boxes = PANELS.map((name) => {
    const isOn = panels.includes(name);
    const panel = isOn
      ? panels.filter((each) => each !== name)
      : [...panels.filter((each) => each !== RIVALS[name]), name];
    const change = (): void =>
      draft.change({
        ...file,
        steps: file.steps?.map((step) => (step.say ? { ...step, show: { ...step.show, panel } } : step)) ?? [],
      });
    return html`<label class="switch">
      <input type="checkbox" .checked=${isOn} ?disabled=${panel.length === 0} @change=${() => form.attempt(change)} />${say(`panel.${name}`)}
    </label>`;
  });
  return html`<fieldset ?hidden=${draft.shown === undefined}><legend>${say('panels')}</legend>${boxes}</fieldset>`;
}
