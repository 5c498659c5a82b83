/** The entries that a step has removed from the logs, and their look. Only steps have them, so the first load does without. */
import { css } from 'lit';

import type { LogsView } from '../engine/engine.ts';
import type { LogMark } from '../panels/logs.ts';
import { entryAt } from '../run/entry-fate.ts';
import type { Captions } from '../simulation/captions.ts';
import type { Named } from '../ui/view-events.ts';

/** Those removed since the step before. An entry stays one step longer if that step is about it, as in Figure 7. */
export function removedAt({ list, index }: Captions, subject: readonly Named[]): LogMark[] {
  const since = (steps: number): LogMark[] => {
    const [before, after] = [list[index - steps]?.logs, list[index]?.logs];
    return before && after ? removedBetween(before, after) : [];
  };
  const isMeant = (mark: LogMark): boolean =>
    subject.some(({ servers, indexes }) => servers.includes(mark.server) && indexes?.includes(mark.index ?? 0));
  return [...since(1), ...since(2).filter(isMeant)];
}

/** The entries that were cut off or replaced. Those that a snapshot covers do not count. */
export function removedBetween(before: LogsView, after: LogsView): LogMark[] {
  return before.servers.flatMap(({ server, first_index, entries }) =>
    entries.flatMap((entry, i): LogMark[] => {
      const [log, index, { term }] = [after.servers[server - 1], Math.max(before.from, first_index) + i, entry];
      const isGone = log && (log.last_index < index || (entryAt(log, index, after.from)?.term ?? term) !== term);
      return isGone ? [{ kind: 'removed', server, index, entry }] : [];
    }),
  );
}

export function styleRemoved(logs: Element | null): void {
  const [sheets, { styleSheet }] = [logs?.shadowRoot?.adoptedStyleSheets, removedStyles];
  if (styleSheet && sheets?.includes(styleSheet) === false) sheets.push(styleSheet);
}

/** A replaced entry shares its place with its successor: terms side by side, and commands one above the other. */
const removedStyles = css`
  .cell.removed {
    border: 1px dotted var(--hue);
    background: linear-gradient(to top left, transparent calc(50% - 1px), var(--hue) 50%, transparent calc(50% + 1px));
  }
  .cell.removed.command {
    background: none;
  }
  .removed.command b {
    text-decoration: line-through;
  }
  .slot:has(.removed + .cell) {
    padding-inline: calc(var(--gap) / 2);
  }
  .slot:has(.removed + .command) {
    flex-direction: column;
  }
  .cell.removed:not(:last-child),
  .removed + .cell {
    flex: 1 1 0;
    grid-template-areas: 'text term';
    width: auto;
  }
  .removed + .cell:not(.command) {
    min-width: max-content;
  }
  .cell.removed:not(:last-child)::before,
  .removed + .cell::before {
    content: none;
  }
`;
