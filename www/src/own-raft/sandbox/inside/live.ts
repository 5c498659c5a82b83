/** The live cluster of nodes or of a module. */
import type { Answered } from '../reports.ts';
import type { Loaded } from './loaded.ts';
import { Refusal } from './refusal.ts';

export async function live(loaded: Loaded, _text: string, _begins: boolean): Promise<Answered> {
  await (loaded.setup.kind === 'node' ? loaded.nodes() : loaded.module());
  throw new Refusal({ why: 'not-live', detail: '' });
}
