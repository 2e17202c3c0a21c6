// @ts-check
import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import hljs from 'highlight.js/lib/core';
import bash from 'highlight.js/lib/languages/bash';
import json from 'highlight.js/lib/languages/json';
import typescript from 'highlight.js/lib/languages/typescript';
import yaml from 'highlight.js/lib/languages/yaml';
import { Parser, Renderer } from 'marked';
import { diagramHtml } from './diagram.js';
import { escapeHtml } from './html.js';
import { plainText, root, targetOf, urlOf } from './pages.js';

/**
 * @typedef {import('./pages.js').Page} Page
 * @typedef {{ id: string, title: string, depth: number, text: string }} Section
 */

for (const [name, grammar] of Object.entries({ bash, json, typescript, yaml }))
  hljs.registerLanguage(name, grammar);
hljs.registerAliases('js', { languageName: 'typescript' });

/** Linked files that the site includes as they are. A link to any other file becomes text that names the file. */
const included = /^(docs|examples|proto\/holdfast\/v1)\//;

/**
 * @param {Page} page
 * @param {ReadonlyMap<string, Page>} pages
 * @returns {{ html: string, sections: Section[], files: Map<string, string> }} `files`: paths of linked files, by URL.
 */
export function renderPage(page, pages) {
  const { sections, ids } = sectionsOf(page);
  /** @type {Map<string, string>} */
  const files = new Map();

  /** @param {string} href */
  const resolve = (href) => {
    if (/^(https?|mailto):/.test(href)) return href;
    const { path, hash } = targetOf(page, href);
    const linked = pages.get(path);
    if (linked) return linked.url + hash;
    const file = join(root, path);
    if (!included.test(path) || !existsSync(file) || !statSync(file).isFile()) return undefined;
    // As plain text, source files are shown instead of downloaded or run.
    const url = urlOf(/\.(png|svg|json)$/.test(path) ? path : `${path}.txt`);
    files.set(url, path);
    return url;
  };

  const renderer = new Renderer();
  const defaultTable = renderer.table.bind(renderer);
  const defaultCell = renderer.tablecell.bind(renderer);
  /** @param {import('marked').Token[]} tokens */
  const inline = (tokens) => renderer.parser.parseInline(tokens);
  renderer.heading = (token) => {
    const { depth, tokens } = token;
    const id = ids.get(token) ?? '';
    const anchor =
      depth === 1 ? '' : `<a class="anchor" href="#${id}" aria-label="Link to this section"></a>`;
    return `<h${depth} id="${id}">${inline(tokens)}${anchor}</h${depth}>\n`;
  };
  renderer.link = ({ href, tokens }) => {
    const url = resolve(href);
    if (url !== undefined) return `<a href="${escapeHtml(url)}">${inline(tokens)}</a>`;
    const path = escapeHtml(targetOf(page, href).path);
    const label = inline(tokens);
    return label.includes(path) ? label : `${label} (<code>${path}</code> in the source code)`;
  };
  renderer.image = ({ href, text }) =>
    `<img src="${escapeHtml(resolve(href) ?? '')}" alt="${escapeHtml(text)}">`;
  renderer.code = ({ text, lang = '' }) => {
    if (lang === 'mermaid') return diagramHtml(text);
    const code = hljs.getLanguage(lang) ? hljs.highlight(text, { language: lang }).value : escapeHtml(text);
    return `<pre tabindex="0"><code>${code}</code></pre>\n`;
  };
  renderer.table = (token) => `<div class="table" tabindex="0">${defaultTable(token)}</div>\n`;
  // On a narrow screen, a table scrolls instead of squeezing its sentences.
  renderer.tablecell = (cell) => {
    const html = defaultCell(cell);
    return cell.text.length > 60 && !cell.text.startsWith('![')
      ? html.replace('<td', '<td class="prose"')
      : html;
  };
  // Comments are dropped, a few harmless tags pass, and all other HTML is shown as text.
  renderer.html = ({ text }) =>
    escapeHtml(text.replaceAll(/<!--.*?-->/gs, '')).replaceAll(
      /&#60;(\/?(?:br|kbd|sub|sup|details|summary))(?: ?\/)?&#62;/g,
      '<$1>',
    );
  return { html: Parser.parse(page.tokens, { renderer }), sections, files };
}

/**
 * Splits a page at its headings. These get the same IDs as on GitHub, so that one link works in both places.
 * @param {Page} page
 */
function sectionsOf({ tokens }) {
  /** @type {Section[]} */
  const sections = [];
  /** @type {Map<object, string>} */
  const ids = new Map();
  for (const token of tokens) {
    const last = sections.at(-1);
    if (token.type === 'heading') {
      const title = plainText(token);
      const slug = title
        .toLowerCase()
        .replaceAll(/[^\p{L}\p{N}\s_-]/gu, '')
        .replaceAll(' ', '-');
      let id = slug;
      for (let count = 1; sections.some((section) => section.id === id); count += 1) id = `${slug}-${count}`;
      ids.set(token, id);
      sections.push({ id, title, depth: token.depth, text: '' });
    } else if (last) last.text += `${plainText(token)} `;
  }
  return { sections, ids };
}
