/** Creates the codes that embed a run in other pages: a tag, a frame, Markdown, or a whole HTML file. Pure. */
import { quoted } from './story-text.ts';

export interface Embedding {
  /** The address of KVRaft Lab, ending with a slash. */
  readonly page: string;
  /** The folder from which a tag or a frame loads the element: the page, or one of its releases. */
  readonly folder: string;
  /** The attributes of the element. */
  readonly attributes: readonly (readonly [name: string, value: string])[];
  /** What a block has in place of a `scenario` with a link: a story, or JSON. */
  readonly body?: string | undefined;
  readonly title: string;
  /** Whether the run has a title of its own. */
  readonly hasTitle?: boolean;
  /** The address of the run for readers; undefined if the run is too long for a URL. */
  readonly address: string | undefined;
  /** The height of the frame in a column of text, in pixels. */
  readonly height: number;
}

/** The line that loads the element, as in the README. It also works in notes on disk, and with a host without CORS. */
export function scriptCode(folder: string): string {
  return `<script defer src="${escaped(folder)}embed/kvraft-lab.auto.js"></script>`;
}

/**
 * A script and the element. Markdown must treat them as one HTML block, so each tag has its own line, and no line is
 * empty.
 */
export function tagCode({ page, folder, attributes, title, address = page }: Embedding): string {
  return [
    scriptCode(folder),
    `<kvraft-lab${written(attributes)}>`,
    `<a href="${escaped(address)}">${escaped(oneLine(title))}</a>`,
    '</kvraft-lab>',
  ].join('\n');
}

/** A fenced block for Markdown. A story, logs, or a scenario's JSON, are its body. */
export function blockCode({ attributes, body, title, hasTitle = true }: Embedding): string {
  const isBody = ([name, value]: Embedding['attributes'][number]): boolean =>
    name === 'logs' || (name === 'scenario' && (body !== undefined || value.startsWith('{')));
  const lines = [
    ...attributes.filter((each) => !isBody(each)).map(([name, value]) => `${name}: ${quoted(value)}`),
    ...(hasTitle ? [`caption: ${quoted(oneLine(title))}`] : []),
    ...attributes.filter(isBody).map(([, value]) => body ?? value),
  ];
  return ['```kvraft', ...lines, '```'].join('\n');
}

export function frameCode({ folder, attributes, title, height }: Embedding): string {
  const link = attributes.find(([name, value]) => name === 'scenario' && value.startsWith('#r='))?.[1] ?? '';
  const query = new URLSearchParams(attributes.filter(([, value]) => value !== link).map(([...each]) => each));
  // Commas and slashes have no special meaning in a query; without escapes they are easier to read.
  const options = query.toString().replaceAll('%2C', ',').replaceAll('%2F', '/');
  const source = `${folder}embed.html${options === '' ? '' : `?${options}`}${link}`;
  return `<iframe src="${escaped(source)}" title="${escaped(title)}" width="100%" height="${height}" style="border: 0"></iframe>`;
}

export function markdownCode({ page, title, address = page }: Embedding): string {
  // Escape characters that have a meaning in Markdown or HTML.
  const text = oneLine(title).replace(/[\\`*_~^$|{}[\]<>]|&(?=[#\w])/g, '\\$&');
  return `[${text}](<${address.replace(/[<>]/g, encodeURIComponent)}>)`;
}

/** A page that needs no other file and no network. `script` is the element as one classic script. */
export function fileCode({ attributes, title }: Embedding, script: string, language: string, version: string): string {
  // In HTML these would end the script, or hide its end. In the script's strings and patterns the escape means the same.
  const inline = script.replace(/<(?=\/script|!--)/gi, '\\x3C');
  return `<!doctype html>
<html lang="${language}">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${escaped(oneLine(title))}</title>
<style>body { max-width: 72rem; margin: 1rem auto; padding: 0 0.5rem; font-family: system-ui, sans-serif }</style>
<kvraft-lab${written(attributes)}>${escaped(oneLine(title))}</kvraft-lab>
<p><small>KVRaft Lab ${escaped(version)}</small></p>
<script>${inline}</script>
</html>
`;
}

/** The folder of a release in place of the published site's newest build, which changes. Other pages stay. */
export function pinned(page: string, site: string, release: string): string {
  return release !== '' && (page === site || page === `${site}latest/`) ? `${site}${release}/` : page;
}

function written(attributes: Embedding['attributes']): string {
  return attributes.map(([name, value]) => ` ${name}="${escaped(value).replaceAll('\n', '&#10;')}"`).join('');
}

/** An empty line would end an HTML block or a link in Markdown. */
function oneLine(text: string): string {
  return text.trim().replace(/\s+/g, ' ');
}

function escaped(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
}
