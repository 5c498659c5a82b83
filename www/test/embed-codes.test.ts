import { expect, test } from 'vitest';

import { fileCode, frameCode, markdownCode, pinned, tagCode, type Embedding } from '../src/dialogs/embed-codes.ts';

const FIGURE: Embedding = {
  page: 'https://a.edu/lab/',
  folder: 'https://a.edu/lab/',
  attributes: [
    ['scenario', 'figure-8'],
    ['view', 'ring spacetime'],
    ['at', '1200'],
  ],
  title: 'Figure 8: [old] "entries" & <more>',
  address: 'https://a.edu/lab/?scenario=figure-8&lang=en&at=1200',
  height: 600,
};

test('the tag is a script and an element, with a link to the page for readers without scripts', () => {
  expect(tagCode(FIGURE)).toBe(`<script defer src="https://a.edu/lab/embed/kvraft-lab.auto.js"></script>
<kvraft-lab scenario="figure-8" view="ring spacetime" at="1200">
<a href="https://a.edu/lab/?scenario=figure-8&amp;lang=en&amp;at=1200">Figure 8: [old] &quot;entries&quot; &amp; &lt;more&gt;</a>
</kvraft-lab>`);
});

test('the title of a scenario never becomes markup', () => {
  const code = tagCode({ ...FIGURE, attributes: [['scenario', '"><img src=x>']], title: '</kvraft-lab><script>' });
  expect(code).not.toContain('<img');
  expect(code.match(/<script/g)).toHaveLength(1);
});

test("a frame's address has the attributes in its query, and a link in its hash", () => {
  expect(frameCode(FIGURE)).toContain(
    'src="https://a.edu/lab/embed.html?scenario=figure-8&amp;view=ring+spacetime&amp;at=1200" title="Figure 8: [old] &quot;',
  );
  const linked = { ...FIGURE, attributes: [['scenario', '#r=AbC'], ['at', '5']] as const };
  expect(frameCode(linked)).toContain('src="https://a.edu/lab/embed.html?at=5#r=AbC"');
  expect(frameCode({ ...linked, attributes: [['scenario', '#r=AbC']] })).toContain('embed.html#r=AbC"');
  expect(frameCode({ ...FIGURE, attributes: [] })).toContain('src="https://a.edu/lab/embed.html"');
});

test('the Markdown code is a link with plain text', () => {
  expect(markdownCode(FIGURE)).toBe(
    '[Figure 8: \\[old\\] "entries" & \\<more\\>](<https://a.edu/lab/?scenario=figure-8&lang=en&at=1200>)',
  );
  const title = 'put <key> is *not* _enough_ <img src=x onerror=alert(1)> &lt; `x` | $y$ {z} \\ ~~1~~\n\n# 2';
  const [, text = ''] = /^\[(.*)\]\(<https:/s.exec(markdownCode({ ...FIGURE, title })) ?? [];
  // Removing the escapes restores the title, and no special character is without an escape.
  expect(text.replace(/\\(.)/g, '$1')).toBe(title.replace(/\s+/g, ' '));
  expect(text.replace(/\\./g, '')).not.toMatch(/[\\`*_~$^|{}[\]<>\n]|&\w/);
});

test('a title of several lines does not end its Markdown block', () => {
  expect(tagCode({ ...FIGURE, title: 'one\n\ntwo' })).toContain('>one two</a>');
});

test('tag and frame name the release in place of a page that changes', () => {
  const site = 'https://a.edu/lab/';
  const folder = pinned(site, site, 'v1.2.3');
  expect(tagCode({ ...FIGURE, folder })).toContain('src="https://a.edu/lab/v1.2.3/embed/kvraft-lab.auto.js"');
  expect(frameCode({ ...FIGURE, folder })).toContain('src="https://a.edu/lab/v1.2.3/embed.html?');
  expect(pinned(`${site}latest/`, site, 'v1.2.3')).toBe(folder);
  // An older release and a copy on another host have no such folder, and a site may have no release.
  for (const page of [`${site}v1.0.0/`, 'https://b.edu/lab/']) expect(pinned(page, site, 'v1.2.3')).toBe(page);
  expect(pinned(site, site, '')).toBe(site);
  expect(pinned('http://localhost/', '', 'v1.2.3')).toBe('http://localhost/');
});

test('the file has one script, which means the same as before, and names its version and no address', () => {
  const script = 'return ["</SCRIPT>", `<!--<script>`, /<!--/.test("<!--"), "$&"]';
  const file = fileCode({ ...FIGURE, title: '</title><script>' }, script, 'zh-CN', '1.2.3');
  const [before = '', ...rest] = file.split('\n<script>');
  const [inline = '', ...after] = rest.join().split(/<\/script|<!--/i);
  expect(after).toEqual(['>\n</html>\n']);
  expect(new Function(inline)()).toEqual(new Function(script)());
  expect(before).toContain('<title>&lt;/title&gt;&lt;script&gt;</title>');
  expect(before).not.toMatch(/<script|https?:/);
  expect(before).toContain('KVRaft Lab 1.2.3');
});
