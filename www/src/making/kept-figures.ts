/** The figures that the reader has made, each as a scenario file. */
import { inBrowser } from '../storage/browser.ts';
import { Keeper, type Kept } from '../storage/keeper.ts';

export interface Figure {
  readonly text: string;
}

export const figures = new Keeper<Figure>('figure-draft', ({ text }) =>
  typeof text === 'string' ? { text } : undefined,
);

/** Release 0.1.5 kept the last two figures of all tabs under these keys. Its folder on this site may still do so. */
const OLD_KEYS = ['figure.replaced', 'figure'];

/** The newest first. */
export function keptFigures(): readonly Kept<Figure>[] {
  for (const key of OLD_KEYS) {
    const text = inBrowser.read(key);
    if (text !== undefined) figures.takeOver(key, { text }, figures.all().find((each) => each.text === text)?.id);
  }
  return figures.all();
}
