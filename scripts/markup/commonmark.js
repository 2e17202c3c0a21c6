// Compares the parser with the examples of the CommonMark specification, after `npm run setup`:
//   node scripts/markup/commonmark.js EXAMPLES.json [--verbose]
// Paragraphs, white space outside of blocks of code and the borders between adjacent lists are not compared, because the
// tree has none. Fails if an example neither agrees nor falls under a difference of docs/user/formatting.md.
import { readFileSync } from 'node:fs';
import { shownText, signsOf } from '../../dist/model/markup/markup-node.js';
import { parseMarkup } from '../../dist/model/markup/parse-markup.js';
import { differences } from './differences.js';

const escaped = (text) =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll('"', '&quot;');
const tags = { bold: 'strong', italic: 'em', quote: 'blockquote', item: 'li' };

/** `adapted`: writes a single star and pictures as CommonMark does. */
function htmlOf(node, adapted) {
  if (node.kind === 'number') return '';
  if (node.kind === 'link') return `<a href="${escaped(node.href)}">${escaped(node.text)}</a>`;
  const text = escaped(shownText([node]));
  if ('text' in node) return text;
  if (node.kind === 'rule') return '<hr />';
  if (node.kind === 'block')
    return `<pre><code${node.language && ` class="language-${node.language}"`}>${text}</code></pre>`;
  const inner = node.parts.map((part) => htmlOf(part, adapted)).join('');
  if (node.kind === 'labelled') {
    const [href, title] = [escaped(node.href), node.title && ` title="${escaped(node.title)}"`];
    return adapted && node.isImage
      ? `<img src="${href}" alt="${text}"${title} />`
      : `<a href="${href}"${title}>${inner}</a>`;
  }
  if (node.kind === 'list') {
    const start = Number.parseInt(node.parts[0].parts.find(({ kind }) => kind === 'number')?.shown, 10);
    return Number.isNaN(start)
      ? `<ul>${inner}</ul>`
      : `<ol${start === 1 ? '' : ` start="${start}"`}>${inner}</ol>`;
  }
  if (adapted && node.kind === 'bold' && signsOf(node)[0] === '*') return `<em>${inner}</em>`;
  const tag = node.kind === 'heading' ? `h${node.level}` : (tags[node.kind] ?? node.kind);
  return `<${tag}>${inner}</${tag}>`;
}

function normal(html) {
  const outsideCode = (part) =>
    part
      .replace(/<\/?p>|<br \/>/g, ' ')
      .replace(/\s+/g, ' ')
      .replace(/ ?(<\/?(?:[uo]l|li|blockquote|h\d|hr)\b[^>]*>) ?/g, '$1')
      .replace(/<\/([uo]l)><\1[^>]*>/g, '')
      .replace(/(?<=href=")[^"]+/g, (href) => (URL.canParse(href) ? decodeURI(new URL(href).href) : href))
      .trim();
  return html
    .split(/(<pre><code[^]*?<\/pre>)/)
    .map((part, i) =>
      i % 2 === 0 ? outsideCode(part) : part.replace(/\n+(?=<\/code>)/, '').replace(/^ +$/gm, ''),
    )
    .join('');
}

/** The example below a paragraph, with absolute addresses, and with words that do not look like `__init__`. */
function adapt({ markdown, html }) {
  const change = (text) =>
    text.replace(
      /(?<=[(\s:"]|[( ]<|&lt;)(?:\/(?=ur[il]|my|path|f[öo%&]|bar\\?\*|φ|%CF)|(?=(?:train|moon)\.jpg))/g,
      'https://a.example/',
    );
  const capital = (text) => (markdown.includes('__') ? text.replace(/foo|bar/g, (word) => `X${word}`) : text);
  return { markdown: `Text\n\n${capital(change(markdown))}`, html: `<p>Text</p>${capital(change(html))}` };
}

/** Makes every destination absolute, so that its brackets, escapes and title are compared too. */
function withOrigin({ markdown, html }) {
  return {
    markdown: markdown.replace(/\](?:\(|:\s*)<?(?![\s<]|https?:)/g, '$&https://a.example/'),
    html: html.replace(/(?:href|src)="(?!https?:)/g, '$&https://a.example/'),
  };
}

const shown = ({ markdown }, adapted) =>
  normal(
    parseMarkup(markdown)
      .map((node) => htmlOf(node, adapted))
      .join(''),
  );

function verdictOf(example) {
  if (shown(example, false) === normal(example.html)) return 'agrees';
  if (shown(example, true) === normal(example.html)) return 'agrees, but *a* is bold and a picture is a link';
  const adapted = adapt(example);
  const below = { markdown: `Text\n\n${example.markdown}`, html: `<p>Text</p>${example.html}` };
  const agrees = (one) => shown(one, true) === normal(one.html);
  if (agrees(below)) return 'agrees below a paragraph';
  if (agrees(withOrigin(below))) return 'agrees with absolute addresses';
  if (agrees(adapted))
    return example.markdown.includes('__') ? 'agrees without __names__' : 'agrees with absolute addresses';
  const verdict = differences.find(([, applies]) => applies(adapted))?.[0] ?? 'UNEXPLAINED';
  if (verdict === 'UNEXPLAINED' || process.argv.includes('--verbose'))
    console.log(verdict, JSON.stringify([example.markdown, normal(adapted.html), shown(adapted, true)]));
  return verdict;
}

if (process.argv[2] === undefined) {
  console.error('Usage: node scripts/markup/commonmark.js EXAMPLES.json [--verbose]');
  process.exit(2);
}
const file = JSON.parse(readFileSync(process.argv[2], 'utf8'));
const verdicts = (file.examples ?? file).map(verdictOf);
for (const verdict of [...new Set(verdicts)].sort((one, other) => one.localeCompare(other)))
  console.log(String(verdicts.filter((one) => one === verdict).length).padStart(4), verdict);
process.exitCode = verdicts.includes('UNEXPLAINED') ? 1 : 0;
