/** Finds scenarios with names similar to an unknown one. Fetched on demand. */
import { bestFit, similarity } from '../ui/fuzzy-match.ts';
import { fetchGallery, fetchScenarioList } from '../simulation/scenario-files.ts';

const SHOWN = 3;

export async function namesLike(name: string): Promise<readonly string[]> {
  const gallery = await fetchGallery();
  const bugs = await fetchScenarioList('bugs/index.json', isNamed);
  const names = [...gallery.map(({ id }) => id), ...bugs.map(({ id }) => `bugs/${id}`)];
  return mostLike(name, names);
}

export function mostLike(name: string, names: readonly string[]): readonly string[] {
  const scored = names.map((each) => ({ each, score: Math.max(bestFit(name, [each]), similarity(name, each)) }));
  scored.sort((a, b) => b.score - a.score || (a.each < b.each ? -1 : 1));
  return scored.filter(({ score }) => 0 < score).slice(0, SHOWN).map(({ each }) => each);
}

function isNamed(value: unknown): value is { readonly id: string } {
  return typeof value === 'object' && value !== null && typeof (value as { id?: unknown }).id === 'string';
}
