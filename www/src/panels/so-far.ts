/** The turning points of the run so far, newest first. It has one tab stop; arrow keys go from line to line. */
import { html, nothing, type TemplateResult } from 'lit';
import type { MarkView } from '../engine/engine.ts';
import { timeText, type Translate } from '../i18n/translate.ts';
import { promiseName } from '../narration/violation-text.ts';
import { commandText, hasWritten, answerText, quotedIfNeeded, type Call } from '../run/command.ts';
import { firstSentence } from '../simulation/captions.ts';
import { isCommand } from '../ui/command-key.ts';
import { shared } from '../ui/shared.styles.ts';
import { hueOf } from '../ui/tokens.ts';
import { Translated } from '../ui/translated.ts';
import { signal, stayAt, differs } from '../ui/view-events.ts';
import { soFarStyles } from './so-far.styles.ts';

/** The number of turning points in the list. */
const TURNS = 12;
const ARROWS: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1 };

interface Turn {
  readonly tick: number;
  readonly sign: string;
  readonly text: string;
  readonly term?: number;
  /** The place of a caption in the scenario's list. */
  readonly index?: number;
}

export class KvraftSoFar extends Translated {
  static override properties = {
    marks: { attribute: false, hasChanged: (now: readonly MarkView[], before?: readonly MarkView[]) => now.at(-1) !== before?.at(-1) },
    calls: { attribute: false },
    captions: { attribute: false, hasChanged: differs },
  };
  static override styles = [shared, soFarStyles];

  /** What has happened up to the current moment, oldest first. */
  declare marks: readonly MarkView[] | undefined;
  declare calls: readonly Call[] | undefined;
  declare captions: readonly { readonly tick: number; readonly text: string }[] | undefined;

  override render(): TemplateResult {
    return html`<div @keydown=${this.#onKey}>${this.#draw()}</div>`;
  }

  protected override updated(): void {
    for (const [i, button] of this.renderRoot.querySelectorAll('button').entries()) button.tabIndex = i === 0 ? 0 : -1;
  }

  #onKey(event: KeyboardEvent): void {
    const step = ARROWS[event.key];
    if (step === undefined || !isCommand(event)) return;
    event.preventDefault();
    const buttons = [...this.renderRoot.querySelectorAll('button')];
    buttons[buttons.indexOf(event.target as HTMLButtonElement) + step]?.focus();
  }

  #draw(): TemplateResult {
    const { marks: all = [], calls = [], captions = [], t } = this;
    const latest = [...calls].sort((a, b) => (a.returned ?? 0) - (b.returned ?? 0)).slice(-2 * TURNS);
    const replies = latest.flatMap((call): Turn[] => {
      const { client, returned, answer } = call;
      if (returned === undefined || answer === undefined) return [];
      const value = commandText(call.command);
      const text = hasWritten(call) ? t('so-far.committed', { c: `C${client}`, value }) : `${value} → ${quotedIfNeeded(answerText(answer))}`;
      return [{ tick: Math.floor(returned), sign: '✓', text }];
    });
    const marks = all.slice(-TURNS);
    // Each cut link has a mark of its own.
    const changes = marks.filter(({ kind }, i) => kind !== 'cut' || marks[i - 1]?.kind !== kind || marks[i - 1]?.tick !== marks[i]?.tick);
    const told = captions.map(({ tick, text }, index): Turn => ({ tick, index, sign: String(index + 1), text: firstSentence(text)[0] }));
    // Captions tell what the marks would, so only a violation is listed beside them.
    const others = [...changes.flatMap((mark) => turnOf(mark, t) ?? []), ...replies].filter(({ sign }) => told.length === 0 || sign === SIGNS.violation);
    const turns = [...others, ...told].sort((a, b) => a.tick - b.tick).slice(-TURNS - told.length).reverse();
    if (turns.length === 0) return html`<p class="none muted">${t('events.empty')}</p>`;
    return html`<ol>
      ${turns.map(
        ({ tick, sign, text, term, index }) => html`<li>
          <button class="plain" data-sign=${sign} data-hue=${term === undefined ? nothing : hueOf(term)} @click=${() => (index === undefined ? stayAt(this, tick) : signal(this, 'lab-caption', { index }))}>
            <span>${text}</span><small>${timeText(tick)}</small>
          </button>
        </li>`,
      )}
    </ol>`;
  }
}

const SIGNS = { leader: '★', crashed: '✕', restarted: '↻', cut: '╱', healed: '↻', added: '+', removed: '−', violation: '!' } as const;

export function turnOf({ tick, kind, server, term, property = '' }: MarkView, t: Translate): Turn | undefined {
  if (!Object.hasOwn(SIGNS, kind)) return undefined;
  const name = kind as keyof typeof SIGNS;
  const text = t(`so-far.${name}`, { s: `S${server}`, term: term ?? 0, promise: promiseName(property, t) });
  return { tick, sign: SIGNS[name], text, ...(term === undefined ? {} : { term }) };
}

customElements.define('kvraft-so-far', KvraftSoFar);
