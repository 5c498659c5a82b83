/** The judges: the properties that they check at every step, and the hash of the trace. */
import { html, nothing, svg, type TemplateResult } from 'lit';
import { breachText, LIVENESS, namedIn } from '../narration/violation-text.ts';
import type { ExpectationView, JudgeView, Trouble, ViolationView } from '../engine/engine.ts';
import { errorText, grouped, isTextKey, timeText } from '../i18n/translate.ts';
import type { Expectation } from '../narration/condition-text.ts';
import { Translated } from '../ui/translated.ts';
import { judgesStyles } from './judges.styles.ts';
import { sayIn } from '../narration/figure-texts.ts';
import { shared } from '../ui/shared.styles.ts';

const TICK = svg`<path d="M3 8.5L6.5 12L13 4.5" fill="none" stroke="currentColor" stroke-width="2.2" stroke-linecap="round" stroke-linejoin="round"></path>`;
const OPEN = svg`<circle cx="8" cy="8" r="4" fill="none" stroke="currentColor" stroke-width="1.6"></circle>`;
const BROKEN = svg`<path d="M4 4L12 12M12 4L4 12" fill="none" stroke="currentColor" stroke-width="2.6" stroke-linecap="round"></path>`;

/** The judges in groups by what they check, in this order. An unknown judge belongs to the servers' group. */
const GROUPS = [
  {
    id: 'raft',
    judges: [
      'election-safety',
      'leader-append-only',
      'log-matching',
      'leader-completeness',
      'state-machine-safety',
    ],
  },
  { id: 'clients', judges: ['linearizability', 'exactly-once', 'fresh-reads', 'session-table'] },
  { id: 'servers', judges: [] },
  {
    id: 'progress',
    judges: LIVENESS,
  },
] as const;
type Group = (typeof GROUPS)[number]['id'];

/** The actions offered for a violation. */
export interface JudgeActions {
  readonly go: (found: ViolationView) => void;
  readonly shrink: () => void;
  readonly share: () => void;
}

const GROUP_OF = new Map<string, Group>(GROUPS.flatMap(({ id, judges }) => judges.map((judge) => [judge, id] as const)));

/** The group of a judge. */
export function groupOf(judge: string): Group {
  return GROUP_OF.get(judge) ?? 'servers';
}

/** The texts that say why a violation matters; fetched with the first violation. */
let stakes: typeof import('../narration/why-it-matters.ts') | undefined;
/** The texts of expectations; fetched with the first one. */
let conditions: typeof import('../narration/condition-text.ts') | undefined;

export class KvraftJudges extends Translated {
  static override properties = {
    judges: { attribute: false },
    violations: { attribute: false },
    hash: { attribute: false },
    expect: { attribute: false },
    verdicts: { attribute: false },
    troubles: { attribute: false },
    hasGivenLogs: { attribute: false },
    act: { attribute: false },
    open: { state: true },
  };
  static override styles = [shared, judgesStyles];

  declare judges: readonly JudgeView[];
  declare violations: readonly ViolationView[];
  declare hash: string;
  /** The scenario's expectations, their current verdicts, and the actions that failed. */
  declare expect: readonly Expectation[];
  declare verdicts: readonly ExpectationView[];
  declare troubles: readonly Trouble[];
  declare hasGivenLogs: boolean | undefined;
  declare act: JudgeActions;
  /** The judge whose description is open. */
  declare open: string | undefined;

  constructor() {
    super();
    this.judges = [];
    this.violations = [];
    this.hash = '';
    this.expect = [];
    this.verdicts = [];
    this.troubles = [];
  }

  protected override willUpdate(): void {
    // With violations or expectations, the panel gets more room on a phone.
    this.toggleAttribute('telling', 0 < this.violations.length + this.expect.length);
    if (stakes === undefined && 0 < this.violations.length) {
      void import('../narration/why-it-matters.ts').then((there) => this.#have(() => (stakes = there)), () => undefined);
    }
    if (conditions === undefined && 0 < this.expect.length) {
      void import('../narration/condition-text.ts').then((there) => this.#have(() => (conditions = there)), () => undefined);
    }
  }

  #have(take: () => void): void {
    take();
    this.requestUpdate();
  }

  override render(): TemplateResult {
    const { t } = this;
    // Show nothing before the core is loaded, because it would move afterwards.
    if (this.judges.length === 0) return html`<div data-testid="judges"></div>`;
    return html`
      ${this.#finding()}
      ${this.hasGivenLogs && this.violations.length === 0 ? html`<p class="muted">${sayIn(t)('no-proof')}</p>` : nothing}
      <div data-testid="judges">${GROUPS.map(({ id }) => this.#group(id))}</div>
      ${this.#meaning()}
      ${this.#expectations()}
      <p class="hash">
        <span class="muted">${t('judges.hash')}</span>
        <span class="mono" data-testid="hash">${this.hash}</span>
        <small>${t('judges.hash.note')}</small>
      </p>
    `;
  }

  /** The first violation, of the open judge or of all: what, where, why it matters, and what to do. */
  #finding(): TemplateResult | typeof nothing {
    const { t, violations, act } = this;
    const found = violations.find(({ judge }) => judge === this.open) ?? violations[0];
    if (found === undefined) return nothing;
    const count = this.judges.find(({ id }) => id === found.judge)?.violations ?? 1;
    return html`<section class="finding" data-testid="finding" aria-label=${this.#name(found.judge)}>
      <h3>${this.#name(found.judge)}</h3>
      <p class="violation" data-testid="violation" role="alert">${breachText(found, t)}</p>
      <div class="deeds">
        <button data-testid="finding-go" @click=${() => act.go(found)}>${t('judges.go')}</button>
        <button data-testid="finding-shrink" @click=${act.shrink}>${t('judges.shrink')}</button>
        <button data-testid="finding-share" @click=${act.share}>${t('judges.share')}</button>
      </div>
      <dl>
        <div>
          <dt>${t('judges.where')}</dt>
          <dd>${[timeText(found.tick), ...namedIn(found)].join(' · ')}</dd>
        </div>
        <div>
          <dt>${t('judges.why')}</dt>
          <dd>${stakes?.stakesText(found.judge, t)}</dd>
        </div>
      </dl>
      ${count < 2 ? nothing : html`<small>${t('judges.more', { count: grouped(count) })}</small>`}
    </section>`;
  }

  #name(id: string): string {
    const key = `judge.${id}`;
    return isTextKey(key) ? this.t(key) : id;
  }

  #expectations(): TemplateResult | typeof nothing {
    const { t, expect, troubles } = this;
    if (expect.length === 0 && troubles.length === 0) return nothing;
    return html`<section>
      <h3 class="heading">${t('expect.label')}</h3>
      <ul class="expect" data-testid="expectations">
        ${expect.map((each, i) => {
          const verdict = this.verdicts[i];
          const state = verdict?.verdict ?? 'open';
          const decided =
            verdict?.decided === undefined
              ? t('expect.open')
              : t(state === 'met' ? 'expect.met' : 'expect.failed', {
                  time: timeText(verdict.decided),
                });
          return html`<li data-verdict=${state}>
            <svg viewBox="0 0 16 16" aria-hidden="true">
              ${state === 'met' ? TICK : state === 'failed' ? BROKEN : OPEN}
            </svg>
            <span>${conditions?.expectationText(each, t)} <small>${decided}</small></span>
          </li>`;
        })}
        ${troubles.map(
          ({ tick, place, why }) =>
            html`<li data-verdict="trouble">
              <svg viewBox="0 0 16 16" aria-hidden="true">${OPEN}</svg>
              <span>${t('expect.trouble', { time: timeText(tick), place })} ${errorText(why, this.language)}</span>
            </li>`,
        )}
      </ul>
    </section>`;
  }

  /** The groups of Raft and of the clients are always open, the others once they have a violation. */
  #group(id: Group): TemplateResult {
    const judges = this.judges.filter((judge) => groupOf(judge.id) === id);
    const broken = judges.filter((judge) => 0 < judge.violations).length;
    const open = id === 'raft' || id === 'clients' || 0 < broken;
    const count =
      broken === 0
        ? this.t('judges.hold', { count: judges.length })
        : this.t('judges.fail', { count: broken, all: judges.length });
    return html`<details ?open=${open} data-group=${id}>
      <summary>
        <span class="heading">${this.t(`judges.group.${id}`)}</span>
        <small class=${0 < broken ? 'broken' : ''}>${count}</small>
      </summary>
      <ul>
        ${judges.map((judge) => this.#judge(judge))}
      </ul>
    </details>`;
  }

  #judge(judge: JudgeView): TemplateResult {
    const { t } = this;
    const name = this.#name(judge.id);
    const broken = 0 < judge.violations;
    const checks = t('judges.checks', { count: grouped(judge.checks) });
    const open = this.open === judge.id;
    return html`<li class=${broken ? 'broken' : ''} data-judge=${judge.id} data-broken=${broken}>
      <button
        class="plain"
        title=${`${this.#note(judge.id)} ${checks}`}
        aria-expanded=${open}
        aria-controls="meaning"
        @click=${() => (this.open = open ? undefined : judge.id)}
      >
        <svg viewBox="0 0 16 16" aria-hidden="true">${broken ? BROKEN : TICK}</svg>
        <span>${name}</span>
        <small class="checks" aria-hidden="true">${compact(judge.checks)}</small>
        ${broken ? html`<span class="hidden-text">${t('judges.broken')}</span>` : nothing}
      </button>
    </li>`;
  }

  #note(id: string): string {
    const key = `judge.${id}.note`;
    return isTextKey(key) ? this.t(key) : '';
  }

  /** The description of the open judge, and the number of its checks. */
  #meaning(): TemplateResult {
    const judge = this.judges.find((each) => each.id === this.open);
    return html`<p
      id="meaning"
      class="meaning"
      data-testid="meaning"
      ?hidden=${judge === undefined}
    >
      ${
        judge === undefined
          ? nothing
          : html`${this.#note(judge.id)}
              <small>${this.t('judges.checks', { count: grouped(judge.checks) })}</small>`
      }
    </p>`;
  }
}

/** A growing count with two significant digits, so that it does not flicker. */
function compact(count: number): string {
  if (count < 100) return String(count);
  const units = ['', 'k', 'M', 'G'];
  const power = Math.min(units.length - 1, Math.floor((String(count).length - 1) / 3));
  return `${Number((count / 1000 ** power).toPrecision(2))}${units[power]}`;
}

customElements.define('kvraft-judges', KvraftJudges);
