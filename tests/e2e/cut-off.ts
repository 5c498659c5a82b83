/** Finds words that a box cuts off, and scroll bars for a few pixels. */
import type { Page } from '@playwright/test';

/** Runs in the page, so it uses nothing outside itself. */
export function faultsIn(top: Element): string[] {
  /** A box that lacks no more than this many px should have been made to fit. */
  const FEW = 12;
  /** A legend leaves out the signs for which it has no room. */
  const DROPS = '.legend';

  const parentOf = (node: Node): Element | undefined =>
    (node as Element).assignedSlot ?? node.parentElement ?? (node.getRootNode() as ShadowRoot).host;
  const nameOf = (element: Element): string =>
    `${(element.getRootNode() as ShadowRoot).host?.localName ?? ''} ${[element.localName, ...element.classList].join('.')}`.trim();
  const faults = new Set<string>();

  const checkText = (text: Text): void => {
    const range = new Range();
    range.selectNode(text);
    const lines = [...range.getClientRects()].filter(({ width }) => 0 < width);
    // What lies outside a box that scrolls can be reached.
    const scrolls = { x: false, y: false };
    for (let box = parentOf(text); box !== undefined && 0 < lines.length; box = parentOf(box)) {
      const { overflowX, overflowY, display, position, clipPath } = getComputedStyle(box);
      if (display === 'inline' || display === 'contents') continue;
      scrolls.x ||= overflowX === 'auto' || overflowX === 'scroll';
      scrolls.y ||= overflowY === 'auto' || overflowY === 'scroll';
      const edge = box.getBoundingClientRect();
      // Such a box is for screen readers only.
      if (clipPath === 'inset(50%)') return;
      if (box.matches(DROPS) && edge.bottom - 2 < lines[0]!.top) return;
      const isCut = lines.some(
        ({ left, right, top: above, bottom, height }) =>
          (overflowX !== 'visible' && !scrolls.x && (left < edge.left - 1 || edge.right + 1 < right)) ||
          // A line is higher than its letters.
          (overflowY !== 'visible' &&
            !scrolls.y &&
            (above < edge.top - height / 4 || edge.bottom + height / 4 < bottom)),
      );
      if (isCut) return void faults.add(`“${text.data.trim()}” is cut off by ${nameOf(box)}`);
      if (position === 'fixed') return;
    }
  };

  const checkBars = (box: Element): void => {
    const { overflowX, overflowY, scrollbarWidth } = getComputedStyle(box);
    if (scrollbarWidth === 'none') return;
    const auto = box === document.documentElement ? 'visible' : 'auto';
    for (const [way, overflow, lacking] of [
      ['sideways', overflowX, box.scrollWidth - box.clientWidth],
      ['down', overflowY, box.scrollHeight - box.clientHeight],
    ] as const) {
      if (overflow === auto && 0 < lacking && lacking <= FEW)
        faults.add(`${nameOf(box)} scrolls ${way} by ${lacking} px`);
    }
  };

  const visit = (node: Node): void => {
    if (node instanceof Text && node.data.trim() !== '') checkText(node);
    if (!(node instanceof Element) || node.matches('style, title, .hidden-text')) return;
    const { display, visibility, opacity } = getComputedStyle(node);
    if (visibility === 'hidden' || opacity === '0' || (display !== 'contents' && !node.checkVisibility())) return;
    checkBars(node);
    for (const child of [...(node.shadowRoot?.childNodes ?? []), ...node.childNodes]) visit(child);
  };
  visit(top);
  return [...faults];
}

/** The faults of the whole page, once all that was requested is painted. */
export async function cutOff(page: Page): Promise<string[]> {
  await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
  return page.locator('html').evaluate(faultsIn);
}
