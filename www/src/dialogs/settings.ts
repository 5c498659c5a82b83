/** The sheet of settings: presets, and every setting with its effect. Fetched when it first opens. */
import { css, html, nothing, type TemplateResult } from 'lit';
import { LabError } from '../engine/errors.ts';
import { texts } from '../i18n/texts.ts';
import { errorText, grouped } from '../i18n/translate.ts';
import { settings as english } from '../i18n/en/settings.ts';
import { settings as chinese } from '../i18n/zh-cn/settings.ts';
import { parseSeed, SEED_MAX } from '../player/numbers.ts';
import { CLIENTS_MAX, SERVERS_MAX } from '../simulation/url-options.ts';
import {
  PRESETS,
  SETTINGS,
  bugsOf,
  chosenAfter,
  isSame,
  presetOf,
  readValue,
  trimmed,
  valueText,
  type Preset,
  type Setting,
  type Settings,
  type Value,
} from '../engine/settings.ts';
import { isCommand } from '../ui/command-key.ts';
import { Sheet } from '../ui/sheet.ts';

export interface Size {
  readonly servers: number;
  readonly clients: number;
}

export interface SettingsActions {
  /** Starts a new run. Resolves to the error, or to undefined. */
  readonly apply: (settings: Settings, size: Size) => Promise<LabError | undefined>;
  /** Starts the run again with this seed. */
  readonly reseed: (seed: string) => void;
  readonly randomSeed: () => string;
  /** Deletes everything that the page has stored in this browser. */
  readonly forget: () => void;
}

type Key = keyof typeof english;

/** The size of the cluster, for runs without a scenario. */
const SIZES: readonly Setting[] = [
  { key: 'servers', group: 'cluster', kind: 'count', limits: [1, SERVERS_MAX], usual: 5 },
  { key: 'clients', group: 'cluster', kind: 'count', limits: [0, CLIENTS_MAX], usual: 2 },
];
const SEED: Setting = { key: 'seed', group: 'cluster', kind: 'count', usual: null };
/** The fields for errors that do not name one. */
const PLACES: Readonly<Record<string, string>> = { 'bad-servers': 'servers', 'bad-clients': 'clients' };

const sayIn = texts(english, chinese);

export class KvraftSettings extends Sheet {
  static override styles = [
    ...Sheet.styles,
    css`
      :host {
        width: min(38.75rem, calc(100vw - 1rem));
        padding-bottom: 0;
        /* Keep the focused field above the footer. */
        scroll-padding-bottom: 4.5rem;
      }
      fieldset {
        display: grid;
        gap: 0;
        margin: var(--gap-3) 0 0;
        padding: 0;
        border: 0;
        min-width: 0;
      }
      legend {
        padding: 0 0 var(--gap-1);
        font-size: var(--size-1);
        font-weight: 600;
        color: var(--muted);
      }
      .presets {
        display: flex;
        flex-wrap: wrap;
        gap: var(--gap-2);
      }
      .presets button[aria-pressed='true'] {
        border-color: var(--ink);
        background: var(--sunken);
        font-weight: 650;
      }
      .presets + p {
        padding-top: var(--gap-1);
      }
      .field {
        display: grid;
        grid-template-columns: minmax(0, 1fr) 15em;
        grid-template-rows: auto 1fr;
        gap: 0 1rem;
        align-items: start;
        padding: 0.5rem 0;
        border-top: 1px solid var(--hair);
      }
      .field label {
        font-weight: 600;
      }
      .field.changed label::after {
        content: ' •';
      }
      .field p {
        grid-column: 1;
        font-size: var(--size-1);
        color: var(--muted);
      }
      .control {
        grid-column: 2;
        grid-row: 1 / span 2;
        display: grid;
        gap: 2px;
      }
      .control > span {
        display: flex;
        align-items: center;
        gap: 0.375rem;
      }
      .control input:not([type='checkbox']),
      .control select {
        flex: 1;
        width: 100%;
        min-width: 0;
      }
      /* A seed has up to twenty digits, so its button goes below it. */
      [data-setting='seed'] .control > span {
        display: grid;
        justify-items: start;
      }
      .control input[type='checkbox'] {
        width: 1.25rem;
        height: 1.25rem;
        margin: 0.375rem 0;
      }
      .control small {
        padding-top: 2px;
        font-size: var(--size-1);
        color: var(--muted);
      }
      [aria-invalid='true'] {
        border: 2px solid var(--ink);
      }
      .field .wrong {
        grid-column: 1 / -1;
        margin-top: 4px;
        padding-inline-start: 0.625rem;
        border-inline-start: 3px solid var(--ink);
        font-size: var(--size-2);
        color: var(--ink);
      }
      .foot {
        position: sticky;
        bottom: 0;
        display: flex;
        flex-wrap: wrap;
        align-items: center;
        gap: 4px 0.75rem;
        margin: var(--gap-3) calc(-1 * var(--gap-4)) 0;
        padding: var(--gap-2) var(--gap-4);
        border-top: 1px solid var(--line);
        background: var(--raised);
      }
      @media (max-width: 559px) {
        .field {
          grid-template-columns: minmax(0, 1fr);
          grid-template-rows: none;
          gap: 4px;
        }
        .control {
          grid-column: 1;
          grid-row: auto;
        }
      }
      .box {
        display: inline-flex;
        align-items: center;
        min-width: var(--target);
        min-height: var(--target);
      }
    `,
  ];
  static override properties = {
    settings: { attribute: false },
    size: { attribute: false },
    seed: { attribute: false },
    story: { attribute: false },
    act: { attribute: false },
    draft: { state: true },
    error: { state: true },
    said: { state: true },
  };

  /** The settings of the current run. */
  declare settings: Settings;
  declare size: Size;
  declare seed: string;
  /** Whether a scenario is played, which has its own size. */
  declare story: boolean;
  declare act: SettingsActions;
  /** Typed values that have not been applied yet, as text. */
  declare draft: Readonly<Record<string, string>>;
  declare error: LabError | undefined;
  declare said: string;

  constructor() {
    super();
    this.settings = {};
    this.size = { servers: 5, clients: 2 };
    this.seed = '';
    this.story = false;
    this.draft = {};
    this.error = undefined;
    this.said = '';
  }

  protected override opened(): void {
    this.draft = {};
    this.error = undefined;
    this.said = '';
  }

  /** Focuses the field of a setting. */
  reveal(key: string): void {
    const field = this.renderRoot.querySelector<HTMLElement>(`#${CSS.escape(key)}`);
    field?.focus();
    field?.closest('.field')?.scrollIntoView({ block: 'center' });
  }

  get #fields(): readonly Setting[] {
    return [...(this.story ? [] : SIZES), SEED, ...SETTINGS];
  }

  /** The current value of a setting. */
  #current({ key, usual }: Setting): Value {
    if (key === 'servers' || key === 'clients') return this.size[key];
    if (key === 'seed') return this.seed;
    const value = this.settings[key];
    return value === undefined ? usual : value;
  }

  /** The typed value of a setting, or the current one. */
  #drafted(setting: Setting): Value {
    const typed = this.draft[setting.key];
    if (typed === undefined) return this.#current(setting);
    if (setting === SEED) return parseSeed(typed) ?? Number.NaN;
    return setting.key === 'servers' || setting.key === 'clients'
      ? Number(/^\d+$/.test(typed.trim()) ? typed : Number.NaN)
      : readValue(setting.key, typed);
  }

  #isChanged(setting: Setting): boolean {
    return !isSame(this.#drafted(setting), this.#current(setting));
  }

  /** The typed number of servers if it is allowed, and otherwise the current one. */
  get #servers(): number {
    const typed = Number(this.draft['servers']);
    return Number.isInteger(typed) && 0 < typed && typed <= SERVERS_MAX ? typed : this.size.servers;
  }

  /** The settings to apply. */
  get #wanted(): Settings {
    const values = SETTINGS.map((setting) => [setting.key, this.#drafted(setting)] as const);
    return chosenAfter(this.settings, trimmed(Object.fromEntries(values)));
  }

  override render(): TemplateResult {
    const changed = this.#fields.filter((setting) => this.#isChanged(setting)).length;
    const groups = [...new Set(this.#fields.map(({ group }) => group))];
    return html`
      <h2>${sayIn(this)('label')}</h2>
      <p class="muted">${sayIn(this)(this.story ? 'note.story' : 'note')}</p>
      ${this.#presets()}
      ${groups.map(
        (group) =>
          html`<fieldset>
            <legend>${sayIn(this)(`group.${group}`)}</legend>
            ${this.#fields.filter((each) => each.group === group).map((each) => this.#field(each))}
          </fieldset>`,
      )}
      ${bugsOf(this.settings).length === 0 ? nothing : html`<p class="muted">${sayIn(this)('bugs')}</p>`}
      <section>
        <p class="muted">${sayIn(this)('kept')}</p>
        <button data-testid="forget" @click=${this.#forget}>${sayIn(this)('kept.forget')}</button>
      </section>
      <div class="foot">
        <button class="primary" data-testid="apply" ?disabled=${changed === 0} @click=${this.#apply}>
          ${sayIn(this)('apply')}
        </button>
        <span class="muted" role="status" data-testid="settings-said"
          >${
            0 < changed
              ? sayIn(this)('changed', { count: changed })
              : this.said === ''
                ? sayIn(this)('same')
                : this.said
          }</span
        >
      </div>
    `;
  }

  #presets(): TemplateResult {
    const names = Object.keys(PRESETS) as Preset[];
    const current = presetOf(this.#wanted);
    return html`<fieldset>
      <legend>${sayIn(this)('preset')}</legend>
      <div class="presets">
        ${names.map(
          (name) =>
            html`<button
              aria-pressed=${name === current}
              data-preset=${name}
              @click=${() => this.#take(name)}
            >
              ${sayIn(this)(`preset.${name}`)}
            </button>`,
        )}
      </div>
      <p class="muted" data-testid="preset-note">
        ${sayIn(this)(current === undefined ? 'preset.own' : `preset.${current}.note`)}
      </p>
    </fieldset>`;
  }

  /** A preset also resets every setting that it does not name. */
  #take(name: Preset): void {
    const preset: Settings = PRESETS[name];
    const values = SETTINGS.map(({ key, usual }) => {
      const value = preset[key];
      return [key, valueText(value === undefined ? usual : value)] as const;
    });
    this.draft = { ...this.draft, ...Object.fromEntries(values) };
    this.error = undefined;
  }

  #field(setting: Setting): TemplateResult {
    const { key } = setting;
    const wrong = this.error !== undefined && placeOf(this.error) === key ? this.error : undefined;
    return html`<div class="field ${this.#isChanged(setting) ? 'changed' : ''}" data-setting=${key}>
      <label for=${key}>${sayIn(this)(key as Key)}</label>
      <p id=${`${key}-note`}>${sayIn(this)(`${key}.note` as Key)}</p>
      <div class="control">
        <span>${this.#control(setting, wrong !== undefined)}${setting === SEED ? this.#newSeed() : this.#unit(setting)}</span>
        <small id=${`${key}-hint`}>${this.#hint(setting)}</small>
      </div>
      ${
        wrong === undefined
          ? nothing
          : html`<p class="wrong" id=${`${key}-wrong`} role="alert" data-testid="setting-wrong">
              ${errorText(wrong, this.language)}
            </p>`
      }
    </div>`;
  }

  #newSeed(): TemplateResult {
    const draw = (): void => {
      this.draft = { ...this.draft, seed: this.act.randomSeed() };
      this.error = undefined;
    };
    return html`<button data-testid="new-seed" @click=${draw}>${this.t('header.new-seed')}</button>`;
  }

  #unit({ kind, unit }: Setting): TemplateResult | typeof nothing {
    if (unit === undefined || kind === 'switch') return nothing;
    return html`<span class="muted">${sayIn(this)(`unit.${unit}`)}</span>`;
  }

  /** The allowed values of a setting, and its default. */
  #hint(setting: Setting): string {
    if (setting === SEED) return sayIn(this)('seed.hint');
    const { key, kind } = setting;
    const limits = key === 'members' ? ([1, this.#servers] as const) : setting.limits;
    const bounds =
      limits === undefined
        ? undefined
        : sayIn(this)('range', { least: grouped(limits[0]), greatest: grouped(limits[1]) });
    const none = kind === 'count-or-none' ? sayIn(this)('none') : undefined;
    const usual = sayIn(this)('usual', { value: this.#shown(setting, setting.usual) });
    return [bounds, none, usual].filter((each) => each !== undefined).join(' · ');
  }

  #shown({ key, kind }: Setting, value: Value): string {
    if (value === null) return sayIn(this)('none');
    if (kind === 'word') return sayIn(this)(`${key}.${String(value)}` as Key);
    if (kind === 'switch') return this.t(value === true ? 'switch.on' : 'switch.off');
    return Array.isArray(value) ? value.join('–') : valueText(value);
  }

  #control(setting: Setting, isWrong: boolean): TemplateResult {
    const { key, kind, words = [] } = setting;
    const described = `${key}-note ${key}-hint${isWrong ? ` ${key}-wrong` : ''}`;
    const value = this.draft[key] ?? valueText(this.#current(setting));
    const set = (text: string): void => {
      this.draft = { ...this.draft, [key]: text };
      if (isWrong) this.error = undefined;
    };
    if (kind === 'switch') {
      return html`<label class="box"
        ><input
          id=${key}
          type="checkbox"
          aria-describedby=${described}
          .checked=${value === 'on'}
          @change=${(event: Event) => set((event.target as HTMLInputElement).checked ? 'on' : 'off')}
      /></label>`;
    }
    const typed = (event: Event): void => set((event.target as HTMLInputElement).value);
    if (kind === 'word') {
      return html`<select id=${key} aria-describedby=${described} @change=${typed}>
        ${words.map(
          (word) =>
            html`<option value=${word} ?selected=${word === value}>
              ${sayIn(this)(`${key}.${word}` as Key)}
            </option>`,
        )}
      </select>`;
    }
    return html`<input
      id=${key}
      inputmode=${kind === 'range' ? 'text' : 'decimal'}
      autocomplete="off"
      spellcheck="false"
      aria-describedby=${described}
      aria-invalid=${isWrong}
      placeholder=${kind === 'count-or-none' ? sayIn(this)('none') : ''}
      .value=${value === 'none' ? '' : value}
      @input=${typed}
      @keydown=${(event: KeyboardEvent) => event.key === 'Enter' && isCommand(event, { allowsCtrl: true }) && this.#apply()}
    />`;
  }

  readonly #forget = (): void => {
    this.act.forget();
    this.said = sayIn(this)('kept.forgotten');
  };

  readonly #apply = async (): Promise<void> => {
    const changed = this.#fields.filter((setting) => this.#isChanged(setting));
    if (changed.length === 0) return;
    const [servers = 0, clients = 0] = SIZES.map((each) => this.#drafted(each) as number);
    const seed = String(this.#drafted(SEED));
    const odd = [...SIZES, SEED].find((each) => Number.isNaN(this.#drafted(each)));
    this.error = odd && noNumber(odd);
    if (odd === undefined && changed.some((each) => each !== SEED)) {
      this.error = await this.act.apply(this.#wanted, { servers, clients });
    }
    if (this.error === undefined) {
      if (changed.includes(SEED)) this.act.reseed(seed);
      this.draft = {};
      this.said = sayIn(this)('applied', { seed });
      return;
    }
    await this.updateComplete;
    this.reveal(placeOf(this.error));
  };
}

/** The core expects a size as a number, so this reports other text with the core's own error. */
function noNumber({ key, limits }: Setting): LabError {
  const [least, greatest] = limits ?? [0, SEED_MAX];
  const facts = { least: String(least), greatest: String(greatest), expected: ['between'] };
  return new LabError({ code: 'wrong-type', facts }, `Expected a whole number from ${least} to ${greatest}.`, undefined, key);
}

/** The setting that an error concerns. */
function placeOf({ code, path = '' }: LabError): string {
  return PLACES[code] ?? path.replace(/\[\d+\]$/, '');
}

customElements.define('kvraft-settings', KvraftSettings);
