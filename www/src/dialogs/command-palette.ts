/**
 * The palette: a search for everything that can be done on the page, as a field and a list (ARIA's combobox pattern).
 */
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { texts } from '../i18n/texts.ts';
import { hasCtrl, isCommand } from '../ui/command-key.ts';
import { Translated } from '../ui/translated.ts';
import {
  isGeneral,
  paletteEntries,
  recentEntries,
  type Circumstances,
  type PaletteEntry,
  type Group,
  type Material,
  type SheetName,
  type Translations,
} from './palette-entries.ts';
import { fetchLibrary } from './library-files.ts';
import { Library } from './library-search.ts';
import { paletteResults, topicEntry } from './palette-results.ts';
import { fetchGallery } from '../simulation/scenario-files.ts';
import type { ServerNames } from '../i18n/server-names.ts';
import { loadLanguage, translator, withServerNames, type Language } from '../i18n/translate.ts';
import { palette as english } from '../i18n/en/palette.ts';
import { settings as englishSettings } from '../i18n/en/settings.ts';
import { palette as chinese } from '../i18n/zh-cn/palette.ts';
import { settings as chineseSettings } from '../i18n/zh-cn/settings.ts';
import { fetchExhibits } from '../simulation/bug-catalog.ts';
import type { Theme } from '../simulation/url-options.ts';
import { PRESETS, SETTINGS, type Preset } from '../engine/settings.ts';
import { recall, remember } from '../storage/keeper.ts';
import type { Ahead, Typed } from '../ui/type-ahead.ts';
import { dialogStyles } from '../ui/dialog.styles.ts';
import { paletteStyles } from './command-palette.styles.ts';
import { shared } from '../ui/shared.styles.ts';
import { COMMANDS, referenceIn } from '../simulation/command-reference.ts';
import { guideOf } from './guide-address.ts';
import { isValidCommand, tryOnCopy } from './valid-command.ts';
import type { EngineReader } from '../engine/engine.ts';
import { signal } from '../ui/view-events.ts';
import type { PagePanel } from '../screen/panels.ts';
import type { ActionId } from '../player/actions.ts';

/** What the page provides for the palette's entries. */
export interface PaletteHost {
  readonly read: () => Circumstances;
  readonly engine: () => EngineReader | undefined;
  /** A typed line as the core reads it. Throws for a line that is not in the action language. */
  readonly parse: (line: string) => string;
  readonly sheet: (name: SheetName, field: string | undefined) => void;
  readonly run: (id: ActionId, way: 1 | -1) => void;
  readonly forget: (tick: number) => void;
  readonly view: (panel: PagePanel) => void;
  readonly story: (id: string, step?: number) => void;
  readonly guide: (kind: 'lesson' | 'challenge', id: string, step?: number) => void;
  readonly bugs: (bugs: readonly string[]) => void;
  /** Opens the table of the lab's tests at a row. */
  readonly tests: (row: string) => void;
  readonly preset: (preset: Preset) => void;
  readonly theme: (theme: Theme) => void;
  readonly language: (language: Language) => void;
  readonly servers: (count: number) => void;
}

/** The number of recent entries that are stored, and of those shown before anything is typed. */
const REMEMBERED = 12;
const LATELY = 5;
/** The most entries of a group shown before anything is typed; a search finds the others. */
const OF_GROUP = 8;
const PAGE = 8;

const NOTHING_TYPED: Typed = { text: '', entered: false, left: false };
const NOTHING: Pick<Material, 'stories' | 'exhibits'> = { stories: [], exhibits: new Map() };

export class KvraftPalette extends Translated {
  static override properties = {
    host: { attribute: false },
    typed: { state: true },
    at: { state: true },
    entries: { state: true },
  };
  static override styles = [shared, dialogStyles, paletteStyles];

  declare host: PaletteHost;
  declare typed: string;
  /** The index of the entry that Enter chooses. */
  declare at: number;
  declare entries: readonly PaletteEntry[];

  #circumstances: Circumstances | undefined;
  #fetched = NOTHING;
  #library = new Library();
  #isLoading = true;
  /** The latest text that was tried as a command. A copy of a long run is too slow for every redraw. */
  #tried: { readonly text: string; readonly isValid: boolean } | undefined;
  #recent = (recall('deeds') ?? '').split('\n').filter((id) => id !== '');

  constructor() {
    super();
    this.typed = '';
    this.at = 0;
    this.entries = [];
  }

  get open(): boolean {
    return this.#dialog?.open ?? false;
  }

  get #dialog(): HTMLDialogElement | null {
    return this.renderRoot?.querySelector('dialog') ?? null;
  }

  get #input(): HTMLInputElement | null {
    return this.renderRoot.querySelector('input');
  }

  /**
   * Opens at once; entries that have to be fetched appear later. `ahead` contains what was typed while the palette
   * itself was being fetched.
   */
  async show(ahead?: Ahead): Promise<void> {
    if (this.open) return;
    this.#circumstances = this.host.read();
    this.#tried = undefined;
    this.typed = '';
    this.at = 0;
    this.#isLoading = this.#fetched.stories.length === 0 || this.#library.topics.length === 0;
    this.#gather();
    // Pause the run, because the possible actions depend on its state.
    signal(this, 'lab-wait', { waits: true });
    await this.updateComplete;
    const { text, entered, left } = ahead?.() ?? NOTHING_TYPED;
    if (left) {
      signal(this, 'lab-wait', { waits: false });
      return;
    }
    this.typed = text;
    if (this.#input !== null) this.#input.value = text;
    this.#dialog?.showModal();
    const entry = this.#shown()[0];
    if (entered && entry !== undefined) this.#choose(entry);
    if (!this.#isLoading) return;
    const [stories, exhibits, library] = await Promise.all([
      fetchGallery(),
      fetchExhibits(),
      fetchLibrary(),
      loadLanguage('zh-CN'),
    ]);
    this.#fetched = { stories, exhibits };
    this.#library = library;
    this.#isLoading = false;
    this.#gather();
  }

  #gather(): void {
    if (this.#circumstances === undefined) return;
    const { language, serverNames } = this;
    const other: Language = language === 'en' ? 'zh-CN' : 'en';
    const named = (one: keyof typeof englishSettings): readonly string[] =>
      language === 'en'
        ? [englishSettings[one], chineseSettings[one]]
        : [chineseSettings[one], englishSettings[one]];
    const material: Material = {
      ...this.#fetched,
      settings: ['seed', ...SETTINGS.map(({ key }) => key)].map((key) => [key, named(key as keyof typeof englishSettings)]),
      presets: (Object.keys(PRESETS) as Preset[]).map((each) => [each, named(`preset.${each}`)]),
      commands: COMMANDS.map(([syntax, meaning]) => [
        syntax,
        [language, other].map((each) => referenceIn(translator(each))(meaning)),
      ]),
    };
    const chosen = this.#shown()[this.at]?.id;
    const guides = this.#library.topics.filter(({ kind }) => kind === 'lesson' || kind === 'challenge');
    this.entries = [
      ...paletteEntries(this.#circumstances, material, translationsOf(language, serverNames), translationsOf(other, serverNames)),
      ...guides.map((topic) => topicEntry(topic, language)),
    ].filter(this.#fits);
    // New entries must not change the selected one.
    if (0 < this.at) this.at = Math.max(0, this.#shown().findIndex(({ id }) => id === chosen));
  }

  get #say(): Translations['say'] {
    return translationsOf(this.language).say;
  }

  /** The visible entries, in order. */
  #shown(): readonly PaletteEntry[] {
    const { typed, entries } = this;
    if (typed.trim() === '') {
      const left = new Map<Group, number>();
      const first = entries.filter(({ group }) => {
        const count = left.get(group) ?? 0;
        left.set(group, count + 1);
        return count < OF_GROUP;
      });
      return [...recentEntries(entries, this.#recent).slice(0, LATELY), ...first];
    }
    const { language } = this;
    const hasKey = (key: string): boolean => this.#circumstances?.view.servers.some(({ id }) => this.host.engine()?.hasKey(id, key)) === true;
    return paletteResults(typed, { entries, library: this.#library, recent: this.#recent, isCommand: this.#isValid, hasKey, language, say: this.#say }).filter(this.#fits);
  }

  readonly #isValid = (text: string): boolean => {
    const { engine, parse } = this.host;
    if (this.#tried?.text !== text) this.#tried = { text, isValid: isValidCommand(text, (line) => tryOnCopy(engine(), parse(line))) };
    return this.#tried.isValid;
  };

  readonly #fits = (entry: PaletteEntry): boolean => this.#circumstances?.isCovered !== true || isGeneral(entry);

  override render(): TemplateResult {
    const { t, typed } = this;
    const shown = this.#shown();
    const at = Math.min(this.at, shown.length - 1);
    const note = this.#isLoading ? 'loading' : this.#library.topics.length === 0 ? 'unreachable' : 'none';
    return html`<dialog
      aria-label=${t('palette.label')}
      data-testid="palette"
      @click=${(event: Event) => {
        if (event.target === event.currentTarget) this.#dialog?.close();
      }}
      @close=${() => signal(this, 'lab-wait', { waits: false })}
    >
      <div class="field">
        <input
          role="combobox"
          aria-expanded="true"
          aria-controls="list"
          aria-autocomplete="list"
          aria-label=${t('palette.label')}
          aria-activedescendant=${0 <= at ? `deed-${at}` : nothing}
          placeholder=${this.#say(this.#circumstances?.isCovered === true ? 'find.topic' : 'find')}
          autocomplete="off"
          autocapitalize="off"
          autocorrect="off"
          spellcheck="false"
          enterkeyhint="go"
          data-testid="palette-input"
          @input=${this.#typing}
          @keydown=${(event: KeyboardEvent) => this.#keydown(event, shown, at)}
        />
        <button class="plain" data-testid="palette-close" @click=${() => this.#dialog?.close()}>
          ${this.#say('close')}
        </button>
      </div>
      <div
        class="scroll"
        role="listbox"
        id="list"
        aria-label=${t('palette.label')}
        data-testid="palette-list"
      >
        ${typed.trim() === '' ? this.#grouped(shown, at) : shown.map((entry, i) => this.#option(entry, i, at, true))}
      </div>
      ${shown.length === 0 || note === 'unreachable' ? html`<p class="none">${this.#say(note)}</p>` : nothing}
      <div class="hidden-text" role="status">
        ${typed === '' ? nothing : this.#say('found', { count: shown.length })}
      </div>
    </dialog>`;
  }

  #grouped(shown: readonly PaletteEntry[], at: number): readonly TemplateResult[] {
    const groups = [...new Set(shown.map(({ group }) => group))];
    let from = 0;
    return groups.map((group) => {
      const entries = shown.filter((each) => each.group === group);
      const first = from;
      from += entries.length;
      return html`<div role="group" aria-label=${this.#say(group)}>
        <div class="name heading" aria-hidden="true">${this.#say(group)}</div>
        ${entries.map((entry, i) => this.#option(entry, first + i, at, false))}
      </div>`;
    });
  }

  #option(entry: PaletteEntry, i: number, at: number, tellGroup: boolean): TemplateResult {
    const { action, text, about, opens, keys, group } = entry;
    const line = action.kind === 'run' ? action.lines[0] : undefined;
    return html`<div
      role="option"
      id=${`deed-${i}`}
      aria-selected=${i === at}
      data-deed=${entry.id}
      @click=${() => this.#choose(entry)}
      @pointermove=${() => {
        if (this.at !== i) this.at = i;
      }}
    >
      <span class="text ${opens === undefined ? '' : 'answer'}">
        ${text}
        ${about === undefined ? nothing : html`<span class="about">${about}</span>`}
        ${opens === undefined ? nothing : html`<span class="opens">${opens}</span>`}
      </span>
      ${line === undefined ? nothing : html`<code class="line">${line}</code>`}
      ${tellGroup && group !== 'group.answers' ? html`<span class="where">${this.#say(group)}</span>` : nothing}
      ${keys?.map((key) => html`<kbd>${key}</kbd>`)}
    </div>`;
  }

  protected override updated(changed: PropertyValues<this>): void {
    if (!changed.has('at') && !changed.has('typed')) return;
    const chosen = this.renderRoot.querySelector('[aria-selected=true]');
    chosen?.scrollIntoView({ block: 'nearest' });
  }

  #typing(event: Event): void {
    this.typed = (event.target as HTMLInputElement).value;
    this.at = 0;
  }

  #keydown(event: KeyboardEvent, shown: readonly PaletteEntry[], at: number): void {
    if (!isCommand(event, { allowsCtrl: true })) return;
    if (hasCtrl(event) && event.key.toLowerCase() === 'k') {
      event.preventDefault();
      this.#dialog?.close();
      return;
    }
    const count = Math.max(1, shown.length);
    switch (event.key) {
      case 'ArrowDown':
        this.at = (at + 1) % count;
        break;
      case 'ArrowUp':
        this.at = (at - 1 + count) % count;
        break;
      case 'PageDown':
        this.at = Math.min(count - 1, at + PAGE);
        break;
      case 'PageUp':
        this.at = Math.max(0, at - PAGE);
        break;
      case 'Enter': {
        const entry = shown[at];
        if (entry !== undefined) this.#choose(entry);
        break;
      }
      default:
        return;
    }
    event.preventDefault();
  }

  #choose({ id, group, action }: PaletteEntry): void {
    if (action.kind === 'fill') {
      const input = this.#input;
      if (input !== null) {
        input.value = action.line;
        input.focus();
      }
      this.typed = action.line;
      this.at = 0;
      return;
    }
    // Store only names of entries, not what the reader typed.
    if (group !== 'group.typed' && group !== 'group.messages' && group !== 'group.answers') {
      this.#recent = [id, ...this.#recent.filter((each) => each !== id)].slice(0, REMEMBERED);
      remember('deeds', this.#recent.join('\n'));
    }
    // The close event comes after the focus has returned and time runs again; act only then.
    const dialog = this.#dialog;
    dialog?.addEventListener('close', () => this.#do(action), { once: true });
    dialog?.close();
  }

  #do(action: PaletteEntry['action']): void {
    const { host } = this;
    switch (action.kind) {
      case 'run':
        // The lines have the servers' own names, like typed ones.
        if (this.serverNames === undefined) signal(this, 'lab-run', { lines: action.lines });
        else signal(this, 'lab-type', { text: action.lines.join('\n') });
        break;
      case 'jump':
        signal(this, 'lab-action', { id: action.way < 0 ? 'earlier' : 'later' });
        break;
      case 'turn':
        host.run(action.turn, action.way);
        break;
      case 'forget':
        host.forget(action.tick);
        break;
      case 'view':
        host.view(action.tab);
        break;
      case 'sheet':
        host.sheet(action.sheet, action.field);
        break;
      case 'story':
        host.story(action.id, action.step);
        break;
      case 'lesson':
      case 'challenge':
        host.guide(action.kind, action.id, action.step);
        break;
      case 'test':
        host.tests(action.id);
        break;
      case 'bug': {
        const others = host.read().bugs.filter((bug) => bug !== action.id);
        host.bugs(action.on ? [...others, action.id] : others);
        break;
      }
      case 'glossary':
        location.assign(guideOf('glossary', this.language));
        break;
      case 'preset':
        host.preset(action.preset);
        break;
      case 'theme':
        host.theme(action.theme);
        break;
      case 'language':
        host.language(action.language);
        break;
      case 'servers':
        host.servers(action.count);
        break;
      case 'page':
        host.run(action.what, 1);
        break;
      case 'fill':
        break;
      default:
        action satisfies never;
    }
  }
}

const sayIn = texts(english, chinese);

function translationsOf(language: Language, serverNames?: ServerNames): Translations {
  const t = serverNames ? withServerNames(translator(language), serverNames) : translator(language);
  return { t, say: sayIn(t) };
}

customElements.define('kvraft-palette', KvraftPalette);
