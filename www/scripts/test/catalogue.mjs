// What the tables of the guide `catalogue` must say, from the core's catalogue of findings and the page's translations.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { www } from '../run.mjs';

/**
 * @typedef {Record<string, string>} Texts
 * @typedef {Record<'code' | 'family' | 'class', string> & Record<'title' | 'rule' | 'promise', string | null>
 *   & { damage: boolean, sentences: string[] }} Kind
 * @typedef {{ kinds: Kind[], advice: { code: string, headline: string }[], sentences: [string, string][] }} Catalogue
 */

/** A comment that names a family of kinds or `advice`, the two lines of a table's head, and its rows. */
const TABLE = /^(<!-- catalogue: (\w+) -->\n\n.*\n.*\n)(?:\|.*\n)*/gm;

/**
 * What `core/debugger/src/reference.rs` returns. The module of the tools must be built.
 * @returns {Promise<Catalogue>}
 */
export async function catalogue() {
  return JSON.parse((await loadTools()).catalogue_of_findings());
}

/**
 * What `wasm/src/tools/catalogue.rs` returns. It is internal, so the package has no type for it.
 * @returns {Promise<Record<'errors' | 'words' | 'events' | 'verbs' | 'reasons', string[]> & Record<'bugs' | 'rules', [string, string][]>>}
 */
export async function simulatorCatalogue() {
  return (await loadTools()).catalogue_of_simulator();
}

async function loadTools() {
  const folder = new URL('../../../wasm/pkg/tools/', import.meta.url);
  const tools = await import(new URL('kvraft_tools.js', folder).href);
  tools.initSync({ module: readFileSync(new URL('kvraft_tools_bg.wasm', folder)) });
  return tools;
}

/** @returns {Promise<Texts>} */
async function chinese() {
  const { runnerImport } = await import('vite');
  /** @type {{ module: { DEBUGGER_WORDS: Record<string, string[]> } }} */
  const { module } = await runnerImport(join(www, 'src', 'i18n', 'debugger-words.ts'));
  return Object.fromEntries(Object.entries(module.DEBUGGER_WORDS).map(([code, [first = '']]) => [code, first]));
}

/** @type {(name: string | null) => string} */
const code = (name) => (name === null ? '' : `\`${name}\``);

/**
 * The cells of a table.
 * @param {Catalogue} all
 * @param {string} table
 * @param {Texts} texts
 */
function rows({ kinds, advice }, table, texts) {
  /** @type {(name: string | null) => string} A fact is shown by its name in capitals. */
  const text = (name) => (texts[name ?? ''] ?? '').replaceAll(/\{(\w+)\}/g, (_, fact) => fact.toUpperCase());
  if (table === 'advice') return advice.map((one) => [code(one.code), text(one.headline), text(one.code)]);
  /** @param {Kind} kind */
  const cells = (kind) => {
    const sentences = kind.sentences.map(text).join('<br>');
    if (table === 'violation') return [code(kind.promise), sentences];
    if (table === 'hunted') return [text(kind.class), text(kind.title), kind.damage ? '✓' : ''];
    return [text(kind.class), sentences, ...(kind.rule === null ? [] : [text(kind.rule)])];
  };
  return kinds.filter(({ family }) => family === table).map((kind) => [code(kind.code), ...cells(kind)]);
}

/** @returns {Promise<(guide: string, language: string) => string>} a function that writes the rows of a guide's tables again */
export async function tableFiller() {
  const [all, translated] = [await catalogue(), await chinese()];
  // Of two sentences with one code, the first is that of a finding.
  const english = Object.fromEntries([...all.sentences].reverse());
  return (guide, language) => {
    const texts = language === 'en' ? english : translated;
    const lines = (/** @type {string} */ table) => rows(all, table, texts).map((cells) => `| ${cells.join(' | ')} |\n`);
    return guide.replace(TABLE, (_, head, table) => head + lines(table).join(''));
  };
}
