/**
 * The sheet that explores seeds: starts, counts, stops, opens findings and shrinks them. Fetched when it first opens.
 */
import { css, html, nothing, type TemplateResult } from 'lit';
import { compileTools } from '../engine/tools-module.ts';
import { texts } from '../i18n/texts.ts';
import { breachText } from '../narration/violation-text.ts';
import { loadCore, loadTools, type EngineReader, type FindingView } from '../engine/engine.ts';
import { toLabError, type LabError } from '../engine/errors.ts';
import { parseSeed } from '../player/numbers.ts';
import { writeLink } from '../simulation/run-link.ts';
import { bugName, fetchExhibits, type Exhibit } from '../simulation/bug-catalog.ts';
import { Shrinks, type Shrink, type ShownRun } from './explore-shrinks.ts';
import { withFindingIn, withViolationIn } from './explore-story.ts';
import { Explorer, LATEST, numberOf, pageThread, versionOf, worker } from './explore-workers.ts';
import { errorText, grouped, isTextKey, timeText, type Say } from '../i18n/translate.ts';
import { explore } from '../i18n/en/explore.ts';
import { explore as chinese } from '../i18n/zh-cn/explore.ts';
import { isCommand } from '../ui/command-key.ts';
import { Sheet } from '../ui/sheet.ts';

export interface ExploreActions {
  /** Opens a link or a scenario file. Resolves to the error, or to undefined. */
  readonly openText: (text: string, name: string) => Promise<LabError | undefined>;
  /** Plays the run that was opened, unless the reader should start it. */
  readonly play: () => void;
  /** The run on the screen. */
  readonly run: () => Omit<ShownRun, 'violation'> & { readonly engine: EngineReader | undefined };
}

const sayIn = texts(explore, chinese);
const isOwn = (key: string): key is keyof typeof explore => Object.hasOwn(explore, key);

/** Whether the checkers report this kind of finding. Any other finding is a caption in the run of its seed. */
const isViolation = (kind: string): boolean => isTextKey(`judge.${kind}`);

/** Opens a violation this many virtual ms earlier, so that the reader sees it happen. */
const BEFORE = 300;
/** The interval between two sentences for screen readers, in ms. */
const SPOKEN_EVERY = 10_000;

const HIRES = [worker(compileTools), pageThread(loadTools)] as const;

export class KvraftExplorer extends Sheet {
  static override styles = [
    ...Sheet.styles,
    css`
      .counts {
        display: grid;
        grid-template-columns: repeat(3, minmax(0, 1fr));
        gap: var(--gap-2);
        width: 100%;
      }
      .counts dd {
        color: var(--ink);
        font-size: var(--size-3);
        font-weight: 600;
      }
      .counts dt {
        color: var(--muted);
        font-size: var(--size-1);
        font-weight: 400;
      }
      .counts div {
        padding: 0;
      }
      .finding {
        margin-top: var(--gap-2);
        padding-top: var(--gap-2);
        border-top: 1px solid var(--line);
      }
      .finding .row {
        margin-top: var(--gap-1);
      }
      .bugs {
        margin-top: var(--gap-2);
      }
      .shrink {
        width: 100%;
      }
      .finding .shrink {
        margin-top: var(--gap-1);
      }
      .row > label {
        flex: none;
      }
    `,
  ];
  static override properties = {
    act: { attribute: false },
    bugs: { attribute: false, hasChanged: (now: unknown, before: unknown) => String(now) !== String(before) },
    inLesson: { attribute: false },
    identity: { attribute: false },
    trouble: { state: true },
    exhibits: { state: true },
  };

  declare act: ExploreActions;
  /** The bugs that are switched on in the run. */
  declare bugs: readonly string[];
  /** A lesson's bugs and violations are not the reader's, and may be the answer to its question. */
  declare inLesson: boolean;
  /** That of the run, so that the open sheet follows another run. */
  declare identity: unknown;
  declare trouble: string;
  declare exhibits: ReadonlyMap<string, Exhibit>;

  /** The search of each set of bugs. Only that of the present set runs, and is shown. */
  readonly #explorers = new Map<string, Explorer>();
  readonly #shrinks = new Shrinks(...HIRES);
  #spoken = 0;
  #status = '';

  constructor() {
    super();
    this.trouble = '';
    this.exhibits = new Map();
    this.#shrinks.onchange = () => this.requestUpdate();
  }

  /** The current session may have a violation since the sheet was last open. */
  protected override opened(): void {
    this.requestUpdate();
  }

  /** Shrinks the current session, if it has a violation and no result yet. */
  shrinkSession(): void {
    const { engine } = this.act.run();
    const shown = this.#shown();
    const known = this.#shrinks.of(shown) ?? this.#shrinks.behind(shown);
    if (engine === undefined || shown.violation === undefined || known?.isRunning || known?.best?.view.done) return;
    this.trouble = '';
    this.#shrinks.start(shown, engine.export());
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#explorer.stop();
    this.#shrinks.stop();
  }

  protected override willUpdate(): void {
    const present = this.#explorer;
    for (const other of this.#explorers.values()) if (other !== present) other.stop();
  }

  /** The bugs of the search. They are sorted, because a run that is opened has them in the catalogue's order. */
  get #bugs(): readonly string[] {
    return this.inLesson ? [] : [...new Set(this.bugs)].sort();
  }

  get #explorer(): Explorer {
    const bugs = this.#bugs;
    let explorer = this.#explorers.get(bugs.join());
    if (explorer === undefined) {
      explorer = new Explorer(bugs, ...HIRES);
      explorer.onchange = () => this.requestUpdate();
      this.#explorers.set(bugs.join(), explorer);
      if (0 < bugs.length) void fetchExhibits().then((exhibits) => (this.exhibits = exhibits));
    }
    return explorer;
  }

  #shown(): ShownRun {
    const { identity, branch, engine } = this.act.run();
    const first = this.inLesson ? undefined : engine?.violations()[0];
    return { identity, branch, violation: first && `${first.tick} ${first.text}` };
  }

  get #say(): Say<typeof explore> {
    return sayIn(this.t);
  }

  override render(): TemplateResult {
    const { totals } = this.#explorer;
    return html`
      <h2>${this.#say('explore.title')}</h2>
      <p class="muted">${this.#say('explore.note')}</p>
      <p class="bugs" data-testid="explore-bugs">${this.#aboutBugs()}</p>
      <div class="row">
        <label for="first">${this.#say('explore.first')}</label>
        <input
          id="first"
          inputmode="numeric"
          autocomplete="off"
          spellcheck="false"
          data-testid="explore-first"
          placeholder=${this.#say('explore.first.any')}
          ?disabled=${totals.running}
          @keydown=${(event: KeyboardEvent) => event.key === 'Enter' && isCommand(event, { allowsCtrl: true }) && this.#start()}
        />
        <button class="primary" data-testid="explore-toggle" @click=${this.#toggle}>
          ${this.#say(totals.running ? 'explore.stop' : 'explore.start')}
        </button>
      </div>
      ${totals.running || totals.seeds > 0 || totals.trouble !== '' ? this.#counts() : nothing}
      ${this.#currentRun()}
      <section>
        <div class="row">
          <label for="any">${this.#say('explore.any')}</label>
          <input
            id="any"
            placeholder=${`${LATEST}42`}
            autocapitalize="off"
            autocomplete="off"
            spellcheck="false"
            data-testid="explore-any"
            @keydown=${(event: KeyboardEvent) => event.key === 'Enter' && isCommand(event, { allowsCtrl: true }) && this.#openAny()}
          />
          <button data-testid="explore-open" @click=${this.#openAny}>${this.#say('explore.any.go')}</button>
        </div>
        <div role="alert" data-testid="explore-trouble">
          ${this.trouble === '' ? nothing : html`<p>${this.trouble}</p>`}
        </div>
      </section>
      ${totals.findings.map((finding) => this.#finding(finding))}
      <div class="hidden-text" role="status">${this.#spokenStatus()}</div>
    `;
  }

  #aboutBugs(): string {
    if (this.inLesson) return this.#say('explore.lesson');
    if (this.#bugs.length === 0) return this.#say('explore.correct');
    const names = this.#bugs.map((bug) => `“${bugName(bug, this.exhibits, this.language)}”`);
    return this.#say('explore.bugs', { count: names.length, names: new Intl.ListFormat(this.language).format(names) });
  }

  #counts(): TemplateResult {
    const { seeds, rate, ticks, events, failed, findings, deaths, trouble, ...how } =
      this.#explorer.totals;
    const hours = ticks / 3_600_000;
    const count = (key: 'seeds' | 'rate' | 'hours' | 'events' | 'findings', value: string) =>
      html`<div>
        <dt>${this.#say(`explore.${key}`)}</dt>
        <dd data-testid=${`explore-${key}`}>${value}</dd>
      </div>`;
    return html`<section>
      <dl class="counts">
        ${count('seeds', grouped(seeds))} ${count('rate', grouped(rate))}
        ${count('hours', hours < 100 ? hours.toFixed(1) : grouped(hours))}
        ${count('events', grouped(events))} ${count('findings', grouped(failed))}
      </dl>
      <p class="muted">
        ${
          how.running && how.alone
            ? this.#say('explore.alone')
            : how.running
              ? this.#say('explore.running', { workers: how.workers })
              : findings.length === 0 && trouble === ''
                ? this.#say('explore.none')
                : nothing
        }
        ${findings.length < failed ? this.#say('explore.listed', { count: findings.length }) : nothing}
        ${deaths === 0 ? nothing : this.#say('explore.deaths', { count: deaths })}
      </p>
      ${trouble === '' ? nothing : html`<p role="alert">${this.#say('explore.gave-up', { detail: trouble })}</p>`}
    </section>`;
  }

  #spokenStatus(): string {
    const { seeds, failed, running } = this.#explorer.totals;
    const now = performance.now();
    if (seeds === 0) this.#status = '';
    else if (!running || this.#status === '' || SPOKEN_EVERY <= now - this.#spoken) {
      this.#spoken = now;
      const facts = { count: Number(seeds), seeds: grouped(seeds), findings: failed };
      this.#status = this.#say('explore.status', facts);
    }
    return this.#status;
  }

  #finding({ seed, kind, at, sentence, code, facts }: FindingView): TemplateResult {
    const { t } = this;
    const told = breachText({ text: sentence, code, facts }, t);
    const judge = `judge.${kind}`;
    const other = `finding.${kind}`;
    const name = isTextKey(judge) ? t(judge) : isOwn(other) ? this.#say(other) : kind;
    const bugs = this.#bugs;
    const source = [seed, ...bugs].join(' ');
    const shrunk = this.#shrinks.of(source);
    const shrink = (): void => {
      this.trouble = '';
      this.#shrinks.start(source, { seed, bugs });
    };
    return html`<div class="finding" data-finding=${seed}>
      <strong>${name}</strong>
      <span class="muted">${this.#say('explore.seed', { seed })}, ${this.#say('explore.at', { time: timeText(at) })}</span>
      <p lang=${told === sentence ? 'en' : nothing}>${told}</p>
      <div class="row">
        <button
          aria-label=${`${this.#say('explore.open')}: ${seed}`}
          @click=${() => void this.#open(seed)}
        >
          ${this.#say('explore.open')}
        </button>
        ${
          kind !== 'panic' && shrunk === undefined
            ? html`<button aria-label=${`${this.#say('explore.shrink')}: ${seed}`} @click=${shrink}>
                ${this.#say('explore.shrink')}
              </button>`
            : nothing
        }
      </div>
      ${shrunk === undefined ? nothing : this.#shrinking(shrunk, true)}
    </div>`;
  }

  #currentRun(): TemplateResult | typeof nothing {
    const shown = this.#shown();
    const own = this.#shrinks.of(shown);
    const behind = this.#shrinks.behind(shown);
    const shrink = own ?? behind;
    if (shrink === undefined && shown.violation === undefined) return nothing;
    const isOffered = shown.violation !== undefined && own === undefined && behind?.best?.view.done !== true;
    return html`<section data-testid="explore-current">
      <p>${this.#say(shrink === undefined || shrink === own ? 'explore.current' : 'explore.current.shrunk')}</p>
      ${shrink === undefined ? nothing : this.#shrinking(shrink, shrink === own)}
      ${isOffered ? html`<button data-testid="shrink" @click=${this.shrinkSession}>${this.#say('explore.shrink')}</button>` : nothing}
    </section>`;
  }

  /** The progress or the result of a shrink. It has no buttons if its result is on the screen. */
  #shrinking(shrink: Shrink, hasButtons: boolean): TemplateResult {
    const { best, trouble, isRunning } = shrink;
    const play = async (story: string): Promise<LabError | undefined> => {
      const finding = shrink.best?.view.finding;
      const file = finding ? withFindingIn(this.t, story, finding) : withViolationIn(this.t, story, await loadCore());
      return this.act.openText(file, this.#say('explore.shrink'));
    };
    const open = async (story: string): Promise<ShownRun | undefined> =>
      (await this.#opens(() => play(story))) ? this.#shown() : undefined;
    return html`<div class="shrink">
      <div role="status" data-testid="shrinking">
        ${
          best === undefined
            ? nothing
            : html`<p>
                ${this.#say('explore.shrinking', {
                  count: best.view.trials,
                  trials: grouped(best.view.trials),
                  actions: best.view.actions,
                  servers: best.view.servers,
                })}
                ${best.view.done ? html`<br />${this.#say('explore.shrunk')}` : nothing}
              </p>`
        }
        ${trouble === undefined ? nothing : html`<p>${this.#say('explore.failed', { detail: trouble })}</p>`}
      </div>
      ${
        hasButtons
          ? html`<div class="row">
              ${
                best === undefined
                  ? nothing
                  : html`<button class="primary" data-testid="shrunk-open" @click=${() => void this.#shrinks.open(shrink, open)}>
                      ${this.#say('explore.story')}
                    </button>`
              }
              <button @click=${() => this.#shrinks.forget(shrink)}>
                ${isRunning ? this.#say('explore.cancel') : this.t('notice.close')}
              </button>
            </div>`
          : nothing
      }
    </div>`;
  }

  readonly #toggle = (): void => {
    if (this.#explorer.totals.running) this.#explorer.stop();
    else this.#start();
  };

  #start(): void {
    const typed = this.#typed('#first');
    if (typed === '') this.#explorer.start();
    else if (typed !== undefined) this.#explorer.start(numberOf(typed), versionOf(typed) || LATEST);
  }

  readonly #openAny = (): void => {
    const seed = this.#typed('#any');
    if (seed === '') this.renderRoot.querySelector<HTMLInputElement>('#any')?.focus();
    else if (seed !== undefined) void this.#open(seed);
  };

  /** The seed in a field; undefined if the field is empty or invalid, which is reported. */
  #typed(field: string): string | undefined {
    const text = this.renderRoot.querySelector<HTMLInputElement>(field)?.value.trim() ?? '';
    const version = versionOf(text.toLowerCase());
    const number = text === '' ? '' : parseSeed(text.slice(version.length));
    const seed = number === undefined ? undefined : version + number;
    this.trouble = seed === undefined ? this.#say('explore.bad-seed') : '';
    return seed;
  }

  /** Opens the run of a seed: at its finding, if it has one. */
  async #open(seed: string): Promise<void> {
    const bugs = this.#bugs;
    let plays = true;
    const open = async (): Promise<LabError | undefined> => {
      const [core, tools] = await Promise.all([loadCore(), loadTools()]);
      const link = tools.linkOfSeed(seed, bugs);
      const listed = this.#explorer.totals.findings.find((each) => each.seed === seed);
      const finding = listed ?? tools.explore(seed, 1, 0, bugs).findings[0];
      if (finding !== undefined && !isViolation(finding.kind)) {
        plays = false;
        return this.act.openText(withFindingIn(this.t, core.scriptOf(link), finding), seed);
      }
      const at = finding === undefined || finding.at <= BEFORE ? undefined : finding.at - BEFORE;
      return this.act.openText(`#r=${writeLink(link, { at })}`, seed);
    };
    if ((await this.#opens(open)) && plays) this.act.play();
  }

  /** Whether a run has opened. The sheet then closes, and otherwise shows the error. */
  async #opens(open: () => Promise<LabError | undefined>): Promise<boolean> {
    const error = await open().catch(toLabError);
    this.trouble = error === undefined ? '' : errorText(error, this.language);
    if (error === undefined) this.close();
    return error === undefined;
  }
}

customElements.define('kvraft-explorer', KvraftExplorer);
