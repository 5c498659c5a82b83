// Builds www/dist/embed, the element <kvraft-lab>: as a module that fetches its parts on demand, as one classic script,
// and as a notebook widget. The folder is also the npm package. Vite's library mode would inline the wasm into the
// script, which makes it a third larger and is refused by strict policies.
import { createHash } from 'node:crypto';
import { copyFileSync, mkdirSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';

import { copy, remove } from '../files.mjs';
import { challengeFiles, scenarioFiles } from '../plugins/exhibits.mjs';
import { writeWorker } from '../plugins/offline.mjs';
import { say, www } from '../run.mjs';
import { slim } from '../plugins/slim.mjs';
import { describe, pack } from './archive.mjs';
import { CHECKS } from './checks.mjs';
import { chunkFileNames, renameMarkdown } from './jekyll.mjs';
import { SITE } from './site-url.mjs';
import { answersFile, courseFile, wasmFile } from './wasm.mjs';

export const embedFolder = join(www, 'dist', 'embed');
/** The folder as an npm package, published beside the page: users need neither Rust nor this repository. */
export const tarball = join(www, 'dist', 'kvraft-lab.tgz');
const source = (name) => join(www, 'src', 'embed', name);
/** The expression in the glue code from which it fetches its module. */
const GLUE = /new URL\(\s*['"][\w./]*kvraft_\w+_bg\.wasm['"], import\.meta\.url\)/;
/** No figure uses the module of the tools, so it need not be built. Its import is dropped as unused. */
const TOOLS = /kvraft_tools\.js$/;
/** A browser decodes a classic script in the encoding of its page, unless the script begins with this mark. */
const UTF8_MARK = '\uFEFF';

/** The options that all bundles share. */
function target() {
  const define = {
    KVRAFT_SITE: JSON.stringify(SITE),
    // The queries of files whose names have no hash, so that no cache gives an older file to a newer script.
    KVRAFT_SCENARIOS_HASH: JSON.stringify(hashOf(JSON.stringify(scenarios()))),
    KVRAFT_COURSE_HASH: JSON.stringify(hashOf(readFileSync(courseFile))),
    'process.env.NODE_ENV': '"production"',
  };
  return { transform: { target: 'es2022', define }, checks: CHECKS, external: [TOOLS] };
}

function hashOf(content) {
  return createHash('sha256').update(content).digest('hex').slice(0, 8);
}

/** Builds the element. Build the page first, because that empties the folder. */
export async function buildEmbed() {
  remove(embedFolder);
  for (const [name, content] of await elementFiles()) writeInto(name, content);
  addPackageFiles();
  await pack(embedFolder, tarball);
  renameMarkdown(embedFolder);
  writeWorker(join(www, 'dist'));
  say(`www/dist/embed: ${readdirSync(embedFolder).join(' ')}`);
}

/**
 * All that figures need, by their paths in the element's folder.
 * @returns {Promise<Map<string, string | Uint8Array>>}
 */
export async function elementFiles() {
  const helpers = ['kvraft-lab.mdbook.js', 'widget.py'];
  return new Map([
    ...(await modules()),
    ['kvraft-lab.auto.js', UTF8_MARK + (await inOneFile('auto.ts', { format: 'iife' }))],
    ['kvraft-lab.standalone.js', UTF8_MARK + (await standaloneScript())],
    ['kvraft-lab.tests.js', `${UTF8_MARK}document.currentScript.dataset.course = ${packed(courseFile)};\n`],
    ['kvraft-lab.anywidget.mjs', await inOneFile('anywidget.ts', { format: 'es' })],
    ...scenarios().map(([name, text]) => [`scenarios/${name}`, text]),
    ...helpers.map((name) => [name, readFileSync(join(www, 'package', name))]),
  ]);
}

/** One tiny entry, which auto.ts fetches at each visit, with its chunks and the core beside it. All addresses are relative. */
async function modules() {
  const { rolldown } = await import('rolldown');
  const [core, answers] = [asset('kvraft', wasmFile), asset('kvraft-answers', answersFile)];
  const course = asset('kvraft-course', courseFile);
  const bundle = await rolldown({
    input: { 'kvraft-lab': source('index.ts') },
    plugins: [glue('kvraft_wasm.js', core.address), glue('kvraft_answers.js', answers.address), ...courseAt(course.address), inside(), ownUnit(), texts(), rawFiles(), slim()],
    ...target(),
    onLog(level, log, print) {
      // The narrator imports the reasons late for the page's sake. The figure has them at once, with its inspector.
      const isMeant = log.code === 'INEFFECTIVE_DYNAMIC_IMPORT' && log.message.includes('reason-text.ts is dynamically');
      if (!isMeant) print(level, log);
    },
  });
  const { output } = await bundle.generate({
    format: 'es',
    minify: true,
    entryFileNames: '[name].js',
    chunkFileNames,
    codeSplitting: { groups: [{ name: 'element', test: (id) => id !== source('index.ts'), tags: ['$initial'] }] },
  });
  return [core.file, answers.file, course.file, ...output.map(({ fileName, code }) => [fileName, code])];
}

/** A .wasm file beside the chunks, and the expression for its address. */
function asset(prefix, file) {
  const bytes = readFileSync(file);
  // A new name for each content, so that old glue code never loads a newer module.
  const name = `${prefix}-${hashOf(bytes)}.wasm`;
  return { file: [`assets/${name}`, bytes], address: `new URL('./${name}', import.meta.url)` };
}

/** The element as one classic script. @returns {Promise<string>} */
export function standaloneScript() {
  return inOneFile('standalone.ts', { format: 'iife', name: 'KvraftLabScript' });
}

async function inOneFile(entry, output) {
  const { rolldown } = await import('rolldown');
  const bundle = await rolldown({
    input: source(entry),
    // The page passes the core to the glue code, which fetches nothing.
    plugins: [glue('kvraft_wasm.js', 'undefined'), glue('kvraft_answers.js', 'undefined'), ...courseAt('undefined'), inside(), ownUnit(), texts(), rawFiles(), slim()],
    ...target(),
  });
  const made = await bundle.generate({
    ...output,
    minify: true,
    codeSplitting: false,
    // Modules that are fetched late elsewhere must not run early here: the page may contain a second copy.
    strictExecutionOrder: true,
  });
  return made.output[0].code;
}

/** Imported late, because it needs npm packages, which are installed after this file is first read. */
async function texts() {
  const { catalogs } = await import('../plugins/catalogs.mjs');
  return catalogs();
}

/** Imports a file with the ending `?raw` as its text, as Vite does for the page. */
function rawFiles() {
  return {
    name: 'kvraft-raw',
    load: (id) => (id.endsWith('?raw') ? { code: readFileSync(id.slice(0, -'?raw'.length), 'utf8'), moduleType: 'text' } : null),
  };
}

/** The course's module is fetched by `engine/course.ts`, which passes it to workers, and not by its glue code. */
function courseAt(address) {
  return [glue('kvraft_course.js', 'undefined'), glue('course.ts', address), inlineWorker()];
}

/** Makes the script of the course's worker a string in the script that starts it. */
function inlineWorker() {
  return {
    name: 'kvraft-inline-worker',
    async load(id) {
      if (basename(id) !== 'new-worker.ts') return null;
      const script = JSON.stringify(await inOneFile('../lab-tests/course.worker.ts', { format: 'iife' }));
      return `let url;\nexport const newWorker = () => new Worker((url ??= URL.createObjectURL(new Blob([${script}], { type: 'text/javascript' }))));\n`;
    },
  };
}

/** Replaces the address of a module in its glue code. */
function glue(file, address) {
  return {
    name: 'kvraft-glue',
    transform(code, id) {
      if (basename(id) !== file) return null;
      if (!GLUE.test(code)) this.error('the glue of the wasm does not say any more where it fetches the core');
      return code.replace(GLUE, address);
    },
  };
}

/**
 * The page measures in rem. In other people's pages a rem can be anything (10 px in mdBook), so the figure uses its own
 * unit, `--rem`.
 */
function ownUnit() {
  return {
    name: 'kvraft-own-unit',
    transform(code, id) {
      // Texts for readers keep the word rem.
      if (!/[\\/]www[\\/]src[\\/](?!i18n[\\/])/.test(id)) return null;
      return (LESSON_STYLES.test(id) ? forContainer(code, id) : code)
        // A query cannot use a variable.
        .replace(/@container[^{]*/g, (query) => query.replace(/([\d.]+)rem/g, (_, count) => `${16 * count}px`))
        .replace(/(?<![\w.-])(-?\d*\.?\d+)rem\b/g, 'calc($1 * var(--rem))')
        .replaceAll('getComputedStyle(document.documentElement).fontSize', "'16px'");
    },
  };
}

const LESSON_STYLES = /[\\/]lessons[\\/](lesson-panel|scene)\.styles\.ts$/;

/** In the page, a lesson fills the window. Among notes, it fills the container `lesson`. */
function forContainer(styles, id) {
  return (id.endsWith('panel.styles.ts') ? forColumn(styles, id) : styles)
    .replace(/@media (\((?:min|max)-(?:width|height)[^{]*)/g, (_, query) => `@container lesson ${query.replace(',', ' or')}`)
    .replace(/(?<=\d)d?v([wh])\b/g, 'cq$1');
}

/** A column of notes is about 750 px wide, and too low for the words above the picture. So they stand beside it from 680 px on. */
function forColumn(styles, id) {
  const widths = { '(min-width: 800px)': '(min-width: 680px)', '(max-width: 799px)': '(max-width: 679px)' };
  return Object.entries(widths).reduce((text, [ofPage, ofNotes]) => {
    if (!text.includes(ofPage)) throw new Error(`${id} no longer has ${ofPage}; give forColumn its new width`);
    return text.replaceAll(ofPage, ofNotes);
  }, styles);
}

/** Provides the core, the scenarios, the challenges and the lessons as modules. */
export function inside() {
  const modules = {
    'virtual:kvraft-wasm': () => `export const wasm = ${packed(wasmFile)};\nexport const answers = ${packed(answersFile)};\n`,
    'virtual:kvraft-scenarios': () => `export const scenarios = ${JSON.stringify(Object.fromEntries(scenarios()))};\n`,
    'virtual:kvraft-challenges': () => {
      const files = [...challengeFiles()].filter(([name]) => name !== 'index.json');
      const texts = files.map(([name, text]) => [basename(name, '.json'), JSON.stringify(JSON.parse(text))]);
      return `export const challenges = ${JSON.stringify(Object.fromEntries(texts))};\n`;
    },
    'virtual:kvraft-lessons-en': () => lessonsModule('en'),
    'virtual:kvraft-lessons-zh-cn': () => lessonsModule('zh-cn'),
  };
  return {
    name: 'kvraft-inside',
    resolveId: (wanted) => (wanted in modules ? `\0${wanted}` : null),
    load: (id) => (id.startsWith('\0virtual:kvraft-') ? modules[id.slice(1)]() : null),
  };
}

/** A file, compressed, as a string in JavaScript. */
function packed(file) {
  return JSON.stringify(gzipSync(readFileSync(file), { level: 9 }).toString('base64'));
}

function lessonsModule(language) {
  const folder = join(www, 'public', 'lessons', language);
  const lessons = readdirSync(folder).sort().map((name) => [basename(name, '.md'), readFileSync(join(folder, name), 'utf8')]);
  return `export const lessons = ${JSON.stringify(Object.fromEntries(lessons))};\n`;
}

/** The files of the scenarios' folder, including those of the bugs, without white space. */
function scenarios() {
  return [...scenarioFiles()].map(([name, text]) => [name, JSON.stringify(JSON.parse(text))]);
}

function addPackageFiles() {
  copy(join(www, 'package'), embedFolder);
  copyFileSync(source('api.ts'), join(embedFolder, 'kvraft-lab.d.ts'));
  describe(embedFolder, join(www, 'package', 'package.json'));
}

function writeInto(name, content) {
  const file = join(embedFolder, name);
  mkdirSync(join(file, '..'), { recursive: true });
  writeFileSync(file, content);
}

if (process.argv[1] !== undefined && import.meta.url === pathToFileURL(process.argv[1]).href) await buildEmbed();
