// The examples of the guide to embedding, word for word, so that tests can pass them through real tools.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { www } from '../run.mjs';

export const GUIDE_LANGUAGES = /** @type {const} */ (['en', 'zh-CN']);

/**
 * Each example with a block or a tag, as Markdown. The line that loads the script is left to the tool's recipe.
 * @param {string} language
 * @returns {string[]}
 */
export function guideExamples(language) {
  return examplesIn(readFileSync(join(www, 'docs', language, 'embed.md'), 'utf8'));
}

/** @param {string} guide */
export function examplesIn(guide) {
  return [...guide.matchAll(/^(`{3,})(?:markdown|html)\n([\s\S]*?)^\1$/gm)]
    .map(([, , example = '']) => example.replace(/^<script .*\n+/, ''))
    .filter((example) => /^(```kvraft|<kvraft-lab)/.test(example));
}
