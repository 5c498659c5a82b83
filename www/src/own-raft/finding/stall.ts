/** A run that stands still: the places that wait for each other, or the one that holds a lock and those that want it. */
import { css, html, nothing, type TemplateResult } from 'lit';

import type { DiagnosisView, JudgedRun, WaitView } from '../../engine/evidence.ts';
import { serverName } from '../trace/groups.ts';
import { placeLink, type OpenPlace } from '../trace/place-link.ts';
import { type Speech } from '../speech.ts';
import { withCode } from '../../ui/with-code.ts';
import { groups } from '../trace/summary.ts';

/** The most places that are drawn, in the cycle and beside it. */
const PLACES_MAX = 12;

export function stallPicture(finding: DiagnosisView, run: JudgedRun, speech: Speech, open: OpenPlace): TemplateResult {
  const { server, at, cycle, waiting = [] } = finding;
  const { say } = speech;
  const others = groups(
    waiting.filter((place) => !cycle.some((wait) => wait.at === place)),
    (place) => place,
  );
  const places = others
    .slice(0, PLACES_MAX)
    .map((same) => html`<span>${placeLink(same[0], open)}${same.length === 1 ? '' : ` × ${same.length}`}</span>`);
  const holder = html`<div class="waiter holder">
    <b>${server === undefined ? say('stall.holder') : say('stall.holds', { server: serverName(run, server) })}</b>
    ${at === undefined ? nothing : placeLink(at, open)}
  </div>`;
  return html`<div class="stall scroll" role="group" tabindex="0" aria-label=${say('tab.stall')} data-testid="own-stall">
    ${cycle.length === 0 ? holder : ring(cycle, speech, open)}
    ${
      places.length === 0
        ? nothing
        : html`<div class="blocked">
            <p class="muted">${say(cycle.length === 0 ? 'stall.waiting' : 'stall.others')}</p>
            ${places} ${PLACES_MAX < others.length ? '…' : ''}
          </div>`
    }
  </div>`;
}

/** Each waits for the next one, and the last for the first. */
function ring(cycle: readonly WaitView[], { say }: Speech, open: OpenPlace): TemplateResult {
  const nameOf = (wait: WaitView | undefined): string => wait?.function ?? wait?.at ?? say('stall.somebody');
  const box = (wait: WaitView, i: number): TemplateResult => {
    const { at, holds, waits } = wait;
    const next = cycle[(i + 1) % cycle.length];
    const names = { what: waits ?? '', next: nameOf(next) };
    const arrow =
      waits === undefined
        ? say('stall.for', names)
        : next === wait
          ? say('stall.itself', names)
          : say(next?.holds === waits ? 'stall.held' : 'stall.needs', names);
    return html`<li>
      <div class="waiter ${holds === undefined ? '' : 'holder'}">
        <p>${wait.function === undefined ? nothing : html`<code>${wait.function}</code>`} ${at === undefined ? nothing : placeLink(at, open)}</p>
        ${holds === undefined ? nothing : html`<p>${withCode(say('stall.has', { what: holds }))}</p>`}
      </div>
      <p class="waits">${withCode(arrow)}</p>
    </li>`;
  };
  return html`<ol class="cycle">${cycle.slice(0, PLACES_MAX).map(box)}</ol>`;
}

export const stallStyles = css`
  .stall {
    display: grid;
    align-content: start;
    gap: var(--gap-3);
    padding-block: var(--gap-3);
    overflow-wrap: anywhere;
  }
  .stall .waiter {
    display: grid;
    justify-items: start;
    padding: var(--gap-2) var(--gap-3);
    border: 1.5px solid var(--ink);
    border-radius: var(--round-3);
    background: var(--surface);
  }
  .stall .holder {
    background: var(--tint);
  }
  .stall .blocked {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--gap-3);
  }
  .stall .blocked p {
    width: 100%;
  }
  .cycle {
    position: relative;
    padding-inline-start: var(--gap-5);
    list-style: none;
  }
  .cycle .waits {
    position: relative;
    margin-inline-start: var(--gap-5);
    padding: var(--gap-3);
    border-inline-start: 1.5px solid var(--ink);
  }
  /* The way from the last one back to the first. */
  .cycle::before {
    content: '';
    position: absolute;
    inset: 1.25rem auto 0 0;
    width: var(--gap-5);
    border: 1.5px solid var(--ink);
    border-inline-end: 0;
    border-radius: var(--round-3) 0 0 var(--round-3);
  }
  .cycle li:last-child .waits {
    border-inline-start-color: transparent;
  }
  .cycle li:last-child .waits::before {
    content: '';
    position: absolute;
    inset: 0 100% 0 calc(-1.5px - var(--gap-5));
    border: solid var(--ink);
    border-width: 0 1.5px 1.5px 0;
    border-end-end-radius: var(--round-3);
  }
  /* The heads of the arrows. */
  .cycle::after,
  .cycle li:not(:last-child) .waits::after {
    content: '';
    position: absolute;
    width: 0.625rem;
    height: 0.625rem;
    background: var(--ink);
    forced-color-adjust: none;
  }
  .cycle::after {
    top: calc(0.9375rem + 0.75px);
    left: 0.875rem;
    clip-path: polygon(0 0, 100% 50%, 0 100%);
  }
  .cycle .waits::after {
    bottom: 0;
    left: calc(-0.3125rem - 0.75px);
    clip-path: polygon(0 0, 100% 0, 50% 100%);
  }
`;
