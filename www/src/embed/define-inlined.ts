/** Defines the element from a single file that contains its views, its scenarios, and the compressed core. */
import { scenarios } from 'virtual:kvraft-scenarios';
import { answers, wasm } from 'virtual:kvraft-wasm';

import { compileAnswersWith } from '../engine/answers.ts';
import { compileCourseWith } from '../engine/course.ts';
import { bundledChallenges, bundledLessons } from './bundled-lessons.ts';
import { define } from './element.ts';
import { hostedPage } from './hosted-page.ts';

/** Inserted by the build. */
declare const KVRAFT_COURSE_HASH: string;

const COURSE = 'kvraft-lab.tests.js';

/** `script` is the address of the file, if known. */
export function defineInside(script: string | undefined): void {
  compileAnswersWith(() => compiled(answers));
  compileCourseWith(async () => compiled(await courseBeside(script)));
  define({
    figure: () => import('./figure.ts'),
    scenarios: (name) => Promise.resolve(scenarios[name]),
    lessons: bundledLessons,
    challenges: bundledChallenges,
    page: hostedPage(script),
    core: () => compiled(wasm),
  });
}

/** The module of the lab's tests is a script of its own, because few notes need it. From disk, only a script can be loaded. */
function courseBeside(script: string | undefined): Promise<string> {
  return new Promise((resolve, reject) => {
    const missing = (): void => reject(new Error(`${COURSE} must be beside kvraft-lab.standalone.js`));
    if (!script || !URL.canParse(COURSE, script)) return missing();
    const tag = Object.assign(document.createElement('script'), { src: new URL(`${COURSE}?${KVRAFT_COURSE_HASH}`, script).href, onerror: missing });
    tag.onload = (): void => resolve(tag.dataset['course'] ?? '');
    document.head.append(tag);
  });
}

/** Compiles a module from base64 text compressed with gzip. */
async function compiled(text: string): Promise<WebAssembly.Module> {
  const bytes = Uint8Array.from(atob(text), (each) => each.charCodeAt(0));
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'));
  return WebAssembly.compile(await new Response(stream).arrayBuffer());
}
