/** Two short views beside the cluster: the end of each log with its values, and the turning points so far. */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import type { MarkView } from '../../engine/engine.ts';
import { timeText, type Translate } from '../../i18n/translate.ts';
import type { Lab } from '../../simulation/lab.ts';
import { shared } from '../../ui/shared.styles.ts';
import { hueOf } from '../../ui/tokens.ts';
import { signal, stayAt } from '../../ui/view-events.ts';
import { digestStyles } from './digest.styles.ts';
import { promiseName } from './situation.ts';
import { calmTexts } from './texts.ts';
import { commandOf, entryAt, isCommitted, quotedIfNeeded, type Entry, type Values } from '../../simulation/values.ts';

/** The number of log indexes in view, and of turning points. */
const COLUMNS = 6;
const TURNS = 12;
const ARROWS: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1 };

/** A view with one tab stop; arrow keys go from button to button. */
export abstract class Digest extends LitElement {
  static override styles = [shared, digestStyles];
  #shown: TemplateResult | undefined;
  #key = '';

  show(lab: Lab, values: Values): void {
    const key = `${lab.timeJumpCount} ${lab.language} ${this.version(lab, values)}`;
    if (key === this.#key) return;
    this.#key = key;
    this.#shown = this.draw(lab, values);
    this.requestUpdate();
  }

  /** Changes whenever the drawing does. */
  protected abstract version(lab: Lab, values: Values): string;
  protected abstract draw(lab: Lab, values: Values): TemplateResult;

  override render(): TemplateResult {
    return html`<div @keydown=${this.#onKey}>${this.#shown}</div>`;
  }

  protected override updated(): void {
    this.toggleAttribute('drawn', this.#shown !== undefined);
    for (const [i, button] of this.renderRoot.querySelectorAll('button').entries()) button.tabIndex = i === 0 ? 0 : -1;
  }

  #onKey(event: KeyboardEvent): void {
    const step = ARROWS[event.key];
    if (step === undefined) return;
    event.preventDefault();
    const buttons = [...this.renderRoot.querySelectorAll('button')];
    buttons[buttons.indexOf(event.target as HTMLButtonElement) + step]?.focus();
  }
}

class KvraftLogEnds extends Digest {
  protected version(_: Lab, { servers }: Values): string {
    return servers.map((each) => [each.role, each.status, each.first_index, each.last_index, each.last_term, each.commit_index]).join();
  }

  protected draw({ t }: Lab, values: Values): TemplateResult {
    const say = calmTexts(t);
    const { servers } = values;
    const last = Math.max(COLUMNS, ...servers.map((each) => each.last_index));
    const indexes = Array.from({ length: COLUMNS }, (_, i) => last - COLUMNS + 1 + i);
    const cell = (entry: Entry, commit: number): TemplateResult => {
      const { index, term } = entry;
      const text = entry.text.replace(/ (\+?=) /, '$1');
      const state = index <= commit || isCommitted(values, entry) ? 'committed' : 'open';
      const label = `${text}, ${t('life.entry.term', { index, term })}, ${say(`calm.${state}`)}`;
      return html`<button class="entry ${state} ${entry.client === 0 && entry.key === undefined ? 'own' : ''}" data-hue=${hueOf(term)} data-term=${term}
        aria-label=${label} title=${label}
        @click=${() => signal(this, 'lab-select', { selection: { kind: 'entry', index, term } })}>${text}</button>`;
    };
    return html`<table aria-label=${t('logs.label')}>
        <tr><th scope="col"><span class="hidden-text">${t('inspect.server')}</span></th>${indexes.map((index) => html`<th scope="col">${index}</th>`)}</tr>
        ${servers.map(
          ({ id, role, status, current_term: term, first_index: first, commit_index: commit }) => html`<tr>
            <th scope="row" data-hue=${hueOf(term)} data-sign=${status === 'crashed' ? '✕' : role === 'leader' ? '★' : ''}>S${id}</th>
            ${indexes.map((index) => {
              const entry = entryAt(values, id, index);
              const gone = index < first ? html`<span class="gone" role="img" aria-label=${t('logs.snapshot')} title=${t('logs.snapshot')}></span>` : nothing;
              return html`<td>${entry === undefined ? gone : cell(entry, commit)}</td>`;
            })}
          </tr>`,
        )}
      </table>
      <p class="legend"><span><i></i>${say('calm.open')}</span><span><i class="full"></i>${say('calm.committed')}</span><span>${say('calm.entry.hint')}</span></p>`;
  }
}

interface Turn {
  readonly tick: number;
  readonly sign: string;
  readonly text: string;
  readonly term?: number;
}

class KvraftSoFar extends Digest {
  protected version({ view, travel }: Lab): string {
    return `${travel.marks.filter(({ tick }) => tick <= view.now).length} ${view.clientVersion}`;
  }

  protected draw({ engine, view, travel, t }: Lab): TemplateResult {
    const say = calmTexts(t);
    const calls = view.clients.flatMap(({ id, number }) => (number === 0 ? [] : (engine?.client(id).history.slice(-TURNS) ?? [])));
    const replies = calls.flatMap(({ client, command, returned: tick, result, outcome }): Turn[] => {
      if (tick == null || outcome !== 'done') return [];
      const { key, text: value } = commandOf(command);
      const isWritten = key !== undefined && result === 'OK';
      return [{ tick, sign: '✓', text: isWritten ? say('so-far.committed', { c: `C${client}`, value }) : `${value} → ${quotedIfNeeded(result)}` }];
    });
    const marks = travel.marks.filter(({ tick }) => tick <= view.now).slice(-TURNS);
    // Each cut link has a mark of its own.
    const changes = marks.filter(({ kind }, i) => kind !== 'cut' || marks[i - 1]?.kind !== kind || marks[i - 1]?.tick !== marks[i]?.tick);
    const turns = [...changes.flatMap((mark) => turnOf(mark, t) ?? []), ...replies].sort((a, b) => a.tick - b.tick).slice(-TURNS).reverse();
    if (turns.length === 0) return html`<p class="none muted">${t('events.empty')}</p>`;
    return html`<ol>
      ${turns.map(
        ({ tick, sign, text, term }) => html`<li>
          <button class="plain" data-sign=${sign} data-hue=${term === undefined ? nothing : hueOf(term)} @click=${() => stayAt(this, tick)}>
            <span>${text}</span><small>${timeText(tick)}</small>
          </button>
        </li>`,
      )}
    </ol>`;
  }
}

const SIGNS = { leader: '★', crashed: '✕', restarted: '↻', cut: '╱', healed: '↻', violation: '!' } as const;

function turnOf({ tick, kind, server, term, property = '' }: MarkView, t: Translate): Turn | undefined {
  if (!Object.hasOwn(SIGNS, kind)) return undefined;
  const name = kind as keyof typeof SIGNS;
  const text = calmTexts(t)(`so-far.${name}`, { s: `S${server}`, term: term ?? 0, promise: promiseName(property, t) });
  return { tick, sign: SIGNS[name], text, ...(term === undefined ? {} : { term }) };
}

customElements.define('kvraft-log-ends', KvraftLogEnds);
customElements.define('kvraft-so-far', KvraftSoFar);
