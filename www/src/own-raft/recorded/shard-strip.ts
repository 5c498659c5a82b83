/** The run of a service with shards: which group each configuration gives each shard to, and the ways to the groups. */
import { css, html, nothing, type TemplateResult } from 'lit';

import type { ConfigView, JudgedRun } from '../../engine/evidence.ts';
import { timeText } from '../../i18n/translate.ts';
import { family, staysOf, type Stay } from '../trace/groups.ts';
import type { Screen } from '../trace/screen.ts';

/** The colours of terms serve for groups. */
const COLOURS = 8;

export function shardStrip({ visit, speech, runs, openAt }: Screen): TemplateResult {
  const { say } = speech;
  const { run } = visit.recording;
  // Until 2024, a group that is behind asks for an old configuration after a Clerk has seen a new one.
  const configs = [...(run.groups?.configs ?? [])].sort((one, other) => one.number - other.number);
  const { groups } = family(runs, run);
  const ids = [...new Set(configs.flatMap(({ owners }) => owners))].sort((one, other) => one - other);
  const colour = (id: number): string => `--group: var(--term-${ids.indexOf(id) % COLOURS})`;
  const runOf = (id: number): JudgedRun | undefined => groups.find((each) => each.groups?.own === id);
  const current = configs.map(({ time }) => time <= visit.time).lastIndexOf(true);
  const acting = run.groups?.of_servers[visit.steps[visit.step]?.server ?? -1];
  const chosen = visit.explanation?.shard;

  const way = (group: JudgedRun): TemplateResult => {
    const id = group.groups?.own ?? 0;
    // A test may create a second group with the same id.
    const earlier = groups.filter((each) => each.groups?.own === id).indexOf(group);
    const name = (id === 0 ? say('shards.controller') : `G${id}`) + (earlier === 0 ? '' : ` (${earlier + 1})`);
    return html`<button class=${id === acting ? 'acting' : ''} data-testid="own-group-${id}" .style=${ids.includes(id) ? colour(id) : ''}
      @click=${() => openAt(group, visit.time)}>${name}</button>`;
  };
  const cell = ({ group, first, count }: Stay): TemplateResult => {
    const own = runOf(group);
    const isNow = first <= current && current < first + count;
    const open = (): void => own && openAt(own, isNow ? visit.time : (configs[first]?.time ?? 0));
    // The buttons above are the way for the keyboard.
    return html`<td colspan=${count} .style=${colour(group)} @click=${open}><span>G${group}</span></td>`;
  };
  const head = ({ number, time }: ConfigView, at: number): TemplateResult =>
    html`<th scope="col" aria-current=${at === current ? 'time' : nothing}>${number}<small>${timeText(time)}</small></th>`;
  return html`<div class="shards" data-testid="own-shards">
    <p class="ways">${groups.length === 0 ? nothing : html`<span class="muted">${say('shards.open')}</span>`} ${groups.map(way)}</p>
    <div class="scroll" tabindex="0" role="region" aria-label=${say('shards.table')}>
      <table>
        <thead><tr><th scope="col">${say('shards.config')}</th>${configs.map(head)}</tr></thead>
        <tbody>${[...(configs[0]?.owners.keys() ?? [])].map(
          (shard) =>
            html`<tr class=${shard === chosen ? 'chosen' : ''}><th scope="row">${say('shards.shard', { shard })}</th>${staysOf(configs, shard).map(cell)}</tr>`,
        )}</tbody>
      </table>
    </div>
  </div>`;
}

/** In the run of a group: that its verdict is only of that Raft, and the way back. */
export function backToShards({ visit, speech, runs, openAt }: Screen): TemplateResult | typeof nothing {
  const { run } = visit.recording;
  const { service } = family(runs, run);
  if (run.groups?.own === undefined || service === undefined) return nothing;
  return html`<p class="kind muted"><b>${speech.say('shards.only', { group: `G${run.groups.own}` })}</b> ·
    <button class="link" data-testid="own-to-shards" @click=${() => openAt(service)}>${speech.say('shards.back')}</button></p>`;
}

export const shardStyles = css`
  .shards {
    display: flex;
    flex: 1;
    flex-direction: column;
    gap: var(--gap-2);
    min-height: 0;
  }
  .shards .ways {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--gap-2);
    margin: var(--gap-2) 0 0;
  }
  .shards .ways button {
    border-color: var(--group, var(--faint));
  }
  .shards .ways .acting {
    background: var(--tint);
    font-weight: 700;
  }
  .shards table {
    --names: 5.75rem;
    width: 100%;
    border-collapse: separate;
    border-spacing: 2px;
    font-size: var(--size-1);
    line-height: 1.3;
  }
  .shards th {
    color: var(--muted);
    font-weight: 400;
    text-align: start;
    white-space: nowrap;
  }
  .shards th:first-child {
    position: sticky;
    inset-inline-start: 0;
    z-index: 1;
    width: var(--names);
    min-width: var(--names);
    padding: 0;
    background: var(--paper);
    box-shadow: 0 0 0 2px var(--paper);
  }
  /* A long stay keeps its name in sight. */
  .shards td span {
    position: sticky;
    inset-inline-start: calc(var(--names) + var(--gap-2));
  }
  .shards th small {
    display: block;
    font-size: inherit;
  }
  .shards thead th:not(:first-child) {
    padding-inline: var(--gap-1);
    border-bottom: 3px solid transparent;
  }
  .shards thead th[aria-current],
  .shards .chosen th {
    border-bottom-color: var(--ink);
    color: var(--ink);
    font-weight: 700;
  }
  .shards td {
    padding: 1px var(--gap-1);
    border-radius: var(--round-1);
    background: color-mix(in srgb, var(--group) 22%, transparent);
    cursor: pointer;
  }
  .shards .chosen {
    position: sticky;
    inset-block: 0;
    z-index: 2;
    background: var(--paper);
  }
  .shards .chosen td {
    padding-block: var(--gap-1);
    background: var(--group);
    color: var(--on-term);
    font-weight: 700;
  }
`;
