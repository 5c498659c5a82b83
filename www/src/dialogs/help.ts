/** The help sheet: the five things that people need first, the guides, and then every sign, key and command. */
import { html, nothing, type TemplateResult } from 'lit';
import { reference } from '../i18n/en/reference.ts';
import { dialogStyles } from '../ui/dialog.styles.ts';
import { Translated } from '../ui/translated.ts';
import { helpStyles } from './help.styles.ts';
import { shared } from '../ui/shared.styles.ts';
import { COMMANDS, referenceIn, type ReferenceKey } from '../simulation/command-reference.ts';
import { guideOf } from './guide-address.ts';
import { SIGNS } from './help-legend.ts';
import { ACTIONS, type Action, type ActionRuns } from '../player/actions.ts';

/** The rows of keys. Rows without keys take them from the actions; the others are keys that single views handle. */
const KEYS: readonly (readonly [meaning: ReferenceKey, keys?: readonly string[]])[] = [
  ['key.palette'],
  ['key.play'],
  ['key.step'],
  ['key.marks'],
  ['key.captions'],
  ['key.rewind'],
  ['key.turns'],
  ['key.bookmark'],
  ['key.undo'],
  ['key.servers', ['←', '→']],
  ['key.menu', ['Enter']],
  ['key.messages'],
  ['key.labels'],
  ['key.plot', ['+', '−', 'f', 'q']],
  ['key.entries', ['↑ ↓ ← →', 'Home', 'End']],
  ['key.lines', ['↑ ↓', 'Enter']],
  ['key.links', ['l', 'L']],
  ['key.press', ['key.right-click', 'key.long-press']],
  ['key.wall', ['– – –']],
  ['key.carry', ['S3 → S5']],
  ['key.search'],
  ['key.console'],
  ['key.help'],
  ['key.escape'],
  ['key.history', ['↑', '↓']],
  ['key.tab', ['Tab']],
];

/** The keys of the available actions in a row. On a Mac, ⌘ replaces Ctrl. */
function keysOf(meaning: ReferenceKey, available: ActionRuns): readonly string[] {
  const actions = Object.entries<Action>(ACTIONS).flatMap(([id, action]) => (action.label === meaning && id in available ? action : []));
  const keys = actions.flatMap((action) => action.keys);
  const [key = ''] = keys;
  if (key.startsWith('Ctrl ')) return [key, key.replace('Ctrl', '⌘')];
  return actions.length === 1 && actions[0]?.bothWays ? [key, `Shift ${key.toUpperCase()}`] : keys;
}

/** What people need first, each with its keys. */
const FIRST = [
  ['store', []],
  ['break', []],
  ['time', [...ACTIONS.play.keys.slice(0, 1), ...ACTIONS.undo.keys]],
  ['learn', []],
  ['find', ACTIONS.palette.keys],
] as const;

const GUIDES = ['page', 'embed', 'teachers', 'hunt', 'engineers', 'glossary'] as const;

export class KvraftHelp extends Translated {
  static override styles = [shared, dialogStyles, helpStyles, SIGNS.styles];

  #available: ActionRuns = {};

  get open(): boolean {
    return this.renderRoot?.querySelector('dialog')?.open ?? false;
  }

  show(available: ActionRuns): void {
    this.#available = available;
    this.requestUpdate();
    this.renderRoot.querySelector('dialog')?.showModal();
  }

  override render(): TemplateResult {
    const t = referenceIn(this.t);
    const isKey = (key: string): key is ReferenceKey => Object.hasOwn(reference, key);
    const close = (): void => this.renderRoot.querySelector('dialog')?.close();
    return html`<dialog
      aria-labelledby="title"
      data-testid="help"
      @click=${(event: Event) => {
        if (event.target === event.currentTarget) close();
      }}
    >
      <div class="top">
        <h2 id="title">${t('help.title')}</h2>
        <button @click=${close}>${t('help.close')}</button>
      </div>
      <ol class="first" data-testid="help-first">
        ${FIRST.map(
          ([name, keys]) =>
            html`<li>
              <h3>${t(`first.${name}`)} ${keys.map((key) => html`<kbd>${key}</kbd> `)}</h3>
              <p>${t(`first.${name}.how`)}</p>
            </li>`,
        )}
      </ol>
      <nav class="guides" aria-label=${t('guides.label')}>
        <strong>${t('guides.label')}</strong>
        ${GUIDES.map((name) => html`<a href=${guideOf(name, this.language)} data-testid=${`guide-${name}`}>${t(`guides.${name}`)}</a>`)}
        <a href=${`./examples/tabs/?lang=${document.documentElement.lang}`} data-testid="example-tabs">${t('guides.tabs')}</a>
      </nav>
      <details data-testid="help-signs">
        <summary>${t('help.signs')}</summary>
        <dl class="signs">
          ${SIGNS.list.map(
            ([drawing, meaning]) =>
              html`<div>
                <dt aria-hidden="true">${drawing}</dt>
                <dd>${t(meaning)}</dd>
              </div>`,
          )}
        </dl>
        <p>${t('sign.term')}</p>
      </details>
      <details data-testid="help-keys">
        <summary>${t('help.keys')}</summary>
        <dl class="keys">
          ${KEYS.map(
            ([meaning, keys = keysOf(meaning, this.#available)]) =>
              keys.length === 0 ? nothing : html`<div>
                <dt>${keys.map((key) => html`<kbd>${isKey(key) ? t(key) : key}</kbd> `)}</dt>
                <dd>${t(meaning)}</dd>
              </div>`,
          )}
        </dl>
        <p>${t('help.keys.note')}</p>
      </details>
      <details data-testid="help-commands">
        <summary>${t('help.commands')}</summary>
        <dl>
          ${COMMANDS.map(
            ([syntax, meaning]) =>
              html`<div>
                <dt class="mono">${syntax}</dt>
                <dd>${t(meaning)}</dd>
              </div>`,
          )}
        </dl>
        <p>${t('help.quotes')}</p>
      </details>
    </dialog>`;
  }
}

customElements.define('kvraft-help', KvraftHelp);
