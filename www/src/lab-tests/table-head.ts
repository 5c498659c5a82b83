/** The headline of the table, and its controls. */
import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';

import type { Course, LabResult } from '../engine/course.ts';
import type { Language } from '../i18n/language.ts';
import { bugName, type Exhibit } from '../simulation/bug-catalog.ts';
import { GROUPS, type Group } from '../simulation/bug-groups.ts';
import { PARTS, type TestsChoice } from './choice.ts';
import type { TableRun } from './table-run.ts';
import { sayIn, type TestsText } from './texts.ts';

export interface Headline {
  readonly title: string;
  readonly about: string;
  /** Whether the tests have ended without a sign of the bugs. */
  readonly hasMissed?: boolean;
}

export function headlineOf(run: TableRun, choice: TestsChoice, course: Course, language: Language): Headline {
  const say = sayIn({ language });
  const [all, done, bugs] = [run.rows.length, run.results.size, choice.bugs.length];
  const about = say(`about.${choice.tests}`);
  if (run.error !== undefined) return { title: say('head.trouble'), about: run.error };
  if (!run.isDone) return { title: run.isRunning ? say('head.running') : say('head.stopped', { done, all }), about };
  const count = (verdict: LabResult['verdict']): number =>
    [...run.results.values()].filter((result) => result.verdict === verdict).length;
  if (0 < count('failed'))
    return {
      title: say(bugs === 0 ? 'head.failed.plain' : 'head.failed', { count: count('failed'), all, bugs }),
      about,
    };
  if (0 < count('violated')) return { title: say('head.violated', { count: count('violated'), all }), about };
  if (bugs === 0) return { title: say('head.passed', { all }), about };
  const gaps = choice.bugs.map((bug) => course.gap(bug, choice.tests));
  const features = [...new Set(gaps)].map((gap) => say(`gap.${gap}` as Extract<TestsText, `gap.${string}`>));
  const feature = new Intl.ListFormat(language, { type: 'disjunction' }).format(features);
  return {
    title: say('head.missed', { all, bugs }),
    about: gaps.includes(undefined) ? say('missed.seed', { seed: choice.seed }) : say('missed.gap', { feature }),
    hasMissed: true,
  };
}

/** `change` gets the name and the text of a field. */
export function choiceFields(
  { tests, bugs, seed }: TestsChoice,
  exhibits: ReadonlyMap<string, Exhibit>,
  change: (name: keyof TestsChoice, text: string) => void,
  language: Language,
): TemplateResult {
  const say = sayIn({ language });
  const onChange = ({ target }: Event): void => {
    const field = target as HTMLInputElement;
    const { name, value } = field;
    // Only a valid seed replaces the table's seed.
    if (name === 'seed') field.value = seed;
    change(name as keyof TestsChoice, value);
  };
  const option = (value: string, text: string, chosen: string): TemplateResult =>
    html`<option value=${value} .selected=${live(value === chosen)}>${text}</option>`;
  const group = (name: Group): TemplateResult =>
    html`<optgroup label=${say(`group.${name}`)}>${GROUPS[name].map((bug) => option(bug, bugName(bug, exhibits, language), bugs.join()))}</optgroup>`;
  return html`
    <label class="field bug"><span>${say('bug')}</span>
      <select name="bugs" @change=${onChange}>
        ${option('', say('bug.none'), bugs.join())}
        ${1 < bugs.length ? option(bugs.join(), say('bug.several', { count: bugs.length }), bugs.join()) : nothing}
        ${(Object.keys(GROUPS) as Group[]).map(group)}
      </select>
    </label>
    <label class="field"><span>${say('tests')}</span>
      <select name="tests" @change=${onChange}>${PARTS.map((part) => option(part, say(`tests.${part}`), tests))}</select>
    </label>
    <label class="field"><span>${say('seed')}</span>
      <input name="seed" inputmode="numeric" autocomplete="off" .value=${seed} @change=${onChange} />
    </label>`;
}
