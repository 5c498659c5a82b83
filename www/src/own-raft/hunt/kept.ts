/** What earlier hunts have found: a `findings.json` under the name of a program, so that its next version gets it. */
import * as v from 'valibot';

import { inBrowser, type Fields } from '../../storage/browser.ts';
import { Keeper, OpenPiece } from '../../storage/keeper.ts';
import { hashOf } from '../program/ticket.ts';

interface Findings {
  readonly text: string;
}

/** Up to release 0.1.5, all tabs and programs shared this key. Its folder on this site may still write it. */
const OLD_KEY = 'hunts';
/** Pairs of a program's name and its findings. */
const oldPairs = v.pipe(v.string(), v.parseJson(), v.array(v.tuple([v.string(), v.string()])));

const parse = ({ text }: Fields): Findings | undefined => (typeof text === 'string' ? { text } : undefined);

/** With the quotes, the name of one program is never the start of another. */
const keeperOf = (program: string): Keeper<Findings> => new Keeper(`hunt.${JSON.stringify(program)}`, parse);

/** The findings that one hunt continues: those of this tab, or else the newest. */
export class KeptFindings {
  /** Undefined before the first hunt. */
  readonly text: string | undefined;
  readonly #piece: OpenPiece<Findings>;

  constructor(program: string) {
    takeOverOld();
    const keeper = keeperOf(program);
    const last = keeper.last();
    this.text = last?.text;
    this.#piece = new OpenPiece(keeper, last?.id);
  }

  /** Returns false if the browser refuses. */
  keep(text: string): boolean {
    this.#piece.write({ text });
    // A hunt can be repeated, so the tab does not ask before it closes.
    this.#piece.allowLeaving();
    return this.#piece.standing !== 'refused';
  }
}

/** The old key keeps the pairs that the browser refuses under their new keys. */
function takeOverOld(): void {
  const pairs = v.safeParse(oldPairs, inBrowser.read(OLD_KEY));
  if (!pairs.success) return;
  const refused = pairs.output.filter(([program, text]) => {
    const keeper = keeperOf(program);
    // A second attempt finds the piece of the first, which a hunt may have continued since.
    const id = hashOf(new TextEncoder().encode(text));
    return !keeper.put(id, { text: keeper.get(id)?.text ?? text });
  });
  if (refused.length === 0) inBrowser.remove(OLD_KEY);
  else inBrowser.write(OLD_KEY, JSON.stringify(refused));
}
