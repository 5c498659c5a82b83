// Loads the element from beside this script. From a web server it takes the module, which fetches only the parts that a
// page uses. A browser refuses modules from disk, and from another host without CORS, so there it takes the single file.
{
  const { src } = /** @type {HTMLScriptElement} */ (document.currentScript);
  const loadSingleFile = () =>
    document.head.append(
      Object.assign(document.createElement('script'), { src: new URL('kvraft-lab.standalone.js', src).href }),
    );
  if (src.startsWith('file:')) loadSingleFile();
  else import(new URL('kvraft-lab.js', src).href).catch(loadSingleFile);
}
