/** A request for a vote as its receiver sees it: its own state, and the three numbers in the request. */
import { html, nothing, type TemplateResult } from 'lit';
import { entryAt, isCommitted } from '../run/values.ts';
import { hueOf } from '../ui/tokens.ts';
import { sayIn } from './learn-texts.ts';
import { requestIn, type Scene } from './scene.ts';

type Row = 'term' | 'vote' | 'log';

/** The row that decides, by the core's reason for a refusal. Otherwise the logs decide. */
const DECIDES: Readonly<Record<string, Row>> = { 'old-term': 'term', 'already-voted': 'vote' };

/** Undefined if the step has no ballot, or no request is on its way to the voter. */
export function ballot({ session, phase, lit, t }: Scene): TemplateResult | undefined {
  const id = session.block?.ballot ?? 0;
  const { before, after, votes } = session.broken ?? session.take;
  const request = requestIn(session);
  const [was, is] = [before.view.servers[id - 1], (phase === 'told' ? after : before).view.servers[id - 1]];
  if (request === undefined || was === undefined || is === undefined) return undefined;
  const say = sayIn(t);
  const vote = phase === 'told' ? votes.find(({ server }) => server === id) : undefined;
  const voteText = (server: number): string => (server === 0 ? say('ballot.free') : `S${server}`);
  const change = (old: unknown, now: unknown): TemplateResult => html`${old === now ? nothing : html`<del>${old}</del>`} <b>${now}</b>`;
  const log = (server: number, last: number, isKnown: (index: number) => boolean, note: string): TemplateResult => {
    const indexes = Array.from({ length: last }, (_, at) => at + 1).slice(before.values.window.from - 1);
    const entry = (index: number): TemplateResult => {
      const found = isKnown(index) ? entryAt(before.values, server, index) : undefined;
      const look = found === undefined ? 'unknown' : isCommitted(before.values, found) ? 'committed' : '';
      return html`<li class=${index === last ? 'lit' : ''}><small>${index}</small><span class="entry ${look}" data-hue=${found === undefined ? nothing : hueOf(found.term)}>${found?.term ?? '?'}</span></li>`;
    };
    return html`<ol>${indexes.map(entry)}</ol><p>${note}</p>`;
  };
  const row = (name: Row, mine: TemplateResult, theirs: TemplateResult): TemplateResult =>
    html`<tr class=${vote === undefined ? '' : (DECIDES[vote.reason ?? ''] ?? 'log') === name ? 'decides' : 'quiet'}>
      <th scope="row">${say(`ballot.${name}`)}</th><td>${mine}</td><td>${theirs}</td>
    </tr>`;
  const { from, term, a: lastIndex, b: lastTerm } = request;
  return html`<table class="ballot" data-testid="ballot">
    <tr>
      <td></td>
      <th scope="col">
        <span class="face you" ?data-lit=${lit?.servers.includes(id)} data-hue=${hueOf(is.term)}>S${id}</span> ${say('ballot.you')}
        ${vote === undefined ? nothing : html`<span class="said">${say(vote.kind === 'vote-granted' ? 'ballot.granted' : 'ballot.refused')} →</span>`}
      </th>
      <th scope="col"><span class="face" ?data-lit=${lit?.servers.includes(from)} data-hue=${hueOf(term)}>S${from}</span> ${say('ballot.asks')}</th>
    </tr>
    ${row('term', change(was.term, is.term), html`<b>${term}</b>`)}
    ${row('vote', change(voteText(was.votedFor), voteText(is.votedFor)), html`<b>S${from}</b>`)}
    ${row(
      'log',
      log(id, was.lastIndex, () => true, say('ballot.own')),
      log(from, lastIndex, (index) => index === lastIndex, say('ballot.last', { index: lastIndex, term: lastTerm })),
    )}
  </table>`;
}
