// Bugs in tests/programs/raft.mjs, hunted in the editor of the built page.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { root } from '../../run.mjs';
import { launch, serve } from '../browser-and-site.mjs';
import { rightLines } from './labels.mjs';
import { explanationsOf } from './score.mjs';

const CORRECT = join(root, 'tests', 'programs', 'raft.mjs');

/** A text of the correct program, and what replaces it. */
const BUGS = {
  'votes-twice': [' || (this.vote ?? candidate) !== candidate', ''],
  'forgotten-vote': ['    this.enter(term, candidate);\n', ''],
  'vote-not-restored': ['saved.vote', 'null'],
  'longer-log-wins': [
    '(lastLogTerm - this.entry(this.last).term || lastLogIndex - this.last) >= 0',
    'lastLogIndex >= this.last',
  ],
  'stale-votes': [' && request.term === this.ballot.term', ''],
  'refusals-count': [' && response.voteGranted', ''],
  'minority-elects': ['size * 2 <= this.servers', 'size < Math.floor(this.servers / 2)'],
  'follows-old-leader': ['    if (request.term < this.term) return { success: false };\n', ''],
  'previous-term-unchecked': ['this.entry(prevLogIndex).term !== prevLogTerm', '!this.entry(prevLogIndex)'],
  'always-truncates': [' && this.entry(prevLogIndex + i + 1)?.term !== term', ''],
  'never-overwrites': ['this.entry(prevLogIndex + i + 1)?.term !== term', 'prevLogIndex + i >= this.last'],
  'minority-commits': ['held[Math.floor(this.servers / 2)]', 'held[Math.floor(this.servers / 2) - 1]'],
  'commits-old-terms': [' && this.entry(index).term === this.term', ''],
  'stale-response': ['request.prevLogIndex + request.entries.length', 'this.last'],
  'stuck-backup': ['response.conflictIndex ?? request.prevLogIndex', 'response.conflictIndex ?? this.next[from]'],
  'install-cuts-by-index': ['this.entry(snapshot.index)?.term === snapshot.term', 'snapshot.index <= this.last'],
  'old-snapshot': ['    if (index <= this.commit) return {};\n', ''],
};

/**
 * @param {string} command
 * @param {string | undefined} build
 */
export const scriptBugs = (command, build) =>
  Object.entries(BUGS).map(([name, [correct = '', wrong = '']]) => ({
    name: `js-${name}`,
    /** @param {string} folder */
    async hunt(folder) {
      const [program, trace, text] = [
        join(folder, 'raft.mjs'),
        join(folder, 'trace.jsonl'),
        readFileSync(CORRECT, 'utf8'),
      ];
      if (text.split(correct).length !== 2) throw new Error(`${CORRECT} must have this once: ${correct}`);
      writeFileSync(program, text.replace(correct, wrong));
      if (!(await saveFirstFinding(build, program, trace))) return undefined;
      return {
        layer: 'javascript',
        folder,
        trace,
        kind: explanationsOf(command, trace)[0]?.kind ?? '',
        right: rightLines(program, CORRECT),
      };
    },
  }));

/**
 * Returns whether the hunt has a finding.
 * @param {string | undefined} build
 * @param {string} program
 * @param {string} trace
 */
async function saveFirstFinding(build, program, trace) {
  const browser = await launch('chromium');
  const { server, site } = await serve(build);
  try {
    const page = await browser.newPage();
    page.setDefaultTimeout(120_000);
    await page.goto(`${site}?lang=en#own-raft&editor`);
    await page.locator('.cm-content').press('ControlOrMeta+a');
    await page.keyboard.insertText(readFileSync(program, 'utf8'));
    await page.getByTestId('editor-hunt').click();
    const hunt = page.locator('kvraft-hunt');
    const finding = hunt.getByRole('listitem').getByRole('button').first();
    await finding.or(hunt.getByTestId('hunt-reach')).first().waitFor();
    if (!(await finding.isVisible())) return false;
    await finding.click();
    const [file] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: 'Save trace' }).click(),
    ]);
    await file.saveAs(trace);
    return true;
  } finally {
    server.kill();
    await browser.close();
  }
}
