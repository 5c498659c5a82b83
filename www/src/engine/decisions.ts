/** The core's decisions, with their values by name. */
import type { DecisionView } from '../../../wasm/pkg/page/kvraft_wasm.js';

export interface Decision extends Omit<DecisionView, 'shape' | 'values' | 'step'> {
  readonly code: string;
  readonly facts: Readonly<Record<string, number>>;
}

/** A decision about a call, with the numbers of events before and after its step. */
export interface Station extends Decision {
  readonly tick: number;
  readonly before: number;
  readonly after: number;
}

export function decisionOf({ shape, values, step: _step, ...others }: DecisionView): Decision {
  const [code = '', ...names] = shape.split(' ');
  return { ...others, code, facts: Object.fromEntries(names.map((name, at) => [name, values[at] ?? 0])) };
}

export function stationOf(view: DecisionView): Station {
  const [tick = 0, before = 0, after = 0] = view.step ?? [];
  return { ...decisionOf(view), tick, before, after };
}
