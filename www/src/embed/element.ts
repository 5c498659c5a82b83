/**
 * `<kvraft-lab>`: a figure in other people's pages. This part is small: it reserves the place, and fetches the rest
 * when the figure comes near the window or the page is idle. It never throws an error at the page around it; errors
 * are shown inside and reported by `kvraft-error`.
 */
import type { Language } from '../i18n/translate.ts';
import { shellStyles } from './element.styles.ts';
import type {
  KvraftApi,
  KvraftControls,
  KvraftErrorDetail,
  KvraftExport,
  KvraftLoading,
  KvraftOutcome,
  KvraftResult,
  KvraftState,
  KvraftTheme,
  KvraftVerdict,
} from './api.ts';
import type { Figure } from './figure.ts';
import type { FigureParts, FigurePlace } from './figure-place.ts';
import { blocks, watchBlocks } from './blocks.ts';
import { child } from './child.ts';
import { addFailureBox } from './failure-box.ts';
import { fetchContent, fetchedContent, type OtherContent } from './other-contents.ts';
import { LESSON_HEIGHT, plainHeightOf, runHeightOf } from './reserved-height.ts';
import { languageOf, schemeOf } from './host-language-and-theme.ts';
import { codeOf, say, tell, type Failure } from './failure-texts.ts';
import { whenIdle } from './idle-queue.ts';
import { roomInSlide } from './slide-room.ts';
import { Watch, type Sight } from './visibility.ts';
import { ATTRIBUTES, PROPERTIES, RUN_ATTRIBUTES, kindOf, problemText, readAttributes, type AttributeName, type FigureKind, type FigureOptions } from './attributes.ts';

/** The parts of the element: fetched on demand, or contained in one file. */
export interface Supplies extends FigureParts {
  readonly figure: () => Promise<typeof import('./figure.ts')>;
}

/** Node has no HTMLElement. There the import works, for static rendering, but the element does nothing. */
const Base = globalThis.HTMLElement ?? (class {} as typeof HTMLElement);

/** Kept, because even a repeated import takes a task, for which printing does not wait. */
let figureModule: Awaited<ReturnType<Supplies['figure']>> | undefined;

interface Deferred {
  readonly promise: Promise<void>;
  readonly resolve: () => void;
  readonly reject: (reason: unknown) => void;
}

/** Content that cannot be a fallback text: a heading, another figure, or something after a paragraph. */
const FOLLOWING = ':scope > :is(h1, h2, h3, h4, h5, h6, kvraft-lab, p:not([slot]) ~ :not([slot], script))';

const NO_METHODS = {
  plain: 'a plain figure has no run',
  lesson: 'only its reader controls a lesson',
  tests: 'only its reader controls the table of tests',
  beside: 'only its reader controls these two runs',
};

/** Session names in use, by document. */
const sessions = new WeakMap<Document, Map<string, KvraftLab>>();

export class KvraftLab extends Base implements KvraftApi {
  static readonly observedAttributes: readonly string[] = ATTRIBUTES;
  /** Must be set before the element is defined. */
  static supplies: Supplies;

  readonly #root: HTMLElement;
  readonly #mount: HTMLElement;
  readonly #wait: HTMLElement;
  readonly #caption: HTMLElement;
  /** Shown if the element contains the rest of the page by mistake. */
  readonly #rest: HTMLElement;
  readonly #watch: Watch;
  /** At most one of these two exists. */
  #figure: Figure | undefined;
  #other: OtherContent | undefined;
  #loading: Promise<void> | undefined;
  #ready = deferred();
  #options: FigureOptions | undefined;
  #failure: Failure | undefined;
  /** The number of failures in a row. */
  #failures = 0;
  /** The number of requested runs. Only the latest one is shown. */
  #asked = 0;
  #beginning: Promise<void> = Promise.resolve();
  #changes = new Set<string>();
  #complained = '';
  #language: Language = 'en';
  #session = '';

  constructor() {
    super();
    const shadow = this.attachShadow({ mode: 'open' });
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(shellStyles);
    shadow.adoptedStyleSheets = [sheet];
    this.#root = child(shadow, 'div', 'root');
    this.#root.setAttribute('part', 'figure');
    this.#root.setAttribute('role', 'group');
    this.#mount = child(this.#root, 'div', 'mount');
    this.#wait = child(this.#root, 'div', 'wait');
    this.#caption = child(shadow, 'slot', 'caption');
    this.#caption.setAttribute('name', 'caption');
    this.#caption.setAttribute('part', 'caption');
    this.#rest = child(shadow, 'slot');
    this.#rest.hidden = true;
    this.#watch = new Watch(this, (sight) => this.#see(sight));
  }

  connectedCallback(): void {
    this.#upgrade();
    this.#watch.start();
    this.#arrange();
    if (this.#currentOptions().loading === 'eager') void this.#load();
    void parsed(this.ownerDocument).then(() => this.#giveBack());
  }

  /**
   * HTML does not support `<kvraft-lab …/>`. Without an end tag the element contains the rest of the page, which would
   * disappear when a run begins.
   */
  #giveBack(): void {
    if (!this.#rest.hidden || this.nextSibling !== null || this.querySelector(FOLLOWING) === null) return;
    this.#rest.hidden = false;
    this.#arrange();
    console.warn('<kvraft-lab> has no end tag, so the rest of the page is inside of it. Write <kvraft-lab …></kvraft-lab>.');
  }

  /** Moving the element within the page disconnects it for a moment, so free its resources only if it stays out. */
  disconnectedCallback(): void {
    this.#watch.stop();
    this.#see(this.#watch.sight);
    setTimeout(() => {
      if (!this.isConnected) this.#free();
    });
  }

  attributeChangedCallback(name: string, before: string | null, after: string | null): void {
    if (before === after) return;
    if (this.#changes.size === 0) queueMicrotask(() => this.#changed());
    this.#changes.add(name);
  }

  // The attributes as properties.

  get scenario(): string {
    return this.#text('scenario');
  }
  set scenario(value: string) {
    this.#write('scenario', value);
  }
  get story(): string {
    return this.#text('story');
  }
  set story(value: string) {
    this.#write('story', value);
  }
  get logs(): string {
    return this.#text('logs');
  }
  set logs(value: string) {
    this.#write('logs', value);
  }
  get history(): string {
    return this.#text('history');
  }
  set history(value: string) {
    this.#write('history', value);
  }
  get lesson(): string {
    return this.#text('lesson');
  }
  set lesson(value: string) {
    this.#write('lesson', value);
  }
  get challenge(): string {
    return this.#text('challenge');
  }
  set challenge(value: string) {
    this.#write('challenge', value);
  }
  get beside(): string {
    return this.#text('beside');
  }
  set beside(value: string) {
    this.#write('beside', value);
  }
  get test(): string {
    return this.#text('test');
  }
  set test(value: string) {
    this.#write('test', value);
  }
  get tests(): string {
    return this.#text('tests');
  }
  set tests(value: string) {
    this.#write('tests', value);
  }
  get bugs(): string {
    return this.#text('bugs');
  }
  set bugs(value: string) {
    this.#write('bugs', value);
  }
  get plain(): boolean | 'transparent' {
    const { plain } = this.#read().options;
    return plain === 'transparent' ? plain : plain !== undefined;
  }
  set plain(value: boolean | 'transparent') {
    if (value) this.setAttribute('plain', value === true ? '' : value);
    else this.removeAttribute('plain');
  }
  get ask(): string {
    return this.#text('ask');
  }
  set ask(value: string) {
    this.#write('ask', value);
  }
  get seed(): string {
    return this.#text('seed');
  }
  set seed(value: string) {
    this.#write('seed', value);
  }
  get revision(): string {
    return this.#text('revision');
  }
  set revision(value: string) {
    this.#write('revision', value);
  }
  get servers(): number {
    return this.#currentOptions().servers;
  }
  set servers(value: number) {
    this.#write('servers', value);
  }
  get clients(): number {
    return this.#currentOptions().clients;
  }
  set clients(value: number) {
    this.#write('clients', value);
  }
  get preset(): string {
    return this.#text('preset');
  }
  set preset(value: string) {
    this.#write('preset', value);
  }
  get view(): string {
    return this.#currentOptions().view.join(' ');
  }
  set view(value: string) {
    this.#write('view', value);
  }
  get follow(): string {
    return this.#text('follow');
  }
  set follow(value: string) {
    this.#write('follow', value);
  }
  get watch(): string {
    return this.#text('watch');
  }
  set watch(value: string) {
    this.#write('watch', value);
  }
  get controls(): KvraftControls {
    return this.#currentOptions().controls;
  }
  set controls(value: KvraftControls) {
    this.#write('controls', value);
  }
  get autoplay(): boolean {
    return this.hasAttribute('autoplay');
  }
  set autoplay(value: boolean) {
    this.toggleAttribute('autoplay', value);
  }
  get speed(): string {
    return this.#text('speed');
  }
  set speed(value: string | number) {
    this.#write('speed', value);
  }
  get at(): number {
    return this.#currentOptions().at ?? 0;
  }
  set at(value: number) {
    this.#write('at', value);
  }
  get slide(): number {
    return this.#currentOptions().slide ?? 1;
  }
  set slide(value: number) {
    this.#write('slide', value);
  }
  get until(): number {
    return this.#currentOptions().until ?? 0;
  }
  set until(value: number) {
    this.#write('until', value);
  }
  get theme(): KvraftTheme {
    return this.#currentOptions().theme;
  }
  set theme(value: KvraftTheme) {
    this.#write('theme', value);
  }
  get height(): string {
    return this.#text('height');
  }
  set height(value: string | number) {
    this.#write('height', value);
  }
  get loading(): KvraftLoading {
    return this.#currentOptions().loading;
  }
  set loading(value: KvraftLoading) {
    this.#write('loading', value);
  }
  get session(): string {
    return this.#text('session');
  }
  set session(value: string) {
    this.#write('session', value);
  }
  get page(): string {
    return this.getAttribute('page') ?? KvraftLab.supplies.page ?? '';
  }
  set page(value: string) {
    this.#write('page', value);
  }

  get ready(): Promise<void> {
    return this.#ready.promise;
  }
  get time(): number {
    return this.#figure?.time ?? 0;
  }
  get playing(): boolean {
    return this.#figure?.playing ?? false;
  }
  get state(): KvraftState | undefined {
    return this.#figure?.state();
  }

  play(): Promise<void> {
    return this.#move((figure) => figure.play());
  }
  pause(): Promise<void> {
    return this.#move((figure) => figure.pause());
  }
  step(n = 1): Promise<void> {
    return this.#move((figure) => figure.step(n));
  }
  seek(time: number): Promise<void> {
    return this.#move((figure) => figure.seek(time));
  }
  reset(): Promise<void> {
    return this.#with((figure) => figure.reset());
  }
  act(action: string): Promise<KvraftOutcome> {
    return this.#move((figure) => figure.act(action));
  }
  submit(command: string): Promise<KvraftResult> {
    return this.#move((figure) => figure.submit(command));
  }
  check(): Promise<KvraftVerdict> {
    return this.#with((figure) => figure.check());
  }
  async export(kind: KvraftExport): Promise<string> {
    await this.#loaded();
    if (this.#other?.svg !== undefined && kind === 'svg') return this.#other.svg();
    return this.#with((figure) => figure.export(kind));
  }

  #text(name: AttributeName): string {
    return this.getAttribute(name) ?? '';
  }

  #write(name: AttributeName, value: string | number | null | undefined): void {
    if (value == null || value === '') this.removeAttribute(name);
    else this.setAttribute(name, String(value));
  }

  /** Properties set before the element was defined would hide the accessors of the class. */
  #upgrade(): void {
    const own = this as Record<string, unknown>;
    for (const name of PROPERTIES) {
      // The element has a method `step`.
      if (name === 'lang' || name === 'step' || !Object.hasOwn(own, name)) continue;
      const value = own[name];
      delete own[name];
      own[name] = value;
    }
  }

  #read(): ReturnType<typeof readAttributes> {
    const inline = this.querySelector(':scope > script[type="application/json"]')?.textContent;
    return readAttributes(
      (name) => this.getAttribute(name),
      inline ?? undefined,
      (text) => CSS.supports('height', text),
      this.querySelector(':scope > :is(pre:not([slot]), script[type="text/plain"])')?.textContent ?? undefined,
      blocks.get(this),
    );
  }

  #currentOptions(): FigureOptions {
    return (this.#options ??= this.#read().options);
  }

  #loaded(): Promise<void> {
    void this.#load();
    return this.#ready.promise;
  }

  async #with<T>(use: (figure: Figure) => T | Promise<T>): Promise<T> {
    await this.#loaded();
    if (this.#other !== undefined) throw new Error(NO_METHODS[this.#other.kind]);
    if (this.#figure === undefined) throw new Error('the figure was taken out of the page');
    return use(this.#figure);
  }

  #move<T>(use: (figure: Figure) => T | Promise<T>): Promise<T> {
    return this.#with((figure) => {
      figure.keepMoment();
      return use(figure);
    });
  }

  // Loads, resumes or pauses the figure when its visibility changes.

  #see({ near, seen }: Sight): void {
    this.#dress();
    if (near) this.#fitSlide();
    if (near) void this.#load();
    else if (this.#loading === undefined) this.#awaitIdle();
    if (seen) this.#figure?.resume();
    else this.#figure?.suspend();
  }

  /** Printing may start the figure at any moment, and then waits for no file. So typed text, a link or a file fetches its reader now. */
  #awaitIdle(): void {
    whenIdle(this.#loadForPrint);
    const isPlain = ['history', 'plain', 'ask'].some((name) => this.hasAttribute(name));
    const isTyped = isPlain || this.hasAttribute('logs');
    const isNamed = ['own', 'name'].includes(this.#currentOptions().source.kind);
    if (this.#text('loading') === 'lazy' || (isNamed && !isTyped)) return;
    // The figure reports a failure when it starts.
    const fetchParts = async (): Promise<void> => {
      const { fetchReader, loadAnswers } = await import('./typed-parts.ts');
      await Promise.all([isPlain || fetchReader(), isTyped && loadAnswers()]);
      if (isPlain) await fetchContent('plain');
    };
    fetchParts().catch(() => undefined);
  }

  /** A figure without a box, as in a folded section, is not printed. An explicit `lazy` still waits for the reader. */
  readonly #loadForPrint = (): void => {
    if (this.#text('loading') !== 'lazy' && this.checkVisibility?.()) void this.#load();
  };

  /** Without a `height`, the figure is no higher than the rest of its slide. */
  #fitSlide(): void {
    const { style } = this.#root;
    style.removeProperty('--room');
    const room = roomInSlide(this, this.#root);
    if (room !== undefined) style.setProperty('--room', `${room}px`);
  }

  /** Adopts the language and the colour scheme of the surrounding page. */
  #dress(): void {
    if (!this.isConnected) return;
    const language = languageOf(this);
    const scheme = schemeOf(this, this.#currentOptions().theme);
    const changed = language !== this.#language || scheme !== this.#root.dataset['scheme'];
    this.#language = language;
    this.#root.dataset['scheme'] = scheme;
    if (!changed) return;
    this.#arrange();
    this.#figure?.show(this.#currentOptions(), language, scheme);
    this.#showWithoutRun();
  }

  #showWithoutRun(): void {
    if (this.#other === undefined) return;
    const { options, problems } = this.#read();
    this.#other.show(options, this.#language, schemeOf(this, options.theme), problems);
  }

  /** Reserves the figure's height, and shows a message as long as nothing runs. */
  #arrange(): void {
    const options = this.#currentOptions();
    const { height, plain, history, lesson, tests, beside, ask } = options;
    const { style } = this.#root;
    if (height === undefined) style.removeProperty('--height');
    else style.setProperty('--height', height);
    const plainHeight = plain && plainHeightOf(history === undefined ? 'log' : 'history', history ?? this.logs, ask.length);
    for (const width of ['narrow', 'wide'] as const) {
      style.setProperty(`--${width}`, `${lesson || tests || beside ? LESSON_HEIGHT[width] : (plainHeight ?? runHeightOf(options, width))}px`);
    }
    this.#root.toggleAttribute('data-plain', plain !== undefined);
    const { dataset } = this.#root;
    dataset['state'] = this.#failure !== undefined ? 'failed' : (dataset['state'] ?? 'waiting');
    this.#root.lang = this.#language;
    this.#root.setAttribute('aria-label', say(this.#language, lesson ? 'figure.lesson' : tests ? 'figure.tests' : plain ? 'figure.plain' : 'figure'));
    if (dataset['state'] !== 'ready') this.#announce();
  }

  /** Shows the page's fallback content, if any, or a message about the loading or the failure. */
  #announce(): void {
    const wait = this.#wait;
    const failure = this.#failure;
    wait.replaceChildren();
    wait.setAttribute('part', failure === undefined ? 'placeholder' : 'message');
    if (failure === undefined) {
      const slot = this.#rest.hidden ? child(wait, 'slot') : wait;
      child(slot, 'p').textContent = say(this.#language, 'waiting');
      return;
    }
    const [failures, block, { problems }] = [this.#failures, blocks.get(this), this.#read()];
    addFailureBox(wait, { failure, failures, block, problems, language: this.#language, retry: () => this.#again() });
    if (this.#rest.hidden) child(wait, 'slot');
  }

  // Loading.

  #load(): Promise<void> {
    return (this.#loading ??= this.#loadNow());
  }

  async #loadNow(): Promise<void> {
    if (!CSS.supports('color', 'light-dark(#000, #fff)') || !('popover' in this)) {
      this.#fail({ code: 'too-old', message: 'The browser knows no light-dark() or no popovers', name: '' });
      return;
    }
    if (typeof WebAssembly !== 'object') {
      this.#fail({ code: 'wasm-off', message: 'WebAssembly is not defined', name: '' });
      return;
    }
    try {
      // With a script in the head, the element's content has not been parsed yet.
      await parsed(this.ownerDocument);
      this.#options = undefined;
      this.#arrange();
      const kind = this.#kind;
      if (kind === 'run') figureModule ??= await KvraftLab.supplies.figure();
      else if (fetchedContent[kind] === undefined) await fetchContent(kind);
      // If the kind has changed meanwhile, another load is under way.
      if (!this.isConnected || kind !== this.#kind) return;
      if (kind === 'run') this.#figure ??= figureModule && new figureModule.Figure(this.#place());
      else this.#other ??= fetchedContent[kind] && new fetchedContent[kind](this.#place());
    } catch (error) {
      this.#fail({ code: 'parts', message: messageOf(error), name: '' });
      return;
    }
    await this.#begin();
  }

  get #kind(): FigureKind {
    return kindOf(this.#currentOptions());
  }

  get #content(): Figure | OtherContent | undefined {
    return this.#figure ?? this.#other;
  }

  #place(): FigurePlace {
    return {
      host: this,
      root: this.#root,
      mount: this.#mount,
      caption: this.#caption,
      parts: KvraftLab.supplies,
      page: () => this.page,
      fail: (failure) => this.#fail(failure),
    };
  }

  /**
   * Starts a run with the current attributes, after the previous start has finished. Only the latest request counts.
   */
  #begin(): Promise<void> {
    const asked = ++this.#asked;
    const begin = (): Promise<void> | undefined => (asked === this.#asked ? this.#beginNow(asked) : undefined);
    this.#beginning = this.#beginning.then(begin).catch((error: unknown) => {
      this.#fail({ code: 'stopped', message: messageOf(error), name: '' });
    });
    return this.#beginning;
  }

  async #beginNow(asked: number): Promise<void> {
    const content = this.#content;
    if (content === undefined) return;
    const { options, problems } = this.#read();
    this.#options = options;
    this.#complain();
    this.#failure = undefined;
    if (!this.#claim(options.session)) {
      this.#fail({ code: 'session-taken', message: `the session name “${options.session}” is taken`, name: options.session });
      return;
    }
    const failure = await content.open(options, this.#language, schemeOf(this, options.theme), problems);
    if (asked !== this.#asked || this.#content !== content) return;
    if (failure !== undefined) {
      this.#fail({ ...failure, code: codeOf(failure.code, failure.message) });
      return;
    }
    const current = this.#currentOptions();
    const figure = this.#figure;
    if (figure !== undefined && current !== options) await this.#adapt(figure, options, current);
    this.#root.dataset['state'] = 'ready';
    this.#failures = 0;
    this.#wait.replaceChildren();
    this.#ready.resolve();
    if (figure === undefined) return this.#showWithoutRun();
    if (this.#watch.sight.seen) figure.resume();
    else figure.suspend();
    this.dispatchEvent(new CustomEvent('kvraft-ready', { detail: figure.state(), bubbles: true, composed: true }));
  }

  /** Reports invalid attributes whenever they change. */
  #complain(): void {
    const { problems } = this.#read();
    const complaint = problems.map(({ name, value }) => `${name}=${value}`).join('\n');
    if (complaint === this.#complained) return;
    this.#complained = complaint;
    for (const problem of problems) {
      const [text, message] = [problemText(problem, this.#language, Infinity), problemText(problem, 'en', Infinity)];
      this.#report({ code: 'attribute', message, text, attribute: problem.name, fatal: false });
    }
  }

  #fail(failure: Failure): void {
    this.#failure = failure;
    this.#failures += 1;
    this.#content?.clear();
    this.#root.dataset['state'] = 'failed';
    this.#arrange();
    const { code, message } = failure;
    const { headline, advice } = tell(failure, this.#language, blocks.has(this));
    this.#ready.reject(Object.assign(new Error(message), { name: 'KvraftError', code }));
    this.#report({ code, message, text: `${headline} ${advice}`, attribute: undefined, fatal: true });
  }

  #report(detail: KvraftErrorDetail): void {
    this.dispatchEvent(new CustomEvent('kvraft-error', { detail, bubbles: true, composed: true }));
  }

  /** Tries again, or starts another run. */
  #again(): void {
    this.#failure = undefined;
    this.#ready = deferred();
    this.#root.dataset['state'] = 'waiting';
    this.#arrange();
    const isLoaded = this.#kind === (this.#figure === undefined ? this.#other?.kind : 'run');
    if (isLoaded) this.#other?.clear();
    else this.#freeContent();
    this.#loading = isLoaded ? this.#begin() : undefined;
    void this.#load();
  }

  #changed(): void {
    const changes = this.#changes;
    const before = this.#options;
    this.#changes = new Set();
    this.#options = undefined;
    if (!this.isConnected) return;
    this.#dress();
    this.#arrange();
    const options = this.#currentOptions();
    if (this.#loading === undefined) {
      if (options.loading === 'eager') void this.#load();
      return;
    }
    if ([...changes].some((name) => RUN_ATTRIBUTES.includes(name)) || this.#failure !== undefined) {
      this.#again();
      return;
    }
    this.#complain();
    this.#showWithoutRun();
    // A run that is still starting gets the new options when it is ready.
    if (this.#figure !== undefined && before !== undefined && this.#root.dataset['state'] === 'ready') {
      void this.#adapt(this.#figure, before, options);
    }
  }

  /** Applies new options to the same run. */
  async #adapt(figure: Figure, before: FigureOptions, options: FigureOptions): Promise<void> {
    figure.complain(this.#read().problems);
    figure.show(options, this.#language, schemeOf(this, options.theme));
    if (options.speed !== before.speed) figure.setSpeed(options.speed);
    if (options.watch !== before.watch) figure.chooseKey();
    if (options.until !== before.until) figure.setUntil(options.until);
    if (options.at !== before.at) figure.keepMoment();
    if (options.at !== before.at) await figure.seek(options.at ?? 0);
    if (options.slide !== before.slide) figure.goToSlide(options.slide ?? 1);
    if (JSON.stringify(options.follow) !== JSON.stringify(before.follow)) await figure.follow(options.follow);
  }

  /** Reserves a session name; returns false if another figure uses it. */
  #claim(name: string): boolean {
    const taken = sessions.get(this.ownerDocument) ?? new Map<string, KvraftLab>();
    sessions.set(this.ownerDocument, taken);
    if (taken.get(this.#session) === this) taken.delete(this.#session);
    this.#session = name;
    if (name === '') return true;
    const owner = taken.get(name);
    if (owner !== undefined && owner !== this && owner.isConnected) return false;
    taken.set(name, this);
    return true;
  }

  /** Frees the run after the element was removed; if it returns, it starts again. */
  #free(): void {
    this.#asked += 1;
    if (sessions.get(this.ownerDocument)?.get(this.#session) === this) {
      sessions.get(this.ownerDocument)?.delete(this.#session);
    }
    this.#freeContent();
    this.#loading = undefined;
    this.#failure = undefined;
    this.#complained = '';
    this.#root.dataset['state'] = 'waiting';
    this.#ready = deferred();
  }

  #freeContent(): void {
    this.#content?.free();
    this.#figure = undefined;
    this.#other = undefined;
  }
}

/** Defines the element, unless another script has already done so. */
export function define(supplies: Supplies): void {
  if (globalThis.customElements === undefined || customElements.get('kvraft-lab') !== undefined) return;
  KvraftLab.supplies = supplies;
  customElements.define('kvraft-lab', KvraftLab);
  watchBlocks(document);
}

function deferred(): Deferred {
  let resolve = (): void => {};
  let reject = (_reason: unknown): void => {};
  const promise = new Promise<void>((yes, no) => {
    resolve = yes;
    reject = no;
  });
  // An event reports the failure, so a page that does not use the promise should not get an unhandled rejection.
  promise.catch(() => {});
  return { promise, resolve, reject };
}

function parsed(page: Document): Promise<void> {
  if (page.readyState !== 'loading') return Promise.resolve();
  return new Promise((resolve) => page.addEventListener('DOMContentLoaded', () => resolve(), { once: true }));
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
