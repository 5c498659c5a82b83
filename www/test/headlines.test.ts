// @module-tag runs
/** What the page says while each scenario plays. After a deliberate change: `npx vitest run headlines -u`. */
import { readFileSync } from 'node:fs';

import { expect, test } from 'vitest';

import { inScenario } from '../src/simulation/scenario-words.ts';
import { wordsOf } from '../src/simulation/situation.ts';
import { directed } from './directed.ts';

const read = (name: string): string =>
  readFileSync(new URL(`../../core/cli/gallery/scenarios/${name}.json`, import.meta.url), 'utf8');
/** The number of evenly spaced moments, besides those of the captions. */
const MOMENTS = 12;

test('the headlines of all scenarios', async () => {
  const { run, narrator, at } = await directed();
  const lines: string[] = [];
  for (const { id } of JSON.parse(read('index'))) {
    run.open.file(read(id), id);
    const even = Array.from({ length: MOMENTS }, (_, i) => Math.floor(((run.story?.until ?? 0) * (i + 1)) / MOMENTS));
    lines.push(`# ${id}`);
    let before = '';
    for (const tick of [...even, ...run.captions.list.map((each) => each.tick)].sort((a, b) => a - b)) {
      at(tick);
      const situation = narrator.situation!;
      const usual = { ...wordsOf(situation, run.t), next: situation.next };
      const { title, next = '' } = inScenario(usual, run, narrator.violation?.tick);
      const line = [usual.title, usual.more, title === usual.title ? '' : title.slice(0, 24), next].join(' | ').trim();
      if (line !== before) lines.push(`${tick} ${line}`);
      before = line;
    }
  }
  await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot('golden/headlines.txt');
});
