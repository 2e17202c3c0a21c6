// @ts-check
// Builds the manual's site from docs/ into dist-help/, which every node serves at /help.
import { mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { licencesOf } from '../licences.js';
import { homeContent, layout, notFoundContent } from './layout.js';
import { navigationOf } from './navigation.js';
import { parts, readPages, root } from './pages.js';
import { renderPage } from './render.js';

const folder = join(root, 'dist-help');
/** A running server keeps serving the old site until the new one is complete. */
const staging = join(root, '.setup', 'dist-help');

const libraries = {
  'minisearch.js': 'node_modules/minisearch/dist/es/index.js',
  'inter.woff2': 'node_modules/@fontsource-variable/inter/files/inter-latin-wght-normal.woff2',
  'mono.woff2':
    'node_modules/@fontsource-variable/jetbrains-mono/files/jetbrains-mono-latin-wght-normal.woff2',
};
const assets = {
  ...libraries,
  'search.js': 'web/help/search.js',
  'appearance.js': 'web/public/appearance.js',
  'icon.svg': 'web/public/icon.svg',
};

/** @param {string} path */
const read = (path) => readFileSync(join(root, path));

/**
 * @param {string} url
 * @param {string | Buffer} content
 */
function write(url, content) {
  const path = join(staging, url.slice('/help/'.length));
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content);
  if (!/\.(png|woff2)$/.test(path)) writeFileSync(`${path}.gz`, gzipSync(content, { level: 4 }));
}

/** The web app's default colors, without `light-dark()`, which some supported browsers lack. */
function themes() {
  const [defaults = ''] = String(read('web/src/ui/styles/tokens.css')).split('\n}');
  const colors = [...defaults.matchAll(/(--[\w-]+): light-dark\((#\w+), (#\w+)\);/g)];
  const light = colors.map(([, name = '', value = '']) => `${name}:${value};`).join('');
  const dark = colors.map(([, name = '', , value = '']) => `${name}:${value};`).join('');
  return `:root{color-scheme:light;${light}}
:root[data-theme='dark']{color-scheme:dark;${dark}}
@media (prefers-color-scheme:dark){:root:not([data-theme='light']){color-scheme:dark;${dark}}}
`;
}

rmSync(staging, { recursive: true, force: true });
const pages = readPages();
const navigation = new Map(parts.map((part) => [part, navigationOf(part, pages)]));
/** @type {Map<string, string>} */
const linkedFiles = new Map();
/** @type {object[]} */
const searchEntries = [];
for (const page of pages.values()) {
  const { html, sections, files } = renderPage(page, pages);
  const name = page.url.endsWith('/') ? `${page.url}index` : page.url;
  write(`${name}.html`, layout(page, html, page.part && navigation.get(page.part), sections));
  for (const [url, path] of files) linkedFiles.set(url, path);
  // Guides rank above reference and design.
  const isGuide = !page.isGenerated && page.part !== undefined && page.part.folder !== 'development';
  for (const { id, title, depth, text } of sections) {
    searchEntries.push({
      url: depth === 1 ? page.url : `${page.url}#${id}`,
      part: page.part?.name,
      page: depth === 1 ? undefined : page.title,
      title,
      text: text.replaceAll(/\s+/g, ' ').trim(),
      weight: isGuide ? 1 : 0.4,
    });
  }
}
for (const [url, path] of linkedFiles) write(url, read(path));
for (const [name, path] of Object.entries(assets)) write(`/help/assets/${name}`, read(path));
write('/help/assets/manual.css', themes() + String(read('web/help/manual.css')));
write('/help/assets/search.json', JSON.stringify(searchEntries));
write('/help/assets/licenses.txt', licencesOf(Object.values(libraries).map((path) => join(root, path))));
write('/help/index.html', layout({ url: '/help/', title: 'Manual' }, homeContent()));
write('/help/404.html', layout({ url: '/help/404', title: 'Page not found' }, notFoundContent));
rmSync(folder, { recursive: true, force: true });
renameSync(staging, folder);
