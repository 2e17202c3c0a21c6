// Checks the site that `npm run setup` has built.
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { withManualPaths } from '../../src/cli/errors/manual-paths.js';
import { manualReference, manualUrl } from '../../src/client/display-text/manual-links.js';
import { projectFiles } from './project-files.js';

const names = new Set(
  readdirSync('dist-help', { recursive: true, encoding: 'utf8' }).map((name) => `/help/${name}`),
);
const read = (url: string) => readFileSync(join('dist-help', url.slice('/help/'.length)), 'utf8');
/** By URL. */
const pages = new Map(
  [...names]
    .filter((name) => name.endsWith('.html'))
    .map((name) => [name.replace(/(index)?\.html$/, ''), read(name)]),
);

function exists(url: string): boolean {
  const [path = '', id] = url.split('#');
  return id === undefined
    ? pages.has(path) || names.has(path)
    : (pages.get(path) ?? '').includes(` id="${id}"`);
}

it('has no dead links or missing images', () => {
  const links = [...pages].flatMap(([page, html]) =>
    [...html.matchAll(/ (?:href="(?!https?:|mailto:|\/")|src=")([^"]*)"/g)].map(([, url = '']) => ({
      page,
      url: url.startsWith('#') ? page + url : url,
    })),
  );
  expect(links.length).toBeGreaterThan(1_000);
  expect(links.filter(({ url }) => !exists(url))).toEqual([]);
});

it('has no inline scripts or styles, which its policy would block', () => {
  const inline = /<style|<script(?![^>]* src=)|<[^>]* (style|on\w+)="/;
  expect([...pages].filter(([, html]) => inline.test(html)).map(([url]) => url)).toEqual([]);
});

it('lists every page in the navigation of its part', () => {
  const listed = [...pages.keys()].filter((url) => /^\/help\/\w+\/(?!reference\/.)/.test(url));
  expect(listed.length).toBeGreaterThan(50);
  expect(listed.filter((url) => !pages.get(url)?.includes(`href="${url}" aria-current="page"`))).toEqual([]);
});

it('has a page and a heading for every search result', () => {
  const sections = JSON.parse(read('/help/assets/search.json')) as { url: string }[];
  expect(sections.length).toBeGreaterThan(pages.size);
  expect(sections.map(({ url }) => url).filter((url) => !exists(url))).toEqual([]);
});

it('has every page and heading that a text of the program names', () => {
  const references = projectFiles
    .filter((file) => /^(src|web|locales)\/.*(?<!\.test)\.(tsx?|json)$/.test(file))
    .flatMap((file) => readFileSync(file, 'utf8').match(manualReference) ?? []);
  expect(references.length).toBeGreaterThan(50);
  expect(references.filter((reference) => !exists(manualUrl(reference)))).toEqual([]);
});

it('is named by its installed files on the command line', () => {
  const text = withManualPaths('See docs/admin/README.md#start.');
  const [, path = ''] = /^See (\/.*)#start\.$/.exec(text) ?? [];
  expect(existsSync(path)).toBe(true);
  expect(withManualPaths('No such file: docs/notes.md')).toBe('No such file: docs/notes.md');
  // A launcher repeats the errors of its nodes.
  expect(withManualPaths(text)).toBe(text);
});
