/** Every lesson is true to its run. `KVRAFT_SECONDS=1` prints how long each step plays. */
import { existsSync, readdirSync } from 'node:fs';

import { marked } from 'marked';
import { describe, expect, test } from 'vitest';

import type { Lesson, Part } from '../src/lessons/lesson-file.ts';
import { record } from '../src/lessons/lesson-run.ts';
import { folder, index, lessonOf, play, read } from './lessons.ts';

const IDS = index.map(({ id }) => id);
const LANGUAGES = [['en', 'en'], ['zh-cn', 'zh-CN']] as const;
const CHINESE = /[\u4e00-\u9fff]/;

/** The sentences of a step; empty where it has none. */
function sentencesOf({ text, block }: Part): readonly string[] {
  const prose = text.filter(({ type }) => type !== 'code').map(({ raw }) => raw);
  const reasons = block?.answers.map(({ because }) => because) ?? [];
  const labels = block?.labels.map((label) => label.text) ?? [];
  return [...prose, block?.question, block?.headline, block?.reason, block?.lab, block?.broken, ...reasons, ...labels].map((each) => each ?? '');
}

test('the list has every lesson in both languages, with its title', () => {
  for (const [language, tag] of LANGUAGES) {
    expect(readdirSync(new URL(`${language}/`, folder)).sort()).toEqual(IDS.map((id) => `${id}.md`).sort());
    for (const { id, title, about } of index) {
      expect(lessonOf(id, language).title).toBe(title[tag]);
      expect(about[tag]).toBeTruthy();
    }
  }
});

test('the addresses of the first ten lessons stay', () => {
  const first = 'one-server elections replication leader-dies figure-8 clients disks snapshots reads membership';
  expect(IDS).toEqual(expect.arrayContaining(first.split(' ')));
});

describe.each(IDS)('%s', (id) => {
  const [lesson, chinese] = [lessonOf(id), lessonOf(id, 'zh-cn')];
  const script = { play, lesson, seed: '1' };
  const blocks = lesson.parts.flatMap(({ block }) => block ?? []);

  test('the run does what the text says, and no step plays longer than eight seconds', () => {
    // A text can rely only on a run that is the same for every reader.
    expect(lesson.seeded).toBe(true);
    let mayBreak = false;
    const seconds = blocks.map(({ line, answers, checks, kind, bug }, step) => {
      const { reached, error, untrue, right, intro, event, after } = record({ ...script, without: bug }, step);
      const place = `${id}.md:${line}`;
      const expected = answers.length === 0 ? [] : [answers.findIndex(({ sign }) => sign === '+')];
      expect.soft({ reached, error, untrue, right }, place).toEqual({ reached: true, untrue: [], right: expected });
      mayBreak ||= checks.some((check) => check.includes('violation'));
      if (!mayBreak) expect.soft(after.violation?.text, place).toBeUndefined();
      if (kind === 'try') expect(record({ ...script, acts: [] }, step).reached, place).toBe(false);
      expect(Math.max(intro.length, event.length), place).toBeLessThan(8000);
      return [intro, event].map(({ length }) => (length / 1000).toFixed(1)).join('+').replace(/^0\.0\+/, '');
    });
    if (process.env['KVRAFT_SECONDS'] !== undefined) console.log(`| ${id} | ${seconds.join(' · ')} |`);
  });

  test('without its rule, or without its bug, another answer is right', () => {
    expect(blocks.some(({ without, bug }) => (without ?? bug) !== undefined)).toBe(true);
    for (const [step, { without, bug, answers, broken }] of blocks.entries()) {
      if ((without ?? bug) === undefined) continue;
      const { right, reached, error, after } = record({ ...script, without }, step);
      if (bug !== undefined) expect.soft(after.violation?.text, bug).toBeUndefined();
      expect.soft({ right, reached, error }, without ?? bug).toEqual({ right: [answers.findIndex(({ sign }) => sign === '!')], reached: true });
      expect(broken, without ?? bug).toBeDefined();
    }
  });

  test('every wrong answer has its reason, and a quiz recalls an earlier lesson', () => {
    const wrong = blocks.flatMap(({ answers }) => answers).filter(({ sign }) => sign !== '+');
    expect(wrong.filter(({ because }) => because === undefined)).toEqual([]);
    for (const { from } of blocks) if (from !== undefined) expect(IDS.slice(0, IDS.indexOf(id))).toContain(from);
  });

  test('both languages differ only in their words', () => {
    const words = ['title', 'text', 'line', 'question', 'headline', 'reason', 'lab', 'broken', 'because', 'marks'];
    const bare = (each: Lesson): string =>
      JSON.stringify(each, (key, value: unknown) => (!words.includes(key) ? value : Array.isArray(value) ? value.length : ''), 1);
    expect(bare(chinese)).toBe(bare(lesson));
    expect(read(`en/${id}.md`)).not.toMatch(CHINESE);
    expect(chinese.parts.flatMap(sentencesOf).filter((each) => each !== '' && !CHINESE.test(each))).toEqual([]);
  });

  test('no asterisk is shown, and every link leads somewhere', () => {
    for (const sentence of [...lesson.parts, ...chinese.parts].flatMap(sentencesOf)) {
      expect(marked.parseInline(sentence)).not.toContain('*');
      for (const [, kind, name] of sentence.matchAll(/\]\(\?(\w+)=([^&)]*)/g)) {
        const file = kind === 'lesson' ? `en/${name}.md` : `../../../core/cli/gallery/${kind}s/${name}.json`;
        expect(existsSync(new URL(file, folder)), file).toBe(true);
      }
    }
  });
});

test('a timer that restarts in the timer lesson grows by a third of a turn at least', () => {
  const script = { play, lesson: lessonOf('lab-timer'), seed: '1' };
  const { config } = JSON.parse(script.lesson.setup) as { config: { election_timeout: [number, number] } };
  for (const step of [1, 2]) {
    const take = record(script, step);
    const [before = 0, after = 0] = [take.before, take.after].map(({ view }) => view.servers[2]?.timerDue);
    expect(after - before).toBeGreaterThan(config.election_timeout[1] / 3);
  }
});

test('a lab lesson ends at a scenario on the reader’s code, and no headline reads as a numbered item', () => {
  for (const [language] of LANGUAGES) {
    for (const { id, track } of index) {
      const { parts } = lessonOf(id, language);
      if (track === 'lab') expect(parts.at(-1)?.text.at(-1)?.raw, id).toMatch(/\]\(#own-raft&scenario=[\w-]+\)/);
      for (const { block } of parts) expect(block?.headline ?? '').not.toMatch(/^\d+\. /);
    }
  }
});

test('Chinese lessons, scenarios and challenges use the terms of the glossary', () => {
  const avoided = /答复|计时器|参选|竞选|退位|下台|移交|隔绝|异议|法定人数|过时的读|条条目|日志更新|任期更新|提交位置|提交索引/;
  const files = ['zh-cn/', '../../../core/cli/gallery/'].flatMap((place) =>
    readdirSync(new URL(place, folder), { recursive: true, encoding: 'utf8' }).map((name) => place + name),
  );
  expect(files.filter((file) => /\.(md|json)$/.test(file) && avoided.test(read(file)))).toEqual([]);
});
