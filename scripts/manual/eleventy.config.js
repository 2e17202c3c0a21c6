// @ts-check
// Eleventy builds the manual's site from docs/ into dist-help/, which every node serves at /help.
import { readFileSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { gzipSync } from 'node:zlib';
import { licencesOf } from '../licences.js';
import { markdown } from './markdown.js';
import { navigationOf, neighborsOf } from './navigation.js';
import { pageOf, parts, searchEntriesOf } from './page.js';

/**
 * @typedef {import('./page.js').Page} Page
 * @typedef {{ data: Page }} Item
 * @typedef {'setUseGitIgnore' | 'setLibrary' | 'amendLibrary' | 'addGlobalData' | 'addTemplate' | 'addPreprocessor'
 *   | 'addFilter' | 'addPassthroughCopy' | 'on'} Method
 */

/** A running server keeps serving the old site until the new one is complete. */
const staging = '.setup/dist-help';
const libraries = {
  'node_modules/minisearch/dist/es/index.js': 'assets/minisearch.js',
  'node_modules/@fontsource-variable/inter/files/inter-latin-wght-normal.woff2': 'assets/inter.woff2',
  'node_modules/@fontsource-variable/jetbrains-mono/files/jetbrains-mono-latin-wght-normal.woff2':
    'assets/mono.woff2',
};

export const config = {
  dir: { input: 'docs', includes: '../web/help', output: staging },
  templateFormats: ['md', 'njk', '11ty.js'],
  // Markdown is never a template, so an example can contain {{ or {%.
  markdownTemplateEngine: false,
};

/** @param {string} path */
const read = (path) => readFileSync(path, 'utf8');
/** @param {readonly Item[]} items */
const pagesOf = (items) => items.map(({ data }) => data).sort((a, b) => (a.source < b.source ? -1 : 1));

/** @param {Record<Method, (...args: unknown[]) => void>} eleventy It has no type declarations of its own. */
export default function configure(eleventy) {
  eleventy.setUseGitIgnore(false);
  eleventy.setLibrary('md', markdown);
  // Eleventy turns indented code blocks off, but GitHub shows them.
  eleventy.amendLibrary('md', () => markdown.enable('code'));
  eleventy.addGlobalData('layout', 'layout.njk');
  eleventy.addGlobalData('parts', parts);
  eleventy.addPreprocessor('page', 'md', addPageData);
  eleventy.addFilter('navigation', (/** @type {Item[]} */ items, /** @type {Page['part']} */ part) =>
    part ? navigationOf(part, pagesOf(items)) : [],
  );
  eleventy.addFilter('neighbors', neighborsOf);

  for (const source of ['CHANGELOG.md', 'SECURITY.md'])
    eleventy.addTemplate(source, read(source), { source });
  for (const [name, title] of Object.entries({ index: 'Manual', 404: 'Page not found' })) {
    const data = { title, permalink: `${name}.html`, eleventyExcludeFromCollections: true };
    eleventy.addTemplate(`${name}.njk`, read(`web/help/${name}.njk`), data);
  }
  const generatedAssets = {
    'manual.css': () => themes() + read('web/help/manual.css'),
    'licenses.txt': () => licencesOf(Object.keys(libraries).map((path) => resolve(path))),
    'search.json': (/** @type {{ collections: { all: Item[] } }} */ { collections }) =>
      JSON.stringify(pagesOf(collections.all).flatMap(searchEntriesOf)),
  };
  for (const [name, render] of Object.entries(generatedAssets)) {
    const data = { permalink: `assets/${name}`, layout: false, eleventyExcludeFromCollections: true };
    eleventy.addTemplate(`${name}.11ty.js`, { data, render });
  }

  eleventy.addPassthroughCopy('docs/**/*.{png,svg,json}');
  eleventy.addPassthroughCopy({
    ...libraries,
    'web/help/search.js': 'assets/search.js',
    'web/public/appearance.js': 'assets/appearance.js',
    'web/public/icon.svg': 'assets/icon.svg',
  });
  // As plain text, source files are shown instead of downloaded or run.
  eleventy.addPassthroughCopy(
    { examples: 'examples', 'proto/holdfast/v1': 'proto/holdfast/v1' },
    { rename: (/** @type {string} */ path) => path.replace(/\.\w+$/, '$&.txt') },
  );

  eleventy.on('eleventy.before', () => rmSync(staging, { recursive: true, force: true }));
  eleventy.on('eleventy.after', publish);
}

/**
 * The pages have no front matter, so their data comes from their path and text.
 * @param {{ source?: string, page: { inputPath: string } }} data
 * @param {string} text
 */
function addPageData(data, text) {
  const page = pageOf(data.source ?? join(data.page.inputPath), text);
  const permalink = `${page.url.slice('/help'.length).replace(/\/$/, '/index')}.html`;
  Object.assign(data, page, { permalink });
}

/** The web app's default colors, without `light-dark()`, which some supported browsers lack. */
function themes() {
  const [defaults = ''] = read('web/src/ui/styles/tokens.css').split('\n}');
  const colors = [...defaults.matchAll(/(--[\w-]+): light-dark\((#\w+), (#\w+)\);/g)];
  const light = colors.map(([, name = '', value = '']) => `${name}:${value};`).join('');
  const dark = colors.map(([, name = '', , value = '']) => `${name}:${value};`).join('');
  return `:root{color-scheme:light;${light}}
:root[data-theme='dark']{color-scheme:dark;${dark}}
@media (prefers-color-scheme:dark){:root:not([data-theme='light']){color-scheme:dark;${dark}}}
`;
}

/** Adds a compressed copy of each text file, and replaces the old site. */
function publish() {
  for (const name of readdirSync(staging, { recursive: true, encoding: 'utf8' })) {
    const path = join(staging, name);
    if (/\.(html|css|js|json|svg|txt)$/.test(name))
      writeFileSync(`${path}.gz`, gzipSync(readFileSync(path), { level: 4 }));
  }
  rmSync('dist-help', { recursive: true, force: true });
  renameSync(staging, 'dist-help');
}
