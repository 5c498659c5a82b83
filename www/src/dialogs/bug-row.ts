/** A bug in the table of contents: its effect, its origin, its switch, two ways to watch it, and the lab's tests with it. */
import { css, html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { museum as english } from '../i18n/en/museum.ts';
import { texts } from '../i18n/texts.ts';
import { isTextKey, type Translate } from '../i18n/translate.ts';
import { museum as chinese } from '../i18n/zh-cn/museum.ts';
import { isFamous } from '../simulation/bug-groups.ts';
import { nameOf, type BugItem } from './topics.ts';

const sayIn = texts(english, chinese);

type BugActions = Readonly<Record<'toggle' | 'beside' | 'watch' | 'test', () => void>>;

export function bugRow(bug: BugItem, isOn: boolean, act: BugActions, t: Translate): TemplateResult {
  const { id, exhibit } = bug;
  const [say, name] = [sayIn(t), nameOf(bug, t.language)];
  const checker = `judge.${exhibit?.judge}`;
  const origin =
    exhibit &&
    html`<p class="about">
    ${isFamous(id) ? nothing : html`${say('story')} ${exhibit.caption[t.language]}<br />`}
    ${say('source')}: ${exhibit.source} · ${say('judge')}: ${isTextKey(checker) ? t(checker) : exhibit.judge}
  </p>`;
  return html`<li class="bug ${isOn ? 'on' : ''}" data-bug=${id}>
    <span class="name">${name}</span>
    <label class="switch">
      <span class="about" aria-hidden="true">${say(isOn ? 'on' : 'off')}</span>
      <input type="checkbox" role="switch" aria-label=${say('switch', { name })} .checked=${live(isOn)} @change=${act.toggle} />
    </label>
    <p>${say(isFamous(id) ? `famous.${id}` : `bug.${id}`)}</p>
    ${origin}
    <div class="row">
      <button data-testid="beside-${id}" aria-label=${say('beside.label', { name })} @click=${act.beside}>${say('beside')}</button>
      <button class="plain bite" aria-label=${say('bite.label', { name })} @click=${act.watch}>${say('bite')}</button>
      <button class="plain" data-testid="tests-${id}" aria-label=${say('tests.label', { name })} @click=${act.test}>${say('tests')}</button>
    </div>
  </li>`;
}

export const bugStyles = css`
  .bug { gap: 2px 0.75rem; padding: 0.625rem 0.75rem; border-top: 1px solid var(--hair); }
  .bug.on { background: var(--sunken); box-shadow: inset 3px 0 0 var(--ink); }
  .bug > :is(p, .row) { grid-column: 1 / -1; }
      .switch {
        display: flex;
        align-items: center;
        justify-content: end;
        gap: 0.375rem;
        min-width: var(--target);
        min-height: var(--target);
        margin-block: -4px;
        cursor: pointer;
      }
      .switch input {
        appearance: none;
        flex: none;
        width: 2.25rem;
        height: 1.25rem;
        margin: 0;
        padding: 0;
        border: 1.5px solid var(--muted);
        border-radius: var(--round-pill);
        background: var(--surface);
        cursor: pointer;
      }
      .switch input::before {
        content: '';
        display: block;
        width: 0.6875rem;
        height: 0.6875rem;
        margin: 3px;
        border-radius: 50%;
        background: var(--muted);
      }
      .switch input:checked {
        border-color: var(--ink);
        background: var(--ink);
      }
      .switch input:checked::before {
        margin-inline-start: 1.1875rem;
        background: var(--on-ink);
      }
      @media (forced-colors: active) {
        .switch input::before {
          background: ButtonText;
        }
        .switch input:checked::before {
          background: Highlight;
        }
      }
`;
