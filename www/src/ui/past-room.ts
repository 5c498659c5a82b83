/** On a phone, the notice about the past makes the time line higher. The page scrolls as far, so that the faults stay in view. */
export function makeRoomForPast(notice: Element | undefined): void {
  requestAnimationFrame(() => {
    const faults = notice?.closest('.tabbed')?.querySelector('.faults');
    if (!notice || !faults) return;
    const { top, height } = notice.getBoundingClientRect();
    if (scrollY < height && top < faults.getBoundingClientRect().bottom) scrollTo(0, height);
  });
}
