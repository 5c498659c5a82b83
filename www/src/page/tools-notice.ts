/**
 * Makes the page wait for the build of the tools, and shows a bar while it waits. Only the page of `npm start` has this
 * script: see scripts/plugins/tools-build.mjs.
 */
import { LitElement, html, type TemplateResult } from 'lit';
import { toolsGate } from '../engine/tools-gate.ts';
import { toolsBuild as en } from '../i18n/en/tools-build.ts';
import { toolsBuild as zhCN } from '../i18n/zh-cn/tools-build.ts';
import { KvraftUpdate } from './update-notice.ts';

const EVENT = 'kvraft:tools';
type Unready = 'building' | 'failed';

class KvraftToolsNotice extends LitElement {
  static override styles = KvraftUpdate.styles;
  static override properties = { state: { state: true } };

  declare state: Unready | undefined;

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
      <button @click=${() => this.remove()}>${t.close}</button>`;
  }
}

customElements.define('kvraft-tools-notice', KvraftToolsNotice);

const bar = new KvraftToolsNotice();
new MutationObserver(() => bar.requestUpdate()).observe(document.documentElement, { attributes: true });

/** The latest state that the server has sent. */
let latest: Unready | 'ready' | undefined;
const waiting: (() => void)[] = [];

function update(): void {
  if (latest === undefined || waiting.length === 0) return;
  if (latest !== 'ready') return bar.show(latest);
  bar.remove();
  for (const resume of waiting.splice(0)) resume();
}

toolsGate.wait = () =>
  new Promise((resolve) => {
    waiting.push(resolve);
    update();
  });

import.meta.hot?.on(EVENT, (state: typeof latest) => {
  latest = state;
  update();
});
import.meta.hot?.send(EVENT);
