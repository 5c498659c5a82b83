// Runs in the head of each guide. It is a file, because a host's Content-Security-Policy may forbid inline scripts.
{
  /** @type {Record<string, string>} the chapters that have left this guide, such as `#limits`; '' if the guide is gone */
  const moved = JSON.parse(document.currentScript?.dataset['moved'] ?? '{}');
  const forward = () => {
    const now = moved[decodeURI(location.hash)] ?? moved[''];
    if (now !== undefined) location.replace(now);
  };

  /** Marks the words that a search has found, and shows the first of them in the chapter of the URL. */
  const showMatch = async () => {
    const { default: Highlight } = await import(new URL('../pagefind/pagefind-highlight.js', location.href).href);
    new Highlight({
      highlightParam: 'mark',
      markContext: 'main',
      markOptions: { acrossElements: true },
      addStyles: false,
    });
    const chapter = document.querySelector(':target') ?? document.body;
    const marks = [...document.querySelectorAll('mark')];
    const first = marks.find((mark) => chapter.compareDocumentPosition(mark) & Node.DOCUMENT_POSITION_FOLLOWING);
    first?.scrollIntoView({ block: 'center' });
  };

  try {
    // The reader's choice of light or dark in the page also holds here.
    document.documentElement.setAttribute('theme', localStorage['kvraft-lab.theme'] ?? 'auto');
  } catch {
    // Without storage, the system's choice holds.
  }
  forward();
  addEventListener('hashchange', forward);
  addEventListener('load', () => {
    // The keyboard can reach whatever scrolls sideways.
    for (const each of document.querySelectorAll('pre, table')) {
      if (each.clientWidth < each.scrollWidth) each.setAttribute('tabindex', '0');
    }
    if (new URLSearchParams(location.search).has('mark')) void showMatch();
  });
}
