// @ts-check
// The navigation of a part comes from the lists of links in its README.md, each under its heading. Pages that no list
// names are grouped by folder, and generated reference comes last.
import { posix } from 'node:path';

/**
 * @typedef {import('./page.js').Page} Page
 * @typedef {import('./page.js').Link} Link
 * @typedef {{ title: string, links: Link[] }} Group
 */

/**
 * @param {import('./page.js').Part} part
 * @param {readonly Page[]} pages
 * @returns {Group[]}
 */
export function navigationOf({ folder }, pages) {
  const start = pages.find(({ source }) => source === `docs/${folder}/README.md`);
  if (!start) throw new Error(`docs/${folder} has no README.md`);
  const own = pages.filter((page) => page.part?.folder === folder && page !== start);
  const unlisted = new Map(own.filter((page) => !page.isGenerated).map((page) => [page.url, page]));
  /** @param {Link} link */
  const take = (link) => {
    const page = unlisted.get(link.url);
    unlisted.delete(link.url);
    // The text of a link in the middle of a sentence makes a poor label.
    return page ? [/^\p{Lu}/u.test(link.label) ? link : linkTo(page)] : [];
  };
  // From the end, so that the lists that close the README win over those in its tutorial.
  const listed = start.sections
    .toReversed()
    .map(({ title, depth, links }) => ({ title: depth === 1 ? 'Guides' : title, links: links.flatMap(take) }))
    .reverse();
  const rest = [...unlisted.values()].map((page) => {
    const name = posix.basename(posix.dirname(page.source));
    const title = name === folder ? 'More' : name.charAt(0).toUpperCase() + name.slice(1);
    return { title, links: [linkTo(page)] };
  });
  // The index of the API reference lists its other pages.
  const reference = own.filter(({ isGenerated, url }) => isGenerated && !/reference\/./.test(url));
  return merged([
    { title: '', links: [{ label: 'Get started', url: start.url }] },
    ...listed,
    ...rest,
    { title: 'Generated reference', links: reference.map(linkTo) },
  ]);
}

/**
 * @param {readonly Group[]} groups
 * @param {string} url
 */
export function neighborsOf(groups, url) {
  const links = groups.flatMap((group) => group.links);
  const index = links.findIndex((link) => link.url === url);
  return index < 0 ? undefined : { previous: links[index - 1], next: links[index + 1] };
}

/** @param {Page} page */
function linkTo({ title, url }) {
  return { label: title, url };
}

/**
 * Joins groups with the same title, and drops empty ones.
 * @param {readonly Group[]} groups
 * @returns {Group[]}
 */
function merged(groups) {
  const filled = groups.filter(({ links }) => links.length > 0);
  return [...new Set(filled.map(({ title }) => title))].map((title) => ({
    title,
    links: filled.filter((group) => group.title === title).flatMap(({ links }) => links),
  }));
}
