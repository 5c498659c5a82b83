/** The bar that says why the page waits for the tools. It is outside the page's element. */
import { LitElement, css, html, nothing, type TemplateResult } from 'lit';
import { toolsBuild as en } from '../i18n/en/tools-build.ts';
import { toolsBuild as zhCN } from '../i18n/zh-cn/tools-build.ts';
import { KvraftUpdate } from './update-notice.ts';

type Unready = 'loading' | 'building' | 'failed';

class KvraftToolsNotice extends LitElement {
  static override styles = [
    KvraftUpdate.styles,
    css`
      /* On a phone, the buttons of Build are at the lower edge. */
      @media (max-width: 599px) {
        :host {
          inset: 3rem 0 auto;
        }
      }
    `,
  ];
  static override properties = { state: { state: true }, share: { state: true } };

  declare state: Unready | undefined;
  /** How much of the download has arrived, from 0 to 1. */
  declare share: number | undefined;

  /** As a popover, the bar is above the sheet that needs the tools. */
  show(state: Unready): void {
    this.state = undefined;
    this.popover = 'manual';
    document.body.append(this);
    this.showPopover();
    // Screen readers announce a status only if its element was there before its text.
    requestAnimationFrame(() => setTimeout(() => (this.state = state)));
  }

  override render(): TemplateResult {
    const { lang, dataset } = document.documentElement;
    const t = lang === 'zh-CN' ? zhCN : en;
    this.setAttribute('theme', dataset['theme'] ?? 'auto');
    return html`<span role="status">${this.state && t[this.state]}</span>
      ${this.state === 'loading' ? html`<progress aria-label=${t.loading} value=${this.share ?? 0}></progress>` : nothing}
      <button @click=${() => this.remove()}>${t.close}</button>`;
  }
}

customElements.define('kvraft-tools-notice', KvraftToolsNotice);

export const toolsNotice = new KvraftToolsNotice();
new MutationObserver(() => toolsNotice.requestUpdate()).observe(document.documentElement, { attributes: true });
