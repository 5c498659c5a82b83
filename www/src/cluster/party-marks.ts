/** The marks that a lesson puts on servers and clients: what can be clicked, what is meant, and what was right. */
import { nothing, svg, type SVGTemplateResult } from 'lit';
import { HALO } from './geometry.ts';
import { fitted } from '../run/letters.ts';

export interface Mark {
  /** What a click does. An empty text offers the party without a tag. */
  readonly offer?: string | undefined;
  readonly look?: 'lit' | 'right' | 'wrong' | undefined;
  /** Whether its value is hidden, because it is the answer to a question. */
  readonly isCovered?: boolean | undefined;
  /** A fact for the accessible name. */
  readonly note?: string | undefined;
}

/** The details that a picture can leave out. */
export type Detail = 'terms' | 'timers' | 'values' | 'dial' | 'names';

/** The accessible name of a marked party. */
export function markedName(name: string, { offer = '', note = '' }: Mark = {}): string {
  return `${offer} ${name}${note === '' ? '' : `, ${note}`}`.trim();
}

/** The tint behind a server of radius `r`, or behind a client that reaches `half` to each side. */
export function halo(
  r: number,
  { offer, look }: Mark = {},
  isSelected = false,
  half?: number,
): SVGTemplateResult | typeof nothing {
  const isLit = look === 'lit' || look === 'right' || isSelected;
  if (offer === undefined && !isLit) return nothing;
  const looks = `halo ${offer === undefined ? '' : 'offer'} ${isLit ? 'lit' : ''}`;
  if (half === undefined) return svg`<circle class=${looks} r=${r + HALO}></circle>`;
  return svg`<rect class=${looks} x=${-half - 4} y=${-r - 4} width=${2 * half + 8} height=${2 * r + 8} rx="12"></rect>`;
}

/** The signs above a party of radius `r`. */
export function markSigns(r: number, { offer = '', look }: Mark = {}): readonly unknown[] {
  const half = 3.7 * fitted(offer, 20).width + 8;
  const at = 0.75 * r + 5;
  return [
    look === 'wrong' ? svg`<path class="wrong" d="M${-at} ${at}L${at} ${-at}"></path>` : nothing,
    look === 'right'
      ? svg`<g class="tag right" transform="translate(${at} ${-at})">
          <circle r="11"></circle><path d="M-5 0l3.5 4l6.5 -8"></path>
        </g>`
      : nothing,
    offer === ''
      ? nothing
      : svg`<g class="tag" transform="translate(0 ${r + 3})">
          <rect x=${-half} y="-10" width=${2 * half} height="20" rx="10"></rect><text y="4">${offer}</text>
        </g>`,
  ];
}
