/** The eight lessons as one text, and what belongs to each. tests/e2e/course.spec.ts checks the words in their pictures. */
import { existsSync } from 'node:fs';

import { describe, expect, test } from 'vitest';

import { choiceIn } from '../src/lab-tests/choice.ts';
import { meaningOf } from '../src/glossary/meanings.ts';
import { TERMS, termsIn, type Term } from '../src/glossary/terms.ts';
import { loadLanguage, translator } from '../src/i18n/translate.ts';
import { readLesson, type Part } from '../src/lessons/lesson-file.ts';
import { courseOf, inLanguage } from '../src/lessons/lesson-list.ts';
import { pictureAt } from '../src/lessons/lesson-panels.ts';
import { LessonSession } from '../src/lessons/lesson-session.ts';
import { violationWords } from '../src/lessons/lesson-violation.ts';
import { folder, index, lessonOf, play, read } from './lessons.ts';

const COURSE = [...courseOf(index), ...index.filter(({ track }) => track === 'final')].map(({ id }) => id);

/** The sentences of a step in the order in which a reader meets them, without the fold. */
function plainWordsOf({ text, block }: Part): string[] {
  const { question, answers = [], headline, reason, labels = [], broken } = block ?? {};
  const before = [...text.map(({ raw }) => raw), question, ...answers.map((answer) => answer.text)];
  const after = [
    headline,
    ...answers.map(({ because }) => because),
    reason,
    ...labels.map((label) => label.text),
    broken,
  ];
  return [...before, ...after].filter((sentence) => sentence !== undefined);
}

/** Each use of a term before its explanation. A term is explained where it is bold. What only a fold has explained stays in the folds. */
function earlyUses(parts: readonly (readonly [string, Part])[]): { early: string[]; explained: Set<Term> } {
  const [inText, inFolds, early] = [new Set<Term>(), new Set<Term>(), [] as string[]];
  const readSentence = (sentence: string, explained: Set<Term>, place: string): void => {
    for (const [at, piece] of sentence.split('**').entries()) {
      for (const { term, text } of termsIn(piece)) {
        if (at % 2 === 1) explained.add(term);
        else if (!inText.has(term) && !explained.has(term)) early.push(`${place}: ${text}`);
      }
    }
  };
  for (const [place, part] of parts) {
    for (const sentence of plainWordsOf(part)) readSentence(sentence, inText, place);
    readSentence(part.block?.lab ?? '', inFolds, `${place}, fold`);
  }
  return { early, explained: new Set([...inText, ...inFolds]) };
}

const stepsOf = (ids: readonly string[], language: string) =>
  ids.flatMap((id) => lessonOf(id, language).parts.map((part, at) => [`${id} ${at + 1}`, part] as const));

test('the course is eight lessons and its end, at the head of the list', () => {
  expect(COURSE.join(' ')).toBe(
    'one-server replication elections leader-dies inside-a-server clients reads snapshots find-the-bugs',
  );
  expect(index.slice(0, COURSE.length).map(({ id }) => id)).toEqual(COURSE);
});

describe.each(['en', 'zh-cn'])('in %s', (language) => {
  test('no term comes before its explanation, and each is explained', () => {
    const { early, explained } = earlyUses(stepsOf(COURSE, language));
    expect(early).toEqual([]);
    expect(TERMS.filter((term) => !explained.has(term))).toEqual([]);
  });

  test('another order of the lessons is noticed', () => {
    const { early } = earlyUses(
      stepsOf(['one-server', 'replication', 'elections', 'clients', 'inside-a-server'], language),
    );
    expect(early).toContain('clients 1: Clerk');
  });

  test('only the folds cite the paper', () => {
    const sentences = stepsOf(COURSE, language).flatMap(([, part]) => plainWordsOf(part));
    expect(sentences.filter((sentence) => /§|Figure \d|图 \d/.test(sentence))).toEqual([]);
  });
});

test('the glossary has each term in both languages, as plain text', () => {
  for (const term of TERMS) {
    const [english, chinese] = [meaningOf(term, 'en'), meaningOf(term, 'zh-CN')];
    expect(`${english?.meaning} ${chinese?.meaning}`, term).not.toMatch(/undefined|[`*[]/);
    expect(
      termsIn(chinese?.term ?? '').map((use) => use.term),
      term,
    ).toEqual([term]);
  }
});

test.each([
  ['The logic of a catalog, and a blog.', ''],
  ['They determine a long-term plan in the terminal.', ''],
  ['It restores and releases, please.', ''],
  ['Get lost? He gets it, and puts it down.', 'Get'],
  ['commitIndex and lastLogIndex', 'commitIndex'],
  ['AppendEntries appends', 'AppendEntries'],
  ['waitApplyCh, not applyChan', 'waiting table'],
  ['Start(op) or Start()', 'Start()'],
  ['One log entry, two logs.', 'log entry,log'],
  ['服务器的服务层', 'service'],
  ['日志条目在日志里', 'log entry,log'],
  ['等Clerk重试', 'Clerk'],
])('the terms in “%s” are: %s', (sentence, terms) => {
  expect(
    termsIn(sentence)
      .map(({ term }) => term)
      .join(),
  ).toBe(terms);
});

test('all that a lesson offers exists, and has its text in both languages', () => {
  const stages = (JSON.parse(read('../../../core/cli/stages/stages.json')) as { id: string }[]).map(({ id }) => id);
  for (const { id: lesson, offers = [], slides } of index) {
    if (COURSE.includes(lesson)) expect(offers.length, lesson).toBeGreaterThan(1);
    for (const { text } of offers) expect(Object.keys(text)).toEqual(['en', 'zh-CN']);
    for (const { kind, id } of [...offers, ...(slides ? [{ kind: 'scenario', id: slides }] : [])]) {
      const file = kind === 'lesson' ? `en/${id}.md` : `../../../core/cli/gallery/${kind}s/${id}.json`;
      if (kind === 'stage') expect(stages).toContain(id);
      else if (kind === 'tests') expect(choiceIn(`#lab-tests&${id}`).unknown).toEqual([]);
      else if (kind !== 'hunt') expect(existsSync(new URL(file, folder)), file).toBe(true);
    }
  }
});

const open = (id: string, step: number): LessonSession => {
  const session = new LessonSession(id, lessonOf(id), { play, randomSeed: () => '1', keep: () => {} });
  session.go(step);
  return session;
};

/** Each violation that a lesson shows, with or without its rule. */
function violationsIn(id: string) {
  return lessonOf(id).parts.flatMap(({ block }, step) => {
    if ((block?.without ?? block?.bug) === undefined && !block?.checks.join().includes('violation')) return [];
    const session = open(id, step);
    session.choose();
    if (block?.without !== undefined) session.switchRule();
    const { violation } = session.film.last;
    return violation !== undefined && !session.hidden.has('violation')
      ? [{ place: `${id} ${step + 1}`, violation }]
      : [];
  });
}

test('each violation names the property that its picture shows, in words that the course has explained', async () => {
  const all = index.flatMap(({ id }) => violationsIn(id));
  expect(all.map(({ place, violation }) => `${place}: ${violation.judge}`)).toEqual([
    'one-server 3: exactly-once',
    'elections 5: election-safety',
    'leader-dies 4: exactly-once',
    'clients 2: exactly-once',
    'reads 2: fresh-reads',
    'reads 3: fresh-reads',
    'find-the-bugs 1: exactly-once',
    'find-the-bugs 2: exactly-once',
    'find-the-bugs 3: exactly-once',
    'find-the-bugs 4: fresh-reads',
    'who-may-lead 3: one-vote',
    'log-repair 2: log-matching',
    'disks 3: durable-promises',
    'disks 4: leader-completeness',
    'membership 2: majority-elects',
    'lab-restriction 1: leader-completeness',
    'lab-snapshot 2: state-order',
    'lab-duplicates 3: exactly-once',
  ]);
  await loadLanguage('zh-CN');
  for (const language of ['en', 'zh-CN'] as const) {
    const [t, steps] = [translator(language), stepsOf(COURSE, language.toLowerCase())];
    for (const { place, violation } of all) {
      const [name, demand] = violationWords(violation, t);
      expect(name, place).toContain(t(`judge.${violation.judge}` as 'judge.one-vote'));
      expect(demand, place).toMatch(/^[^@{]+[.。]$/);
      const { explained } = earlyUses(steps.slice(0, steps.findIndex(([each]) => each === place) + 1 || undefined));
      expect(
        termsIn(`${name} ${demand}`).filter(({ term }) => !explained.has(term)),
        place,
      ).toEqual([]);
    }
  }
}, 30_000);

test('a step with a bug is a run of its own, and the fix removes the harm', () => {
  const session = open('find-the-bugs', 1);
  expect(session.film.last.servers.map(({ current_term: term }) => term)).toEqual([1, 1, 1]);
  session.choose();
  expect(session.film.last.servers[0]?.store).toEqual([{ key: 'sky', value: 'rainbowbow' }]);
  session.switchRule();
  expect(session.film.last.servers[0]?.store).toEqual([{ key: 'sky', value: 'rainbow' }]);
});

test('“Inside a server” draws one more part at each step', () => {
  const hidden = [0, 1, 2, 3, 4].map((step) => {
    const session = open('inside-a-server', step);
    session.choose();
    return [...session.hidden].filter((detail) => !['ring', 'legend', 'sessions'].includes(detail)).join(' ');
  });
  expect(hidden).toEqual([
    'start waiting persister applyCh',
    'waiting persister applyCh',
    'persister applyCh',
    'applyCh',
    '',
  ]);
});

test('a lesson that only hides and shows details has the usual panels', () => {
  const steps = '## One\n\n```run\nhide legend\nwait 1\n```\n\n## Two\n\n```run\nshow legend\nwait 1\n```\n\n## End';
  const lesson = readLesson(`# Mine\n\n\`\`\`setup\n{}\n\`\`\`\n\n${steps}`, 'mine.md');
  expect([...pictureAt(lesson, 0, false).hidden]).toEqual(['legend']);
  expect([...pictureAt(lesson, 1, false).hidden]).toEqual([]);
  expect([...pictureAt(lesson, 1, false).panels]).toContain('log');
});

test('a teacher’s list with texts in one language shows those in the other', () => {
  expect(inLanguage({ 'zh-CN': '选举' }, 'en')).toBe('选举');
});

test.each([
  ['hide ring legend', 'hide rings', /:\d+: Expected one of ring, .* found `rings`/],
  [
    'bug answer-by-index',
    'bug answer-by-index\nwithout vote-twice',
    /:\d+: It can have `bug` or `without`, but not both/,
  ],
])('a mistake in place of `%s` is reported with its line', (right, wrong, message) => {
  expect(() => readLesson(read('en/find-the-bugs.md').replace(right, wrong), 'mine.md')).toThrow(message);
});
