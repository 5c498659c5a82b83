/** Draws what an open row and a followed call add to the servers' rows. */
import { marksOf } from '../server-marks.ts';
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
  const { server, clerks, entry, followed, through, current } = inside;
  return {
    styles: STYLES,
    open: server?.id,
    clerks: clerks?.length,
    followed: followed && { command: inside.call?.request, indexes: followed, through },
    entry: entry?.index,
    head: (drawing) => clerkLines(inside, drawing),
    partsOf: ({ node }, drawing) => {
      const { id } = node;
      const isVoteless = marksOf(node, drawing.view).includes('voteless');
      const isSent = entry?.carriers.some(({ to }) => to === id) === true;
      const own = entry?.progress[id - 1] ?? 'none';
      const counted = isVoteless && (own === 'disk' || own === 'confirmed') ? 'uncounted' : own;
      const progress = own === 'none' && isSent ? 'blocked' : counted;
      const isOpen = id === server?.id;
      return {
        gutter: clerks && gutterOf(id, inside, drawing),
        layers: isOpen ? layersOf(server, inside, drawing) : undefined,
        raft: isOpen ? raftFacts(server, inside, drawing) : undefined,
        state:
          followed === undefined || progress === 'none' || drawing.layout.labels === 0
            ? ''
            : sayIn(drawing.t)(`progress.${progress}`),
        isCurrent: id === current,
      };
    },
  };
}
