/** The files of single servers that are dropped together. */
import { joinParts } from '../../engine/parts.ts';
import { isProgram, type Sorted } from '../program/dropped.ts';
import { Unfit } from './opened.ts';

/** The files of a drop as one; undefined unless each has one server. */
export async function together({ main, others }: Sorted<File>): Promise<File | undefined> {
  const files = main === undefined ? [] : [main, ...others];
  if (files.length < 2 || files.some(({ name }) => isProgram(name))) return undefined;
  const joined = await joinParts(files);
  if (joined === undefined || joined instanceof Blob)
    return joined && new File([joined], files.map(({ name }) => name).join(' + '));
  throw new Unfit(({ say, error }) => say('drop.bad-part', { name: joined.name, why: error(joined.error) }));
}
