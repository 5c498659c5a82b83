/** The base class of all sheets. */
import { shared } from './shared.styles.ts';
import { sheetStyles } from './sheet.styles.ts';
import { Translated } from './translated.ts';

/** A popover that closes itself after its action. */
export abstract class Sheet extends Translated {
  static override styles = [shared, sheetStyles];

  override connectedCallback(): void {
    super.connectedCallback();
    // It may have been opened before its code was loaded.
    if (this.matches(':popover-open')) this.opened();
    this.addEventListener('beforetoggle', (event) => {
      if ((event as ToggleEvent).newState === 'open') this.opened();
    });
  }

  /** Called when the sheet opens, to read its content. */
  protected opened(): void {}

  close(): void {
    this.hidePopover();
  }
}
