/** Connects the form, the table of stores and the choice of a key with a run. */
import { html, nothing, type TemplateResult } from 'lit';
import { LabError } from '../engine/errors.ts';
import { leaderOf } from '../engine/frame.ts';
import { errorText } from '../i18n/translate.ts';
import { VERBS, type KvraftStoreForm, type StoreRequest, type Verb } from '../panels/store-form.ts';
import type { KvraftKeyChoice } from '../panels/store-key.ts';
import type { KvraftStores } from '../panels/stores.ts';
import '../panels/stores.ts';
import type { Lab } from '../simulation/lab.ts';
import type { Director } from './director.ts';
import { requestLine } from '../player/steps.ts';

export interface StorePlace {
  /** The element that contains the views. */
  readonly root: () => ParentNode;
  /** The commands that a challenge allows; undefined outside a challenge. */
  readonly challenge?: () => { readonly allows: (line: string) => boolean } | undefined;
}

export class StoreHost {
  readonly #place: StorePlace;
  readonly #lab: Lab;
  readonly #director: Director;
  /** The note on the latest request, while it is true. It ends with the next action or jump in time. */
  #note: { readonly text: () => string | undefined; readonly counts: string } | undefined;

  constructor(place: StorePlace, lab: Lab, director: Director) {
    this.#place = place;
    this.#lab = lab;
    this.#director = director;
  }

  form(): TemplateResult | typeof nothing {
    const { clients } = this.#lab.start;
    const challenge = this.#place.challenge?.();
    const allows = challenge && ((verb: Verb) => challenge.allows(verb === 'get' ? 'get x' : `${verb} x 1`));
    if (clients === 0 || (allows !== undefined && !VERBS.some(allows))) return nothing;
    return html`<kvraft-store-form .clients=${clients} .allows=${allows} .send=${this.#send} .choose=${this.#choose}></kvraft-store-form>`;
  }

  table(): TemplateResult {
    return html`<kvraft-stores .choose=${this.#choose}></kvraft-stores>`;
  }

  keyChoice(): TemplateResult {
    return html`<kvraft-key-choice class="corner" .choose=${this.#choose}></kvraft-key-choice>`;
  }

  /** Brings the three up to date; it takes its turn with the lists. */
  readonly show = (): void => {
    const { values, key } = this.#director;
    const root = this.#place.root();
    const form = root.querySelector<KvraftStoreForm>('kvraft-store-form');
    const choice = root.querySelector<KvraftKeyChoice>('kvraft-key-choice');
    const table = root.querySelector<KvraftStores>('kvraft-stores');
    const note = this.#note?.counts === this.#counts() ? this.#note.text() : undefined;
    if (note === undefined) this.#note = undefined;
    if (form !== null) Object.assign(form, { key, note });
    if (choice !== null) choice.values = values;
    if (table !== null && (table.servers !== values.servers || table.key !== values.key)) {
      Object.assign(table, { servers: values.servers, key: values.key, view: this.#lab.view });
    }
  };

  readonly #choose = (key: string): void => {
    this.#note = undefined;
    this.#director.choose(key);
    this.show();
  };

  readonly #send = (request: StoreRequest): void => {
    const text = this.#attempt(request);
    this.#note = { text, counts: this.#counts() };
    this.show();
  };

  /** Sends a request if that is possible, and returns its note. */
  #attempt({ client, verb, key, value }: StoreRequest): () => string | undefined {
    const lab = this.#lab;
    const challenge = this.#place.challenge?.();
    if (key === '') return () => lab.t('form.no-key');
    if (lab.engine === undefined) return () => (lab.engine === undefined ? lab.t('console.not-ready') : undefined);
    const line = requestLine(lab.view, client, verb === 'get' ? { verb, key } : { verb, key, value });
    if (challenge?.allows(line) === false) return () => lab.t('form.forbidden');
    const result = this.#director.request(line);
    if (result instanceof LabError) return () => errorText(result, lab.language);
    const number = result?.kind === 'submitted' ? result.number : 0;
    return () => {
      const { number: current = 0, waiting = false } = lab.view.clients[client - 1] ?? {};
      if (current < number) return lab.t('form.queued', { c: `C${client}` });
      if (number < current || !waiting) return undefined;
      return leaderOf(lab.view) === undefined ? lab.t('form.no-leader', { c: `C${client}` }) : undefined;
    };
  }

  #counts(): string {
    return `${this.#lab.acted} ${this.#lab.timeJumpCount}`;
  }
}
