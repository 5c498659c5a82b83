// Share puts the element's single script into an HTML file. The development server has no built element, so it builds
// that script when it is asked for it.
import { standaloneScript } from '../build/embed.mjs';

/** @returns {import('vite').Plugin} */
export function standalone() {
  return {
    name: 'standalone',
    configureServer(server) {
      server.middlewares.use('/embed/kvraft-lab.standalone.js', (_, response, next) => {
        standaloneScript().then((code) => response.setHeader('content-type', 'text/javascript').end(code), next);
      });
    },
  };
}
