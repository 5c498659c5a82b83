/** The last known facts of the servers: a row beside each lane, and all facts of one server with their ages. */
import { html, nothing, type TemplateResult } from 'lit';

import type { KnownServerView, Variable } from '../../engine/evidence.ts';
import { grouped } from '../../i18n/translate.ts';
import { hueOf } from '../../ui/tokens.ts';
import { roleText } from '../trace/recording.ts';
import { OF_ELECTIONS } from '../finding/rules.ts';
import type { Screen } from '../trace/screen.ts';
import type { Speech } from '../speech.ts';

/** A fact in words, with its record. */
type Fact = readonly [value: string | number, record: number] | undefined;

/** Promises that are about votes. Beside the others, the table shows the indexes of the log. */
const OF_VOTES = [...OF_ELECTIONS, 'leader-elected', 'quiet-terms'];

const unknown = ({ say }: Speech): TemplateResult =>
  html`<span class="unknown" role="img" aria-label=${say('unknown')} title=${say('unknown')}></span>`;

function granted(server: KnownServerView): Fact {
  const latest = server.granted.at(-1);
  return latest && [server.granted.map(([to]) => `S${to}`).join(', '), latest[1]];
}

/** Both votes of a server that has voted twice. The first may be its own, which no response shows. */
function bothVotes({ server, term }: KnownServerView, { visit, speech }: Screen): string | undefined {
  const finding = visit.explanation?.finding;
  if (finding?.property !== 'one-vote' || finding.server !== server || visit.record < finding.record) return undefined;
  const { first = `S${server}`, second, other, term: itsTerm } = finding.headline.facts;
  const later = second ?? other;
  if (later === undefined || String(term?.[0]) !== itsTerm) return undefined;
  return [first, later].map((name) => (name === `S${server}` ? speech.say('fact.itself') : name)).join(', ');
}

/** How long ago a record was: in time if the run has a clock, else in lines. Undefined if it is now. */
function age(
  since: number,
  { visit: { recording, record }, speech }: Pick<Screen, 'visit' | 'speech'>,
): string | undefined {
  const isSameTime = recording.run.clock === 'exact' && recording.timeOf(record) - recording.timeOf(since) < 1;
  return since === record || isSameTime ? undefined : recording.between(since, record, speech);
}

export function factsTable(screen: Screen): TemplateResult {
  const { visit, moment, speech, inspect } = screen;
  const { say } = speech;
  const finding = visit.explanation?.finding;
  const hasEntries = moment.servers.some(({ reach, commit }) => (reach ?? commit?.[0] ?? 0) > 0);
  const isOfVotes = !hasEntries || OF_VOTES.includes(finding?.property ?? '');
  const heads = isOfVotes
    ? [say('fact.granted'), moment.names.vote]
    : [say('fact.log'), say('fact.commit'), say('fact.applied')];
  const shown = (fact: Fact): string | undefined =>
    fact && `${fact[0]}${visit.recording.core.line(fact[1])?.is_guess === true ? '?' : ''}`;
  const row = (known: KnownServerView): TemplateResult => {
    const { server, term } = known;
    const facts = isOfVotes ? [known.vote] : [known.last, known.commit, known.applied];
    const records = [term, ...facts].flatMap((fact) => (fact === undefined ? [] : [fact[1]]));
    const twice = bothVotes(known, screen);
    const votes = twice ?? shown(granted(known)) ?? (known.vote?.[0] === server ? say('fact.itself') : '');
    const seen = records.length === 0 ? '' : (age(Math.min(...records), screen) ?? say('now'));
    return html`<tr class=${finding?.server === server ? 'accused' : ''} data-server=${server}>
      <th scope="row"><button class="plain" title=${say('inspect.open')} @click=${() => inspect(server)}>S${server}</button></th>
      <td class="term" data-hue=${(term?.[0] ?? 0) > 0 ? hueOf(term?.[0] ?? 0) : nothing}>${shown(term) ?? unknown(speech)}</td>
      ${isOfVotes ? html`<td class=${twice === undefined ? '' : 'alarm'}>${votes}</td>` : nothing}
      ${facts.map((fact) => html`<td>${shown(fact) ?? unknown(speech)}</td>`)}
      <td class="muted">${known.is_down ? speech.t('status.crashed') : seen}</td>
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

export function inspector(
  screen: Pick<Screen, 'visit' | 'speech' | 'moment' | 'goToWrite' | 'inspect'>,
): TemplateResult | typeof nothing {
  const { visit, speech, moment, goToWrite, inspect } = screen;
  const { recording } = visit;
  const { say, t } = speech;
  const known = moment.servers.find(({ server }) => server === visit.server);
  if (known === undefined) return nothing;
  const listed = (fact: KnownServerView['next']): Fact => fact && [`[${fact[0].join(' ')}]`, fact[1]];
  const traced = (variable: Variable, fact: Fact, name = recording.nameOf(variable)) => [name, fact, variable] as const;
  const facts: readonly (readonly [name: string, fact: Fact, variable?: Variable])[] = [
    traced('term', known.term),
    traced('role', known.role && [roleText(known, speech) ?? '', known.role[1]], say('fact.role')),
    traced('vote', known.vote),
    ...(known.granted.length === 0 ? [] : [[say('fact.granted'), granted(known)] as const]),
    traced('log', known.last, say('fact.last')),
    traced('commit', known.commit),
    traced('applied', known.applied),
    traced('base', known.base, say('fact.base')),
    traced('next', listed(known.next)),
    traced('match', listed(known.matched)),
    [say('fact.disk'), known.persisted === undefined ? undefined : [say('fact.written'), known.persisted]],
  ];
  const cells = ([value, since]: NonNullable<Fact>): TemplateResult => {
    const line = recording.core.line(since);
    const passed = age(since, screen);
    return html`<td><b>${value}</b> ${line?.is_guess === true ? `(${say('guess')})` : nothing}</td>
      <td>
        <button class="link muted" title=${say('line', { line: grouped(line?.line ?? 0) })} @click=${() => visit.go(since)}>
          ${passed === undefined ? say('now') : say('ago', { age: passed })}
        </button>
      </td>`;
  };
  const head = (name: string, variable: Variable | undefined): unknown =>
    variable === undefined || recording.isText
      ? name
      : html`<button class="link" title=${say('source.to-write', { name })} @click=${() => goToWrite(known.server, variable)}>${name}</button>`;
  return html`<p class="inspected">
      <select aria-label=${say('fact.server')} @change=${({ target }: Event) => inspect(Number((target as HTMLSelectElement).value))}>
        ${moment.servers.map(({ server }) => html`<option value=${server} .selected=${server === known.server}>S${server}</option>`)}
      </select>
      ${known.is_down ? t('status.crashed') : known.is_isolated ? say('isolated') : nothing}
    </p>
    <table class="inspector" aria-label="S${known.server}" data-testid="own-inspector">
      ${facts.map(
        ([name, fact, variable]) => html`<tr>
          <th scope="row">${head(name, fact && variable)}</th>
          ${fact === undefined ? html`<td colspan="2" class="muted"><span class="unknown"></span> ${say('unknown')}</td>` : cells(fact)}
        </tr>`,
      )}
    </table>`;
}
