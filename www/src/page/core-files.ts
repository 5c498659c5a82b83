/** Loads the core while the page renders: the first core, if the document has begun to fetch it; see scripts/plugins/hints.mjs. */
import { startSmall } from '../engine/deferred-core.ts';
import { loadCore } from '../engine/engine.ts';

const hint = document.querySelector<HTMLLinkElement>('link[data-whole-core]');
if (hint !== null) startSmall(hint.href, new URL(hint.dataset['wholeCore'] ?? '', document.baseURI).href);
loadCore(false).catch(() => undefined); // the page tries again, and reports a failure
