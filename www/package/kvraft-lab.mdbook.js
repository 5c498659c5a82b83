// For `additional-js` in an mdBook that has this folder as src/kvraft. It loads the element in every chapter.
{
  // The query keeps the browser from using the module of an earlier release, which names files that are gone.
  // @ts-expect-error: mdBook gives each page `path_to_root`.
  const loaded = import(new URL(`${path_to_root}kvraft/kvraft-lab.js?${Date.now()}`, location.href).href);
  const print = window.print.bind(window);
  /** The longest wait for the figures, in ms. */
  const PATIENCE = 15_000;

  const drawAll = async () => {
    await loaded;
    const figures = [...document.querySelectorAll('kvraft-lab')];
    for (const figure of figures) figure.loading = 'eager';
    await Promise.allSettled(figures.map((figure) => figure.ready));
  };

  // The print page prints as soon as it has loaded, and a browser that prints waits for no download.
  window.print = () => {
    const late = new Promise((resolve) => setTimeout(resolve, PATIENCE));
    // In a task of its own, because the figures that wait for `beforeprint` need its microtasks.
    void Promise.race([drawAll(), late]).finally(() => setTimeout(print));
  };
}
