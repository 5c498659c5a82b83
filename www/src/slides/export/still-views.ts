/** Makes views ready to be measured. All of it happens at once, because a browser that prints waits for no frame. */
import { LitElement } from 'lit';

import type { Playback } from '../../run/playback.ts';
import { watched } from '../../ui/resize-controller.ts';

/** Takes back a change of the page. */
export type Undo = () => void;

/** The part of each view that scrolls if the view is too low; empty for the view itself. */
const SCROLLERS: Readonly<Record<string, string>> = {
  'kvraft-headline': '.words',
  'kvraft-logs': '.grid',
  'kvraft-ring': '',
  'kvraft-inspector': '',
};

/** Also those in shadow roots. */
export function elementsIn(root: ParentNode): Element[] {
  return [...root.querySelectorAll('*')].flatMap((each) => [
    each,
    ...(each.shadowRoot ? elementsIn(each.shadowRoot) : []),
  ]);
}

/** Pauses, and shows the current moment in the views below `root`. */
export function showNow(root: Element, playback: Playback): void {
  playback.pause();
  // The first frame tells the ring what the step hides, and the second one lays it out for that.
  for (let frame = 0; frame < 2; frame++) {
    for (const each of elementsIn(root)) watched.get(each)?.(contentBox(each));
    playback.onframe({ fraction: 0, realTime: performance.now(), playing: false });
    for (const each of elementsIn(root)) if (each instanceof LitElement) each['performUpdate']();
  }
}

function contentBox(element: Element): DOMRect {
  const { paddingLeft, paddingRight, paddingTop, paddingBottom } = getComputedStyle(element);
  const width = element.clientWidth - parseFloat(paddingLeft) - parseFloat(paddingRight);
  const height = element.clientHeight - parseFloat(paddingTop) - parseFloat(paddingBottom);
  return new DOMRect(0, 0, Math.max(0, width), Math.max(0, height));
}

export function finishAnimations(root: Element): void {
  for (const animation of [root, ...elementsIn(root)].flatMap(({ shadowRoot }) => shadowRoot?.getAnimations() ?? [])) {
    if (animation.effect?.getComputedTiming().endTime !== Infinity) animation.finish();
  }
}

/** Fixes the height of each view, with room for all that it would scroll to. */
export function unfold(root: HTMLElement): Undo {
  const views = [root, ...root.querySelectorAll<HTMLElement>('*')].filter(({ localName }) => localName in SCROLLERS);
  const heights = views.map((view) => {
    const part = SCROLLERS[view.localName];
    const { scrollHeight, clientHeight } = (part && view.shadowRoot?.querySelector(part)) || view;
    return { view, height: `${view.offsetHeight + scrollHeight - clientHeight}px` };
  });
  const undos = heights.map(({ view, height }) =>
    restyle(view, { 'min-height': height, 'max-height': height, '--fixed': height }),
  );
  return () => undos.forEach((undo) => undo());
}

/** Dark ink on white, whatever the theme. */
export function whiten(element: HTMLElement): Undo {
  return restyle(element, { 'color-scheme': 'light', '--paper': '#fff', '--surface': '#fff' });
}

function restyle({ style }: HTMLElement, properties: Readonly<Record<string, string>>): Undo {
  const before = Object.keys(properties).map((name) => [name, style.getPropertyValue(name)] as const);
  for (const [name, value] of Object.entries(properties)) style.setProperty(name, value);
  return () => before.forEach(([name, value]) => style.setProperty(name, value));
}
