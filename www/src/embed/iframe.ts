/**
 * A figure in a frame. The element's attributes are in the address, `embed.html?scenario=figure-8&controls=playback`,
 * or a link, `embed.html#r=…&at=1200`. The frame reports its height to the surrounding page: `{ type:
 * 'kvraft-lab:resize', height }`, in px.
 */
import { ADDITIONS, isWebPage, linkIn, readSharedUrl } from '../simulation/url-options.ts';
import { parseLanguage } from '../i18n/language.ts';
import { define } from './element.ts';
import { ATTRIBUTES } from './attributes.ts';

define({
  figure: () => import('./figure.ts'),
  scenarios: new URL('scenarios/', document.baseURI),
  page: new URL('./', document.baseURI).href,
});

const figure = document.createElement('kvraft-lab');
const query = new URLSearchParams(location.search);
for (const name of ATTRIBUTES) {
  const value = query.get(name);
  // Anybody can write this URL, unlike an element in the author's own notes.
  if (value !== null && (name !== 'page' || isWebPage(value))) figure.setAttribute(name, value);
}
const link = linkIn(location.hash);
const isShared = link !== undefined || (readSharedUrl(location.search).options.scenario !== undefined && ADDITIONS.test(location.hash));
if (isShared) figure.setAttribute('scenario', location.search + location.hash);
const lang = parseLanguage(query.get('lang') ?? '');
if (lang !== undefined) document.documentElement.lang = lang;
// Without a chosen language, use the reader's own instead of this file's.
else document.documentElement.removeAttribute('lang');
document.getElementById('loading')?.remove();
document.body.append(figure);

new ResizeObserver(() => {
  const height = Math.ceil(figure.getBoundingClientRect().height);
  // Any site may embed the frame, and the message reveals nothing except a height.
  window.parent.postMessage({ type: 'kvraft-lab:resize', height }, '*');
}).observe(figure);
