/** Passes the reader's language to all views, through shadow roots. */
import { ContextConsumer, createContext } from '@lit/context';
import { LitElement, type PropertyDeclarations } from 'lit';

import { translator, type Language, type Translate } from '../i18n/translate.ts';

/** The page and each figure provide it. */
export const textsContext = createContext<Translate>(Symbol('texts'));

/** The base class of views with texts. It renders again in each new language. */
export class Translated extends LitElement {
  static override properties: PropertyDeclarations = { t: { attribute: false } };

  declare t: Translate;

  constructor() {
    super();
    this.t = translator('en');
    new ContextConsumer(this, { context: textsContext, subscribe: true, callback: (t) => (this.t = t) });
  }

  get language(): Language {
    return this.t.language;
  }

  get serverNames(): Translate['serverNames'] {
    return this.t.serverNames;
  }
}
