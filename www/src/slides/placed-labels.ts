/** Decides where the labels of a step stand. A label is in its server's row, if the picture has rows. Pure. */
import type { RowPart } from '../panels/row-layout.ts';
import type { RowLabel } from '../panels/server-row.ts';
import { firstSentence } from '../simulation/captions.ts';
import type { Label } from './step-picture.ts';

export interface PlacedLabels {
  /** Undefined if no step has a label in a row. */
  readonly inRows: readonly RowLabel[] | undefined;
  /** The others, and those of all steps, for which there must be room beside the ring. */
  readonly beside: { readonly labels: readonly Label[]; readonly steps: readonly (readonly Label[])[] };
}

interface Rows {
  readonly parts?: readonly RowPart[];
  readonly hasRing?: boolean | undefined;
}

export function placedLabels(
  labels: readonly Label[],
  steps: readonly (readonly Label[])[],
  rows: Rows | undefined,
): PlacedLabels {
  const hasClerks = rows?.parts?.includes('server') === true && rows.hasRing !== true;
  const isInRow = ({
    on: {
      servers: [party = 0],
    },
  }: Label): boolean => rows !== undefined && (0 < party || hasClerks);
  const others = (all: readonly Label[]): readonly Label[] => all.filter((label) => !isInRow(label));
  const inRows = labels.filter(isInRow).map(({ on, text }) => {
    const [point, more] = firstSentence(text);
    return { on, point, more };
  });
  return {
    inRows: steps.flat().some(isInRow) ? inRows : undefined,
    beside: { labels: others(labels), steps: steps.map(others).filter(({ length }) => 0 < length) },
  };
}
