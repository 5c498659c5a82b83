/** Finds the thing of a label in the ring, and names the thing under a click. */
import type { Named } from '../ui/view-events.ts';

export const VIEWS = 'kvraft-ring';
/** What a label's line must not cross: beside the view of its thing, and inside that view. */
const BESIDE = `${VIEWS}, kvraft-logs, .side > *, .panel`;
const INSIDE = '.server, .client, .dial, .what';

/** The point at which a label's line ends. */
export interface Anchor {
  readonly x: number;
  readonly y: number;
  /** Whether a level line reaches the labels' room without crossing anything. */
  readonly isFree: boolean;
  /** The colour of the thing's term; empty without one. */
  readonly color: string;
}

/** Prefers a drawing of the thing that a line from the right can reach. Undefined if no view shows the thing. */
export function anchorIn(stage: Element, named: Named, room: DOMRect): Anchor | undefined {
  const anchors = [...stage.querySelectorAll(VIEWS)].flatMap((view) => {
    const inside = (selector: string): Element[] => [...(view.shadowRoot?.querySelectorAll(selector) ?? [])];
    const things = inside(selectorOf(named)).filter((each) => each.getBoundingClientRect().width > 0);
    const [first, last] = [things[0], things.at(-1)];
    if (first === undefined || last === undefined) return [];
    const boxes = [...stage.querySelectorAll(BESIDE), ...inside(INSIDE)]
      .filter((each) => !each.contains(view) && !each.contains(last))
      .map((each) => each.getBoundingClientRect());
    const { right: x, top, bottom } = last.getBoundingClientRect();
    const color = first.matches('[data-hue="-1"]') ? '' : getComputedStyle(first).getPropertyValue('--hue');
    const y = (top + bottom) / 2;
    return {
      x,
      y,
      color,
      isFree: room.top < y && !boxes.some((box) => x < box.right && box.top < y && y < box.bottom),
    };
  });
  return anchors.find(({ isFree }) => isFree) ?? anchors[0];
}

function selectorOf({ servers: [party = 0] }: Named): string {
  return party < 0 ? `[data-client="${-party}"]` : `[data-server="${party}"]`;
}

/** The name of the thing that an event has passed through, as a label has it: `S1`, `C1` or `S1:2`. */
export function thingIn(path: readonly EventTarget[]): string | undefined {
  const data = (name: string): string | undefined =>
    path.map((each) => (each as HTMLElement).dataset?.[name]).find(Boolean);
  const [server, client] = [data('row') ?? data('server'), data('client') ?? data('clerk')];
  const isEntry = path.some((each) => (each as Element).matches?.('.slot:has(.cell)'));
  if (client !== undefined || server === undefined) return client && `C${client}`;
  return isEntry ? `S${server}:${data('index')}` : `S${server}`;
}
