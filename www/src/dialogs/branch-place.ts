/** Keeps the sheet of branches off the servers' rows, whose stores the reader compares. */

/** The distance from the rows and from the edge of the window, in px. */
const AIR = 8;
/** The least width of the sheet, and the least height at which it shows two branches, in rem. */
const LEAST = { width: 19, height: 12 };

/** Moves a sheet that is placed beside its button: to the left of the rows, or else to the higher room above or below them. */
export function keepOff(sheet: HTMLElement, rows: DOMRect | undefined): void {
  const { style } = sheet;
  style.maxWidth = '';
  if (rows === undefined || rows.height === 0) return;
  const rem = parseFloat(getComputedStyle(document.documentElement).fontSize);
  const [left, above, below] = [rows.left, rows.top, innerHeight - rows.bottom].map(
    (room) => Math.min(room, innerHeight) - 2 * AIR,
  ) as [number, number, number];
  if (LEAST.width * rem <= left) {
    Object.assign(style, { left: `${AIR}px`, maxWidth: `${left}px` });
  } else if (LEAST.height * rem <= Math.max(above, below)) {
    const bottom = below < above ? innerHeight - above - AIR : AIR;
    Object.assign(style, { top: 'auto', bottom: `${bottom}px`, maxHeight: `${Math.max(above, below)}px` });
  }
}
