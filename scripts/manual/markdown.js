// @ts-check
// Sets up markdown-it for the manual. The same Markdown must also work on GitHub.
import { posix } from 'node:path';
import { slug } from 'github-slugger';
import hljs from 'highlight.js/lib/core';
import bash from 'highlight.js/lib/languages/bash';
import json from 'highlight.js/lib/languages/json';
import typescript from 'highlight.js/lib/languages/typescript';
import yaml from 'highlight.js/lib/languages/yaml';
import MarkdownIt from 'markdown-it';
import anchor from 'markdown-it-anchor';
import { diagramHtml } from './diagram.js';

/** @typedef {import('markdown-it').Token} Token */

for (const [name, grammar] of Object.entries({ bash, json, typescript, yaml }))
  hljs.registerLanguage(name, grammar);
hljs.registerAliases('js', { languageName: 'typescript' });

/** Its environment needs `source`, the page's path from the project's root. */
export const markdown = new MarkdownIt({ html: true, linkify: true });
markdown.linkify.set({ fuzzyLink: false });
const { escapeHtml } = markdown.utils;

markdown.core.ruler.push('manual', ({ tokens, env }) => {
  const { source } = /** @type {{ source: string }} */ (env);
  for (const [index, token] of tokens.entries()) {
    if (token.children) resolveLinks(token.children, source);
    if (token.type === 'th_open' || token.type === 'td_open') styleCell(token, tokens[index + 1]?.content);
  }
});

const sectionLink = anchor.permalink.linkInsideHeader({
  class: 'anchor',
  symbol: '',
  space: false,
  renderAttrs: () => ({ 'aria-label': 'Link to this section' }),
});
markdown.use(anchor, {
  slugify: slug,
  tabIndex: false,
  /** @type {typeof sectionLink} */
  permalink: (id, options, state, index) => {
    if (state.tokens[index]?.tag !== 'h1') sectionLink(id, options, state, index);
  },
});

const { rules } = markdown.renderer;
rules.fence = (tokens, index) => {
  const { content = '', info: language = '' } = tokens[index] ?? {};
  if (language === 'mermaid') return diagramHtml(content, escapeHtml);
  const code = hljs.getLanguage(language) ? hljs.highlight(content, { language }).value : escapeHtml(content);
  return `<pre tabindex="0"><code>${code}</code></pre>\n`;
};
rules.table_open = () => '<div class="table" tabindex="0"><table>\n';
rules.table_close = () => '</table></div>\n';
// Comments are dropped, a few harmless tags pass, and all other HTML is shown as text.
rules.html_block = rules.html_inline = (tokens, index) =>
  escapeHtml(tokens[index]?.content.replaceAll(/<!--.*?-->/gs, '') ?? '').replaceAll(
    /&lt;(\/?(?:br|kbd|sub|sup|details|summary))(?: ?\/)?&gt;/g,
    '<$1>',
  );

/**
 * The address of a file on the site, or undefined if the site doesn't include the file.
 * @param {string} path From the project's root.
 */
export function urlOf(path) {
  const url = `/help/${path.replace(/^docs\//, '')}`;
  if (/^(docs\/.*\.(md|png|svg|json)|(CHANGELOG|SECURITY)\.md)$/.test(path))
    return url.replace(/(README)?\.md$/, '');
  return /^(examples|proto\/holdfast\/v1)\/.*\.\w+$/.test(path) ? `${url}.txt` : undefined;
}

/**
 * Points relative links and images at the site. A link to any other file becomes text that names the file.
 * @param {Token[]} tokens
 * @param {string} source
 */
function resolveLinks(tokens, source) {
  for (const [index, token] of tokens.entries()) {
    const attribute = token.type === 'image' ? 'src' : 'href';
    const [name = '', fragment] = token.attrGet(attribute)?.split('#') ?? [];
    if (name === '' || /^(https?|mailto):/.test(name)) continue;
    const path = posix.join(posix.dirname(source), name);
    const url = urlOf(path);
    if (url !== undefined) token.attrSet(attribute, fragment === undefined ? url : `${url}#${fragment}`);
    else if (token.type === 'link_open') {
      const label = labelAt(tokens, index);
      const end = index + label.length + 1;
      const note = label.some(({ content }) => content.includes(path))
        ? ''
        : ` (\`${path}\` in the source code)`;
      token.hidden = true;
      tokens.splice(end, 1, ...(markdown.parseInline(note, { source })[0]?.children ?? []));
    }
  }
}

/**
 * The tokens inside the link that opens at `index`.
 * @param {readonly Token[]} tokens
 * @param {number} index
 */
export function labelAt(tokens, index) {
  const end = tokens.findIndex(({ type }, at) => at > index && type === 'link_close');
  return tokens.slice(index + 1, end);
}

/** @param {Token} cell */
function styleCell(cell, text = '') {
  // The content security policy blocks the style attribute.
  const align = cell.attrGet('style')?.replace('text-align:', '');
  cell.attrs = align === undefined ? [] : [['align', align]];
  // On a narrow screen, a table scrolls instead of squeezing its sentences.
  if (text.length > 60 && !text.startsWith('![')) cell.attrSet('class', 'prose');
}
