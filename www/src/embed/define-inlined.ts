/** Defines the element from a single file that contains its views, its scenarios, and the compressed core. */
import { scenarios } from 'virtual:kvraft-scenarios';
import { answers, wasm } from 'virtual:kvraft-wasm';

import { compileAnswersWith } from '../engine/answers.ts';
import { bundledLessons } from './bundled-lessons.ts';
import { define } from './element.ts';
import { hostedPage } from './hosted-page.ts';

/** `script` is the address of the file, if known. */
export function defineInside(script: string | undefined): void {
  compileAnswersWith(() => compiled(answers));
  define({
    figure: () => import('./figure.ts'),
    scenarios: (name) => Promise.resolve(scenarios[name]),
    lessons: bundledLessons,
    page: hostedPage(script),
    core: () => compiled(wasm),
  });
}

/** Compiles a module from base64 text compressed with gzip. */
async function compiled(text: string): Promise<WebAssembly.Module> {
  const bytes = Uint8Array.from(atob(text), (each) => each.charCodeAt(0));
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'));
  return WebAssembly.compile(await new Response(stream).arrayBuffer());
}
