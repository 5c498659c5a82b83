// @module-tag tools
/** The manual lists the settings, presets and challenges that the code has. */
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';

import { describe, expect, test } from 'vitest';

import { root } from '../scripts/run.mjs';
import { PRESETS, SETTINGS, valueText } from '../src/engine/settings.ts';

const codesIn = (text = '') => [...text.matchAll(/`(.*?)`/g)].map(([, code]) => code);

describe.each(['en', 'zh-CN'])('%s', (language) => {
  const linesOf = (page: string) => readFileSync(join(root, 'www/docs', language, page), 'utf8').split(/\r?\n/);
  const tables = linesOf('page-reference.md').join('\n').split('\n\n');
  /** The rows of the table whose first row has this name, each with the codes in its first and last cell. */
  const rowsFrom = (name: string) => {
    const rows = tables.find((table) => table.includes(`--- |\n| \`${name}\` |`))?.split('\n') ?? [];
    const cells = rows.slice(2).map((row) => row.split(' | '));
    return cells.map((row) => [...codesIn(row[0]), ...codesIn(row.at(-1))]);
  };

  test('each setting is listed with its default', () => {
    expect(rowsFrom('members')).toEqual(SETTINGS.map(({ key, usual }) => [key, valueText(usual)]));
  });

  test('each preset is listed with its values', () => {
    const presets = Object.entries(PRESETS).filter(([name]) => name !== 'paper');
    const rows = presets.map(([name, settings]) =>
      [name].concat(Object.entries(settings).map(([key, value]) => `${key}=${valueText(value)}`)),
    );
    expect(rowsFrom('production')).toEqual(rows);
  });

  test('each challenge is listed', () => {
    const files = readdirSync(join(root, 'core/cli/gallery/challenges')).filter((file) => file !== 'index.json');
    const listed = codesIn(linesOf('authoring.md').find((line) => line.includes('`three-are-too-many`')));
    expect(new Set(listed)).toEqual(new Set(files.map((file) => basename(file, '.json'))));
  });
});
