// @module-tag tools
/**
 * Measures the checks of the stages on small changes of correct solutions. Each measure takes many minutes, so it runs only
 * with `KVRAFT_MUTANTS`: `1` lists the mutants that pass all stages, and `tuning` or `held-out` measures one half of all.
 */
import { expect, test } from 'vitest';

import { ADAPTER, SOLUTIONS } from '../../tests/stages/solution.ts';
import { SURVIVORS } from '../../tests/stages/survivors.ts';
import { mutantsOf } from './mutants.ts';
import { firstFailure, isSearch, nodesOf, scriptsUpTo, upTo } from './stage-runs.ts';

const CHOSEN = process.env['KVRAFT_MUTANTS'];
const HOURS = 7_200_000;

const fails = (text: string, checks: readonly string[]) => firstFailure(nodesOf(text + ADAPTER), checks) !== undefined;

test.runIf(CHOSEN === '1')(
  'each deleted statement and negated condition of our solution fails a check, or has a reason',
  () => {
    const mutants = mutantsOf(SOLUTIONS.ours).filter(({ change }) => ['without', 'not'].includes(change));
    const survivors = mutants.filter((mutant) => !fails(mutant.text('hunt'), upTo('hunt')));
    console.log(`${mutants.length - survivors.length} of ${mutants.length} mutants fail a check.`);
    expect(survivors.map(({ name }) => name)).toEqual(Object.keys(SURVIVORS));
  },
  HOURS,
);

test.runIf(CHOSEN === 'tuning' || CHOSEN === 'held-out')(
  'nine of ten mutants that the last stage rejects fail by the stage of their line',
  () => {
    const ofLastStage = upTo('hunt').slice(upTo('snapshots').length);
    const counts = { rejected: 0, byScripts: 0, byStage: 0 };
    for (const [solution, whole] of Object.entries(SOLUTIONS)) {
      for (const mutant of mutantsOf(whole)) {
        const { name, stage, isHeldOut } = mutant;
        if (stage === undefined || isHeldOut !== (CHOSEN === 'held-out')) continue;
        if (!fails(mutant.text('hunt'), ofLastStage)) continue;
        const byScripts = fails(mutant.text(stage), scriptsUpTo(stage));
        const byStage = byScripts || fails(mutant.text(stage), upTo(stage).filter(isSearch).reverse());
        counts.rejected += 1;
        counts.byScripts += Number(byScripts);
        counts.byStage += Number(byStage);
        if (!byStage) console.log(`passes ${stage}: ${solution}, ${name}`);
      }
    }
    console.log(counts);
    expect(counts.byStage / counts.rejected).toBeGreaterThanOrEqual(0.9);
  },
  HOURS,
);
