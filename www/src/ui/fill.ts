/** Sets the properties of a view, so that the type checker sees a misspelt name or a wrong value. */
import type { DirectiveResult } from 'lit/directive.js';
import { ref } from 'lit/directives/ref.js';

/** Does nothing without a view. */
export function fill<View extends Element>(view: View | null | undefined, facts: NoInfer<Partial<View>>): void {
  if (view) Object.assign(view, facts);
}

/** The same inside a tag: ``html`<kvraft-logs ${filled<KvraftLogs>({ plain: true })}>` ``. */
export function filled<View extends Element>(facts: Partial<View>): DirectiveResult {
  return ref((view) => fill(view as View | undefined, facts));
}
