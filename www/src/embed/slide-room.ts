/** Measures how much room a slide leaves for a figure. */
import { ancestors } from './host-language-and-theme.ts';

/** In px: below this height a figure shows too little, and a slide is at least this high. */
const LEAST = 300;
const SLIDE_MIN = 400;
const MARGIN = 12;

/**
 * The height that `box` may have, if an ancestor cuts it off and cannot be scrolled; otherwise undefined. For example,
 * Marp's slide is 720 px high and hides what overflows.
 */
export function roomInSlide(host: Element, box: HTMLElement): number | undefined {
  const own = box.getBoundingClientRect();
  // Presentation tools scale whole slides.
  const zoom = own.height / box.offsetHeight;
  for (const each of ancestors(host)) {
    const { overflowY } = getComputedStyle(each);
    const canScroll = overflowY === 'auto' || overflowY === 'scroll';
    // A box that is meant to scroll sideways has that style too, but grows with its content.
    if (canScroll && each.clientHeight + 1 < each.scrollHeight) return undefined;
    // A low box that hides its content is a folded section, which will open.
    if (canScroll || overflowY === 'visible' || each.clientHeight < SLIDE_MIN) continue;
    const beyond = (own.bottom - each.getBoundingClientRect().bottom) / zoom;
    if (beyond > 0 && box.offsetHeight - beyond - MARGIN >= LEAST)
      return Math.floor(box.offsetHeight - beyond - MARGIN);
  }
  return undefined;
}
