/** The panels of a recorded run, which depend on its subject. */
import type { JudgedRun } from '../../engine/evidence.ts';
import type { Places } from '../../ui/frame.ts';
import type { ShownPanels } from '../../ui/shown-panels.ts';
import { isOfService } from './groups.ts';
import { HUNT } from '../program/hunt-name.ts';
import type { Visit } from './visit.ts';

const UPPER = ['account', 'story', 'cluster', 'source'] as const;
const LISTS = ['findings', 'tests', 'judges', 'inspect'] as const;
const DOCKED = ['whole', 'space-time', 'history', 'lines', 'beside'] as const;
export type Panel = (typeof UPPER | typeof LISTS | typeof DOCKED)[number];

export function fixedPanels({ explanation, account, asked, recording }: Visit): readonly Panel[] {
  if (account !== undefined) return ['account'];
  if (explanation !== undefined) return ['story', 'source', 'cluster'];
  return recording.hasSource || asked !== undefined ? ['cluster', 'source'] : ['cluster'];
}

export function switchedPanels(
  { account, recording }: Visit,
  runs: readonly JudgedRun[],
  findings: number,
): readonly Panel[] {
  const lacksRaft = isOfService(recording.run);
  const lacks: Partial<Record<Panel, boolean>> = {
    findings: findings === 0 && !recording.hasAccount,
    tests: runs.length === 1 && recording.run.name === HUNT,
    whole: account !== undefined || lacksRaft,
    inspect: lacksRaft,
    'space-time': lacksRaft,
    beside: lacksRaft,
    history: recording.run.calls === 0,
  };
  return [...LISTS, ...DOCKED].filter((panel) => lacks[panel] !== true);
}

/** The switches that are on when a subject is opened. */
export function usualPanels({ subject, explanation }: Visit): readonly Panel[] {
  if (subject === undefined) return ['findings', 'judges', 'space-time'];
  return explanation?.finding.property === 'linearizability' ? ['history'] : [];
}

/** The lists are at the side if that leaves the subject enough room. */
export function placesOf({ fixed, isRoomy }: ShownPanels<Panel>): Places<Panel> {
  const hasSide = !fixed.includes('account') && (isRoomy || !fixed.includes('story'));
  return { upper: UPPER, dock: hasSide ? DOCKED : [...LISTS, ...DOCKED], side: hasSide ? LISTS : [] };
}
