/** A screen in place of the simulator, in an entry of its own in the browser's history. What it covers stays as it is. */
import { css, html, type ReactiveController, type TemplateResult } from 'lit';

import type { SimulatedRun } from '../simulation/simulated-run.ts';
import { changeEntry, coverIn, type Cover } from '../ui/room-address.ts';
import { languageButton, type HeaderActions } from './header.ts';
import type { PageState } from './page-state.ts';

/**
 * The state of such an entry is this text and the number of steps back to what it covers. As with every text as a state,
 * the tab's last run lies below it.
 */
const ENTRY = 'history ';

const stepsBack = (): number =>
  typeof history.state === 'string' && history.state.startsWith(ENTRY) ? Number(history.state.slice(ENTRY.length)) : 0;

/** What the screen changes below itself, and gives back to the same run. */
interface Covered extends Pick<PageState, 'selection'> {
  readonly engine: unknown;
  readonly scroll: number;
  plays: boolean;
}

export interface CoverContent {
  readonly kind: Cover;
  /** Shows what a fragment of this kind names. */
  readonly follow: (hash: string) => void;
  /** The screen is no longer shown. */
  readonly hide?: () => void;
}

const styles = css`
  :host([cover]) > main {
    display: none;
  }
  .bar > .history-back svg {
    fill: none;
    stroke: currentColor;
    stroke-width: 1.75;
  }
  .history-back ~ h1 {
    flex: 1;
  }
`;

export class CoveringScreen implements ReactiveController {
  readonly #page: PageState;
  readonly #run: SimulatedRun;
  readonly #uncover: () => void;
  readonly #content: CoverContent;
  #isShown = false;
  /** Undefined until the page's first run has begun. */
  #covered: Covered | undefined;
  #hasStarted = false;

  /** `uncover` hides what would be above this screen, and leaves its entry in the history. */
  constructor(page: PageState, run: SimulatedRun, uncover: () => void, content: CoverContent) {
    [this.#page, this.#run, this.#uncover, this.#content] = [page, run, uncover, content];
    if (styles.styleSheet !== undefined) page.shadowRoot?.adoptedStyleSheets.push(styles.styleSheet);
    void page.ready.then(() => {
      this.#hasStarted = true;
      page.requestUpdate();
    });
    page.addController(this);
  }

  hostConnected(): void {
    addEventListener('popstate', this.#onMove);
    addEventListener('hashchange', this.follow);
  }

  hostDisconnected(): void {
    removeEventListener('popstate', this.#onMove);
    removeEventListener('hashchange', this.follow);
  }

  /** Shows the screen at this fragment, in a new entry unless it `replaces` the present one. */
  open(hash: string, replaces: boolean): void {
    this.#uncover();
    const before = this.#isShown ? stepsBack() : 0;
    changeEntry(replaces ? 'replaceState' : 'pushState', ENTRY + (before + (replaces ? 0 : 1)), hash);
    this.#show();
  }

  /** Goes on to the simulator in a new entry. */
  leave(): void {
    if (!this.#isShown) return;
    changeEntry('pushState', null, '');
    this.#hide();
  }

  /** An entry without a state has a URL that was just typed. The page reads it at `hashchange`, and must not update before. */
  readonly #onMove = (): void => {
    if (history.state !== null) this.follow();
  };

  /** Shows or hides the screen, as the URL says. */
  readonly follow = (): void => {
    const { hash } = location;
    if (coverIn(hash) !== this.#content.kind) return this.#return();
    if (typeof history.state !== 'string') {
      // The URL was typed or received, so no entry for the way back is before it.
      changeEntry('replaceState', history.state, '');
      changeEntry('pushState', `${ENTRY}1`, hash);
    }
    this.#content.follow(hash);
    this.#show();
  };

  #show(): void {
    this.#isShown = true;
    this.#cover();
    this.#page.cover = this.#content.kind;
    this.#page.requestUpdate();
  }

  #hide(): void {
    [this.#isShown, this.#covered] = [false, undefined];
    this.#content.hide?.();
    if (this.#page.cover === this.#content.kind) this.#page.cover = undefined;
  }

  #cover(): void {
    if (!this.#hasStarted) return;
    const { engine, playback } = this.#run;
    this.#covered ??= { engine, selection: this.#page.selection, scroll: scrollY, plays: false };
    this.#covered.plays ||= playback.playing;
    if (playback.playing) playback.pause();
  }

  #return(): void {
    const [page, covered] = [this.#page, this.#covered];
    this.#hide();
    if (covered === undefined || page.own) return;
    // By then the page has begun to open the run of another entry, if there is one.
    setTimeout(() => {
      if (page.cover !== undefined || covered.engine !== this.#run.engine) return;
      page.selection = covered.selection;
      if (covered.plays) this.#run.playback.play();
      scrollTo(0, covered.scroll);
    });
  }

  readonly #back = (): void => {
    if (stepsBack() === 0) this.#return();
    else history.go(-stepsBack());
  };

  /** The room, another screen, and a run that is opened from this screen, are to be seen. */
  hostUpdate(): void {
    if (!this.#isShown) return;
    if (this.#page.own || this.#page.cover !== this.#content.kind) this.#hide();
    else if (this.#covered !== undefined && this.#covered.engine !== this.#run.engine) this.leave();
    else this.#cover();
  }

  /** The page's header. `middle` begins with its heading. */
  bar(back: string, middle: TemplateResult, act: HeaderActions): TemplateResult {
    const { t } = this.#run;
    return html`<header class="bar of-steps">
      <button class="plain history-back" data-testid="history-back" @click=${this.#back}>
        <svg viewBox="0 0 16 16" aria-hidden="true"><path d="M10 3L5 8l5 5"></path></svg>${back}
      </button>
      <button class="plain" popovertarget="learn">${t('learn.label')}</button>
      ${middle} ${languageButton(act, t)}
    </header>`;
  }
}
