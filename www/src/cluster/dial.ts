/** The dial in the middle of the ring, which counts to the majority: a segment for each voter. */
import { nothing, svg, type SVGTemplateResult } from 'lit';
import { hasBit, type ClusterView } from '../engine/frame.ts';
import type { Translate } from '../i18n/translate.ts';
import type { Tally } from '../run/majority.ts';
import { hueOf } from '../ui/tokens.ts';
import type { DialPlace } from './dial-place.ts';

/** A tally that needs 0 does not tell what it needs. */
export function dial(
  { kind, have, all, needed, counted, coming, term }: Tally,
  { servers }: ClusterView,
  { x, y, r }: DialPlace,
  t: Translate,
): SVGTemplateResult {
  const count = t('ring.dial.count', { have, all });
  const word = t(`ring.dial.${kind}`);
  const needs = t('ring.dial.needs', { needed });
  const voters = servers.filter(({ id }) => servers.some((each) => hasBit(each.voters, id)));
  const at = (turn: number): string => {
    const angle = (2 * Math.PI * turn) / voters.length;
    return `${(r * Math.sin(angle)).toFixed(1)} ${(-r * Math.cos(angle)).toFixed(1)}`;
  };
  const isLarge = 36 <= r;
  return svg`<g class="dial ${kind}" data-testid="dial" data-hue=${hueOf(term)} role="img"
    aria-label="${count} ${word}${needed === 0 ? '' : `, ${needs}`}" transform="translate(${x} ${y})">
    <circle class="face" r=${r}></circle>
    ${kind === 'committed' ? svg`<circle class="wave" r=${r}></circle>` : nothing}
    ${voters.map(({ id }, i) => {
      const look = hasBit(counted, id) ? 'counted' : hasBit(coming, id) ? 'coming' : '';
      return svg`<path class=${look} stroke-width=${r / 6}
        d="M${at(i - 0.44)}A${r} ${r} 0 0 1 ${at(i)}A${r} ${r} 0 0 1 ${at(i + 0.44)}"></path>`;
    })}
    <g font-size=${Math.max(Math.min(10, r * 0.32), r * 0.24)}>
      ${have < needed && isLarge ? svg`<text class="word" y=${-r * 0.38}>${needs}</text>` : nothing}
      <text class="count" y=${r * 0.06} font-size=${r * 0.4}>${count}</text>
      <text class="word" y=${r * 0.4}>${have < needed && !isLarge && kind !== 'reach' ? needs : word}</text>
    </g>
  </g>`;
}
