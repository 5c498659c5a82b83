// The search page. Pagefind finds sections in the language of the page; scripts/build/guide-search.mjs writes its index.
// It is no module, because a page that is opened from disk could not load one, and must say why it has no search.

/** @typedef {{ excerpt: string, content: string, meta: { title: string, place: string } }} Section */
/** @typedef {{ results: { data: () => Promise<Section> }[] }} Found */

{
  const SHOWN = 40;
  const field = /** @type {HTMLInputElement} */ (document.querySelector('input'));
  const status = /** @type {HTMLElement} */ (document.querySelector('[role=status]'));
  const list = /** @type {HTMLElement} */ (document.querySelector('.results'));
  const more = /** @type {HTMLElement} */ (document.querySelector('.more'));

  /** @type {(section: Section, phrase: string) => boolean} */
  const has = ({ content }, phrase) => content.toLowerCase().includes(phrase.toLowerCase());

  /**
   * @param {Section} section
   * @param {string} phrase
   */
  function itemOf(section, phrase) {
    const { excerpt, meta } = section;
    const [item, link, text] = [document.createElement('li'), document.createElement('a'), document.createElement('p')];
    // Pagefind escapes the text, and adds only `<mark>`. It may mark each character of a Chinese word.
    text.innerHTML = excerpt.replaceAll('</mark><mark>', '');
    const words = [...text.querySelectorAll('mark')].map((mark) =>
      mark.textContent.replaceAll(/^\p{P}+|\p{P}+$/gu, ''),
    );
    const address = new URL(meta.place, location.href);
    for (const word of new Set(has(section, phrase) ? [phrase] : words)) address.searchParams.append('mark', word);
    link.href = address.href;
    link.textContent = meta.title;
    item.append(link, text);
    return item;
  }

  /**
   * For a word that it lacks, Pagefind finds sections with a part of that word.
   * @param {Section[]} sections
   * @param {string} phrase
   */
  function outcomeOf(sections, phrase) {
    if (sections.length === 0) return 'fewer';
    const words = phrase.split(/\s+/);
    return sections.some((section) => words.every((word) => has(section, word))) ? 'found' : 'similar';
  }

  async function search() {
    const query = field.value;
    history.replaceState(null, '', `?${new URLSearchParams({ q: query })}`);
    try {
      const pagefind = await import(new URL('../pagefind/pagefind.js', location.href).href);
      /** @type {Found | null} null if a later query has replaced this one */
      const found = await pagefind.debouncedSearch(query);
      const sections = await Promise.all(found?.results.slice(0, SHOWN).map((result) => result.data()) ?? []);
      // Pagefind finds nothing if it cannot fetch a part of its index. Then this request fails too.
      if (found?.results.length === 0) await fetch('../pagefind/pagefind-entry.json', { cache: 'no-store' });
      if (found === null || query !== field.value) return;
      // Pagefind ranks by single words, and splits a Chinese word that it does not know. So the exact phrase comes first.
      const phrase = query.replaceAll('"', '').trim();
      sections.sort((one, other) => Number(has(other, phrase)) - Number(has(one, phrase)));
      list.replaceChildren(...sections.map((section) => itemOf(section, phrase)));
      more.hidden = found.results.length <= SHOWN;
      status.textContent =
        phrase === '' ? '' : `${status.dataset[outcomeOf(sections, phrase)]} ${found.results.length}`;
    } catch (error) {
      list.replaceChildren();
      more.hidden = true;
      status.textContent = status.dataset['failed'] ?? '';
      console.error(error);
    }
  }

  field.value ||= new URLSearchParams(location.search).get('q') ?? '';
  field.addEventListener('input', () => void search());
  field.form?.addEventListener('submit', (event) => event.preventDefault());
  if (field.value !== '') void search();
}
