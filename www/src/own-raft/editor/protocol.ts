/** The node protocol in short. `nodes.md` has all of it. */
import { html, type TemplateResult } from 'lit';

import type { Language } from '../../i18n/language.ts';
import { withCode } from '../../ui/with-code.ts';
import { sayIn } from './texts.ts';

const INPUTS = ['init', 'timer', 'message', 'response', 'start', 'snapshot'] as const;
const OUTPUTS = ['timer', 'state', 'send', 'response', 'index', 'apply', 'save'] as const;
const KINDS = [
  ['vote', 'lastLogIndex, lastLogTerm → voteGranted'],
  ['append', 'prevLogIndex, prevLogTerm, entries, leaderCommit → success'],
  ['snapshot', 'lastIncludedIndex, lastIncludedTerm, data'],
] as const;

const row = (name: string, text: string): TemplateResult =>
  html`<dt><code>${name}</code></dt><dd>${withCode(text)}</dd>`;

export function protocol(language: Language): TemplateResult {
  const say = sayIn({ language });
  return html`<p>${withCode(say('protocol.in'))}</p>
    <dl>${INPUTS.map((name) => row(name, say(`protocol.in.${name}`)))}</dl>
    <p>${say('protocol.out')}</p>
    <dl>${OUTPUTS.map((name) => row(name, say(`protocol.out.${name}`)))}</dl>
    <p>${withCode(say('protocol.kinds'))}</p>
    <dl>${KINDS.map(([kind, members]) => row(kind, members))}</dl>
    <p><a href="./docs/${language}/nodes.html" target="_blank">${say('protocol.guide')}</a></p>`;
}
