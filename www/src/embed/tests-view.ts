/** The table of the lab's tests, or one of its runs, in the frame of a figure. It renders into the element's shadow root. */
import { ContextProvider } from '@lit/context';
import { css, html, LitElement, nothing, type TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';

import type { Course, LabResult } from '../engine/course.ts';
import { withBugs } from '../engine/settings.ts';
import type { Translate } from '../i18n/translate.ts';
import { fragmentOf, type ReadChoice } from '../lab-tests/choice.ts';
import { complaintStyles } from '../lab-tests/complaint.ts';
import { runStrip, runStripStyles, type StripActions } from '../lab-tests/run-strip.ts';
import '../lab-tests/table.ts';
import type { KvraftLabTests, TableHost } from '../lab-tests/table.ts';
import { sayIn } from '../lab-tests/texts.ts';
import { storyId } from '../simulation/bug-catalog.ts';
import { writeOptions, type RunChoices } from '../simulation/url-options.ts';
import { textsContext } from '../ui/translated.ts';
import type { Problem } from './attributes.ts';
import { hasPage, pageLink, problemNotice, wayBack } from './figure-frame.ts';
import { nestedFigure, nestedStyles } from './nested-figure.ts';

const styles = css`
  .face > kvraft-lab-tests {
    overflow: hidden auto;
    padding-inline: 14px;
  }
  .face > .test-strip {
    margin: 6px;
    font-size: var(--size-1);
  }
`;

export const testsViewStyles = [styles, nestedStyles, runStripStyles, complaintStyles];

/** The run that takes the place of the table: that of a test, or else a bug's scenario. */
type Shown = { readonly run: RunChoices; readonly result: LabResult } | { readonly scenario: string };

export class TestsView extends LitElement {
  static override properties = Object.fromEntries(
    ['read', 't', 'scheme', 'problems', 'shown'].map((name) => [name, { state: true }]),
  );

  declare course: Course;
  declare read: ReadChoice | undefined;
  declare t: Translate;
  declare scheme: 'light' | 'dark';
  declare problems: readonly Problem[];
  declare shown: Shown | undefined;
  declare page: () => string;

  readonly #provider = new ContextProvider(this, { context: textsContext });
  #host: TableHost | undefined;

  protected override createRenderRoot(): HTMLElement {
    return this;
  }

  protected override willUpdate(): void {
    this.#provider.setValue(this.t);
    if (this.read === undefined) return;
    this.#host ??= {
      course: this.course,
      choose: (read) => (this.read = read),
      watch: ({ test, seed, bugs }, result) =>
        this.#show({ run: { test, seed, settings: withBugs({}, bugs), servers: 5, clients: 2 }, result }),
      watchBug: (bug) => this.#show({ scenario: storyId(bug) }),
    };
  }

  async #show(shown: Shown | undefined): Promise<void> {
    this.shown = shown;
    await this.updateComplete;
    if (shown === undefined) await this.querySelector<KvraftLabTests>('kvraft-lab-tests')?.takeFocus();
    else this.querySelector<HTMLElement>(':is(.test-strip, .way-back) button')?.focus({ preventScroll: true });
  }

  protected override render(): TemplateResult | typeof nothing {
    const { read, shown, t } = this;
    if (read === undefined) return nothing;
    const [{ language }, page] = [t, this.page()];
    const address = (): string =>
      new URL(`?lang=${language}${fragmentOf(read.choice)}`, new URL(page, this.baseURI)).href;
    // The table stays, so that it returns with its results.
    return html`<div class="face">
      <div class="head" part="head" ?hidden=${shown !== undefined || !hasPage(page)}>
        ${hasPage(page) ? pageLink(page, address, language) : nothing}
      </div>
      ${problemNotice(this.problems, language)}
      <kvraft-lab-tests ?hidden=${shown !== undefined} .host=${this.#host} .read=${read}></kvraft-lab-tests>
      ${shown && this.#run(shown)}
    </div>`;
  }

  #run(shown: Shown): TemplateResult {
    const { t, scheme } = this;
    const back = (): void => void this.#show(undefined);
    const figure = (scenario: string): unknown =>
      keyed(shown, nestedFigure({ scenario, controls: 'playback', language: t.language, scheme, page: this.page() }));
    if ('scenario' in shown) return html`${wayBack('', sayIn(t)('to-table'), back)}${figure(shown.scenario)}`;
    const open = (place: Pick<RunChoices, 'at' | 'follow'>): void => {
      this.shown = { ...shown, run: { ...shown.run, at: undefined, follow: undefined, ...place } };
    };
    const act: StripActions = {
      back,
      go: (at) => open({ at }),
      follow: ({ client, number }) => open({ follow: `${client}.${number}.1` }),
    };
    return html`${runStrip(shown.result, [], act, t)}${figure(writeOptions('', shown.run))}`;
  }
}

customElements.define('kvraft-tests-figure', TestsView);
