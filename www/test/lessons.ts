/** The lessons of the page, and a core to play them in. */
import { readFileSync } from 'node:fs';

import { Session, initSync } from '../../wasm/pkg/page/kvraft_wasm.js';
import { Engine } from '../src/engine/engine.ts';
import { readLesson, type Lesson } from '../src/lessons/lesson-file.ts';
import type { LessonEntry } from '../src/lessons/lesson-list.ts';

initSync({ module: readFileSync(new URL('../../wasm/pkg/page/kvraft_wasm_bg.wasm', import.meta.url)) });

export const folder = new URL('../public/lessons/', import.meta.url);
export const read = (name: string): string => readFileSync(new URL(name, folder), 'utf8');
export const index = JSON.parse(read('index.json')) as readonly LessonEntry[];
export const play = (json: string): Engine => new Engine(Session.play(json));

export function lessonOf(id: string, language = 'en'): Lesson {
  const name = `${language}/${id}.md`;
  return readLesson(read(name), name);
}
