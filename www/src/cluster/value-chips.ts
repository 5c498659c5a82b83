/** The values of a server: the one in its store, and at its rim the latest write that it has not applied yet. */
import { nothing, svg, type SVGTemplateResult } from 'lit';
import type { ServerNode } from '../engine/frame.ts';
import type { Translate } from '../i18n/translate.ts';
import { cutMiddle } from '../run/cut-text.ts';
import { shortSignsOf } from '../run/command.ts';
import { isCommitted, latestWrite, storedOn, valueIn, type Entry, type Stored, type Values } from '../run/values.ts';
import { hueOf } from '../ui/tokens.ts';
import { fitted } from '../run/letters.ts';

/** The least size of a value's letters. */
const SMALLEST = 11;

export function valueChips(
  { id, status, lastApplied, lastIndex, durableIndex }: ServerNode,
  r: number,
  values: Values | 'covered',
  t: Translate,
): SVGTemplateResult {
  const size = Math.max(12, r * 0.3);
  if (values === 'covered') return chip('covered', { text: ' ? ', term: 0 }, 0, size, 1.75 * r);
  const isDown = status === 'crashed';
  const stored = storedOn(values, id);
  const logged = latestWrite(values, id, lastApplied, isDown ? durableIndex : lastIndex);
  const word = t(isDown ? (logged === undefined ? 'ring.off' : 'ring.on-disk') : 'ring.empty');
  // A solid box would say that something is committed.
  const store = values.servers[id - 1];
  const lacksKey = stored && store && valueIn(store, stored.key) === undefined;
  const rim = Math.max(r + 1, 0.44 * r + 21);
  return svg`<g data-values=${id} font-size=${size}>
    ${
      stored === undefined || lacksKey
        ? svg`<text class="word" y="4" font-size=${Math.max(isDown ? 10 : SMALLEST, size * 0.8)}>${lacksKey ? stored.value : word}</text>`
        : chip(logged === undefined ? 'stored arrived' : 'stored', briefly(stored, 1.75 * r), 0, size, 1.75 * r)
    }
    ${stored?.others && 44 <= r ? svg`<text class="word" x=${r * 0.58} y=${-r * 0.36} font-size=${SMALLEST}>+${stored.others}</text>` : nothing}
    ${logged ? chip(isCommitted(values, logged) ? 'logged safe' : 'logged', written(logged), rim, size, 2.1 * r) : nothing}
  </g>`;
}

/** The room for a text in the smallest letters, in the units of `fitted`. */
function unitsIn(room: number): number {
  return (room / SMALLEST - 0.4) / 0.55;
}

/** The value alone, if it does not fit together with its key. A long one loses its middle, because Append changes its end. */
function briefly(stored: Stored, room: number): Stored {
  const most = unitsIn(room);
  const measure = (text: string): number => fitted(text, 2 * most).width;
  return measure(stored.text) <= most ? stored : { ...stored, text: cutMiddle(stored.value, most, measure) };
}

function written({ command, term }: Entry): { readonly text: string; readonly term: number } {
  return { text: command ? shortSignsOf(command) : '', term };
}

/** A value in a box at most `room` wide. A long one gets smaller letters before it is cut. */
function chip(
  look: string,
  value: { readonly text: string; readonly term: number },
  y: number,
  largest: number,
  room: number,
): SVGTemplateResult {
  const { text, width } = fitted(value.text, unitsIn(room));
  const size = Math.max(SMALLEST, Math.min(largest, room / (0.6 * width + 0.8)));
  const half = (width * 0.3 + 0.4) * size;
  return svg`<g class="chip ${look}" data-hue=${hueOf(value.term)} font-size=${size}>
    <rect x=${-half} y=${y - size * 0.78} width=${2 * half} height=${size * 1.56} rx=${size / 3}></rect>
    <text y=${y + size * 0.35}>${text}</text>
  </g>`;
}
