/** Draws what an open row and a followed call add to the servers' rows. */
import type { RowInside } from '../server-row.ts';
import { fieldStyles } from './fields.styles.ts';
import { gutterStyles } from './gutter.styles.ts';
import { clerkLines, gutterOf } from './gutter.ts';
import type { Inside } from './inside.ts';
import { layerStyles } from './layers.styles.ts';
import { layersOf, raftFacts } from './layers.ts';
import { sayIn } from './texts.ts';

const STYLES = [layerStyles, gutterStyles, fieldStyles];

export function drawnInside(inside: Inside): RowInside {
  const { server, clerks, entry, followed, current } = inside;
  return {
    styles: STYLES,
    open: server?.id,
    hasGutter: clerks !== undefined,
    followed,
    head: (drawing) => clerkLines(inside, drawing),
    partsOf: ({ node: { id } }, drawing) => {
      const progress = entry?.progress[id - 1] ?? 'none';
      const isOpen = id === server?.id;
      return {
        gutter: clerks && gutterOf(id, inside, drawing),
        layers: isOpen ? layersOf(server, inside, drawing) : undefined,
        raft: isOpen ? raftFacts(server, inside, drawing) : undefined,
        state: followed === undefined || progress === 'none' ? '' : sayIn(drawing.t)(`progress.${progress}`),
        isCurrent: id === current,
      };
    },
  };
}
