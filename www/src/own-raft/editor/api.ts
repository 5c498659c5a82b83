/** What the adapter gives the starter's classes: as a list, as completions, and when the pointer rests on a name. */
import type { Completion, CompletionContext, CompletionResult } from '@codemirror/autocomplete';
import { javascriptLanguage } from '@codemirror/lang-javascript';
import type { Extension } from '@codemirror/state';
import { hoverTooltip, type EditorView, type Tooltip } from '@codemirror/view';
import { html, type TemplateResult } from 'lit';

import type { Language } from '../../i18n/language.ts';
import { API, type ApiGroup, type ApiItem } from '../../i18n/stage-api.ts';
import { plain } from '../speech.ts';
import { withCode } from '../../ui/with-code.ts';
import { usesClasses } from './starter.ts';

/** The fields of what the events are given, by the starter's names for that. */
const FIELDS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  request: {
    Server:
      'term lastLogIndex lastLogTerm prevLogIndex prevLogTerm entries leaderCommit lastIncludedIndex lastIncludedTerm data',
    Service: 'client number op key value',
  },
  response: { Server: 'term voteGranted success' },
  saved: { Server: 'currentTerm votedFor log' },
};

export const nameOf = ([signature]: ApiItem): string => /\w+/.exec(signature)?.[0] ?? '';
const textOf = (item: ApiItem, language: Language): string => item[language === 'en' ? 1 : 2];

export function apiList(language: Language): TemplateResult[] {
  return Object.values<ApiGroup>(API).map(
    ({ owner, title, note, items }) =>
      html`<h3>${withCode(title[language])}</h3>
        ${note && html`<p>${withCode(note[language])}</p>`}
        <dl class="api">${items.map((item) => html`<dt><code>${owner}${item[0]}</code></dt><dd>${withCode(textOf(item, language))}</dd>`)}</dl>`,
  );
}

/** The base of the class around a position, and the text of that class. */
function classAt(text: string, at: number): { base: string; body: string } {
  const heads = [...text.matchAll(/^class\s+\w+(?:\s+extends\s+(\w+))?/gm)];
  const head = heads.filter(({ index }) => index <= at).at(-1);
  return { base: head?.[1] ?? '', body: text.slice(head?.index, heads.find(({ index }) => at < index)?.index) };
}

function groupOf(owner: string, base: string): ApiGroup | undefined {
  if (/(^|\.)log$/.test(owner)) return API.log;
  return owner !== 'this' ? undefined : base === 'Server' ? API.server : base === 'Service' ? API.service : undefined;
}

function complete(context: CompletionContext, language: Language): CompletionResult | null {
  const [typed, text] = [context.matchBefore(/[\w.]+\.\w*/), context.state.doc.toString()];
  if (typed === null || !usesClasses(text)) return null;
  const dot = typed.text.lastIndexOf('.');
  const [owner, { base, body }] = [typed.text.slice(0, dot).replace(/^\.+/, ''), classAt(text, context.pos)];
  const given = (groupOf(owner, base)?.items ?? []).map((item): Completion => {
    const label = nameOf(item);
    return { label, detail: item[0].slice(label.length), info: plain(textOf(item, language)) };
  });
  const own = owner === 'this' ? body.match(/(?<=^ {2}|\bthis\.)\w+(?=\s*=[^=]|\(.*\)\s*\{)/gm) : undefined;
  const names = new Set(own ?? FIELDS[owner]?.[base]?.split(' '));
  for (const { label } of given) names.delete(label);
  const options = [...given, ...[...names].map((label) => ({ label }))];
  return options.length === 0 ? null : { from: typed.from + dot + 1, options, validFor: /^\w*$/ };
}

function explain({ state }: EditorView, at: number, language: Language): Tooltip | null {
  const word = state.wordAt(at);
  if (word === null) return null;
  const owner = /([\w.]+)\.$/.exec(state.sliceDoc(state.doc.lineAt(at).from, word.from))?.[1] ?? '';
  const group = groupOf(owner, classAt(state.doc.toString(), at).base);
  const item = group?.items.find((each) => nameOf(each) === state.sliceDoc(word.from, word.to));
  if (item === undefined) return null;
  const textContent = `${item[0]}\n${plain(textOf(item, language))}`;
  const create = () => ({ dom: Object.assign(document.createElement('div'), { className: 'api-tip', textContent }) });
  return { pos: word.from, end: word.to, above: true, create };
}

export const apiHelp = (language: Language): Extension => [
  javascriptLanguage.data.of({ autocomplete: (context: CompletionContext) => complete(context, language) }),
  hoverTooltip((view, at) => explain(view, at, language)),
];
