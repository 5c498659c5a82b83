// Builds search.json, the texts that the page's search covers: the steps of lessons and scenarios, the glossary, and
// the answers in www/search/.
import { readdirSync, readFileSync } from 'node:fs';

import { glossaryRows } from '../../src/glossary/rows.ts';
import { testSentence, testTitle } from '../../src/narration/test-text.ts';
import { galleryFiles } from './exhibits.mjs';

/** @import { Answer, SearchTexts, Topic } from '../../src/dialogs/library-search.ts' */
/** @typedef {Topic['title']} InLanguages */
/**
 * @typedef {object} GalleryFile
 * @property {string} id
 * @property {InLanguages} title
 * @property {InLanguages} caption
 * @property {string} [source]
 * @property {{ say?: InLanguages }[]} [steps]
 * @property {{ that?: { violation?: string } }[]} [expect]
 */

const NAME = 'search.json';
const course = new URL('../../../wasm/pkg/course/', import.meta.url);

/** @param {string} path */
const text = (path) => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8').replaceAll('\r\n', '\n');
/** @param {string} path */
const json = (path) => JSON.parse(text(path));
/** @param {string} markdown */
const plain = (markdown) =>
  markdown
    .replace(/\[(.*?)\]\(.*?\)/g, '$1')
    .replace(/[*`]|^#+ /gm, '')
    .replace(/\s+/g, ' ')
    .trim();

/** @returns {Promise<SearchTexts>} */
export async function searchTexts() {
  const files = galleryFiles();
  const read = (/** @type {string} */ name) => JSON.parse(files.get(`${name}.json`) ?? '');
  /** @type {(kind: Topic['kind'], place: string) => Topic[]} */
  const folder = (kind, place) =>
    read(`${place}/index`).map((/** @type {Topic} */ { id }) => galleryTopic(kind, read(`${place}/${id}`)));
  return {
    topics: [
      ...json('public/lessons/index.json').map(lessonTopic),
      ...folder('scenario', 'scenarios'),
      ...folder('challenge', 'challenges'),
      ...folder('bug', 'scenarios/bugs'),
    ],
    answers: [...answerFiles().flatMap((name) => json(`search/${name}`)), ...glossary()],
    synonyms: json('search/synonyms.json'),
    tests: await tests(),
  };
}

/** @returns {Promise<SearchTexts['tests']>} */
async function tests() {
  /** @type {typeof import('../../../wasm/pkg/course/kvraft_course.js')} */
  const wasm = await import(new URL('kvraft_course.js', course).href);
  wasm.initSync({ module: readFileSync(new URL('kvraft_course_bg.wasm', course)) });
  const complaints = json('search/complaints.json');
  return wasm.lab_rows().map((row) => ({
    kind: 'test',
    id: row.id,
    title: { en: testTitle(row, 'en'), 'zh-CN': testTitle(row, 'zh-CN') },
    about: { en: testSentence(row.id, 'en'), 'zh-CN': testSentence(row.id, 'zh-CN') },
    words: '',
    steps: [],
    complaints: complaints[row.id] ?? [],
  }));
}

/** If a query names several answers, they are shown in this order. */
function answerFiles() {
  const byTopic = readdirSync(new URL('../../search/answers', import.meta.url)).filter((name) =>
    name.endsWith('.json'),
  );
  return ['lab-names.json', 'figure-2.json', ...byTopic.sort().map((name) => `answers/${name}`)];
}

/** @type {(entry: Topic) => Topic} */
function lessonTopic({ id, title, about }) {
  const [english = [], chinese = []] = ['en', 'zh-cn'].map((folder) =>
    lessonSteps(text(`public/lessons/${folder}/${id}.md`)),
  );
  const steps = english.map((en, i) => ({ en, 'zh-CN': chinese[i] ?? en }));
  return { kind: 'lesson', id, title, about, words: '', steps };
}

/**
 * For each step its question, result and explanation; without a question, the text above its block.
 * @param {string} source
 */
function lessonSteps(source) {
  const steps = [...source.matchAll(/([^]*?)^```(?!text|go\n)\w+\n([^]*?)^```$/gm)].slice(1);
  return steps.map(([, above = '', block = '']) => plain(block.match(/(?<=^[?=:] ).*/gm)?.join(' ') ?? above));
}

/** @type {(kind: Topic['kind'], file: GalleryFile) => Topic} */
function galleryTopic(kind, { id, title, caption, source, steps = [], expect = [] }) {
  const words = [source, ...expect.map(({ that }) => that?.violation)].join(' ');
  const captions = kind === 'challenge' ? [] : steps.flatMap(({ say }) => (say ? [say] : []));
  return { kind, id, title, about: caption, words, steps: captions };
}

/** @returns {Answer[]} */
function glossary() {
  const [moments, names] = [json('search/glossary-moments.json'), json('search/glossary-names.json')];
  const [english = [], chinese = []] = ['en', 'zh-CN'].map((language) =>
    glossaryRows(text(`docs/${language}/glossary.md`)).map(({ term, meaning }) => [term, meaning].map(plain)),
  );
  return english.map(([term = '', meaning = ''], i) => ({
    id: `glossary ${term}`,
    title: { en: term, 'zh-CN': chinese[i]?.[0] ?? term },
    about: { en: meaning, 'zh-CN': chinese[i]?.[1] ?? meaning },
    defines: [term, chinese[i]?.[0] ?? term, ...(names[term] ?? [])],
    see: [moments[term] ?? []].flat(),
  }));
}

/** @returns {import('vite').Plugin} */
export function searchIndex() {
  return {
    name: 'search-index',
    async generateBundle() {
      this.emitFile({ type: 'asset', fileName: NAME, source: JSON.stringify(await searchTexts()) });
    },
    configureServer(server) {
      server.middlewares.use(`/${NAME}`, (_request, response, next) => {
        searchTexts().then(
          (texts) => response.setHeader('content-type', 'application/json').end(JSON.stringify(texts)),
          next,
        );
      });
    },
  };
}
