// @ts-check
import { readFileSync, readdirSync } from 'node:fs';
import { join, posix } from 'node:path';
import { fileURLToPath } from 'node:url';
import { marked } from 'marked';

export const root = fileURLToPath(new URL('../..', import.meta.url));

/**
 * @typedef {import('marked').MarkedToken} Token
 * @typedef {{ path: string, url: string, title: string, tokens: Token[], part: Part | undefined, isGenerated: boolean }} Page
 * @typedef {{ folder: string, name: string, summary: string }} Part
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

/** @returns {Map<string, Page>} By path from the project's root. */
export function readPages() {
  const paths = readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.md'))
    .map((name) => `docs/${name}`)
    .sort();
  return new Map([...paths, 'CHANGELOG.md', 'SECURITY.md'].map((path) => [path, readPage(path)]));
}

/**
 * @param {string} path
 * @returns {Page}
 */
function readPage(path) {
  const tokens = known(marked.lexer(readFileSync(join(root, path), 'utf8')));
  const heading = tokens.find(({ type }) => type === 'heading');
  return {
    path,
    url: urlOf(path).replace(/(README)?\.md$/, ''),
    title: heading ? plainText(heading) : path,
    tokens,
    part: parts.find(({ folder }) => path.startsWith(`docs/${folder}/`)),
    isGenerated: generated.test(path),
  };
}

/** @param {string} path From the project's root. */
export function urlOf(path) {
  return `/help/${path.replace(/^docs\//, '')}`;
}

/**
 * Resolves a relative link to a path from the project's root.
 * @param {Page} page
 * @param {string} href
 */
export function targetOf(page, href) {
  const [name = '', fragment] = href.split('#');
  const path = name === '' ? page.path : posix.join(posix.dirname(page.path), name);
  return { path, hash: fragment === undefined ? '' : `#${fragment}` };
}

/**
 * Without extensions, marked produces only its own kinds of tokens.
 * @param {readonly import('marked').Token[]} tokens
 */
export function known(tokens) {
  return /** @type {Token[]} */ (tokens);
}

/**
 * @param {Token} token
 * @returns {Token[]}
 */
export function childrenOf(token) {
  if (token.type === 'list') return token.items;
  if (token.type === 'table')
    return known([token.header, ...token.rows].flat().flatMap((cell) => cell.tokens));
  return 'tokens' in token ? known(token.tokens ?? []) : [];
}

/**
 * @param {Token} token
 * @returns {string}
 */
export function plainText(token) {
  if (token.type === 'html') return '';
  if (token.type === 'table') {
    /** @param {import('marked').Tokens.TableCell} cell */
    const cellText = (cell) => known(cell.tokens).map(plainText).join('');
    return token.rows.map((row) => row.map(cellText).join(' · ')).join(' ');
  }
  const children = childrenOf(token);
  if (children.length === 0) return 'text' in token ? token.text : ' ';
  return children.map(plainText).join(['list', 'list_item', 'blockquote'].includes(token.type) ? ' ' : '');
}
