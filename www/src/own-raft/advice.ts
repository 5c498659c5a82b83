/** What to do with a finding: its usual causes, its rule, and the same on a correct Raft. */
import { html, nothing, type TemplateResult } from 'lit';
import type { DiagnosisView } from '../engine/evidence.ts';
import type { ClusterView, ServerNode } from '../engine/frame.ts';
import { timeText } from '../i18n/translate.ts';
import { partyName } from '../narration/message-text.ts';
import { stakesText } from '../narration/why-it-matters.ts';
import { addressOfNamed } from '../ui/copy.ts';
import { hueOf } from '../ui/tokens.ts';
import { leadersText } from './correct-run.ts';
import { ENDANGERED, RULES, WITHOUT_GO } from './rules.ts';
import { withCode, type Speech } from './speech.ts';

export function causes(finding: DiagnosisView, { say, tell }: Speech): TemplateResult | typeof nothing {
  if (finding.causes.length === 0) return nothing;
  const possible = finding.causes.filter(({ ruled_out }) => ruled_out === undefined);
  const excluded = finding.causes.flatMap(({ title, ruled_out }) =>
    ruled_out === undefined ? [] : [html`<li><s>${withCode(tell(title))}</s> ${withCode(say('causes.because', { why: tell(ruled_out) }))}</li>`],
  );
  return html`<section data-testid="own-causes">
    <h3>${say(possible.length === 0 ? 'causes.none' : possible.length === 1 ? 'causes.one' : 'causes')}</h3>
    ${possible.map(
      ({ title, shape }) => html`<h4>${withCode(tell(title))}</h4>
        ${shape === '' ? nothing : html`<div class="shape mono" lang="en">${shape.split('\n').map(codeLine)}</div>`}`,
    )}
    ${excluded.length === 0 ? nothing : html`<div class="excluded muted"><h4>${say('causes.not')}</h4><ul>${excluded}</ul></div>`}
  </section>`;
}

/** A comment marks the line with the mistake. */
function codeLine(line: string): TemplateResult {
  const at = line.indexOf('//');
  return at < 0 ? html`<p>${line}</p>` : html`<p class="marked"><b>${line.slice(0, at)}</b><i>${line.slice(at)}</i></p>`;
}

export function rule({ property, headline }: DiagnosisView, program: 'go' | 'nodes', { say, lookUp, t, language }: Speech): TemplateResult | typeof nothing {
  const name = property ?? ENDANGERED[headline.code] ?? headline.code;
  const found = RULES[name];
  if (found === undefined) return nothing;
  const [section, lesson, scenario] = found;
  // In another tab, because this one has the reader's file.
  const link = (kind: 'lesson' | 'scenario', id: string): TemplateResult | typeof nothing =>
    id === '' ? nothing : html`<a href="${addressOfNamed(kind, id)}&lang=${language}" target="_blank">${say(`explain.${kind}`)}</a>`;
  return html`<section data-testid="own-rule">
    <h3>${say('explain')} <span class="muted">${section === '' ? nothing : say('explain.paper', { section })}</span></h3>
    <p>${withCode(lookUp(`rule.${name}`))} <span class="muted">${stakesText(property ?? '', t)}</span></p>
    <p class="buttons">${link('lesson', program === 'nodes' ? (WITHOUT_GO[lesson] ?? lesson) : lesson)} ${link('scenario', scenario)}</p>
  </section>`;
}

/** Both clusters at one time. */
export interface Comparison {
  readonly time: number;
  readonly yours: ClusterView;
  readonly correct: ClusterView;
  /** For a finding about an election: the ids of all winners of its term, whenever they won. */
  readonly election: { readonly term: number; readonly yours: readonly number[]; readonly correct: readonly number[] } | undefined;
  readonly beside: () => void;
  readonly play: () => void;
}

export function sameOnCorrect(both: Comparison | undefined, speech: Speech): TemplateResult {
  const { say } = speech;
  if (both === undefined) return html`<section><h3>${say('same')}</h3><p class="muted">${say('same.none')}</p></section>`;
  const hasEntries = both.yours.servers.some(({ lastIndex }) => 0 < lastIndex);
  const { election } = both;
  const wordsOf = (side: 'yours' | 'correct'): readonly [leaders: string, commits?: string] => {
    const { servers, first = 1 } = both[side];
    if (election !== undefined) {
      const winners = election[side].map((id) => partyName(id, first)).join(say('and'));
      return [say(winners === '' ? 'won.nobody' : 'won', { servers: winners, term: election.term })];
    }
    const indexes = servers.map(({ labels, commitIndex }) => labels?.commit ?? commitIndex).join(' · ');
    return hasEntries ? [leadersText(both[side], speech), say('commits', { indexes })] : [leadersText(both[side], speech)];
  };
  const isAlike = wordsOf('yours').join() === wordsOf('correct').join();
  const row = (side: 'yours' | 'correct'): TemplateResult => {
    const { servers, first = 1 } = both[side];
    const [leaders, commits] = wordsOf(side);
    const chip = ({ id, role, status, term }: ServerNode): TemplateResult => {
      const hasWon = election?.[side].includes(id) === true;
      const [look, hue] = election === undefined ? [status === 'up' ? role : status, term] : hasWon ? ['leader', election.term] : ['', 0];
      return html`<i class=${look} data-hue=${0 < hue ? hueOf(hue) : nothing}>${id + first - 1}</i>`;
    };
    return html`<dt>${say(isAlike ? 'both' : side)}</dt>
      <dd>
        <span class="chips" aria-hidden="true">${servers.map(chip)}</span>
        ${leaders} ${commits && html`<small class="muted">${commits}</small>`}
      </dd>`;
  };
  return html`<section data-testid="own-same">
    <h3>${say('same')} <span class="muted">${election === undefined ? timeText(both.time) : nothing}</span></h3>
    <dl>${row('yours')} ${isAlike ? nothing : row('correct')}</dl>
    ${isAlike ? html`<p>${say('same.alike')}</p>` : nothing}
    <p class="buttons">
      <button data-testid="own-beside" @click=${both.beside}>${say('same.beside')}</button>
      <button data-testid="own-scenario" @click=${both.play}>${say('same.play')}</button>
    </p>
    <p class="muted">${say('same.note')} ${both.yours.first === 0 ? say('same.numbers') : nothing}</p>
  </section>`;
}
