/** The base class of all sheets. */
import { render, type PropertyValues } from 'lit';

import { closeButton } from './close-button.ts';
import { shared } from './shared.styles.ts';
import { sheetStyles } from './sheet.styles.ts';
import { Translated } from './translated.ts';

/** A popover that closes itself after its action. It has a close button in its corner, unless it draws a `.close` itself. */
export abstract class Sheet extends Translated {
  static override styles = [shared, sheetStyles];

  readonly #corner = Object.assign(document.createElement('div'), { className: 'sheet-corner' });

  override connectedCallback(): void {
    super.connectedCallback();
    // It may have been opened before its code was loaded.
    if (this.matches(':popover-open')) this.opened();
    this.addEventListener('beforetoggle', (event) => {
      if ((event as ToggleEvent).newState === 'open') this.opened();
    });
  }

  protected override update(changed: PropertyValues): void {
    super.update(changed);
    if (this.renderRoot.querySelector('.close') === null) this.renderRoot.prepend(this.#corner);
    render(closeButton(this.t('calm.close', { panel: this.ariaLabel ?? '' }), () => this.close()), this.#corner);
  }

  /** Called when the sheet opens, to read its content. */
  protected opened(): void {}

  close(): void {
    this.hidePopover();
  }
}
