/**
 * On paper, one picture takes the place of a figure's panels and labels. Views get no chance to adapt to the paper's
 * width, but a picture scales as a whole. Each diagram has a picture of its own, and the console prints itself.
 */
import { render } from 'lit';
import { unsafeHTML } from 'lit/directives/unsafe-html.js';

import type { KvraftSpacetime } from '../diagrams/spacetime.ts';
import type { Playback } from '../run/playback.ts';
import { plainSvg } from '../slides/export/plain-svg.ts';
import { showNow, unfold, whiten } from '../slides/export/still-views.ts';

type Diagram = Element & Pick<KvraftSpacetime, 'svg'>;

/** Passes `beforeprint` on. A figure that starts during that event would be too late to listen to the window. */
export const printing = new EventTarget();
globalThis.addEventListener?.('beforeprint', () => printing.dispatchEvent(new Event('beforeprint')));

/** `parent` contains the stage. A lesson has its stage in a shadow root below `root`. */
export function addPrintedPicture(root: HTMLElement, playback: Playback, parent: ParentNode = root): void {
  removePrintedPicture(parent);
  showNow(root, playback);
  const stage = parent.querySelector<HTMLElement>('.stage');
  if (stage === null || stage.offsetWidth === 0) return;
  const undos = [whiten(root), unfold(stage)];
  root.classList.add('on-paper');
  try {
    // The diagrams are hidden while the other panels are drawn.
    const diagrams = [...stage.querySelectorAll<Diagram>('kvraft-spacetime, kvraft-history')].map(pictureOf);
    stage.classList.add('pictured');
    const printed = Object.assign(document.createElement('div'), { className: 'printed' });
    render([stage.offsetHeight === 0 ? [] : plainSvg(stage), diagrams], printed);
    stage.before(printed);
  } finally {
    stage.classList.remove('pictured');
    root.classList.remove('on-paper');
    for (const undo of undos) undo();
  }
}

export function removePrintedPicture(parent: ParentNode): void {
  parent.querySelector('.printed')?.remove();
}

function pictureOf(diagram: Diagram): unknown {
  // Both diagrams number their clip paths from 1.
  const text = diagram.svg('paper').replace(/<clipPath id="|<g clip-path="url\(#/g, `$&${diagram.localName}-`);
  // The diagram has escaped its texts. A page that requires Trusted Types allows Lit to parse them, but no DOMParser.
  return unsafeHTML(text);
}
