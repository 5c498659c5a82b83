/** The strip above an experiment describes only the run that the lesson has opened. */
import type { TemplateResult } from 'lit';
import { afterEach, expect, test, vi } from 'vitest';

import { withBugs } from '../src/engine/settings.ts';
import { loadLanguage } from '../src/i18n/translate.ts';
import { LessonSession } from '../src/lessons/lesson-session.ts';
import { wayBack } from '../src/page/way-back.ts';
import { directed } from './directed.ts';
import { lessonOf, play } from './lessons.ts';

afterEach(() => vi.stubGlobal('history', undefined));

test('an experiment is not called correct Raft once it has a bug, or another file has taken its place', async () => {
  await loadLanguage('en');
  const { run } = await directed();
  const other = run.file();
  const around = { play, randomSeed: () => '1', keep: () => {} };
  const experiment = new LessonSession('replication', lessonOf('replication'), around).experiment();
  vi.stubGlobal('history', { state: { experiment } });
  const said = (): unknown => (wayBack(run) as TemplateResult).values[0];

  run.open.link(experiment.link);
  expect(said()).toContain('correct Raft');
  run.open.configure(withBugs(run.settings, ['vote-twice']));
  expect(said()).toBe('This run differs from the lesson’s.');
  run.open.file(other);
  expect(said()).toBe('This run differs from the lesson’s.');
});
