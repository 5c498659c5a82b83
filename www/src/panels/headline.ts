/** The headline of a run, with one next step, or a scenario's Back and Next. Its height never depends on its text. */
import { html, nothing, type TemplateResult } from 'lit';
import type { Translate } from '../i18n/translate.ts';
import type { Headline } from '../run/headline.ts';
import type { Step } from '../run/step.ts';
import { withKey } from '../player/actions.ts';
import { isCommand } from '../ui/command-key.ts';
import { FitText } from '../ui/fit-text.ts';
import { shared } from '../ui/shared.styles.ts';
import { Translated } from '../ui/translated.ts';
import { differs, signal } from '../ui/view-events.ts';
import { headlineStyles } from './headline.styles.ts';
import { NamePointer, nameStyles } from './name-pointer.ts';
import type { Name } from './names.ts';

export interface NamedHeadline extends Headline {
  /** The names in each of its two lines. */
  readonly names?: { readonly title: readonly Name[]; readonly more: readonly Name[] } | undefined;
}

/** Back and Next. At the end of its way each keeps its place and the focus. */
function captionWays({ back, next }: { readonly back: boolean; readonly next: boolean }, t: Translate): TemplateResult[] {
  return ([['previous-caption', -1, back], ['next-caption', 1, next]] as const).map(([name, way, isOpen]) => {
    const text = t(`scenario.${name}`);
    return html`<button class="${name} ${isOpen && way === 1 ? 'primary' : ''}" data-testid=${name} aria-disabled=${!isOpen} title=${withKey(text, name)}
      @click=${({ target }: Event) => isOpen && signal(target as Element, 'lab-action', { id: name })}>${text}</button>`;
  });
}

export class KvraftHeadline extends Translated {
  static override properties = {
    said: { attribute: false, hasChanged: differs },
    held: { state: true },
    rule: { state: true },
  };
  static override styles = [shared, nameStyles, headlineStyles];

  declare said: NamedHeadline | undefined;
  declare act: (step: Step) => void;
  /** The step under the pointer, which stays until it is chosen or the pointer leaves. */
  declare held: Step | undefined;
  /** The open answer to "Why?". It stays while the run goes on, so that it can be read. */
  declare rule: { readonly title: string; readonly text: string } | undefined;

  readonly #names = new NamePointer(this);

  constructor() {
    super();
    new FitText(this, '.words');
  }

  override connectedCallback(): void {
    super.connectedCallback();
    this.ownerDocument.addEventListener('pointerdown', this.#onPress);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.ownerDocument.removeEventListener('pointerdown', this.#onPress);
  }

  readonly #onPress = (event: Event): void => {
    if (!event.composedPath().includes(this)) this.rule = undefined;
  };

  override render(): TemplateResult {
    const { t, rule } = this;
    const { title = '', more = '', isTold = false, isAlarm = false, why, next, aside, scenario, names } = this.said ?? {};
    const markTerms = this.said?.termMarker?.();
    const step = this.held ?? next;
    const ways = scenario?.ways;
    const choose = (chosen: Step) => (event: MouseEvent): void => {
      if (1 < event.detail) return;
      this.held = undefined;
      this.rule = undefined;
      // The button may disappear, and the focus must not.
      this.renderRoot.querySelector<HTMLElement>('.words')?.focus({ preventScroll: true });
      this.act(chosen);
    };
    return html`<div class="box">
      ${
        scenario?.name &&
        html`<button class="plain scenario" data-testid="story" aria-haspopup="dialog" title=${scenario.about} @click=${() => this.act('scenarios')}>
          <span>${scenario.name}</span>${scenario.note && html`<span class=${ways ? 'place' : 'note'}> · ${scenario.note}</span>`}
        </button>`
      }
      <div class="words ${isAlarm ? 'alarm' : ''}" tabindex="0" role="group" aria-labelledby="title" data-testid=${isTold ? 'told' : nothing}>
        <p id="title" data-testid="headline">${this.#names.mark(title, names?.title, markTerms)}</p>
        <p class="second" data-testid="subline">${this.#names.mark(more, names?.more, markTerms)}</p>
      </div>
      <div class="steps" @keydown=${this.#onKey}>
        ${
          step === undefined
            ? nothing
            : html`<button
                class=${ways?.next === true ? 'step' : 'step primary'}
                data-testid="next-step"
                @pointermove=${({ pointerType }: PointerEvent) => pointerType === 'mouse' && (this.held = step)}
                @pointerleave=${() => (this.held = undefined)}
                @click=${choose(step)}
              >
                ${t(`step.${step}`)}
              </button>`
        }
        <slot></slot>
        ${aside && html`<button class="plain aside" data-testid="other-step" @click=${choose(aside)}>${t(`step.${aside}`)}</button>`}
        <button class="plain why" ?hidden=${aside !== undefined || this.hasAttribute('bare')} aria-expanded=${rule !== undefined} ?disabled=${why === undefined && rule === undefined} @click=${this.#ask}>
          ${t('narrator.why')}
        </button>
        ${ways && captionWays(ways, t)}
      </div>
      <div class="answer" role="status">${rule && html`<p data-testid="why"><strong>${rule.title}</strong> ${rule.text}</p>`}</div>
    </div>`;
  }

  protected override updated(): void {
    this.toggleAttribute('answers', this.rule !== undefined);
  }

  readonly #onKey = (event: KeyboardEvent): void => {
    if (!isCommand(event) || event.key !== 'Escape' || this.rule === undefined) return;
    event.preventDefault();
    this.rule = undefined;
  };

  readonly #ask = async (): Promise<void> => {
    const { said } = this;
    const rules = this.rule === undefined ? await import('../narration/raft-rules.ts').catch(() => undefined) : undefined;
    this.rule = rules && said && { title: said.explained ?? said.title, text: rules.ruleText(said.why ?? '', this.t) };
  };
}

customElements.define('kvraft-headline', KvraftHeadline);
