import { printable } from '../display-text/printable.js';
import { childrenOf, shownText, type AnyNode } from '../markup/markup-node.js';
import { codeSpan } from './formats.js';
import type { Outline, Post } from './outline.js';

// A message's text is always a quotation, and nothing else is. So no text can pass for a heading or for another
// person's message. Its formatting is written anew from the parsed text, and all other signs are escaped.

type NameOf = Outline['nameOf'];

const emphases: Partial<Record<AnyNode['kind'], string>> = { bold: '**', italic: '*', strike: '~~' };

export function* outlineMarkdown({
  title,
  subtitle,
  facts,
  days,
  ending,
  nameOf,
}: Outline): Generator<string> {
  yield blocks([`# Transcript: ${literal(title)}`, literal(subtitle)]);
  yield blocks([facts.map(([label, value]) => `- **${label}:** ${literal(value)}`).join('\n')]);
  if (days.length === 0) yield blocks(['No messages were sent in this period.']);
  for (const { name, posts } of days) {
    yield blocks([`## ${literal(name)}`]);
    for (const post of posts) yield postMarkdown(post, nameOf);
  }
  yield `---\n\n${literal(ending)}\n`;
}

function postMarkdown(post: Post, nameOf: NameOf): string {
  const { author, time, urgency, replies } = post;
  const text = nodesMarkdown(post.text, nameOf).trim();
  const username = author?.username ? ` (@${literal(author.username)})` : '';
  const heading = author && (post.isContinued ? time : `**${literal(author.name)}**${username} · ${time}`);
  const own = blocks([
    heading ?? `${time} · ${text}`,
    post.title && `Title: **${literal(post.title)}**`,
    ...post.context.map((line) => `*${literal(line)}*`),
    author ? prefixed(text, '> ') : '',
    ...[post.attachments, post.reactions].map((items) => items.map((item) => literal(item)).join(' | ')),
    ...post.notes.flatMap((note) => [
      `*${literal(note.line)}*`,
      prefixed(literal(note.text ?? '', true), '> '),
    ]),
    urgency ? `**Urgent** · ${literal(urgency.state)}` : '',
    ...[urgency?.people, urgency?.timeline].map((lines = []) =>
      lines.map((line) => literal(line)).join('\\\n'),
    ),
  ]);
  const thread = replies.map(
    (reply) => `- ${prefixed(postMarkdown(reply, nameOf).trimEnd(), '  ').slice(2)}`,
  );
  return own + blocks(thread);
}

function blocks(all: readonly string[]): string {
  return all.map((block) => block && `${block}\n\n`).join('');
}

export function prefixed(text: string, prefix: string): string {
  if (text === '') return '';
  return text.replace(/^.*$/gm, (line) => (prefix + line).replace(/^[> ]+$/, (signs) => signs.trimEnd()));
}

/**
 * Escapes what any dialect would interpret. That includes addresses, whose links would swallow the backslash of the
 * next sign. Lines keep their ends, but not an indentation that would make them code.
 */
export function literal(text: string, multiline = false): string {
  return printable(text, multiline)
    .replace(/[\\`*_[\]>&~|#$]|:(?=\/\/)|(?<=www)\./gi, '\\$&')
    .replaceAll('<', '&lt;')
    .replace(/^[ \t]+/gm, ' ')
    .replace(/^( ?\d*)([-+=.)])/gm, '$1\\$2')
    .replaceAll('\n', '  \n');
}

export function nodesMarkdown(nodes: readonly AnyNode[], nameOf: NameOf): string {
  return nodes
    .map((node) => nodeMarkdown(node, nameOf))
    .reduce(
      (text, next) =>
        text.endsWith('\n') && next.startsWith('\n')
          ? `${text.trimEnd()}\n\n${next.trimStart()}`
          : text + next,
      '',
    );
}

function nodeMarkdown(node: AnyNode, nameOf: NameOf): string {
  const inner = () => nodesMarkdown(childrenOf(node), nameOf).trim();
  const sign = emphases[node.kind];
  if (sign) return sign + inner() + sign;
  switch (node.kind) {
    case 'mark':
      return '';
    case 'mention':
      return literal(node.mention.everyone ? node.text : `@${nameOf(node.mention.username)}`);
    case 'link':
      return address(node.href);
    case 'labelled':
      return `${inner()} (${address(node.href)})`;
    case 'entity':
      return literal(node.value);
    case 'number':
      return `${literal(node.shown)} `;
    case 'task':
      return node.checked ? '☑ ' : '☐ ';
    case 'code':
      return codeSpan(shownText(node.parts));
    case 'block':
      return apart(fenced(printable(shownText(node.parts), true)));
    case 'quote':
      return apart(prefixed(inner(), '> '));
    case 'heading':
      return apart(`**${inner()}**`);
    case 'rule':
      return apart('***');
    case 'item':
      return node.isNumbered ? apart(inner()) : `- ${prefixed(inner(), '  ').slice(2)}\n`;
    case 'row':
      return `| ${inner()}\n${node.isHead ? `|${' --- |'.repeat(node.parts.length)}\n` : ''}`;
    case 'cell':
      return `${inner()} | `;
    default:
      return 'text' in node ? literal(node.text, true) : apart(inner());
  }
}

function apart(block: string): string {
  return `\n\n${block}\n\n`;
}

function fenced(code: string): string {
  const fence = '`'.repeat(Math.max(2, ...(code.match(/`+/g) ?? []).map((run) => run.length)) + 1);
  return `${fence}\n${code}\n${fence}`;
}

function address(href: string): string {
  return `<${printable(href).replace(/[<>\s`|]/g, encodeURIComponent)}>`;
}
