/** Starts with the first core if the document has begun to fetch it; see scripts/hints.mjs. */
import { startSmall } from '../engine/deferred-core.ts';

const hint = document.querySelector<HTMLLinkElement>('link[data-whole-core]');
if (hint !== null) startSmall(hint.href, new URL(hint.dataset['wholeCore'] ?? '', document.baseURI).href);
