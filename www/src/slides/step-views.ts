/** Gives the picture of a scenario's current step to the views of the page or of a figure. */
import type { KvraftRing } from '../cluster/ring.ts';
import type { KvraftLogs } from '../panels/logs.ts';
import type { KvraftStores } from '../panels/stores.ts';
import type { Lab } from '../simulation/lab.ts';
import type { Values } from '../run/values.ts';
import './labels.ts';
import type { KvraftLabels } from './labels.ts';
import { pictureOf, type StepPanel, type StepPicture } from './step-picture.ts';

/** The least and the most indexes for which the logs show all of them, and the most with commands in the cells. */
const COLUMNS = { least: 3, most: 14, commands: 6 };

/**
 * The picture of the current step; undefined outside a scenario. Its subject and labels hold only at the step's own
 * moment, and only with the file's seed, because another seed may elect another server.
 */
export function currentPicture(lab: Lab, values: Values): StepPicture | undefined {
  const { captions, language, view, engine, origin } = lab;
  const caption = captions.list[captions.index];
  if (caption === undefined) return undefined;
  const pictured = {
    servers: view.servers,
    newest: values.window,
    read: (from: number, to: number) => engine?.logs(from, to),
  };
  const picture = pictureOf(caption, language, pictured);
  const isReseeded = origin.kind === 'file' && origin.reseeded === true;
  return view.now === caption.tick && !isReseeded ? picture : { ...picture, subject: [], labels: [] };
}

export function shows(picture: StepPicture | undefined, ...panels: readonly StepPanel[]): boolean {
  return picture?.panels.some((panel) => panels.includes(panel)) ?? false;
}

/** Without a picture, the views are as usual. */
export function showPicture(root: ParentNode, picture: StepPicture | undefined, { view, t }: Lab): void {
  const give = <E extends Element>(name: string, facts: Partial<E>): void => {
    const element = root.querySelector(name);
    if (element !== null) Object.assign(element, facts);
  };
  const { subject = [], labels = [], hasPeers = true } = picture ?? {};
  const last = Math.max(COLUMNS.least, ...view.servers.map(({ lastIndex }) => lastIndex));
  const isWhole = picture !== undefined && last <= COLUMNS.most;
  const hasCommands = view.clients.length > 0 && last <= COLUMNS.commands;
  give<KvraftRing>('kvraft-ring', {
    subject,
    hides: picture === undefined || shows(picture, 'majority') ? [] : ['dial'],
  });
  give<KvraftStores>('kvraft-stores', { subject });
  give<KvraftLabels>('kvraft-labels', { labels, t });
  give<KvraftLogs>('kvraft-logs', {
    subject,
    plain: picture !== undefined,
    hidesPeers: !hasPeers,
    range: isWhole ? { from: 1, to: last } : undefined,
    label: shows(picture, 'terms') || (isWhole && !hasCommands) ? 'term' : isWhole ? 'command' : undefined,
  });
}
