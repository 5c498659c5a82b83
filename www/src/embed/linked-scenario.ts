/** The scenario file in a link. Only the core can read it. */
import { loadCore } from '../engine/engine.ts';
import { readLink } from '../simulation/run-link.ts';
import type { FigureParts } from './figure-place.ts';

export async function linkedScenario(link: string, parts: FigureParts): Promise<string> {
  const core = await loadCore(parts.core);
  return core.scriptOf(readLink(link).run);
}
