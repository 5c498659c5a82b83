/** Reports the size of a view after layout. Reading it during a frame would force another layout. */
import type { LitElement } from 'lit';

type Measure = (size: DOMRectReadOnly) => void;

/** The watched elements. Printing cannot wait for the report of a size, and measures them itself. */
export const watched = new WeakMap<Element, Measure>();

/** `measure` gets the size of the content of `part` in pixels, after each change while the view is on the page. */
export function watchSize(host: LitElement, measure: Measure, part = (): Element => host): void {
  const observer = new ResizeObserver(([entry]) => entry && measure(entry.contentRect));
  const measureNow: Measure = (size) => {
    measure(size);
    // The size may be the old one again before the next frame. Only a new observation would report that.
    observer.disconnect();
    observer.observe(part());
  };
  host.addController({
    hostConnected: async () => {
      await host.updateComplete;
      if (host.isConnected) observer.observe(part());
    },
    hostUpdated: () => host.hasUpdated || watched.set(part(), measureNow),
    hostDisconnected: () => observer.disconnect(),
  });
}
