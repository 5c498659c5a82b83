/** The time line: everything simulated in this branch, with its terms, crashes, partitions and violations. */
import { html, nothing, svg, type TemplateResult } from 'lit';
import { named } from '../i18n/server-names.ts';
import type { RunCaptions } from '../run/run.ts';
import type { Bookmark } from '../simulation/bookmarks.ts';
import type { MarkView } from '../engine/engine.ts';
import { timeText } from '../i18n/translate.ts';
import { isCommand } from '../ui/command-key.ts';
import { Translated } from '../ui/translated.ts';
import { scrubberStyles } from './scrubber.styles.ts';
import { shared } from '../ui/shared.styles.ts';
import { captionsOf, lengthFor, placesOf, reignsOf, signsOf, widthOf, type Sign, type SignKind, type Spot } from './scrubber-marks.ts';
import { signal, differs } from '../ui/view-events.ts';
import { lookAlike } from '../ui/tokens.ts';
import { watchSize } from '../ui/resize-controller.ts';

/** Shapes around a point below the line. A partition is a broken link, its healing a whole one. */
const SIGNS: Readonly<Record<SignKind, string>> = {
  crashed: 'M-3.5 -3.5L3.5 3.5M3.5 -3.5L-3.5 3.5',
  restarted: 'M-3 0a3 3 0 1 0 6 0a3 3 0 1 0 -6 0',
  cut: 'M-7 0H-3.5M3.5 0H7M-2 4.5L2 -4.5',
  healed: 'M-7 0H7',
  added: 'M-4 0H4M0 -4V4',
  removed: 'M-3 0H3',
  committed: 'M-4 0.5L-1 3.5L4 -3',
  stuck: 'M-3 -3.5H3L-3 4H3Z',
  violation: 'M0 -6L6 0L0 6L-6 0Z',
};

/** The drawing scales with the text: one unit is a 40th of the height. */
const HIGH = 40;
const UNITS = `0 0 ${HIGH} ${HIGH}`;
/** The width of a sign, in these units. */
const SIGN_WIDTH = 15;
/** The width of a digit, and half that of a part's name with its margin, in these units. */
const DIGIT_WIDTH = 7;
const PART_REACH = 11;
/** The width of a caption's number, in signs. */
const NUMBER_WIDTH = 1.3;
/** The length of a scenario's line, as a multiple of the time of its last caption. */
const AFTER_CAPTIONS = 1.06;
/** A click on a sign may move the pointer by this many pixels before it drags the thumb. */
const SLACK = 5;

/** Periods narrower than this, for each digit of their term, have no number. */
const ROOM_FOR_TERM = 0.022;
const SECOND = 1000;

export class KvraftScrubber extends Translated {
  static override properties = {
    marks: { attribute: false },
    bookmarks: { attribute: false },
    captions: { attribute: false, hasChanged: differs },
    caption: { attribute: false },
    cause: { attribute: false },
    requests: { attribute: false, hasChanged: differs },
    wordOf: { attribute: false },
    end: { attribute: false },
    until: { attribute: false },
    disabled: { attribute: false },
    tip: { state: true },
    room: { state: true },
  };
  static override styles = [shared, scrubberStyles];

  declare marks: readonly MarkView[];
  declare bookmarks: readonly Bookmark[];
  /** The captions of a scenario, and the place of the current one among them. */
  declare captions: RunCaptions['list'];
  declare caption: number;
  /** The place of the caption that breaks a promise, where no mark says so. */
  declare cause: number | undefined;
  /** More marks, for requests that are committed or stuck. */
  declare requests: readonly MarkView[];
  /** The word beside a mark; without it, marks have none. */
  declare wordOf: ((kind: SignKind | 'leader') => string) | undefined;
  /** The tick up to which the branch has been simulated. */
  declare end: number;
  /** The tick at which the scenario ends. */
  declare until: number | undefined;
  declare disabled: boolean;
  /** The tick under the pointer. */
  declare tip: number | undefined;
  /** The number of signs that fit side by side. */
  declare room: number;

  /** Writes a tick. A log without times counts lines instead. */
  timeText = timeText;

  #now = 0;
  #seen = 0;
  #drawn = { now: -1, end: -1 };
  #holds = false;
  /** The position of the last press on a sign, until the pointer leaves it. */
  #pressed: number | undefined;

  constructor() {
    super();
    this.marks = [];
    this.bookmarks = [];
    this.captions = [];
    this.caption = -1;
    this.requests = [];
    this.end = 0;
    this.until = undefined;
    this.disabled = true;
    this.room = 1;
    watchSize(this, () => this.#measure());
  }

  #measure(): void {
    const { clientWidth, clientHeight } = this;
    if (clientHeight === 0) return;
    this.room = Math.max(1, Math.floor((clientWidth * HIGH) / (clientHeight * SIGN_WIDTH)));
  }

  get #spots(): readonly Spot[] {
    return signsOf([...this.marks, ...this.requests].sort((a, b) => a.tick - b.tick), this.#length, this.room);
  }

  /** Updates the thumb and the simulated part; call it once per frame. */
  paint(now: number, end: number, playing: boolean): void {
    this.#now = now;
    this.#seen = end;
    const length = this.#length;
    if (this.#lengthAt(end) !== length) this.end = end;
    if (now === this.#drawn.now && end === this.#drawn.end) return;
    this.#drawn = { now, end };
    this.#at('.thumb', now);
    // At a caption its number is the thumb.
    put(this.renderRoot.querySelector('.thumb'), 'visibility', this.captions[this.caption]?.tick === now ? 'hidden' : 'inherit');
    this.#line('.lived', 0, end);
    this.#line('.gone', 0, now);
    this.#line('.reign:last-child', undefined, end);
    const whole = (tick: number): number => (playing ? Math.floor(tick / SECOND) * SECOND : tick);
    this.#tell(whole(now), whole(end));
  }

  get #length(): number {
    return this.#lengthAt(this.end);
  }

  /** The silence after a scenario's last caption takes no room until the run gets there. */
  #lengthAt(end: number): number {
    const told = Math.ceil(AFTER_CAPTIONS * (this.captions.at(-1)?.tick ?? 0));
    return end < told && told < (this.until ?? 0) ? told : lengthFor(end, this.until);
  }

  #at(name: string, tick: number): void {
    put(this.renderRoot.querySelector(name), 'x', this.#percent(tick));
  }

  #line(name: string, from: number | undefined, to: number): void {
    const line = this.renderRoot.querySelector(name);
    if (from !== undefined) put(line, 'x1', this.#percent(from));
    put(line, 'x2', this.#percent(to));
  }

  /** Rounded to about a third of a pixel, because finer steps are invisible but cost work in every frame. */
  #percent(tick: number): string {
    return `${(Math.round(2000 * Math.min(1, tick / this.#length)) / 20).toFixed(2)}%`;
  }

  /** Describes the thumb's position for screen readers. */
  #tell(now: number, end: number): void {
    const slider = this.renderRoot.querySelector('[role=slider]');
    if (slider === null) return;
    const key = now < end ? 'time.value.past' : 'time.value';
    put(slider, 'aria-valuemax', String(end));
    put(slider, 'aria-valuenow', String(now));
    put(slider, 'aria-valuetext', this.t(key, { now: this.timeText(now), end: this.timeText(end) }));
  }

  override render(): TemplateResult {
    const { t, marks, room, wordOf, captions } = this;
    const signs = this.#spots.flat();
    const length = this.#length;
    const reigns = reignsOf(marks, this.#seen, length);
    const places = placesOf(captions.map(({ tick }) => tick), length, NUMBER_WIDTH / room);
    const beforeLength = 1 - (widthOf(this.timeText(length)) + 1) / room;
    const hasLength = length === this.until && [...reigns.map(({ from }) => from), ...places].every((at) => at < beforeLength);
    /** A term's number, and its leader if there is room before the next text. */
    const termText = (term: number, leader: number | undefined, from: number, next = hasLength ? beforeLength : 1): string => {
      const text = wordOf === undefined || 0 < captions.length ? '' : `${term} · ${named(`S${leader}`, this)} ${wordOf('leader')}`;
      return text !== '' && widthOf(text) < room * (next - from) ? text : String(term);
    };
    const parts = places.filter((_, i) => this.#hasRoomForNumbers && captions[i]?.part !== undefined);
    // A term's number moves to the right of each name of a part that it would touch.
    const shift = (from: number): number =>
      parts.map((at) => SIGN_WIDTH * room * (at - from)).reduce((x, part) => (x < part + PART_REACH && part - PART_REACH < x + DIGIT_WIDTH ? part + PART_REACH : x), 1);
    return html`
      <div
        class="line"
        role="slider"
        tabindex=${this.disabled ? -1 : 0}
        aria-label=${t('time.label')}
        aria-valuemin="0"
        aria-valuemax="0"
        aria-valuenow="0"
        aria-disabled=${this.disabled}
        data-testid="scrubber"
        @keydown=${this.#keydown}
        @pointerdown=${this.#down}
        @pointermove=${this.#move}
        @pointerup=${this.#up}
        @pointercancel=${this.#up}
        @pointerleave=${() => (this.tip = undefined)}
      >
        <svg aria-hidden="true">
          <line class="to-come" x1="0%" x2="100%" y1="50%" y2="50%"></line>
          <line class="lived" x1="0%" x2="0%" y1="50%" y2="50%"></line>
          <g>
            ${reigns.map(
              ({ from, to, hue }) => svg`<line class="reign" data-hue=${hue}
                x1=${percent(from)} x2=${percent(to)} y1="50%" y2="50%"></line>`,
            )}
          </g>
          ${reigns.map(({ from, term }, i) =>
            lookAlike(term, reigns[i - 1]?.term) ? svg`<line class="divider" x1=${percent(from)} x2=${percent(from)} y1="30%" y2="70%"></line>` : nothing,
          )}
          ${reigns.map(({ from, to, term, hue, leader }, i) =>
            to - from < ROOM_FOR_TERM * String(term).length && i < reigns.length - 1
              ? nothing
              : svg`<svg class="at" viewBox=${UNITS} preserveAspectRatio="xMinYMid" x=${percent(from)} data-hue=${hue}
                  ><text class="term" x=${shift(from)} y="9">${termText(term, leader, from, reigns[i + 1]?.from)}</text></svg>`,
          )}
          ${signs.map(
            ({ at, kind, marks: those }) => svg`<svg class="at" viewBox=${UNITS} preserveAspectRatio="xMinYMid" x=${percent(at)}
              data-sign=${kind} data-ticks=${those.map(({ tick }) => tick).join(' ')}
              ><rect class="hit" x=${-SIGN_WIDTH / 2} y=${kind === 'violation' ? 12 : 28} width=${SIGN_WIDTH} height=${kind === 'violation' ? 16 : 13}></rect
              ><path class=${kind} transform="translate(0 ${kind === 'violation' ? 20 : 35})" d=${SIGNS[kind]}></path></svg>`,
          )}
          ${(wordOf === undefined ? [] : captionsOf(signs, room, wordOf)).map(
            ({ text, from, to }) => svg`<svg class="at" viewBox=${UNITS} preserveAspectRatio="xMinYMid" x=${percent((from + to) / 2)}
              ><text class="note" y="40" text-anchor="middle" data-testid="mark-word">${text}</text></svg>`,
          )}
          ${this.bookmarks.map(
            ({ tick, name }) => svg`<svg class="at" viewBox=${UNITS} preserveAspectRatio="xMinYMid" x=${percent(Math.min(1, tick / length))} data-bookmark=${tick}
              ><title>${name}</title><path class="bookmark" d="M0 18V1h9l-2.5 3.5L9 8H0"></path></svg>`,
          )}
          ${
            hasLength
              ? svg`<svg class="at" viewBox=${UNITS} preserveAspectRatio="xMinYMid" x="100%"
                  ><text class="note" y="9" text-anchor="end" data-testid="story-length">${this.timeText(length)}</text></svg>`
              : nothing
          }
          <line class="gone" x1="0%" x2="0%" y1="50%" y2="50%"></line>
          <svg class="at thumb" viewBox=${UNITS} preserveAspectRatio="xMinYMid" x="0%"><circle cy="20" r="7"></circle></svg>
          ${places.map((at, i) => this.#number(at, i, signs, places))}
        </svg>
        ${
          this.tip === undefined
            ? nothing
            : html`<span class="tip" aria-hidden="true">${this.#tipLines(this.tip).map((line) => html`<span>${line}</span>`)}</span>`
        }
      </div>
    `;
  }

  get #hasRoomForNumbers(): boolean {
    return this.captions.length * NUMBER_WIDTH <= this.room;
  }

  /** The mark of a caption. Where the numbers have no room, only the current one is written. */
  #number(at: number, i: number, signs: readonly Sign[], places: readonly number[]): TemplateResult {
    const { captions, caption, room } = this;
    const isWritten = i === caption || this.#hasRoomForNumbers;
    const part = this.#hasRoomForNumbers ? captions[i]?.part : undefined;
    // Numbers may cover the sign of a violation, and crowded ones move aside, so the next caption, which tells of it, takes its colour.
    const isOwn = ({ tick }: MarkView): boolean => i === captions.slice(0, -1).filter((each) => each.tick < tick).length;
    const isCovered = (sign: Sign): boolean => places.some((place) => room * Math.abs(sign.at - place) < NUMBER_WIDTH / 2);
    const isBroken = i === this.cause || signs.some((sign) => sign.kind === 'violation' && isCovered(sign) && sign.marks.some(isOwn));
    return svg`<svg class="at number ${i === caption ? 'current' : i < caption ? 'gone-by' : ''} ${isBroken ? 'broken' : ''}" viewBox=${UNITS} preserveAspectRatio="xMinYMid" x=${percent(at)} data-caption=${i + 1}>
      <circle cy="20" r=${isWritten ? 8.5 : 3}></circle>
      ${isWritten ? svg`<text y="24" text-anchor="middle" textLength=${i < 9 ? nothing : 12} lengthAdjust="spacingAndGlyphs">${i + 1}</text>` : nothing}
      ${part && svg`<text class="note part" y="8" text-anchor="middle" data-testid="story-part">${part}</text>`}
    </svg>`;
  }

  protected override updated(): void {
    this.#drawn = { now: -1, end: -1 };
    this.paint(this.#now, this.#seen, false);
    const tip = this.renderRoot.querySelector<HTMLElement>('.tip');
    if (tip === null || this.tip === undefined) return;
    const left = (this.clientWidth * this.tip) / this.#length - tip.offsetWidth / 2;
    const right = this.clientWidth - tip.offsetWidth;
    tip.style.transform = `translateX(${Math.max(0, Math.min(left, right)).toFixed(0)}px)`;
  }

  /** The tooltip: the time, its bookmark, and the meaning of the signs there. */
  #tipLines(tick: number): readonly string[] {
    const at = tick / this.#length;
    const near = 1 / this.room / 2;
    const isNear = (place: number): boolean => Math.abs(place - at) <= near;
    const named = this.bookmarks.filter((each) => isNear(each.tick / this.#length));
    const spots = this.#spots.filter((spot) => spot.some((sign) => isNear(sign.at)));
    const lines = [
      ...named.map(({ name, tick: its }) => [name, this.timeText(its)].join(' · ')),
      ...spots.flat().map((sign) => this.#meaning(sign)),
    ];
    return lines.length === 0 ? [this.timeText(tick)] : lines;
  }

  /** The meaning of a sign: what happened, to which servers, and when. */
  #meaning({ kind, marks }: Sign): string {
    const servers = [...new Set(marks.flatMap(({ server }) => (server === undefined ? [] : [named(`S${server}`, this)])))];
    const who = kind === 'violation' || servers.length === 0 ? '' : ` ${servers.join(', ')}`;
    const often = marks.length === Math.max(1, servers.length) ? '' : ` × ${marks.length}`;
    const [first, last] = [marks[0]?.tick ?? 0, marks.at(-1)?.tick ?? 0];
    const when = first === last ? this.timeText(first) : `${this.timeText(first)} – ${this.timeText(last)}`;
    return `${this.t(`mark.${kind}`)}${who}${often} · ${when}`;
  }

  /** The tick for a click on a sign: if it represents several marks, the next one after the current time. */
  #signAt(event: PointerEvent): number | undefined {
    const sign = (event.target as Element).closest<SVGElement>('[data-ticks]');
    const ticks = (sign?.dataset['ticks'] ?? '').split(' ').filter((each) => each !== '').map(Number);
    return ticks.find((tick) => this.#now < tick) ?? ticks[0];
  }

  #tickAt(event: PointerEvent): number {
    const box = this.getBoundingClientRect();
    const part = (event.clientX - box.left) / Math.max(1, box.width);
    return Math.round(Math.max(0, Math.min(1, part)) * this.#length);
  }

  #down(event: PointerEvent): void {
    if (this.disabled || event.button !== 0) return;
    const number = (event.target as Element).closest<SVGElement>('[data-caption]:not(.current)')?.dataset['caption'];
    if (number !== undefined) return signal(this, 'lab-caption', { index: Number(number) - 1 });
    (event.currentTarget as Element).setPointerCapture(event.pointerId);
    this.#holds = true;
    signal(this, 'lab-hold', { holds: true });
    const isOnNumber = (event.target as Element).closest('[data-caption]') !== null;
    const sign = isOnNumber ? this.captions[this.caption]?.tick : this.#signAt(event);
    this.#pressed = sign === undefined ? undefined : event.clientX;
    signal(this, 'lab-seek', { tick: sign ?? this.#tickAt(event) });
  }

  #move(event: PointerEvent): void {
    const tick = this.#tickAt(event);
    if (this.#pressed !== undefined && SLACK < Math.abs(event.clientX - this.#pressed)) this.#pressed = undefined;
    if (this.#holds && this.#pressed === undefined) signal(this, 'lab-seek', { tick });
    this.tip = event.pointerType === 'touch' && !this.#holds ? undefined : tick;
  }

  #up(event: PointerEvent): void {
    if (!this.#holds) return;
    this.#holds = false;
    this.#pressed = undefined;
    if (event.pointerType === 'touch') this.tip = undefined;
    signal(this, 'lab-hold', { holds: false });
  }

  #keydown(event: KeyboardEvent): void {
    if (this.disabled || !isCommand(event)) return;
    const go = (tick: number): void => signal(this, 'lab-seek', { tick });
    switch (event.key) {
      case 'ArrowLeft':
      case 'ArrowDown':
        signal(this, 'lab-action', { id: 'back' });
        break;
      case 'ArrowRight':
      case 'ArrowUp':
        signal(this, 'lab-action', { id: 'step' });
        break;
      case 'PageDown':
        if (0 < this.captions.length) signal(this, 'lab-action', { id: 'next-caption' });
        else go(this.#now - SECOND);
        break;
      case 'PageUp':
        if (0 < this.captions.length) signal(this, 'lab-action', { id: 'previous-caption' });
        else go(this.#now + SECOND);
        break;
      case 'Home':
        go(0);
        break;
      case 'End':
        go(Number.MAX_SAFE_INTEGER);
        break;
      default:
        return;
    }
    event.preventDefault();
    event.stopPropagation();
  }
}

function percent(part: number): string {
  return `${(100 * part).toFixed(3)}%`;
}

/** Sets an attribute only if it has changed, because even an equal value costs the browser time. */
function put(element: Element | null, name: string, value: string): void {
  if (element !== null && element.getAttribute(name) !== value) element.setAttribute(name, value);
}

customElements.define('kvraft-scrubber', KvraftScrubber);
