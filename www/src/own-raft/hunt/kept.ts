/**
 * What earlier hunts have found: a `findings.json` that the next version of a program gets. A dropped file has it under
 * its name, and a text of the editor under its id.
 */
import * as v from 'valibot';

import { inBrowser, type Fields } from '../../storage/browser.ts';
import { Keeper, OpenPiece } from '../../storage/keeper.ts';
import type { Program } from '../program/program.ts';
import { hashOf } from '../program/ticket.ts';
import { authors } from '../sandbox/author.ts';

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

/** A program, or only the name of its file. */
export type Hunted = Program | string;

/** The findings of our solution never become the reader's. */
const isSolution = (program: Hunted): boolean =>
  typeof program !== 'string' && authors.get(program)?.isSolution === true;

/** Where the findings of a program are kept, and those that its next hunt continues. */
function recordOf(program: Hunted): { keeper: Keeper<Findings>; id: string | undefined; text: string | undefined } {
  const [name, author] = typeof program === 'string' ? [program] : [program.name, authors.get(program)];
  const keeper = author === undefined ? keeperOf(name) : new Keeper(`hunt.draft.${author.id}`, parse);
  const last = keeper.last();
  return { keeper, id: last?.id, text: (last ?? (author?.isFile === true ? keeperOf(name).last() : undefined))?.text };
}

/** The findings that one hunt continues: those of this tab, or else the newest. */
export class KeptFindings {
  /** Undefined before the first hunt. */
  readonly text: string | undefined;
  /** Undefined if the result would replace findings that this hunt has not tried. */
  readonly #piece: OpenPiece<Findings> | undefined;

  /** `earlier` is the program on whose finding this one was dropped. The hunt then continues the findings of that one. */
  constructor(program: Hunted, earlier?: Hunted) {
    takeOverOld();
    const own = recordOf(program);
    const continues = earlier !== undefined && (isSolution(program) || !isSolution(earlier));
    this.text = (continues ? recordOf(earlier).text : undefined) ?? own.text;
    if (own.id === undefined || own.text === this.text) this.#piece = new OpenPiece(own.keeper, own.id);
  }

  /** Returns false if the browser refuses. */
  keep(text: string): boolean {
    this.#piece?.write({ text });
    // A hunt can be repeated, so the tab does not ask before it closes.
    this.#piece?.allowLeaving();
    return this.#piece?.standing !== 'refused';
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
