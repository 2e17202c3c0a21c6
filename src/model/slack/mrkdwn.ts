import { literal } from '../markup/literal-text.js';
import { codeBlock, quoted, splitAt } from '../markup/markup-writer.js';

// Imports and webhooks convert a message in two steps. This folder writes its text, blocks and cards as one text in
// mrkdwn, Slack's markup. `fromSlackMarkup` then resolves ids, links and emoji: an import knows the names only later.

const escapes: Readonly<Record<string, string>> = { '&amp;': '&', '&lt;': '<', '&gt;': '>', '&#58;': ':' };
const anyEscape = /&(?:amp|lt|gt|#58);/g;
/** Slack has no names of languages, but bots pass on Markdown that has them. Leaves out those that are mostly commands. */
const languages = new Set(
  `bash c c# c++ clojure console cpp cs csharp css csv dart diff dockerfile elixir go golang graphql haskell hcl html http
  ini java javascript js json jsonc jsx julia kotlin log lua makefile markdown md perl php plaintext powershell proto py
  python r rb rs ruby rust scala scss sh shell sql swift text toml ts tsx txt typescript xml yaml yml zsh`.split(
    /\s+/,
  ),
);
const tightQuote = /^(?:>|&gt;)(?=[\d<[(•#~-]|_\w|:[\w+-]+:)/gm;
const quoteSign = /^(?:>|&gt;) ?/;

/** Protects a text in which brackets, escapes and the names of emoji mean nothing. */
export function escaped(text: string): string {
  return escapedBrackets(text.replaceAll('&', '&amp;')).replace(/:(?=[a-z\d_+'-]{1,80}:)/g, '&#58;');
}

function escapedBrackets(text: string): string {
  return text.replaceAll('<', '&lt;').replaceAll('>', '&gt;');
}

/** Undoes the escapes, once. */
export function unescaped(text: string): string {
  return text.replace(anyEscape, (one) => escapes[one] ?? one);
}

/** The same outside code and addresses. Only `>` keeps a meaning: it begins a quote. */
export function unescapedWords(text: string): string {
  return text.replace(anyEscape, (one) => (one === '&gt;' ? '>' : literal(unescaped(one))));
}

/** Protects a text in which no sign means anything. */
export function plainText(text: string): string {
  return escaped(literal(text));
}

/** Rewrites the backslashes, quotes and blocks of code that Holdfast would read otherwise than Slack does. */
export function normalized(text: string): string {
  const parts = splitAt(text.replaceAll('\\', literal), codeBlock);
  for (let i = 1; i < parts.length; i += 2) {
    const [before = '', block = ''] = parts.slice(i - 1, i + 1);
    const start = before.lastIndexOf('\n') + 1;
    const line = before.slice(start);
    const isQuoted = (start > 0 || i === 1) && quoteSign.test(line);
    // In a quoted line, a fence opens no block.
    if (isQuoted) parts[i - 1] = line.replace(quoteSign, '').trim() ? `${before}\n` : before.slice(0, start);
    parts[i] = withFirstLine(isQuoted ? unquoted(block) : block);
  }
  // Without a space, Holdfast takes the sign for a quote only before some characters.
  return withLongQuote(parts.map((part, i) => (i % 2 === 1 ? part : part.replace(tightQuote, '$& '))));
}

/** The same for a text that others follow. Bots cut texts off, and an open block would end at the next one's fence. */
export function normalizedField(text: string): string {
  const rest = splitAt(text, codeBlock).at(-1) ?? '';
  return normalized(/^```\s*[^\s`]/m.test(rest) ? `${text}\n\`\`\`` : text);
}

function unquoted(block: string): string {
  const lines = block.split('\n');
  const isQuoted = lines.slice(1).every((line) => quoteSign.test(line));
  return isQuoted ? lines.map((line) => line.replace(quoteSign, '')).join('\n') : block;
}

/** Moves a single word behind the fence, such as SELECT, to a line of its own, where it is code. */
function withFirstLine(block: string): string {
  const [opening, word = ''] = /^```([^\s`]+)\n/.exec(block) ?? [];
  if (opening === undefined) return block;
  const isLanguage = languages.has(word) && /\n *```$/.test(block.slice(opening.length));
  return isLanguage ? block : `\`\`\`\n${block.slice(3)}`;
}

/** `>>>` at the beginning of a line quotes the rest of the text. `parts`: blocks of code have the odd indexes. */
function withLongQuote(parts: readonly string[]): string {
  const text = parts.join('');
  const masked = parts.map((part, i) => (i % 2 === 1 ? '`'.repeat(part.length) : part)).join('');
  const sign = /^(?:>|&gt;){3}(?!>|&gt;) ?/m.exec(masked);
  return sign ? text.slice(0, sign.index) + quoted(text.slice(sign.index + sign[0].length)) : text;
}

/** Slack shows each reader's own time, but a text is the same for all. */
export function dateText(seconds: number): string {
  const date = new Date(seconds * 1_000);
  return date.getTime() > 0 ? `${date.toISOString().slice(0, -8).replace('T', ' ')} UTC` : '';
}
