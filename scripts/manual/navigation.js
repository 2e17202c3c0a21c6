// @ts-check
// The navigation of a part comes from the lists of links in its README.md, each under its heading. Pages that no list
// names are grouped by folder, and generated reference comes last.
import { posix } from 'node:path';
import { childrenOf, plainText, targetOf } from './pages.js';

/**
 * @typedef {import('./pages.js').Page} Page
 * @typedef {import('./pages.js').Token} Token
 * @typedef {{ label: string, page: Page }} Entry
 * @typedef {{ title: string, entries: Entry[] }} Group
 */

/**
 * @param {import('./pages.js').Part} part
 * @param {ReadonlyMap<string, Page>} pages
 * @returns {Group[]}
 */
export function navigationOf(part, pages) {
  const start = pages.get(`docs/${part.folder}/README.md`);
  if (!start) throw new Error(`docs/${part.folder} has no README.md`);
  const own = [...pages.values()].filter((page) => page.part === part && page !== start);
  const unlisted = new Set(own.filter((page) => !page.isGenerated));
  // From the end, so that the lists that close the README win over those in its tutorial.
  const listed = linkLists(start, pages)
    .reverse()
    .map(({ title, entries }) => ({ title, entries: entries.filter(({ page }) => unlisted.delete(page)) }))
    .reverse();
  const rest = [...unlisted].map((page) => {
    const name = posix.basename(posix.dirname(page.path));
    const title = name === part.folder ? 'More' : name.charAt(0).toUpperCase() + name.slice(1);
    return { title, entries: [entryOf(page)] };
  });
  // The index of the API reference lists its other pages.
  const reference = own.filter(({ isGenerated, path }) => isGenerated && !/reference\/(?!README)/.test(path));
  return merged([
    { title: '', entries: [{ label: 'Get started', page: start }] },
    ...listed,
    ...rest,
    { title: 'Generated reference', entries: reference.map(entryOf) },
  ]);
}

/** @param {Page} page */
function entryOf(page) {
  return { label: page.title, page };
}

/**
 * @param {Page} start
 * @param {ReadonlyMap<string, Page>} pages
 * @returns {Group[]}
 */
function linkLists(start, pages) {
  let title = '';
  return start.tokens.flatMap((token) => {
    if (token.type === 'heading') title = token.depth === 1 ? 'Guides' : plainText(token);
    const isList = token.type === 'list' && token.items.every((item) => linksIn(item).length > 0);
    if (!isList && token.type !== 'table') return [];
    const entries = linksIn(token).flatMap((link) => {
      const { path, hash } = targetOf(start, link.href);
      const page = pages.get(path);
      if (!page || hash !== '') return [];
      // The text of a link in the middle of a sentence makes a poor label.
      const label = plainText(link);
      return [/^\p{Lu}/u.test(label) ? { label, page } : entryOf(page)];
    });
    return [{ title, entries }];
  });
}

/**
 * @param {Token} token
 * @returns {import('marked').Tokens.Link[]}
 */
function linksIn(token) {
  return token.type === 'link' ? [token] : childrenOf(token).flatMap(linksIn);
}

/**
 * Joins groups with the same title, and drops empty ones.
 * @param {readonly Group[]} groups
 * @returns {Group[]}
 */
function merged(groups) {
  const filled = groups.filter(({ entries }) => entries.length > 0);
  return [...new Set(filled.map(({ title }) => title))].map((title) => ({
    title,
    entries: filled.filter((group) => group.title === title).flatMap(({ entries }) => entries),
  }));
}
