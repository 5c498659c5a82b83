/** Gives the picture of a scenario's current step to the views of the page or of a figure. */
import { html, nothing, type TemplateResult } from 'lit';

import type { KvraftRing } from '../cluster/ring.ts';
import type { KvraftLogs } from '../panels/logs.ts';
import type { StepSubject } from '../panels/server/subject.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import type { Values } from '../run/values.ts';
import { givenLogs, withoutTerms } from './given-logs.ts';
import type { KvraftHistoryStep } from './history-step.ts';
import './labels.ts';
import type { KvraftLabels } from './labels.ts';
import { removedAt, styleRemoved } from './removed-entries.ts';
import { clientsIn, pictureOf, stageOf, type Stage, type StepPanel, type StepPicture } from './step-picture.ts';
import { fill } from '../ui/fill.ts';
import type { RowPart } from '../panels/row-layout.ts';
import { ROW_PANELS } from '../screen/panels.ts';
import { placedLabels } from './placed-labels.ts';

/** The least and the most indexes for which the logs show all of them, and the most with commands in the cells. */
const COLUMNS = { least: 3, most: 14, commands: 6 };

const stages = new WeakMap<object, Partial<Record<SimulatedRun['language'], Stage>>>();

/** The same object through a scenario; undefined without captions. */
export function currentStage({ captions: { list }, language }: SimulatedRun): Stage | undefined {
  if (list.length === 0) return undefined;
  const known = stages.get(list) ?? {};
  stages.set(list, known);
  return (known[language] ??= stageOf(list, language));
}

/**
 * The picture of the current step; undefined outside a scenario. Its subject and labels hold only with the file's
 * seed, because another seed may elect another server.
 */
function stepPicture(run: SimulatedRun, values: Values): StepPicture | undefined {
  const { captions, language, view, engine, origin } = run;
  const caption = captions.list[captions.index];
  if (caption === undefined) return undefined;
  const pictured = {
    servers: view.servers,
    serverNames: run.t.serverNames,
    newest: values.window,
    read: (from: number, to: number) => engine?.logs(from, to),
  };
  const picture = pictureOf(caption, language, pictured);
  const isReseeded = origin.kind === 'file' && origin.reseeded === true;
  return isReseeded ? { ...picture, subject: [], labels: [] } : picture;
}

/**
 * The servers and clients that the current step is about, the most important first, and those of them that have a label.
 * They hold until the next step.
 */
export function partiesOfStep(run: SimulatedRun, values: Values): StepSubject {
  const { subject = [], labels = [] } = stepPicture(run, values) ?? {};
  const { list, index } = run.captions;
  const text = list[index]?.say.get('en') ?? '';
  const clients = clientsIn(text);
  const all = [...subject, ...labels.map(({ on }) => on), ...clients].flatMap(({ servers }) => servers);
  return {
    all,
    labelled: labels.flatMap(({ on }) => on.servers.slice(0, 1)),
    hasClerks: hasClerkRows(currentStage(run)),
    isAboutSessions: /\bsessions?\b/i.test(text),
  };
}

export function shows(picture: Stage | StepPicture | undefined, ...panels: readonly StepPanel[]): boolean {
  return picture?.panels.some((panel) => panels.includes(panel)) ?? false;
}

/** Whether the Clerks stand above the rows, because a scenario has logs and stores, but no ring. */
export function hasClerkRows(stage: Stage | undefined): boolean {
  return shows(stage, 'log') && shows(stage, 'stores') && !shows(stage, 'ring', 'majority');
}

/** What the rows show in a scenario; nothing if it has no rows. */
export function rowPartsOf(stage: Stage | undefined): readonly RowPart[] {
  const isShown = { log: shows(stage, 'log', 'terms'), stores: shows(stage, 'stores'), server: shows(stage, 'server') };
  return ROW_PANELS.filter((part) => isShown[part]);
}

/** The last child of a stage whose steps have a history. While it is not `hidden`, the stage hides its panels. */
export function historyStep(stage: Stage | undefined): TemplateResult | typeof nothing {
  if (stage?.hasHistory !== true) return nothing;
  // Without its code, the step has only its words.
  import('./history-step.ts').catch(() => undefined);
  return html`<kvraft-history-step hidden></kvraft-history-step>`;
}

/** Outside a scenario, the views are as usual. */
export function showStep(root: ParentNode, run: SimulatedRun, values: Values): void {
  const [{ view, captions, t }, stage, picture] = [run, currentStage(run), stepPicture(run, values)];
  const rows = root.querySelector<KvraftLogs>('kvraft-logs');
  const isAtStep = captions.list[captions.index]?.tick === view.now;
  const { subject = [], labels = [] } = (isAtStep ? picture : undefined) ?? {};
  const marks = isAtStep ? removedAt(captions, subject) : [];
  const ends = [...view.servers.map(({ lastIndex }) => lastIndex), ...marks.map(({ index = 0 }) => index)];
  const given = givenLogs(run, picture?.hidesViolations);
  // The entries before a given first index take one column.
  const before = Math.max(0, (run.story?.firstIndex ?? 1) - 2);
  const last = Math.max(before + COLUMNS.least, ...ends);
  const isWhole = picture !== undefined && last <= before + COLUMNS.most;
  const hasTerms = shows(stage, 'terms') && !shows(picture, 'log');
  const hasCommands = !hasTerms && view.clients.length > 0 && last <= before + COLUMNS.commands;
  // The columns of the other steps are there too, as far as they fit, so that the cells keep their places.
  const most = before + (hasCommands ? COLUMNS.commands : COLUMNS.most);
  const to = Math.max(last, ...captions.list.map(({ logs }) => logs?.to ?? 0).filter((end) => end <= most));
  styleRemoved(rows);
  const placed = placedLabels(labels, stage?.labels ?? [], rows ?? undefined);
  fill(root.querySelector<KvraftRing>('kvraft-ring'), {
    subject,
    termless: withoutTerms(run),
    hides: [
      ...(picture === undefined || shows(picture, 'majority') ? [] : ['dial' as const]),
      ...(rows?.hasStore || (rows && picture) ? ['values' as const] : []),
    ],
    ...(picture?.hidesViolations && { accused: [] }),
  });
  fill(root.querySelector<KvraftLabels>('kvraft-labels'), {
    ...placed.beside,
    hidden: placed.beside.steps.length === 0,
    t,
  });
  fill(root.querySelector<KvraftHistoryStep>('kvraft-history-step'), {
    history: picture?.history,
    hidden: picture?.history === undefined,
  });
  fill(rows, {
    labels: placed.inRows,
    subject,
    marks: [...marks, ...given.marks],
    notes: given.notes,
    plain: picture !== undefined,
    hidesPeers: picture?.hasPeers === false,
    range: isWhole ? { from: before + 1, to } : undefined,
    label: hasTerms || (isWhole && !hasCommands) ? 'term' : isWhole ? 'command' : given.label,
  });
}
