// node www/scripts/tap.mjs > kvraft-tap.go
// Joins the sources in core/cli/tap into the one file that a student downloads. Every build of the page has it.
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const folder = fileURLToPath(new URL('../../core/cli/tap/', import.meta.url));
const NAME = 'kvraft-tap.go';

function sourcesIn(place) {
  const names = readdirSync(place).filter((name) => name.endsWith('.go') && !name.endsWith('_test.go'));
  return new Map(names.sort().map((name) => [name, readFileSync(join(place, name), 'utf8').replaceAll('\r\n', '\n')]));
}

/** The text of kvraft-tap.go. */
export function joinTap() {
  const sources = sourcesIn(folder);
  sources.delete('embedded.go');
  const [about] = sources.get('main.go').split('package main\n');
  const imports = new Set();
  const bodies = [...new Set(['main.go', ...sources.keys()])].map((name) => {
    const [, remark, list, body] = /^package main\n(.*?)^import \(\n(.*?)\n\)\n\n(.*)/ms.exec(sources.get(name));
    for (const line of list.split('\n')) imports.add(line);
    return `// ---- ${name} ----\n${remark}${body}`;
  });
  const raw = (text) => `\`${text.replaceAll('`', '` + "`" + `')}\``;
  const probe = [...sourcesIn(join(folder, 'probe'))].map(([name, text]) => `\t\t"${name}": ${raw(text)},\n`);
  return [
    `//go:build ignore\n\n${about}package main\n\nimport (\n${[...imports].sort().join('\n')}\n)\n`,
    ...bodies,
    `// ---- the probe ----\n\nfunc probeSources() map[string]string {\n\treturn map[string]string{\n${probe.join('')}\t}\n}\n`,
  ].join('\n');
}

/** @returns {import('vite').Plugin} */
export function tap() {
  return {
    name: 'tap',
    generateBundle() {
      this.emitFile({ type: 'asset', fileName: NAME, source: joinTap() });
    },
    configureServer(server) {
      server.middlewares.use(`/${NAME}`, (_, response) => response.setHeader('content-type', 'text/plain; charset=utf-8').end(joinTap()));
    },
  };
}

if (process.argv[1] === fileURLToPath(import.meta.url)) process.stdout.write(joinTap());
