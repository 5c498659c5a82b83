// node scripts/test/samples.mjs [--only=sphinx,mdbook,docusaurus,reveal,jupyter,…]
// Builds the sample notes in tests/embed/tools with the real tools, following the teachers' guide: copies the sources,
// adds the element's files and a scenario, and runs the tool. The results are in tests/embed/tools/build.
import { createHash } from 'node:crypto';
import { cpSync, existsSync, mkdirSync, readFileSync, renameSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

import { copy, remove } from '../files.mjs';
import { tarball } from '../build/embed.mjs';
import { pythonOf } from '../python.mjs';
import { must, options, root, runNpm, say, SetupError, spoken, www } from '../run.mjs';
import { GUIDE_LANGUAGES, guideExamples } from './guide-examples.mjs';
import { condaProgram, mdbook } from './programs.mjs';

const tools = join(root, 'tests', 'embed', 'tools');
const built = join(tools, 'build');
const embed = join(www, 'dist', 'embed');
/** The path under which serve.mjs serves the results: Docusaurus needs it at build time. */
const PLACE = '/some/samples/';
const SCRIPT = '<script defer src="kvraft/kvraft-lab.auto.js"></script>\n\n';

/** Each function builds its sample, or returns why it cannot. The slowest come first. */
const SAMPLES = {
  async docusaurus() {
    const folder = join(tools, 'docusaurus');
    const files = join(folder, 'static');
    remove(files);
    copy(embed, join(files, 'kvraft'));
    story(files);
    await npmCi(folder);
    const program = join(folder, 'node_modules', '@docusaurus', 'core', 'bin', 'docusaurus.mjs');
    const out = join(built, 'docusaurus');
    const env = { SAMPLE_BASE: `${PLACE}docusaurus/`, DO_NOT_TRACK: '1', NODE_ENV: 'production', DOCUSAURUS_NO_PERSISTENT_CACHE: '1' };
    // The element is a static file. To minify and cache Docusaurus's own scripts would take half of the time.
    await must(process.execPath, [program, 'build', '--no-minify', '--out-dir', out], { cwd: folder, env });
  },

  async mdbook() {
    const program = await mdbook();
    const source = copied('mdbook', 'src/kvraft');
    examples(join(source, 'src'));
    await must(program, ['build', source, '--dest-dir', join(built, 'mdbook')]);
  },

  async 'jupyter-book'() {
    const source = copied('jupyter-book');
    mkdirSync(join(source, '_static'));
    copy(join(embed, 'kvraft-lab.standalone.js'), join(source, '_static', 'kvraft-lab.standalone.js'));
    story(join(source, '_static'));
    const program = (await python())('jupyter-book');
    await must(program, ['build', source, '--path-output', source, '--warningiserror']);
    copy(join(source, '_build', 'html'), join(built, 'jupyter-book'));
  },

  /** Without a theme, which it would download during the build. */
  async 'jupyter-book-2'() {
    const source = copied('jupyter-book-2');
    copy(join(embed, 'kvraft-lab.anywidget.mjs'), join(source, 'kvraft-lab.anywidget.mjs'));
    await must((await python())('myst'), ['build', '--site'], { cwd: source });
    copy(join(source, '_build', 'site'), join(built, 'jupyter-book-2'));
  },

  async jupyter() {
    const program = (await python())('python');
    // Otherwise a question about fetching news would cover the notebook.
    const settings = join(program, '..', '..', 'share', 'jupyter', 'lab', 'settings');
    mkdirSync(settings, { recursive: true });
    const quiet = { '@jupyterlab/apputils-extension:notification': { fetchNews: 'false', checkForUpdates: false } };
    writeFileSync(join(settings, 'overrides.json'), JSON.stringify(quiet));
    copied('jupyter', 'kvraft', join(built, 'jupyter'));
    copy(join(built, 'jupyter', 'kvraft', 'scenarios', 'leader-crash.json'), join(built, 'jupyter', 'my-story.json'));
  },

  async sphinx() {
    const source = copied('sphinx', '_static/kvraft');
    story(join(source, '_static'));
    examples(source, '---\norphan: true\n---\n\n');
    const program = await pythonOf(join(tools, 'sphinx'));
    await must(program('sphinx-build'), ['-q', '-W', '-b', 'html', source, join(built, 'sphinx')]);
  },

  async mkdocs() {
    const source = copied('mkdocs', 'docs/kvraft');
    story(join(source, 'docs'));
    examples(join(source, 'docs'));
    await must((await python())('mkdocs'), ['build', '--strict', '--site-dir', join(built, 'mkdocs')], { cwd: source });
  },

  async 'mkdocs-material'() {
    const source = copied('mkdocs-material', 'docs/kvraft');
    examples(join(source, 'docs'));
    const to = join(built, 'mkdocs-material');
    await must((await python())('mkdocs'), ['build', '--strict', '--site-dir', to], { cwd: source });
  },

  async pandoc() {
    const to = copied('pandoc', 'kvraft', join(built, 'pandoc'));
    story(to);
    const program = await must((await python())('python'), ['-c', 'import pypandoc; print(pypandoc.get_pandoc_path())']);
    for (const name of ['crash', ...examples(to, SCRIPT)]) {
      await must(program.trim(), ['--standalone', `${name}.md`, '--output', `${name}.html`], { cwd: to });
    }
    // Each in a folder without other files.
    for (const script of ['auto', 'standalone']) {
      const [name] = examples(to, SCRIPT.replace('auto', script));
      const output = join(to, `one-file-${script}`, 'notes.html');
      mkdirSync(join(output, '..'));
      await must(program.trim(), ['--standalone', '--embed-resources', `${name}.md`, '--output', output], { cwd: to });
    }
  },

  async quarto() {
    const run = await condaProgram({ name: 'quarto', oldest: '1.4', version: '1.9.38' }, join(tools, 'quarto', '.venv'));
    if (run === undefined) return 'it needs quarto or micromamba';
    const source = await withArchive('quarto', 'kvraft');
    examples(source, SCRIPT);
    await run(['render'], source);
    return copy(join(source, '_site'), join(built, 'quarto'));
  },

  async hugo() {
    const hugo = { name: 'hugo', oldest: '0.111', version: '0.162.1', versionArgs: ['version'] };
    const run = await condaProgram(hugo, join(tools, 'hugo', '.venv'));
    if (run === undefined) return 'it needs hugo or micromamba';
    const source = await withArchive('hugo', 'static/kvraft');
    examples(join(source, 'content'));
    return void (await run(['--destination', join(built, 'hugo')], source));
  },

  async hexo() {
    const source = await withArchive('hexo', 'source/kvraft');
    examples(join(source, 'source'), readFileSync(join(source, 'head.md'), 'utf8'));
    await must(process.execPath, [join(source, 'node_modules', 'hexo', 'bin', 'hexo'), 'generate', '--bail'], { cwd: source });
    copy(join(source, 'public'), join(built, 'hexo'));
  },

  async vitepress() {
    const source = await withArchive('vitepress', 'public/kvraft');
    examples(source);
    const program = join(source, 'node_modules', 'vitepress', 'bin', 'vitepress.js');
    await must(process.execPath, [program, 'build', '--outDir', join(built, 'vitepress')], { cwd: source });
  },

  async astro() {
    const source = await withArchive('astro', 'public/kvraft');
    examples(join(source, 'src', 'pages'), readFileSync(join(source, 'head.md'), 'utf8'));
    const program = join(source, 'node_modules', 'astro', 'bin', 'astro.mjs');
    await must(process.execPath, [program, 'build'], { cwd: source, env: { ASTRO_TELEMETRY_DISABLED: '1' } });
    copy(join(source, 'dist'), join(built, 'astro'));
  },

  async docsify() {
    const source = await withArchive('docsify', 'kvraft');
    examples(source);
    copy(join(tools, 'docsify', 'node_modules', 'docsify', 'dist'), join(source, 'docsify'));
    renameSync(source, join(built, 'docsify'));
  },

  async vite() {
    const source = copied('vite');
    story(join(source, 'public'));
    // Installed like the published package, but from the local file.
    await npm(['install', tarball, '--offline', '--ignore-scripts'], source);
    const program = join(www, 'node_modules', 'vite', 'bin', 'vite.js');
    await must(process.execPath, [program, 'build', '--base=./', `--outDir=${join(built, 'vite')}`], { cwd: source });
  },

  async reveal() {
    await npmCi(join(tools, 'reveal'));
    examples(copied('reveal', 'kvraft', join(built, 'reveal')), '', '\n---\n\n');
    copy(join(tools, 'reveal', 'node_modules', 'reveal.js', 'dist'), join(built, 'reveal', 'reveal'));
  },
};

/** The Python tools share one environment, because half of their packages are the same. */
let environment;
const python = () => (environment ??= pythonOf(join(tools, 'python')));

/**
 * Builds all samples, or the named ones. Throws with the last lines of a failure. Returns the skipped ones with
 * reasons.
 */
export async function buildSamples(names = Object.keys(SAMPLES)) {
  if (!existsSync(tarball)) throw new SetupError('the samples need the element: npm --prefix www run build');
  const skipped = new Map();
  const failed = [];
  const waiting = [...names];
  const build = async (name) => {
    const began = Date.now();
    remove(join(built, name));
    const reason = await SAMPLES[name]();
    if (reason === undefined) return say(`${name}: built in ${spoken(Date.now() - began)}`);
    skipped.set(name, reason);
    return say(`${name}: skipped, ${reason}`);
  };
  // Two at a time: while one downloads, the other computes.
  const lane = async () => {
    while (waiting.length > 0 && failed.length === 0) await build(waiting.shift()).catch((error) => failed.push(error));
  };
  await Promise.all([lane(), lane()]);
  if (failed.length > 0) throw failed[0];
  return skipped;
}

/** The scenario in the guide, word for word, so that the guide is tested, too. */
function story(folder) {
  const guide = readFileSync(join(www, 'docs', 'en', 'authoring.md'), 'utf8');
  const [, text] = /```json\n([\s\S]*?)```/.exec(guide) ?? [];
  if (text === undefined) throw new SetupError('the guide to scenarios has no example');
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'my-story.json'), text);
}

/**
 * Writes a page with the guide's examples for each language, and returns their names.
 * @param {string} folder
 * @param {string} head what the tool needs above them
 * @param {string} separator between two examples
 */
function examples(folder, head = '', separator = '\n') {
  mkdirSync(folder, { recursive: true });
  return GUIDE_LANGUAGES.map((language) => {
    const parts = ['# Examples\n', ...guideExamples(language), 'What stands below the figures is there, too.\n'];
    writeFileSync(join(folder, `examples-${language}.md`), head + parts.join(separator));
    return `examples-${language}`;
  });
}

/** Copies a sample's sources, and the element's files to `place`. */
function copied(name, place, to = join(built, 'sources', name)) {
  remove(to);
  const own = (path) => !/[\\/](node_modules|\.venv)([\\/]|$)/.test(path.slice(tools.length));
  cpSync(join(tools, name), to, { recursive: true, filter: own });
  if (place !== undefined) copy(embed, join(to, place));
  return to;
}

/** Copies a sample's sources with its npm packages, if any, and unpacks the archive at `place`. That has Markdown files, too. */
async function withArchive(name, place) {
  const to = copied(name);
  mkdirSync(join(to, place), { recursive: true });
  await must('tar', ['-xzmf', tarball, '--strip-components=1'], { cwd: join(to, place) });
  if (existsSync(join(to, 'package-lock.json'))) {
    await npmCi(join(tools, name));
    symlinkSync(join(tools, name, 'node_modules'), join(to, 'node_modules'), 'junction');
  }
  return to;
}

/** Installs the packages of a folder's lock file. */
async function npmCi(folder) {
  const stamp = join(folder, 'node_modules', '.kvraft-installed');
  const wanted = createHash('sha256').update(readFileSync(join(folder, 'package-lock.json'))).digest('hex');
  if (existsSync(stamp) && readFileSync(stamp, 'utf8') === wanted) return;
  say(`Set-up: npm packages of ${folder} (a minute or two) …`);
  await npm(['ci', '--fetch-timeout=30000', '--fetch-retries=3', '--prefer-offline', '--ignore-scripts'], folder);
  mkdirSync(join(folder, 'node_modules'), { recursive: true });
  writeFileSync(stamp, wanted);
}

async function npm(args, cwd) {
  const { ok, output } = await runNpm([...args, '--no-fund', '--no-audit'], { cwd, quiet: true });
  if (!ok) throw new SetupError(`${output.trimEnd().split('\n').slice(-40).join('\n')}\n\nThis failed in ${cwd}: npm ${args.join(' ')}`);
}

if (process.argv[1] !== undefined && import.meta.url === pathToFileURL(process.argv[1]).href) {
  const { only } = options({ only: { type: 'string', default: Object.keys(SAMPLES).join(',') } });
  try {
    await buildSamples(only.split(','));
  } catch (error) {
    if (!(error instanceof SetupError)) throw error;
    console.error(error.message);
    process.exit(1);
  }
}
