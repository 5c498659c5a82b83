// The search page. Pagefind finds sections in the language of the page; scripts/build/guide-search.mjs writes its index.

/** @typedef {{ excerpt: string, content: string, locations: number[], meta: { title: string, place: string } }} Section */
/** @typedef {{ results: { data: () => Promise<Section> }[] }} Found */

const SHOWN = 30;
const field = /** @type {HTMLInputElement} */ (document.querySelector('input'));
const status = /** @type {HTMLElement} */ (document.querySelector('[role=status]'));
const list = /** @type {HTMLElement} */ (document.querySelector('.results'));

/** @param {Section} section */
function itemOf({ excerpt, meta }) {
  const [item, link, text] = [document.createElement('li'), document.createElement('a'), document.createElement('p')];
  // Pagefind escapes the text, and adds only `<mark>`.
  text.innerHTML = excerpt;
  const words = [...text.querySelectorAll('mark')].map((mark) => mark.textContent.replaceAll(/^\p{P}+|\p{P}+$/gu, ''));
  const address = new URL(meta.place, location.href);
  for (const word of new Set(words)) address.searchParams.append('mark', word);
  link.href = address.href;
  link.textContent = meta.title;
  item.append(link, text);
  return item;
}

async function search() {
  const query = field.value;
  history.replaceState(null, '', `?${new URLSearchParams({ q: query })}`);
  try {
    const pagefind = await import(new URL('pagefind/pagefind.js', import.meta.url).href);
    /** @type {Found | null} null if a later query has replaced this one */
    const found = await pagefind.debouncedSearch(query);
    const sections = await Promise.all(found?.results.slice(0, SHOWN).map((result) => result.data()) ?? []);
    if (found === null || query !== field.value) return;
    list.replaceChildren(...sections.map(itemOf));
    status.textContent = query.trim() === '' ? '' : `${status.dataset['found']} ${found.results.length}`;
  } catch (error) {
    status.textContent = status.dataset['failed'] ?? '';
    throw error;
  }
}

field.value ||= new URLSearchParams(location.search).get('q') ?? '';
field.addEventListener('input', () => void search());
field.form?.addEventListener('submit', (event) => event.preventDefault());
if (field.value !== '') await search();
