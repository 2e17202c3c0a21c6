import { childrenOf, type AnyNode } from '../markup/markup-node.js';
import { escaped, htmlStart } from './formats.js';
import type { Outline, Post } from './outline.js';
import { outlineStyles } from './outline-styles.js';

const tags: Partial<Record<AnyNode['kind'], string>> = {
  bold: 'strong',
  italic: 'em',
  strike: 's',
  code: 'code',
  quote: 'blockquote',
  block: 'pre',
  list: 'ul',
  table: 'table',
  row: 'tr',
};

/** One file without scripts or anything to load. Every string of the outline passes through `escaped`. */
export function* outlineHtml({ title, subtitle, facts, days, ending, nameOf }: Outline): Generator<string> {
  const rows = facts.map(([label, value]) => `<dt>${escaped(label)}</dt>${element('dd', value)}`);
  yield `${htmlStart}<style>${outlineStyles}</style>\n<title>Transcript: ${escaped(title)}</title>\n</head>\n<body>\n`;
  yield `<header>\n<p class="kind">Transcript</p>\n${element('h1', title)}${element('p', subtitle, 'subtitle')}`;
  yield `<dl>\n${rows.join('')}</dl>\n</header>\n<main>\n`;
  if (days.length === 0) yield element('p', 'No messages were sent in this period.', 'note');
  for (const { name, posts } of days) {
    yield `<h2>${escaped(name)}</h2>\n`;
    for (const post of posts) yield postHtml(post, nameOf);
  }
  yield `</main>\n<footer>${escaped(ending)}</footer>\n</body>\n</html>\n`;
}

function postHtml(post: Post, nameOf: Outline['nameOf']): string {
  const { author, isContinued, urgency, replies } = post;
  const username = author?.username ? ` <bdi class="username">@${escaped(author.username)}</bdi>` : '';
  const text = nodesHtml(post.text, nameOf);
  const body = [
    author && !isContinued && `<p class="author"><bdi>${escaped(author.name)}</bdi>${username}</p>\n`,
    element('p', post.title, 'title'),
    ...post.context.map((line) => element('p', line, 'note')),
    text !== '' && `<div class="text" dir="auto">${text}</div>\n`,
    list(post.attachments, 'attachments'),
    list(post.reactions, 'reactions'),
    ...post.notes.flatMap((note) => [
      element('p', note.line, 'note'),
      note.text && `<div class="text earlier" dir="auto">${escaped(note.text, true)}</div>\n`,
    ]),
    urgency &&
      `<div class="urgency"><p><strong>Urgent</strong> <bdi>${escaped(urgency.state)}</bdi></p>\n` +
        `${list(urgency.people, 'people')}${list(urgency.timeline, 'timeline')}</div>\n`,
  ];
  const kind = author ? (isContinued ? 'continued' : 'first') : 'event';
  const time = `<time datetime="${post.isoTime}">${escaped(post.time)}</time>`;
  const article = `<article class="${kind}">${time}<div>\n${body.filter(Boolean).join('')}</div></article>\n`;
  if (replies.length === 0) return article;
  return `${article}<div class="thread">\n${replies.map((reply) => postHtml(reply, nameOf)).join('')}</div>\n`;
}

/** Nothing for an empty text. */
function element(tag: string, text: string, name?: string): string {
  return text === '' ? '' : `<${tag}${name ? ` class="${name}"` : ''}><bdi>${escaped(text)}</bdi></${tag}>\n`;
}

function list(items: readonly string[], name: string): string {
  return items.length === 0
    ? ''
    : `<ul class="${name}">\n${items.map((item) => element('li', item)).join('')}</ul>\n`;
}

function nodesHtml(nodes: readonly AnyNode[], nameOf: Outline['nameOf']): string {
  return nodes.map((node) => nodeHtml(node, nameOf)).join('');
}

function nodeHtml(node: AnyNode, nameOf: Outline['nameOf']): string {
  const inner = nodesHtml(childrenOf(node), nameOf);
  const tag = tags[node.kind];
  if (tag) return `<${tag}>${inner}</${tag}>`;
  switch (node.kind) {
    case 'mark':
      return '';
    case 'mention': {
      const { everyone, username } = node.mention;
      return `<bdi class="mention">${escaped(everyone ? node.text : `@${nameOf(username)}`)}</bdi>`;
    }
    case 'link':
      return link(node.href, node.text);
    case 'labelled':
      // Paper has no links, and a label can mislead.
      return `${inner} (${link(node.href, node.href)})`;
    case 'entity':
      return escaped(node.value, true);
    case 'number':
      return `${escaped(node.shown)} `;
    case 'task':
      return node.checked ? '☑ ' : '☐ ';
    case 'heading':
      return `<p><strong>${inner}</strong></p>`;
    case 'rule':
      return '<hr>';
    case 'item':
      return `<li${node.isNumbered ? ' class="numbered"' : ''}>${inner}</li>`;
    case 'cell':
      return `<td style="text-align: ${node.side}">${inner}</td>`;
    default:
      return 'text' in node ? escaped(node.text, true) : inner;
  }
}

function link(href: string, text: string): string {
  return `<a href="${escaped(href)}" rel="noreferrer">${escaped(text)}</a>`;
}
