// @ts-check
// What the layout, the navigation and the search need to know about a page.
import { labelAt, markdown, urlOf } from './markdown.js';

/**
 * @typedef {import('markdown-it').Token} Token
 * @typedef {{ folder: string, name: string, summary: string }} Part
 * @typedef {{ id: string, title: string, depth: number, text: string, links: Link[] }} Section `links`: from the
 *   section's tables and lists of links.
 * @typedef {{ url: string, label: string }} Link
 * @typedef {{ source: string, url: string, title: string, sections: Section[], outline: Section[],
 *   part: Part | undefined, isGenerated: boolean }} Page
 */

/** @type {readonly Part[]} */
export const parts = [
  {
    folder: 'user',
    name: 'User guide',
    summary: 'Send messages, join channels, make calls and manage notifications.',
  },
  {
    folder: 'admin',
    name: 'Admin guide',
    summary: 'Set up servers, invite people, back up and recover from failures.',
  },
  { folder: 'api', name: 'API', summary: 'Connect alerts, write bots and build your own clients.' },
  { folder: 'development', name: 'Development', summary: 'Learn how Holdfast works and how to change it.' },
];

const generated = /^docs\/(api\/reference\/|api\/errors\.md|user\/commands\.md)/;

/**
 * @param {string} source The path from the project's root.
 * @param {string} text
 * @returns {Page}
 */
export function pageOf(source, text) {
  const sections = splitAt(markdown.parse(text, { source }), 'heading_open', 0).map(sectionOf);
  return {
    source,
    url: urlOf(source) ?? '',
    title: sections[0]?.title ?? source,
    sections,
    outline: sections.filter(({ depth }) => depth === 2),
    part: parts.find(({ folder }) => source.startsWith(`docs/${folder}/`)),
    isGenerated: generated.test(source),
  };
}

/** @param {Page} page */
export function searchEntriesOf(page) {
  // Guides rank above reference and design.
  const isGuide = !page.isGenerated && page.part !== undefined && page.part.folder !== 'development';
  return page.sections.map(({ id, title, depth, text }) => ({
    url: depth === 1 ? page.url : `${page.url}#${id}`,
    part: page.part?.name,
    page: depth === 1 ? undefined : page.title,
    title,
    text,
    weight: isGuide ? 1 : 0.4,
  }));
}

/**
 * @param {readonly Token[]} tokens A heading, and everything up to the next one.
 * @returns {Section}
 */
function sectionOf(tokens) {
  const [heading] = tokens;
  const body = tokens.slice(3);
  const lists = splitAt(body, '_open', 0).filter((block) => {
    const items = splitAt(block, 'list_item_open', 1);
    return block[0]?.tag === 'table' || (items.length > 0 && items.every((item) => linksIn(item).length > 0));
  });
  return {
    id: heading?.attrGet('id') ?? '',
    title: plainText(tokens.slice(0, 2)),
    depth: Number(heading?.tag.slice(1)),
    text: plainText(body).replaceAll(/\s+/g, ' ').trim(),
    links: lists.flatMap(linksIn),
  };
}

/**
 * Starts a new group at each token of this nesting level whose type ends in `suffix`.
 * @param {readonly Token[]} tokens
 * @param {string} suffix
 * @param {number} level
 */
function splitAt(tokens, suffix, level) {
  /** @type {Token[][]} */
  const groups = [];
  for (const token of tokens) {
    if (token.level === level && token.type.endsWith(suffix)) groups.push([]);
    groups.at(-1)?.push(token);
  }
  return groups;
}

/**
 * @param {readonly Token[]} block
 * @returns {Link[]}
 */
function linksIn(block) {
  const tokens = block.flatMap(({ children }) => children ?? []);
  return tokens.flatMap((token, index) =>
    token.type === 'link_open'
      ? [{ url: token.attrGet('href') ?? '', label: plainText(labelAt(tokens, index)) }]
      : [],
  );
}

/**
 * @param {readonly Token[]} tokens
 * @returns {string}
 */
function plainText(tokens) {
  const pieces = tokens.map(({ type, tag, block, nesting, content, children }, index) => {
    // A table's header says little out of context.
    if (type.startsWith('html_') || tokens[index - 1]?.type === 'th_open') return '';
    if (children) return plainText(children);
    if (type === 'td_open' && tokens[index - 1]?.type === 'td_close') return '· ';
    return tag === 'br' || (block && nesting < 0) ? ' ' : content;
  });
  return pieces.join('');
}
