import { safeHref } from './link-targets.js';
import { linksIn } from './links.js';
import { literal, restored, withEscapes } from './literal-text.js';
import { shownText } from './markup-node.js';
import { nodesOfLine } from './parse-markup.js';

// Writes the signs of docs/user/formatting.md, for texts that other programs have made. Arguments and results can have
// `literal` parts, so the whole text passes through `withEscapes` in the end.

/** A block of code. Four or more backticks can enclose three. */
export const codeBlock = /(?<!`)(?<fence>`{4,20})[\w+#.-]*\n[^]*?\k<fence>|```[^]*?```+/g;
const inlineCode = /``[^`\n]+``(?!`)|(?!\b`(?:[dmst]|ll|[rv]e)[ ,.!?])`[^`\n]+`(?!``)/;
/** Code as Slack writes it: a block, or within a line. */
export const anyCode = new RegExp(`${codeBlock.source}|${inlineCode.source}`, 'g');

/** Splits a text so that the matches of a global pattern have the odd indexes. */
export function splitAt(text: string, pattern: RegExp): string[] {
  const parts: string[] = [];
  let from = 0;
  for (const { 0: match, index } of text.matchAll(pattern)) {
    parts.push(text.slice(from, index), match);
    from = index + match.length;
  }
  return [...parts, text.slice(from)];
}

/** Changes the text between the matches of a global pattern. */
export function outside(text: string, pattern: RegExp, change: (part: string) => string): string {
  return splitAt(text, pattern)
    .map((part, i) => (i % 2 === 1 ? part : change(part)))
    .join('');
}

/** Joins those that are not empty. */
export function joined(parts: readonly string[], between = '\n'): string {
  return parts.filter((part) => part !== '').join(between);
}

export function bold(text: string, sign = '*'): string {
  if (text.includes('```')) return text;
  const line = text.replace(/\s+/g, ' ');
  // Beside some punctuation, the signs would be shown.
  if (/^$|\*|^[.,:;!?/\\|=)](?![\w+-]+:)|[/\\|=(]$/.test(restored(line))) return line;
  return withEscapes(line).startsWith('\\') ? `**${line}**` : sign + line + sign;
}

/** A link for a title or a button. Paths and the addresses of apps stay text; scripts are left out. */
export function linked(label: string, address: string): string {
  if (!/^(?!javascript:)([a-z][a-z\d+.-]*:\/\/|mailto:|tel:|\/)\S/i.test(address)) return '';
  // Angle brackets can be a link or a mention of Slack's, which no label can contain.
  const link = /<[^\s<>][^<>]*>/.test(label) ? undefined : linkOf(label, address);
  return link ?? joined([label, linkable(address)], ': ');
}

/** `[label](address)`, or `label (address)` if that would be no link. The label is markup. */
export function labelledLink(label: string, address: string): string {
  return linkOf(label, address) ?? `${label} (${linkable(address)})`;
}

const brackets = new RegExp(String.raw`[[\]${literal('[]')}]`, 'g');
/** A backslash escapes nothing within a Windows path, but a character reference works there. */
const bracketForms = [(sign: string) => `\\${sign}`, (sign: string) => `&#${sign.charCodeAt(0)};`];

function linkOf(label: string, address: string): string | undefined {
  const encoded = restored(address).replace(/[\s<>\\|`]/g, percentEncoded);
  if (label === '' || safeHref(encoded) === undefined) return undefined;
  const target = /[()]/.test(encoded.replace(/\([^()]*\)/g, '')) ? encoded.replace(/[()]/g, '\\$&') : encoded;
  const line = label.replace(/\s+/g, ' ');
  if (/^[\p{L}\p{N}][\p{L}\p{N} .,:-]*$/u.test(line)) return `[${line}](${target})`;
  const escaped = bracketForms.map((formOf) =>
    outside(line, anyCode, (words) => words.replace(brackets, (one) => formOf(restored(one)))),
  );
  const backslashes = (text: string): number => text.split('\\').length;
  return (line.includes('](') ? [line] : [line, ...escaped])
    .map((words) => `[${words}](${target})`)
    .find((link) => {
      const nodes = nodesOfLine(withEscapes(link));
      const isLink = nodes.length === 1 && nodes[0]?.kind === 'labelled';
      return isLink && backslashes(shownText(nodes)) <= backslashes(restored(line));
    });
}

/** Percent-encodes the characters at which the link would end before its address does. */
export function linkable(source: string): string {
  const address = restored(source);
  const [, origin, path = ''] = /^(https?:\/\/[^/?#]+[/?#])(.{1,8000})$/is.exec(address) ?? [];
  if (origin === undefined) return address.replaceAll(' ', '%20');
  let whole = path;
  for (const signs of [/[\s"<>`]|(?![\0-\x7f])[\p{P}\p{C}]|[.,:;!'*~]$/gu, /[()[\]{}]/g]) {
    if (linksIn(origin + whole)[0]?.text === origin + whole) break;
    whole = whole.replace(signs, percentEncoded);
  }
  return origin + whole;
}

function percentEncoded(character: string): string {
  const bytes = new TextEncoder().encode(character);
  return Array.from(bytes, (byte) => `%${byte.toString(16).toUpperCase().padStart(2, '0')}`).join('');
}

/** Code within a line. */
export function codeSpan(code: string): string {
  const runs = new Set(code.match(/`+/g));
  let sign = '`';
  // Three backticks would begin a block.
  while (runs.has(sign) || sign.length === 3) sign += '`';
  const space = /^`|`$/.test(code) || (/^ .* $/.test(code) && code.trim() !== '') ? ' ' : '';
  return sign + space + code + space + sign;
}

export function fenced(code: string, language = ''): string {
  if (code.trim() === '') return '';
  let fence = '```';
  while (code.includes(fence) && fence.length < 20) fence += '`';
  return `${fence}${/^[\w+#.-]+$/.test(language) ? language : ''}\n${code}\n${fence}`;
}

/** Blocks of code and tables stand between the quoted lines: Slack's fences can share a line with text. */
export function quoted(text: string): string {
  const parts = splitAt(text, codeBlock).map((part, i) => {
    if (i % 2 === 1) return part;
    if (part.trim() === '') return '';
    const lines = part.replace(/^ *\n/, '').trimEnd().split('\n');
    const isRow = (at: number): boolean => /^\|.*\|$/.test(lines[at] ?? '');
    return lines
      .map((line, at) => (isRow(at) && (isRow(at - 1) || isRow(at + 1)) ? line : `> ${line}`.trimEnd()))
      .join('\n');
  });
  return joined(parts);
}

const dashes = new Map([
  ['center', ':-:'],
  ['right', '--:'],
]);
/** Slack's limit. Bounds the number of empty cells that fill short rows. */
export const maxColumns = 20;

/** A table of cells of one line each, whose first row is its head. `sides`: how each column is aligned. */
export function tableOf(rows: readonly (readonly string[])[], sides: readonly string[] = []): string {
  if (rows.every((row) => row.every((cell) => cell === ''))) return '';
  // A single column would not be read as a table.
  const width = Math.min(
    rows.reduce((max, row) => Math.max(max, row.length), 2),
    maxColumns,
  );
  const [head = [], ...body] = rows.filter((row) => row.length > 0);
  const rule = Array.from(
    { length: Math.max(width, head.length) },
    (_, i) => dashes.get(sides[i] ?? '') ?? '---',
  );
  return [head, rule, ...body]
    .map((row) => `| ${row.join(' | ')} |${' |'.repeat(Math.max(0, width - row.length))}`)
    .join('\n');
}
