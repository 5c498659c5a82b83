/** The texts for modules of tests, and what the door says of a link to one of their runs. */
import { wasmTests as en } from '../../i18n/en/wasm-tests.ts';
import { texts } from '../../i18n/texts.ts';
import type { Language } from '../../i18n/translate.ts';
import { wasmTests as zhCN } from '../../i18n/zh-cn/wasm-tests.ts';
import { ticketIn } from '../program/ticket.ts';

export const sayIn = texts(en, zhCN);

/** Asks for the module that the page's address names, if it names one. */
export function linkNotice(language: Language): string | undefined {
  const ticket = ticketIn(location.hash);
  if (ticket === undefined) return undefined;
  const say = sayIn({ language });
  if (ticket === 'damaged') return say('wasm.link.damaged');
  return say('wasm.link', { test: ticket.test, seed: String(ticket.seed), module: ticket.module });
}
