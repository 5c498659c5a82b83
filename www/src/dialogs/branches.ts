/** The sheet of branches: a small tree that shows where they part. Branches can be opened, named and compared. */
import { html, nothing, svg, type PropertyValues, type SVGTemplateResult, type TemplateResult } from 'lit';
import { texts } from '../i18n/texts.ts';
import { compared, longestOf, treeOf, type Branch, type Twig } from './branch-tree.ts';
import type { DifferenceView, EventView } from '../engine/engine.ts';
import { grouped, timeText, type Say } from '../i18n/translate.ts';
import { futures } from '../i18n/en/futures.ts';
import { futures as chinese } from '../i18n/zh-cn/futures.ts';
import { narrate } from '../narration/event-text.ts';
import { futuresStyles } from './branches.styles.ts';
import { BranchComparison, type Comparer } from './branch-comparison.ts';
import { keepOff } from './branch-place.ts';
import { Poll } from '../run/poll.ts';
import { Sheet } from '../ui/sheet.ts';

/** A live run of the reader's code has the events of one branch only, and so neither `compare` nor `go`. */
export interface FuturesActions extends Comparer {
  readonly read: () => readonly Branch[];
  readonly now: () => number;
  readonly switchTo: (id: number) => void;
  readonly name: (id: number, name: string) => void;
  /** Goes to just before an event of a branch. */
  readonly go?: (branch: number, event: number) => void;
}

const sayIn = texts(futures, chinese);

/** The height of a row in pixels: enough for a finger, and the same as in the style sheet. */
const ROW = 44;
/** The space for the times above the first row. */
const TOP = 18;
/** The interval for checking how far time has advanced, in ms. */
const LOOK = 500;

export class KvraftFutures extends Sheet {
  static override styles = [...Sheet.styles, futuresStyles];
  static override properties = {
    act: { attribute: false },
    current: { attribute: false },
    pair: { state: true },
  };

  declare act: FuturesActions;
  /** The id of the current branch. */
  declare current: number;
  /** The compared branches, up to two; undefined until the reader chooses. */
  declare pair: readonly number[] | undefined;

  readonly #poll = new Poll(() => this.requestUpdate());
  readonly #compared = new BranchComparison(() => this.requestUpdate());
  #isOpen = false;

  constructor() {
    super();
    this.current = 0;
    this.pair = undefined;
  }

  override connectedCallback(): void {
    super.connectedCallback();
    this.addEventListener('toggle', (event) => {
      if ((event as ToggleEvent).newState === 'closed') this.#rest();
    });
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#rest();
  }

  protected override opened(): void {
    this.#isOpen = true;
    keepOff(this, (this.getRootNode() as ParentNode).querySelector('kvraft-logs')?.getBoundingClientRect());
    this.requestUpdate();
  }

  override updated(changed: PropertyValues): void {
    super.updated(changed);
    if (this.#isOpen) this.#poll.afterChange(LOOK);
  }

  #rest(): void {
    this.#isOpen = false;
    this.#poll.stop();
    this.#compared.stop();
  }

  get #say(): Say<typeof futures> {
    return sayIn(this.t);
  }

  override render(): TemplateResult {
    const { t, current } = this;
    const branches = this.act.read();
    const twigs = treeOf(branches);
    const pair = this.#pair(branches, current);
    if (this.#isOpen) this.#compared.follow(this.act, branches[pair[0] ?? -1], branches[pair[1] ?? -1]);
    const { difference } = this.#compared;
    return html`
      <h2>${t('futures.label')}</h2>
      <p class="muted">${this.#say('futures.note')}</p>
      <div class="tree">
        ${this.#graph(twigs, branches, current, pair, difference)}
        <ul data-testid="futures">
          ${twigs.map(({ branch }) => this.#row(branch, branches, current, pair))}
        </ul>
      </div>
      ${branches.length < 2 || this.act.compare === undefined ? nothing : this.#comparison(branches, pair, difference)}
    `;
  }

  /** The compared branches; by default the current branch and its parent. */
  #pair(branches: readonly Branch[], current: number): readonly number[] {
    const known = this.pair?.filter((id) => id < branches.length);
    if (known !== undefined && this.pair?.length === known.length) return known;
    const other = branches[current]?.origin ?? branches.find((each) => each.id !== current)?.id;
    return other === undefined ? [current] : [other, current];
  }

  #name(branch: Branch): string {
    return branch.name ?? this.#say('futures.name', { number: branch.id + 1 });
  }

  /** The tree, which shows the same facts as the rows of text. */
  #graph(
    twigs: readonly Twig[],
    branches: readonly Branch[],
    current: number,
    pair: readonly number[],
    difference: DifferenceView | undefined,
  ): TemplateResult {
    const longest = longestOf(branches);
    const now = this.act.now() / longest;
    const differs = difference?.other ?? difference?.one;
    const at = (share: number): string => `${(100 * Math.max(0, Math.min(1, share))).toFixed(2)}%`;
    const y = (row: number): number => TOP + ROW * row + ROW / 2;
    const mark = ({ branch, row }: Twig): SVGTemplateResult | typeof nothing =>
      differs === undefined || !pair.includes(branch.id)
        ? nothing
        : svg`<line class="differs" x1=${at(differs.tick / longest)} x2=${at(differs.tick / longest)}
            y1=${y(row) - 7} y2=${y(row) + 7}></line>`;
    return html`<svg class="graph" height=${TOP + ROW * twigs.length} aria-hidden="true">
      <text class="edge" x="100%" y="11" text-anchor="end">${timeText(longest)}</text>
      ${twigs.map((twig) => {
        const { branch, row, origin, from, to } = twig;
        const here = branch.id === current;
        return svg`<g class="twig ${here ? 'here' : ''}" data-twig=${branch.id}
          @click=${() => this.#switch(branch.id)}>
          <rect class="press" x="0" width="100%" y=${y(row) - ROW / 2} height=${ROW}></rect>
          ${
            origin === undefined
              ? svg`<text class="edge" x="0" y="11">0</text>`
              : svg`<line class="stem" x1=${at(from)} x2=${at(from)} y1=${y(origin)} y2=${y(row)}></line>
                  <circle class="fork" cx=${at(from)} cy=${y(origin)} r="3"></circle>
                  <text class=${from < 0.6 ? 'start' : 'start end'} x=${at(from)} y=${y(row) - 10}
                    dx=${from < 0.6 ? 5 : -5}>${timeText(branch.start)}</text>`
          }
          <line class="span" x1=${at(from)} x2=${at(to)} y1=${y(row)} y2=${y(row)}></line>
          <circle class="tip" cx=${at(to)} cy=${y(row)} r="3.5"></circle>
          ${mark(twig)}
          ${here ? svg`<circle class="now" cx=${at(now)} cy=${y(row)} r="6"></circle>` : nothing}
        </g>`;
      })}
    </svg>`;
  }

  #row(
    branch: Branch,
    branches: readonly Branch[],
    current: number,
    pair: readonly number[],
  ): TemplateResult {
    const here = branch.id === current;
    const name = this.#name(branch);
    const facts =
      branch.origin === undefined
        ? this.#say('futures.first', { end: timeText(branch.end) })
        : this.#say('futures.left', {
            origin: this.#name(branches[branch.origin] ?? branch),
            start: timeText(branch.start),
            end: timeText(branch.end),
          });
    const rename = (event: Event): void => {
      this.act.name(branch.id, (event.target as HTMLInputElement).value.trim());
      this.requestUpdate();
    };
    const chosen = pair.includes(branch.id);
    return html`<li
      class=${here ? 'here' : ''}
      data-branch=${branch.id}
      title=${facts}
      aria-current=${here ? 'true' : nothing}
    >
      <input
        aria-label=${`${this.#say('futures.rename', { name })}. ${facts}`}
        maxlength="40"
        placeholder=${this.#say('futures.name', { number: branch.id + 1 })}
        .value=${branch.name ?? ''}
        @change=${rename}
      />
      <button
        class="plain choose"
        data-testid="compare"
        aria-pressed=${chosen}
        aria-label=${this.#say('futures.choose', { name })}
        title=${this.#say('futures.choose', { name })}
        ?hidden=${branches.length < 2 || this.act.compare === undefined}
        @click=${() => (this.pair = compared(pair, branch.id))}
      >
        ≠
      </button>
      <button
        data-testid="go"
        ?disabled=${here}
        aria-label=${`${this.#say(here ? 'futures.here' : 'futures.go')}: ${name}`}
        @click=${() => this.#switch(branch.id)}
      >
        ${this.#say(here ? 'futures.here' : 'futures.go')}
      </button>
    </li>`;
  }

  #switch(id: number): void {
    this.act.switchTo(id);
    this.requestUpdate();
  }

  #comparison(
    branches: readonly Branch[],
    pair: readonly number[],
    difference: DifferenceView | undefined,
  ): TemplateResult {
    const [one, other] = pair;
    return html`<section>
      <h3>${this.#say('futures.compare')}</h3>
      <div data-testid="difference">
        ${
          one === undefined || other === undefined
            ? html`<p class="muted">${this.#say('futures.choose-two')}</p>`
            : difference === undefined
              ? html`<p class="muted">${this.#say(this.#compared.isKnown ? 'futures.same' : 'futures.comparing')}</p>`
              : html`
                  <p>${this.#say('futures.differ', { event: grouped(difference.event + 1) })}</p>
                  <dl>
                    ${this.#side(branches[one], difference.one)}
                    ${this.#side(branches[other], difference.other)}
                  </dl>
                  <button data-testid="go-there" @click=${() => this.#go(other, difference.event)}>
                    ${this.#say('futures.go-there')}
                  </button>
                `
        }
      </div>
    </section>`;
  }

  #side(branch: Branch | undefined, event: EventView | undefined): TemplateResult {
    const { t } = this;
    const context = { leads: true };
    const text =
      event === undefined
        ? this.#say('futures.not-so-far')
        : `${timeText(event.tick)}: ${narrate(event, context, t).text}`;
    return html`<div>
      <dt>${branch === undefined ? '' : this.#name(branch)}</dt>
      <dd>${text}</dd>
    </div>`;
  }

  #go(branch: number, event: number): void {
    this.close();
    this.act.go?.(branch, event);
  }
}

customElements.define('kvraft-futures', KvraftFutures);
