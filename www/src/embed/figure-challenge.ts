/** The challenge of a figure: its file, its panel and its verdict. It is fetched only for a page that has one. */
import { html, type TemplateResult } from 'lit';

import { mistake } from '../engine/errors.ts';
import '../lessons/challenge-panel.ts';
import { ChallengeSession, readChallenge } from '../lessons/challenge-session.ts';
import { fetchChallenge } from '../lessons/lesson-list.ts';
import { isOwn } from '../lessons/own-files.ts';
import type { RunRecord } from '../simulation/run-record.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import { DROPPED, isDropped } from '../simulation/url-options.ts';
import type { KvraftFinished } from './api.ts';
import { isJson } from './attributes.ts';
import { hasPage } from './figure-frame.ts';
import type { FigurePlace } from './figure-place.ts';

export class FigureChallenge {
  readonly #run: SimulatedRun;
  readonly #session: ChallengeSession;
  /** The attempt that the session follows, and the last one that was solved. */
  #followed: unknown;
  #solved: unknown;

  /** `given` is a name, a URL or JSON. Throws a `LabError`. */
  static async open(run: SimulatedRun, given: string, place: FigurePlace): Promise<FigureChallenge> {
    const text = isJson(given) ? given : await fileOf(given, place);
    return new FigureChallenge(run, await readChallenge(run.open.core, text), given, place);
  }

  constructor(run: SimulatedRun, core: Awaited<ReturnType<typeof readChallenge>>, given: string, place: FigurePlace) {
    this.#run = run;
    // With this id, the link of a solution finds its challenge in the page.
    const id = isJson(given) ? DROPPED + core.view().id : isOwn(given) ? new URL(given, document.baseURI).href : given;
    this.#session = new ChallengeSession(run, core, id, {
      page: () => (hasPage(place.page()) ? new URL(place.page(), document.baseURI).href : ''),
      isSolved: () => false,
      onsolved: () => {
        if (this.#solved === run.identity) return;
        this.#solved = run.identity;
        const detail: KvraftFinished = { lesson: '', challenge: core.view().id, title: run.title };
        place.host.dispatchEvent(new CustomEvent('kvraft-finished', { detail, bubbles: true, composed: true }));
      },
    });
  }

  get isOurs(): boolean {
    return !isOwn(this.#session.id);
  }

  /** Whether the page can fetch its file. */
  get hasFile(): boolean {
    return !isDropped(this.#session.id);
  }

  get record(): RunRecord {
    const { view, id } = this.#session;
    return { origin: { kind: 'file', json: view.scenario, id, place: 'challenge' } };
  }

  /** Call it after new events, an action or a restart. */
  look(): void {
    const isSame = this.#followed === this.#run.identity;
    this.#followed = this.#run.identity;
    if (isSame) this.#session.look();
    else this.#session.follow();
  }

  panel(): TemplateResult {
    return html`<kvraft-challenge part="challenge" .session=${this.#session} .story=${this.#run.story}></kvraft-challenge>`;
  }

  close(): void {
    this.#session.close();
  }
}

async function fileOf(id: string, { parts: { challenges } }: FigurePlace): Promise<string> {
  if (isOwn(id) || challenges === undefined) return fetchChallenge(id);
  const text = new Map(Object.entries(await challenges())).get(id);
  if (text === undefined) throw mistake('challenge-missing', 'There is no challenge “{id}” here.', { id });
  return text;
}
