/** The inspector's page for an entry: its content, the reason for its state, and its life at each server. */
import { html, nothing, type TemplateResult } from 'lit';
import { named } from '../i18n/server-names.ts';
import type { OperationView } from '../engine/engine.ts';
import type { EntryRef, Fate } from '../run/entry-fate.ts';
import { bitsOf, majoritiesOf, serversOf, type ServerNode } from '../engine/frame.ts';
import { timeText, type TextKey, type Translate } from '../i18n/translate.ts';
import { proposal, type LifeMoment, type Station } from '../engine/entry-moments.ts';
import { hueOf } from '../ui/tokens.ts';
import { fateText, originOf } from './entry-card.ts';
import { signal, stayAt, type Selection } from '../ui/view-events.ts';

export interface EntrySubject {
  readonly kind: 'entry';
  readonly ref: EntryRef;
  /** Undefined if no log contains the entry any longer. */
  readonly fate: Fate | undefined;
  /** The client's call, if it is among its latest. */
  readonly call: OperationView | undefined;
  /** The last index of any log. */
  readonly last: number;
  readonly leader: ServerNode | undefined;
  readonly stations: readonly Station[];
  readonly moments: readonly LifeMoment[];
  /** Whether the entry's life has been read up to now. */
  readonly complete: boolean;
  /** Whether the core still has the events since the entry was created. */
  readonly reachable: boolean;
}

const COLUMNS: readonly (readonly ['held' | 'durable' | 'known' | 'applied', TextKey])[] = [
  ['held', 'life.held'],
  ['durable', 'life.durable'],
  ['known', 'life.known'],
  ['applied', 'life.applied'],
];

export function entryPage(subject: EntrySubject, follow: TemplateResult, t: Translate): TemplateResult {
  const { ref, fate, last, stations, complete, reachable } = subject;
  const informed = complete && reachable ? stations.filter(({ known }) => known !== undefined).map(({ server }) => server) : undefined;
  const other = (index: number, sign: string, label: TextKey): TemplateResult =>
    link({ kind: 'entry', index }, sign, t(label, { index }), index < 1 || last < index);
  return html`
    <div class="title" data-hue=${hueOf(ref.term)}>
      ${t('life.entry', { index: ref.index })}
      <span class="term">${t('ring.term', { term: ref.term })}</span>
      <span class="pager">
        ${other(ref.index - 1, '‹', 'life.before')}${other(ref.index + 1, '›', 'life.after')}
      </span>
      ${follow}
    </div>
    <p class="text mono" data-testid="entry-text">${fate?.entry.text ?? t('life.gone')}</p>
    ${fate === undefined ? nothing : html`<p class="note">${origin(fate, t)}</p>`}
    ${
      fate === undefined
        ? nothing
        : html`<p class=${fate.state === 'broken' ? 'alarm' : ''} data-testid="entry-fate">
            ${fateText(fate, t, informed)} ${whyNot(subject, t)}
          </p>`
    }
    ${life(subject, t)} ${answer(subject, t)}
  `;
}

function origin(fate: Fate, t: Translate): TemplateResult | string {
  const { client } = fate.entry;
  return client === 0
    ? originOf(fate.entry, t)
    : link({ kind: 'client', id: client }, originOf(fate.entry, t));
}

/** The reason why an entry is not committed, from its leader's point of view. */
export function whyNot({ ref, fate, leader }: Pick<EntrySubject, 'ref' | 'fate' | 'leader'>, t: Translate): string {
  if (fate?.state !== 'pending') return '';
  if (leader === undefined) return t('why-not.no-leader');
  if (!fate.copies.includes(leader.id)) return t('why-not.elsewhere', { leader: `S${leader.id}` });
  if (ref.term < leader.term) return t('why-not.old-term', { term: leader.term });
  const majorities = majoritiesOf(leader, bitsOf(fate.durable));
  const lacking = majorities.filter(({ have, needed }) => have < needed);
  if (majorities.length < 2 || lacking.length === 0) return t('why-not.majority', { leader: `S${leader.id}` });
  const [next = '', old = ''] = majorities.map(({ of }) => names(of));
  return [
    t('why-not.joint', { old, next }),
    ...lacking.map(({ of, have, needed }) => t('why-not.lacks', { servers: names(of), have, needed })),
  ].join(' ');
}

function names(set: number): string {
  return serversOf(set).map((id) => `S${id}`).join(' ');
}

function life(subject: EntrySubject, t: Translate): TemplateResult {
  const { stations, moments, complete, reachable } = subject;
  const first = proposal(moments);
  if (!reachable) return html`<p class="note">${t('life.unreachable')}</p>`;
  if (first === undefined) {
    return html`<p class="note">${t(complete ? 'life.none' : 'life.reading')}</p>`;
  }
  return html`<section>
    <h3>${t('life.label')} <small>${t('life.note')}</small></h3>
    <p class="note">
      ${t('life.proposed', { server: `S${first.server}` })} ${moment(first, timeText(first.tick), t)}
    </p>
    <table class="life" data-testid="life">
      <thead>
        <tr>
          <th scope="col">${t('inspect.server')}</th>
          ${COLUMNS.map(([, label]) => html`<th scope="col" class="number">${t(label)}</th>`)}
        </tr>
      </thead>
      <tbody>
        ${stations.map((station) => {
          const { server, end } = station;
          return html`<tr>
            <th scope="row">${link({ kind: 'server', id: server }, named(`S${server}`, t))}</th>
            ${COLUMNS.map(([turn, label]) => {
              const at = station[turn];
              return html`<td class="number">
                ${
                  at === undefined
                    ? html`<span class="muted">–</span>`
                    : moment(at, since(first, at), t, `${named(`S${server}`, t)}, ${t(label)}`)
                }
              </td>`;
            })}
          </tr>
          ${
            end === undefined
              ? nothing
              : html`<tr>
                  <td></td>
                  <td colspan="4" class="note">
                    ${t(end.turn === 'lost' ? 'life.lost' : 'life.compacted')}
                    ${moment(end, since(first, end), t)}
                  </td>
                </tr>`
          }`;
        })}
      </tbody>
    </table>
    ${complete ? nothing : html`<p class="note">${t('life.reading')}</p>`}
  </section>`;
}

function answer({ call }: EntrySubject, t: Translate): TemplateResult | typeof nothing {
  if (call === undefined) return nothing;
  const { returned } = call;
  const words =
    returned == null
      ? t('entry.waiting')
      : call.outcome === 'unknown'
        ? t('entry.given-up')
        : t('entry.answered', { result: call.result, time: timeText(returned - call.call) });
  return html`<section>
    <h3>${t('life.client')}</h3>
    <p>
      ${t('life.called')} ${tickLink(call.call, t)} ${words}
      ${returned == null ? nothing : tickLink(returned, t)}
    </p>
  </section>`;
}

function since(first: LifeMoment, at: LifeMoment): string {
  return at === first ? timeText(at.tick) : `+${at.tick - first.tick}`;
}

/** A button that goes to just after a moment. */
function moment(at: LifeMoment, text: string, t: Translate, what?: string): TemplateResult {
  const go = (event: Event): void =>
    signal(event.currentTarget as EventTarget, 'lab-event', { event: at.event });
  const time = timeText(at.tick);
  const label = [what, text, t('life.go', { time })].filter((each) => each !== undefined).join(', ');
  return html`<button class="go" aria-label=${label} title=${t('life.go', { time })} @click=${go}>${text}</button>`;
}

/** A button that goes to a tick. */
export function tickLink(tick: number, t: Translate): TemplateResult {
  const go = (event: Event): void => stayAt(event.currentTarget as EventTarget, tick);
  const time = timeText(tick);
  return html`<button class="go" title=${t('life.go', { time })} @click=${go}>${time}</button>`;
}

/** A button that selects something else. */
export function link(
  selection: Selection,
  text: string,
  label?: string,
  disabled = false,
): TemplateResult {
  const select = (event: Event): void =>
    signal(event.currentTarget as EventTarget, 'lab-select', { selection });
  return html`<button
    class="go"
    aria-label=${label ?? nothing}
    title=${label ?? nothing}
    ?disabled=${disabled}
    @click=${select}
  >
    ${text}
  </button>`;
}
