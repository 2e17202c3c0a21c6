import { fenced, tableOf, withEscapes } from '../../../../src/client/markup/markup-writer.js';
import { indentOf, lineOf, monospace, styleOf, type Run, type Style } from './html-lines.js';
import { cssOf, findAll, parseHtml, textOf, type HtmlElement, type HtmlNode } from './html-tree.js';

const paragraphs = /^(?:p|h[1-6]|ul|ol|dl|table|figure)$/;
const otherBlocks =
  /^(?:div|tr|td|th|dt|dd|caption|section|article|header|footer|summary|details|figcaption|address)$/;

/** The markup for the HTML of a clipboard. Undefined if its plain text is better: without formatting, or from an editor. */
export function fromHtml(html: string): string | undefined {
  const root = parseHtml(html);
  if (!root || !hasProse(root) || isTerminal(html) || findAll(root, isSourceLine).length > 0)
    return undefined;
  const markup = contentOf(root, {});
  const hasItems = findAll(root, (one) => one.name === 'li' || wordLevel(one) > 0).length > 0;
  // Browsers copy the heading or item around a few selected words.
  const whole = markup.includes('\n') ? markup : markup.replace(/^#+ |^(?:-|\d+\.) (?!\[[ x]\])/, '');
  // The signs of the text itself are still placeholders.
  const isFormatted = /[*~`[|#>]|\b_/.test(whole) || (hasItems && whole.includes('\n'));
  return isFormatted ? withEscapes(whole) : undefined;
}

/** Editors and terminals copy nothing but coloured text of fixed width. Code that a document marks as such counts. */
function hasProse(node: HtmlNode): boolean {
  if (typeof node === 'string') return node.trim() !== '';
  const isMarked = (one: HtmlElement) =>
    one.name === 'code' || 'data-stringify-type' in one.attributes || styleOf(one, {}).language !== undefined;
  if (isMarked(node)) return true;
  if (node.name === 'pre' || styleOf(node, {}).code) return findAll(node, isMarked).length > 0;
  return node.children.some(hasProse);
}

/** macOS makes HTML of a terminal's text, with the fonts in a style sheet. */
function isTerminal(html: string): boolean {
  const fonts = html.includes('Cocoa HTML Writer') ? html.match(/\bfont: [^;}]+/g) : null;
  return fonts?.every((font) => monospace.test(font)) ?? false;
}

/** GitHub and GitLab lay out files and diffs as tables. */
function isSourceLine({ attributes }: HtmlElement): boolean {
  return /\b(?:blob-code|diff-text|line_content)\b/.test(attributes.class ?? '');
}

function contentOf(element: HtmlElement, style: Style, maxBreaks = 2): string {
  const writer = new BlockWriter(maxBreaks);
  for (const child of element.children) writer.add(child, style);
  return writer.end();
}

/** Writes the content of a document, quote, item or cell. */
class BlockWriter {
  private readonly maxBreaks: number;
  private text = '';
  private runs: Run[] = [];
  /** Line breaks before whatever comes next. */
  private breaks = 0;
  /** Of the last line. */
  private indent = '';

  constructor(maxBreaks: number) {
    this.maxBreaks = maxBreaks;
  }

  add(node: HtmlNode, outer: Style): void {
    if (typeof node === 'string') {
      for (const [i, text] of (outer.keepsBreaks ? node.split('\n') : [node]).entries()) {
        if (i > 0) this.breakLine();
        this.runs.push({ ...outer, text });
      }
      return;
    }
    const { name, attributes } = node;
    const style = styleOf(node, outer);
    const breaks = breaksAround(node);
    if (breaks > 0) this.endLine(breaks);
    const block = blockOf(node, style);
    if (block !== undefined) this.write(block);
    else if (name === 'br') this.breakLine();
    else if (name === 'img' && attributes['aria-roledescription'] !== 'checkbox')
      this.runs.push({ ...style, text: attributes.alt ?? '' });
    else if (!isWordMarker(node)) for (const child of node.children) this.add(child, style);
    if (breaks > 0) this.endLine(breaks);
  }

  end(): string {
    this.endLine(0);
    return this.text;
  }

  private breakLine(): void {
    this.endLine(0);
    this.breaks += 1;
  }

  private endLine(breaks: number): void {
    const line = lineOf(this.runs);
    if (line !== '') {
      // An indented paragraph below unindented text would become code.
      const mayIndent = this.text !== '' && (this.breaks < 2 || this.indent !== '');
      this.indent = mayIndent ? indentOf(this.runs) : '';
      this.write(this.indent + line);
    }
    this.runs = [];
    this.breaks = Math.max(this.breaks, breaks);
  }

  private write(markup: string): void {
    if (markup === '') return;
    if (this.text !== '') this.text += '\n'.repeat(Math.min(this.breaks, this.maxBreaks));
    this.text += markup;
    this.breaks = 0;
  }
}

function breaksAround(element: HtmlElement): number {
  const { name, attributes } = element;
  if (name === 'li' || otherBlocks.test(name) || wordLevel(element) > 0 || isCode(element)) return 1;
  if (name === 'p' && /^0\D*$/.test(cssOf(element, 'margin-bottom'))) return 1;
  const isBreak = name === 'hr' || attributes['data-stringify-type'] === 'paragraph-break';
  return isBreak || name === 'blockquote' || paragraphs.test(name) ? 2 : 0;
}

function isCode(element: HtmlElement): boolean {
  const { code, keepsBreaks } = styleOf(element, {});
  return (
    element.name === 'pre' || (code === true && keepsBreaks === true && textOf(element).trim().includes('\n'))
  );
}

/** Undefined for elements that have no signs of their own. */
function blockOf(element: HtmlElement, style: Style): string | undefined {
  const { name } = element;
  if (isCode(element)) {
    const [code = element] = findAll(element, (one) => one.name === 'code');
    return fenced(textOf(element).replace(/^\n/, '').trimEnd(), styleOf(code, style).language);
  }
  if (/^h[1-6]$/.test(name))
    return oneLine(element, style).replace(/^(?=.)/, `${'#'.repeat(Number(name[1]))} `);
  // Dashes would make a heading of a line right above them.
  if (name === 'hr') return '***';
  if (name === 'blockquote') return contentOf(element, style).replaceAll(/^(?=[^])/gm, '> ');
  if (name === 'ul' || name === 'ol') return listOf(element, style);
  if (name === 'li') return itemOf(element, style, '- ');
  if (name === 'table') return gridOf(element, style);
  const level = wordLevel(element);
  if (level === 0) return undefined;
  const marker = findAll(element, isWordMarker).map(textOf).join('').trim();
  const sign = /^\w+[.)]/.test(marker) ? `${Number.parseInt(marker, 10) || 1}. ` : '- ';
  return indented(itemOf(element, style, sign), 4 * (level - 1));
}

/** Word copies items as paragraphs that begin with their marker. 0: no item. */
function wordLevel(element: HtmlElement): number {
  return Number(/level(\d)/.exec(cssOf(element, 'mso-list'))?.[1] ?? 0);
}

function isWordMarker(element: HtmlElement): boolean {
  return cssOf(element, 'mso-list') === 'ignore';
}

function listOf(list: HtmlElement, style: Style): string {
  let number = Number(/^\d{1,8}$/.exec(list.attributes.start ?? '')?.[0] ?? 1);
  let sign = '';
  const items = list.children.map((child) => {
    // Google Docs puts an inner list behind its item.
    if (typeof child === 'string' || child.name !== 'li')
      return indented(contentOf({ ...list, children: [child] }, style, 1), sign.length);
    sign = list.name === 'ol' ? `${number}. ` : '- ';
    number += 1;
    return itemOf(child, styleOf(child, style), sign);
  });
  return items.filter(Boolean).join('\n');
}

function itemOf(item: HtmlElement, style: Style, sign: string): string {
  const [first] = findAll(item, ({ name }) => name === 'input' || name === 'li');
  const checked =
    first?.attributes.type === 'checkbox'
      ? String('checked' in first.attributes)
      : item.attributes['aria-checked'];
  const box = checked === undefined ? '' : `[${checked === 'true' ? 'x' : ' '}] `;
  const content = indented(contentOf(item, style, 1), sign.length).trimStart();
  return content && sign + box + content;
}

/** Undefined for a table that only lays out other content, as in mails. */
function gridOf(table: HtmlElement, style: Style): string | undefined {
  const rows = findAll(table, ({ name }) => name === 'tr').map((row) =>
    findAll(row, ({ name }) => name === 'td' || name === 'th'),
  );
  const hasBlocks = findAll(table, ({ name }) => name === 'table' || name === 'pre').length > 0;
  if (hasBlocks || rows.length < 2 || rows.every((row) => row.length < 2)) return undefined;
  const cellsOf = (cell: HtmlElement) => {
    const span = Number(/^[1-9]\d?$/.exec(cell.attributes.colspan ?? '')?.[0] ?? 1);
    return Array.from({ length: span }, (_, i) => (i === 0 ? oneLine(cell, styleOf(cell, style)) : ''));
  };
  const sides = rows[0]?.map((cell) => cell.attributes.align ?? cssOf(cell, 'text-align'));
  const captions = findAll(table, ({ name }) => name === 'caption').map((one) => oneLine(one, style));
  return [
    ...captions,
    tableOf(
      rows.map((row) => row.flatMap(cellsOf)),
      sides,
    ),
  ].join('\n');
}

function oneLine(element: HtmlElement, style: Style): string {
  return contentOf(element, style, 1).replaceAll('\n', ' ');
}

function indented(text: string, width: number): string {
  return text.replaceAll(/^(?=.)/gm, ' '.repeat(width));
}
