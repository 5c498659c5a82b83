/** The last known facts of the servers: a row beside each lane, and all facts of one server with their ages. */
import { html, nothing, type TemplateResult } from 'lit';
import type { DiagnosisView, KnownServerView, MomentView } from '../engine/evidence.ts';
import { grouped } from '../i18n/translate.ts';
import { hueOf } from '../ui/tokens.ts';
import { roleText, type Recording } from './recording.ts';
import { OF_ELECTIONS } from './rules.ts';
import type { Speech } from './speech.ts';

export interface Scene {
  readonly recording: Recording;
  readonly record: number;
  readonly moment: MomentView;
  readonly speech: Speech;
}

/** A fact in words, with its record. */
type Fact = readonly [value: string | number, record: number] | undefined;

/** Promises that are about votes. Beside the others, the table shows the indexes of the log. */
const OF_VOTES = [...OF_ELECTIONS, 'leader-elected', 'quiet-terms'];

export const unknown = ({ say }: Speech): TemplateResult =>
  html`<span class="unknown" role="img" aria-label=${say('unknown')} title=${say('unknown')}></span>`;

function granted(server: KnownServerView): Fact {
  const latest = server.granted.at(-1);
  return latest && [server.granted.map(([to]) => `S${to}`).join(', '), latest[1]];
}

/** How long ago a record was: in time if the run has a clock, else in lines. Undefined if it is now. */
function age(since: number, { recording, record, speech }: Scene): string | undefined {
  const isSameTime = recording.run.clock === 'exact' && recording.timeOf(record) - recording.timeOf(since) < 1;
  return since === record || isSameTime ? undefined : recording.between(since, record, speech);
}

export function factsTable(scene: Scene, finding: DiagnosisView | undefined, inspect: (server: number) => void): TemplateResult {
  const { moment, speech } = scene;
  const { say } = speech;
  const hasEntries = moment.servers.some(({ reach, commit }) => 0 < (reach ?? commit?.[0] ?? 0));
  const isOfVotes = !hasEntries || OF_VOTES.includes(finding?.property ?? '');
  const heads = isOfVotes ? [say('fact.granted'), moment.names.vote] : [say('fact.log'), say('fact.commit'), say('fact.applied')];
  const shown = (fact: Fact): string | undefined => fact && `${fact[0]}${scene.recording.core.line(fact[1])?.is_guess ? '?' : ''}`;
  const row = (known: KnownServerView): TemplateResult => {
    const { server, term } = known;
    const facts = isOfVotes ? [known.vote] : [known.last, known.commit, known.applied];
    const records = [term, ...facts].flatMap((fact) => (fact === undefined ? [] : [fact[1]]));
    const isAccused = finding?.server === server;
    const isTwice = isAccused && finding.property === 'one-vote' && 1 < known.granted.length;
    return html`<tr class=${isAccused ? 'accused' : ''} data-server=${server}>
      <th scope="row"><button class="plain" title=${say('inspect.open')} @click=${() => inspect(server)}>S${server}</button></th>
      <td class="term" data-hue=${0 < (term?.[0] ?? 0) ? hueOf(term?.[0] ?? 0) : nothing}>${shown(term) ?? unknown(speech)}</td>
      ${isOfVotes ? html`<td class=${isTwice ? 'alarm' : ''}>${shown(granted(known)) ?? (known.vote?.[0] === server ? say('fact.itself') : '')}</td>` : nothing}
      ${facts.map((fact) => html`<td>${shown(fact) ?? unknown(speech)}</td>`)}
      <td class="muted">${known.is_down ? speech.t('status.crashed') : records.length === 0 ? '' : (age(Math.min(...records), scene) ?? say('now'))}</td>
    </tr>`;
  };
  return html`<table class="facts" aria-label=${say('facts')} data-testid="own-facts">
    <thead>
      <tr>
        <th scope="col"><span class="hidden-text">${say('fact.server')}</span></th>
        ${[say('fact.term'), ...heads, say('fact.age')].map((head) => html`<th scope="col">${head}</th>`)}
      </tr>
    </thead>
    <tbody>${moment.servers.map(row)}</tbody>
  </table>`;
}

export function inspector(scene: Scene, known: KnownServerView, go: (record: number) => void): TemplateResult {
  const { recording, speech, moment: { names } } = scene;
  const { say, t } = speech;
  const listed = (fact: KnownServerView['next']): Fact => fact && [`[${fact[0].join(' ')}]`, fact[1]];
  const facts: readonly (readonly [string, Fact])[] = [
    [names.term, known.term],
    [say('fact.role'), known.role && [roleText(known, speech) ?? '', known.role[1]]],
    [names.vote, known.vote],
    ...(known.granted.length === 0 ? [] : [[say('fact.granted'), granted(known)] as const]),
    [say('fact.last'), known.last],
    [names.commit, known.commit],
    [names.applied, known.applied],
    [say('fact.base'), known.base],
    ['nextIndex', listed(known.next)],
    ['matchIndex', listed(known.matched)],
    [say('fact.disk'), known.persisted === undefined ? undefined : [say('fact.written'), known.persisted]],
  ];
  const cells = ([value, since]: NonNullable<Fact>): TemplateResult => {
    const line = recording.core.line(since);
    const passed = age(since, scene);
    return html`<td><b>${value}</b> ${line?.is_guess ? `(${say('guess')})` : nothing}</td>
      <td class="muted">${passed === undefined ? say('now') : say('ago', { age: passed })}</td>
      <td><button class="link" @click=${() => go(since)}>${say('line', { line: grouped(line?.line ?? 0) })}</button></td>`;
  };
  return html`<table class="inspector" data-testid="own-inspector">
    <caption><b>S${known.server}</b> ${known.is_down ? t('status.crashed') : known.is_isolated ? say('isolated') : nothing}</caption>
    ${facts.map(
      ([name, fact]) => html`<tr>
        <th scope="row">${name}</th>
        ${fact === undefined ? html`<td colspan="3" class="muted"><span class="unknown"></span> ${say('unknown')}</td>` : cells(fact)}
      </tr>`,
    )}
  </table>`;
}
