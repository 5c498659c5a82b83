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

export function addPrintedPicture(root: HTMLElement, playback: Playback): void {
  removePrintedPicture(root);
  showNow(root, playback);
  const stage = root.querySelector<HTMLElement>('.stage');
  if (stage === null || stage.offsetWidth === 0) return;
  const diagrams = [...stage.querySelectorAll<Diagram>('kvraft-spacetime, kvraft-history')].map(pictureOf);
  const undos = [whiten(root), unfold(stage)];
  stage.classList.add('pictured');
  try {
    const printed = Object.assign(document.createElement('div'), { className: 'printed' });
    render([stage.offsetHeight === 0 ? [] : plainSvg(stage), diagrams], printed);
    stage.before(printed);
  } finally {
    stage.classList.remove('pictured');
    for (const undo of undos) undo();
  }
}

export function removePrintedPicture(root: HTMLElement): void {
  root.querySelector('.printed')?.remove();
}

function pictureOf(diagram: Diagram): unknown {
  // Both diagrams number their clip paths from 1.
  const text = diagram.svg().replace(/<clipPath id="|<g clip-path="url\(#/g, `$&${diagram.localName}-`);
  // The diagram has escaped its texts. A page that requires Trusted Types allows Lit to parse them, but no DOMParser.
  return unsafeHTML(text);
}
