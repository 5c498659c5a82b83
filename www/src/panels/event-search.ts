/** Searches the events of a run: a field, and the hits in place of the event list. Enter goes from hit to hit. */
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import type { EngineReader } from '../engine/engine.ts';
import { texts } from '../i18n/texts.ts';
import { isCommand } from '../ui/command-key.ts';
import { Translated } from '../ui/translated.ts';
import { Finder, MOST_HITS, type Hit } from './event-finder.ts';
import { grouped, timeText, type Say } from '../i18n/translate.ts';
import { search as english } from '../i18n/en/search.ts';
import { search as chinese } from '../i18n/zh-cn/search.ts';
import type { Level } from '../narration/event-text.ts';
import { hitFrom, isMistake, isShownBy, marksIn, readQuery, type Cast, type Mistake, type Query } from './event-query.ts';
import { eventRowStyles } from '../ui/event-rows.styles.ts';
import { Poll } from '../run/poll.ts';
import { searchStyles } from './event-search.styles.ts';
import { shared } from '../ui/shared.styles.ts';
import type { Ahead } from '../ui/type-ahead.ts';
import { signal } from '../ui/view-events.ts';

/** What the page provides. */
export interface SearchHost {
  readonly engine: () => EngineReader | undefined;
  readonly cast: () => Cast;
  /** The number of events that have happened at the current time. */
  readonly here: () => number;
  /** Includes messages and details. */
  readonly showAll: () => void;
  readonly close: () => void;
}

const sayIn = texts(english, chinese);

/** The rows rendered on either side of the current hit. */
const AROUND = 60;
/** Real ms of searching at a time, and between updates while the run continues. */
const SPENT = 6;
const REST = 250;
/** The search begins this many real ms after the last typed letter. */
const PAUSE = 120;

const UP = 'M3.5 10L8 5.5L12.5 10';
const DOWN = 'M3.5 6L8 10.5L12.5 6';
const CROSS = 'M4 4l8 8M12 4l-8 8';

export class KvraftSearch extends Translated {
  static override properties = {
    level: { attribute: false },
    all: { attribute: false },
    host: { attribute: false },
    active: { type: Boolean, reflect: true },
    at: { state: true },
    version: { state: true },
    says: { state: true },
  };
  static override styles = [shared, eventRowStyles, searchStyles];

  declare level: Level;
  declare all: boolean;
  declare host: SearchHost;
  /** Whether there is a query, so that the hits replace the list. */
  declare active: boolean;
  /** The index of the current hit. */
  declare at: number | undefined;
  declare version: number;
  /** The text for screen readers. */
  declare says: string;

  #typed = '';
  /** Whether the field must get the focus as soon as it exists. */
  #awaited = false;
  #ahead: Ahead | undefined;
  #read: Query | Mistake | undefined;
  #finder: Finder | undefined;
  #looking = false;
  /** The number of events after the last jump, to notice that the time has changed since. */
  #arrived = -1;
  /** Whether the end of the search has not been announced yet. */
  #untold = false;
  #timer: ReturnType<typeof setTimeout> | undefined;
  readonly #poll = new Poll(() => this.#look());

  constructor() {
    super();
    this.level = 'newcomer';
    this.all = false;
    this.active = false;
    this.at = undefined;
    this.version = 0;
    this.says = '';
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#stop();
    this.#finder = undefined;
    this.#show();
  }

  /** `ahead` contains what was typed while the search itself was being fetched. */
  override focus(ahead?: FocusOptions | Ahead): void {
    if (typeof ahead === 'function') this.#ahead = ahead;
    const input = this.renderRoot.querySelector('input');
    this.#awaited = input === null;
    if (input === null) return;
    const typed = this.#ahead?.();
    this.#ahead = undefined;
    if (typed?.left === true) {
      this.host.close();
      return;
    }
    input.focus();
    input.select();
    if (typed === undefined || typed.text === '') return;
    // Put the caret after it, so that typing can continue.
    input.setRangeText(typed.text, 0, input.value.length, 'end');
    input.dispatchEvent(new Event('input'));
    if (typed.entered) input.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter' }));
  }

  get hits(): readonly Hit[] {
    return this.#finder?.hits ?? [];
  }

  get #say(): Say<typeof english> {
    return sayIn(this);
  }

  #stop(): void {
    clearTimeout(this.#timer);
    this.#poll.stop();
  }

  #typing(event: Event): void {
    this.#typed = (event.target as HTMLInputElement).value;
    this.#stop();
    this.#timer = setTimeout(() => this.#begin(), PAUSE);
  }

  /** Starts searching at the first event. */
  #begin(): void {
    this.#stop();
    const engine = this.host.engine();
    this.#read = readQuery(this.#typed, this.host.cast());
    this.at = undefined;
    this.says = '';
    this.#untold = true;
    this.#finder = undefined;
    this.active = this.#typed.trim() !== '';
    const { t, level, all } = this;
    if (engine !== undefined && this.#read !== undefined && !isMistake(this.#read)) {
      this.#finder = new Finder(engine, this.#read, { t, level, all });
      this.#look();
    } else this.#show();
    this.version += 1;
  }

  #look(): void {
    this.#stop();
    const finder = this.#finder;
    const engine = this.host.engine();
    if (finder === undefined) return;
    if (engine === undefined || !finder.isOf(engine)) {
      this.#begin();
      return;
    }
    const before = finder.hits.length + finder.others;
    const was = this.#looking;
    this.#looking = finder.look(SPENT);
    const changed = before !== finder.hits.length + finder.others;
    if (changed || was !== this.#looking || this.#looking) this.version += 1;
    if (changed || this.#untold) this.#show();
    if (!this.#looking && this.#untold) {
      this.#untold = false;
      this.says = this.#sum();
    }
    if (finder.isFull) return;
    if (this.#looking) this.#poll.soon();
    else this.#poll.afterChange(REST);
  }

  /** Passes the hits to the page, for the diagram. */
  #show(): void {
    const positions = this.#finder?.positions;
    const current = this.at === undefined ? undefined : positions?.[this.at];
    signal(this, 'lab-found', positions === undefined ? null : { positions, current });
  }

  #go(way: 1 | -1): void {
    const finder = this.#finder;
    if (finder === undefined) return;
    const here = this.host.here();
    // If the time has changed since the last jump, continue from there.
    const next = hitFrom(finder.positions, here === this.#arrived ? this.at : undefined, here, way);
    if (next !== undefined) this.#goTo(next);
  }

  #goTo(at: number): void {
    const hit = this.hits[at];
    if (hit === undefined) return;
    this.at = at;
    signal(this, 'lab-event', { event: hit.event });
    // A jump may include further events of the same step.
    this.#arrived = this.host.here();
    this.says = this.#say('went', { at: grouped(at + 1), count: grouped(this.hits.length), text: hit.sentence });
    this.#show();
  }

  #keydown(event: KeyboardEvent): void {
    if (!isCommand(event)) return;
    switch (event.key) {
      case 'Enter':
        // Do not wait for the pause in typing.
        if (this.#finder === undefined) this.#begin();
        this.#go(event.shiftKey ? -1 : 1);
        break;
      case 'ArrowDown':
        this.#go(1);
        break;
      case 'ArrowUp':
        this.#go(-1);
        break;
      case 'Escape':
        this.#escape();
        break;
      default:
        return;
    }
    event.preventDefault();
    event.stopPropagation();
  }

  #escape(): void {
    const input = this.renderRoot.querySelector('input');
    if (this.#typed === '' || input === null) {
      this.host.close();
      return;
    }
    input.value = '';
    this.#typed = '';
    this.#begin();
    input.focus();
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    // In another language or level the sentences differ, so search again.
    const told = changed.has('t') || changed.has('level') || changed.has('all');
    if (told && this.#finder !== undefined) this.#begin();
  }

  override render(): TemplateResult {
    const { hits } = this;
    const mistake = this.#mistake();
    const button = (name: string, label: string, path: string, act: () => void, off = false): TemplateResult =>
      html`<button class="plain" data-testid=${name} aria-label=${label} title=${label} ?disabled=${off} @click=${act}>
        <svg viewBox="0 0 16 16" class="lines" aria-hidden="true"><path d=${path}></path></svg>
      </button>`;
    return html`<div class="field" role="search" @keydown=${this.#keydown}>
        <input
          type="text"
          enterkeyhint="next"
          autocomplete="off"
          autocapitalize="off"
          autocorrect="off"
          spellcheck="false"
          placeholder=${this.#say('placeholder')}
          aria-label=${this.#say('label')}
          aria-describedby="hint"
          aria-invalid=${mistake !== undefined}
          data-testid="search-input"
          @input=${this.#typing}
        />
        <span class="count" data-testid="search-count">${this.#count()}</span>
        ${button('search-before', this.#say('before'), UP, () => this.#go(-1), hits.length === 0)}
        ${button('search-next', this.#say('next'), DOWN, () => this.#go(1), hits.length === 0)}
        ${button('search-close', this.#say('close'), CROSS, () => this.host.close())}
      </div>
      <p class="hidden-text" id="hint">${this.#say('hint')}</p>
      <p class="hidden-text" role="status" data-testid="search-says">${mistake ?? this.says}</p>
      ${this.active ? (mistake === undefined ? this.#results() : html`<p data-testid="search-mistake">${mistake}</p>`) : nothing}`;
  }

  #mistake(): string | undefined {
    const read = this.#read;
    if (read === undefined || !isMistake(read)) return undefined;
    if (read.kind === 'no-client' && read.count === 0) return this.#say('no-client.none', { word: read.word });
    const { kind, ...facts } = read;
    return this.#say(kind, facts);
  }

  /** The number of hits, such as `12 of 340`. */
  #count(): string {
    const finder = this.#finder;
    if (finder === undefined || !this.active) return '';
    const { hits } = this;
    if (this.at !== undefined && 0 < hits.length) {
      return this.#say('at', { at: grouped(this.at + 1), count: grouped(hits.length) });
    }
    if (this.#looking) return this.#say('looking', { percent: Math.floor((100 * finder.seen) / Math.max(1, finder.end)) });
    return hits.length === 0 ? '' : this.#sum();
  }

  #sum(): string {
    const count = this.hits.length;
    const others = this.#finder?.others ?? 0;
    if (count === 0) return 0 < others ? this.#say('none.others', { count: grouped(others) }) : this.#say('none');
    if (MOST_HITS <= count) return this.#say('found.many', { count: grouped(count) });
    return this.#say('found', { count: grouped(count) });
  }

  #results(): TemplateResult | typeof nothing {
    const finder = this.#finder;
    if (finder === undefined) return nothing;
    const { hits } = this;
    if (hits.length === 0) {
      if (this.#looking) return nothing;
      return html`<p class="muted" data-testid="search-none">
        ${this.#sum()}${0 < finder.others ? html`<button data-testid="search-all" @click=${() => this.host.showAll()}>${this.#say('all')}</button>` : nothing}
      </p>`;
    }
    const at = this.at ?? 0;
    const from = Math.max(0, Math.min(at - AROUND, hits.length - 2 * AROUND));
    const to = Math.min(hits.length, from + 2 * AROUND);
    const more = (key: 'earlier' | 'later', count: number): TemplateResult | typeof nothing =>
      count === 0 ? nothing : html`<li class="more">${this.#say(key, { count: grouped(count) })}</li>`;
    return html`<ol class="scroll" tabindex="0" aria-label=${this.#say('hits')} data-testid="hits" @keydown=${this.#keydown}>
      ${more('earlier', from)}
      ${hits.slice(from, to).map((hit, i) => this.#row(hit, from + i))}
      ${more('later', hits.length - to)}
    </ol>`;
  }

  #row({ tick, kind, weight, sentence, trace }: Hit, at: number): TemplateResult {
    const query = this.#read;
    const isQuery = query !== undefined && !isMistake(query);
    const shown = !isQuery || sentence === trace || isShownBy(query, sentence);
    return html`<li
      class=${2 < weight ? 'turn' : ''}
      data-kind=${kind}
      aria-current=${at === this.at ? 'true' : nothing}
      @click=${() => this.#goTo(at)}
    >
      <time>${timeText(tick)}</time>
      <span>${this.#marked(sentence)}${shown ? nothing : html`<small>${this.#marked(trace)}</small>`}</span>
    </li>`;
  }

  #marked(text: string): readonly (string | TemplateResult)[] {
    const query = this.#read;
    if (query === undefined || isMistake(query)) return [text];
    const parts: (string | TemplateResult)[] = [];
    let end = 0;
    for (const [from, to] of marksIn(query, text)) {
      parts.push(text.slice(end, from), html`<mark>${text.slice(from, to)}</mark>`);
      end = to;
    }
    return [...parts, text.slice(end)];
  }

  protected override updated(changed: PropertyValues<this>): void {
    if (this.#awaited) this.focus();
    if (changed.has('at')) this.renderRoot.querySelector('[aria-current]')?.scrollIntoView({ block: 'nearest' });
  }
}

customElements.define('kvraft-search', KvraftSearch);
