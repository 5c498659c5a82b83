/** Says above each block and tag why the element could not be loaded. It needs no other file. */
import { loader as en } from '../i18n/en/loader.ts';
import { texts } from '../i18n/texts.ts';
import { loader as zhCN } from '../i18n/zh-cn/loader.ts';
import { blocksIn } from './block-markup.ts';
import { languageOf } from './host-language-and-theme.ts';
import { watchPage } from './page-changes.ts';

const sayIn = texts(en, zhCN);
const STYLE = 'padding: 0.5em 0.75em; border: 1px solid; overflow-wrap: anywhere';

/** Also for blocks that come later. The messages go if another script defines the element. */
export function showNotLoaded(reason: keyof typeof en, file = ''): void {
  console.error(sayIn({ language: 'en' })(reason, { file }));
  const messages = new Map<Element, Element>();
  const show = (): void => {
    for (const [place, message] of messages) if (!place.isConnected && messages.delete(place)) message.remove();
    for (const place of [...blocksIn(document).keys(), ...document.querySelectorAll('kvraft-lab')]) {
      if (messages.has(place)) continue;
      const message = document.createElement('p');
      message.textContent = sayIn({ language: languageOf(place) })(reason, { file });
      message.setAttribute('role', 'alert');
      message.style.cssText = STYLE;
      messages.set(place, message);
      place.before(message);
    }
  };
  const stop = watchPage(document, show);
  void customElements.whenDefined('kvraft-lab').then(() => {
    stop();
    for (const message of messages.values()) message.remove();
  });
}
