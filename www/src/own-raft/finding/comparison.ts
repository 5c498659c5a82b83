/** The reader's run and a correct Raft at the moment of the finding, in words. */
import { html, nothing, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';

import type { ServerNode } from '../../engine/frame.ts';
import { timeText } from '../../i18n/translate.ts';
import { partyName } from '../../narration/message-text.ts';
import { hueOf } from '../../ui/tokens.ts';
import { leadersText, type CorrectRun } from '../trace/correct-run.ts';
import { OF_ELECTIONS } from './rules.ts';
import type { Screen } from '../trace/screen.ts';

/** The two Rafts are compared this many ms after a finding, when the messages of that moment have arrived. */
const SETTLED = 10;
/** The laboratory opens this many ms before a finding. */
const LEAD_IN = 100;

/** It is made once for a finding, because it takes the simulator away from the current moment. */
export function sameOnCorrect(correct: CorrectRun, screen: Screen): unknown {
  return guard([correct, screen.visit.explanation, screen.speech], () => compared(correct, screen));
}

function compared(correct: CorrectRun, { visit, speech, seek, play }: Screen): TemplateResult {
  const { say } = speech;
  const { recording } = visit;
  const finding = visit.explanation?.finding;
  const time = Math.min(correct.until, Math.floor(recording.timeOf(finding?.record ?? recording.last)) + SETTLED);
  const views = { yours: recording.view(recording.recordAt(time), speech), correct: correct.viewAt(time, speech) };
  // A finding about an election is compared by the winners of its term, whenever they won.
  const term =
    OF_ELECTIONS.includes(finding?.property ?? '') && time < correct.until
      ? Number(finding?.headline.facts['term'])
      : 0;
  const winners = term > 0 ? { yours: recording.winners(term), correct: correct.winners(term) } : undefined;
  const hasEntries = views.yours.servers.some(({ lastIndex }) => lastIndex > 0);
  const wordsOf = (side: keyof typeof views): readonly [leaders: string, commits?: string] => {
    const { servers, first = 1 } = views[side];
    if (winners !== undefined) {
      const names = winners[side].map((id) => partyName(id, first)).join(say('and'));
      return [say(names === '' ? 'won.nobody' : 'won', { servers: names, term })];
    }
    const indexes = servers.map(({ labels, commitIndex }) => labels?.commit ?? commitIndex).join(' · ');
    return hasEntries
      ? [leadersText(views[side], speech), say('commits', { indexes })]
      : [leadersText(views[side], speech)];
  };
  const isAlike = wordsOf('yours').join() === wordsOf('correct').join();
  const row = (side: keyof typeof views): TemplateResult => {
    const { servers, first = 1 } = views[side];
    const [leaders, commits] = wordsOf(side);
    const chip = (node: ServerNode): TemplateResult => {
      const hasWon = winners?.[side].includes(node.id) === true;
      const own = node.status === 'up' ? node.role : node.status;
      const [look, hue] = winners === undefined ? [own, node.term] : hasWon ? ['leader', term] : ['', 0];
      return html`<i class=${look} data-hue=${hue > 0 ? hueOf(hue) : nothing}>${node.id + first - 1}</i>`;
    };
    return html`<dt>${say(isAlike ? 'both' : side)}</dt>
      <dd>
        <span class="chips" aria-hidden="true">${servers.map(chip)}</span>
        ${leaders} ${commits && html`<small class="muted">${commits}</small>`}
      </dd>`;
  };
  const opensAt = finding === undefined ? 0 : Math.max(0, time - SETTLED - LEAD_IN);
  return html`<div class="same scroll" data-testid="own-same">
    <dl>${row('yours')} ${isAlike ? nothing : row('correct')}</dl>
    ${isAlike ? html`<p>${say('same.alike')}</p>` : nothing}
    <p class="buttons">
      <button data-testid="own-beside" @click=${() => seek(time)}>${say('same.moment', { time: timeText(time) })}</button>
      <button data-testid="own-scenario" @click=${() => play(correct.scenario, opensAt)}>${say('same.play')}</button>
    </p>
    <p class="muted">${say('same.note')} ${views.yours.first === 0 ? say('same.numbers') : nothing}</p>
  </div>`;
}
